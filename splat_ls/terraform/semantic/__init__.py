"""Facts about code: what a node refers to, where its value comes from, and what reads it."""
