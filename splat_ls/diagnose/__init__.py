"""Failures, their causes and their messages."""
