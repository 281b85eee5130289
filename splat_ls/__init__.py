"""A linter, fixer and language server for Terraform and OpenTofu splat expressions."""

__version__ = "0.27.0"
