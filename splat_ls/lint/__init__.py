"""The lint engine: rules, findings, fix validation and suppression."""
