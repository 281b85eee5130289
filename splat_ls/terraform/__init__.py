"""Modules: their files, declarations and values. Knows nothing of findings, fixes or editors."""
