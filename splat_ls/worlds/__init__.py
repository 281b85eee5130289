"""Failures that only a plan or a call has, and the variables that are to blame."""
