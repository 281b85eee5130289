"""Values and types, equality and conversion, and the state of an evaluation."""
