from __future__ import annotations

from splat_ls.lint.finding import Finding
from splat_ls.lint.message import Message
from splat_ls.lint.rule import Category, Rule
from splat_ls.lint.settings import Settings, Severity
from splat_ls.syntax.parse_errors import ParseError


class InvalidSyntax(Rule):
    """Code that doesn't parse.

    Broken code can't be checked, and it can hide mistakes in the code that depends on it:

        [for host in var.hosts host.id]             # needs a `:` after var.hosts
        [for host in var.hosts : host.id => host]   # needs braces instead of brackets

    An argument that's set twice in one block is a syntax error too.

    Only `check` reports this rule. In an editor, terraform-ls or tofu-ls shows syntax errors.
    Broken code that contains a splat gets a message on standard error, not a finding. `check` then always exits with 2.

    `fix` changes nothing, and prints a warning.
    """

    code = "syntax-error"
    severity = Severity.ERROR
    summary = "Code that doesn't parse"
    category = Category.INVALID
    examples = """
variable "hosts" {
  type = list(object({ id = string }))
}
locals {
  a = [for host in var.hosts host.id]  # syntax-error
  b = [for host in var.hosts : host.id]
  c = [for host in var.hosts : host.id => host]  # syntax-error
  d = { for host in var.hosts : host.id => host }
  e = ["a" "b"]  # syntax-error
  f = ["a", "b", ]
  g = { size = 1, size = 2 }
}
output "size" {
  value = 1
  value = 2  # syntax-error
}
"""

    @classmethod
    def finding(cls, error: ParseError, settings: Settings) -> Finding:
        """Returns the finding for an error. This rule has no `check`, because broken code has no nodes to visit."""
        severity = settings.rules.get(cls.code, cls.severity)
        return Finding(cls.code, severity, error.span, Message(error.reason), anchor=error.anchor)
