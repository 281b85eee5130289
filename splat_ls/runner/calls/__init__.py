"""Finds the failures in a called module, and reports each at the argument that's to blame."""
