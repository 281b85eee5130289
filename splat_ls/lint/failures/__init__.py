"""Failures for any caller and in a plan: which are expected, and what causes the others."""
