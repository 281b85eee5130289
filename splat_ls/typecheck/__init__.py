"""Checks of types, instances and names, whether or not a splat is near."""
