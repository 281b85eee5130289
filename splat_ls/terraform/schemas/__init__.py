"""The resource attributes of the most used providers, with their types."""
