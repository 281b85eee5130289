"""The lint engine: rules, findings, fix validation, caching and suppression."""
