"""A module's files and declarations, and what an edit changes. Nothing is inferred here."""
