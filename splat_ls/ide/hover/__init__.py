"""Puts code into words, for hovers and `splat-ls explain`."""
