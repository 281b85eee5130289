"""Modules: name resolution, the values of variables, and cached inference."""
