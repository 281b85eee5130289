"""Failures in any world: which ones the author expects, their causes, and their messages."""
