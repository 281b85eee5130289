"""The built-in functions: signatures and implementations."""
