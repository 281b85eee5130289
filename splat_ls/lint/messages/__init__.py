"""Phrases for findings, and what they may quote."""
