"""Modules: declarations, name resolution and cached inference."""
