"""The candidate fixes that only the rules in `typecheck/` propose."""
