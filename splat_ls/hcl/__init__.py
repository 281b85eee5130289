"""The language: parses and evaluates expressions. Knows nothing of modules."""
