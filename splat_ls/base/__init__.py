"""Text, records, memoized queries and cancellation. Knows nothing of HCL."""
