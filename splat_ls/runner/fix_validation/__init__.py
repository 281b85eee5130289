"""Tries candidate fixes, and decides which may be applied without asking."""
