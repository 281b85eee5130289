"""The rules of the group `splat`, one in each file."""
