"""Guesses at what the author meant. They never look at a failure."""
