"""Heuristics that guess what the author meant. They look at the code and its types, never at a failure."""
