"""What a fix is, and the candidates that splat rules and type checks share."""
