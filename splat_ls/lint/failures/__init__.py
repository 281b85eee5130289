"""Failures for any caller, in a plan and in a call: which are expected, their causes, and what's to blame."""
