"""Evaluates expressions: names, steps, operators, loops, templates and type constraints."""
