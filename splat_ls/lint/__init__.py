"""The core of the linter: running rules, findings, fix validation and suppression."""
