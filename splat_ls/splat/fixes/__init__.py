"""The candidate fixes that only splat rules propose."""
