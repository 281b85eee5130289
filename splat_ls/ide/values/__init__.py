"""Computes an expression's values and lays them out, for hovers, inlay hints and `splat-ls explain`."""
