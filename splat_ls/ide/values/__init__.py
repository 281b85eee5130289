"""Computes an expression's values and lays them out, for hovers, inlay hints, completion and `splat-ls explain`."""
