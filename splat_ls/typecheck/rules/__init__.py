"""The rules of the group `typecheck`, one in each file."""
