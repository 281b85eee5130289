"""Phrases for findings and hovers, and what they may quote."""
