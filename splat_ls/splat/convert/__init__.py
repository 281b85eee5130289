"""Rewrites of working code that keep its value."""
