from __future__ import annotations

from splat_ls.lint.rule import SyntaxRule
from splat_ls.lint.settings import Severity


class InvalidSyntax(SyntaxRule):
    """Code that doesn't parse.

    Broken code can't be checked, and it can hide mistakes in the code that depends on it:

        [for host in var.hosts host.id]             # needs a `:` after var.hosts
        [for host in var.hosts : host.id => host]   # needs braces instead of brackets

    In an object, list, call or loop body of several lines, the other lines are still checked, but never fixed for you.
    Some code is easy to read, but the engines refuse it. It's reported too, and it's still checked and fixed:

        content { allow {} }                        # a block on one line can't contain another block
        resource "aws_vpc" "main-${var.stage}" {}   # a label must be plain text

    Editors show these errors once you stop typing, except in the files that they leave to terraform-ls or tofu-ls.

    If a broken line has a splat, `check` also names it on standard error, and always exits with 2.

    A Jinja template isn't valid code, even if its name ends in `.tf`. List such files in the setting `exclude`.

    `fix` changes nothing in the broken code, and prints a warning.
    """

    code = "syntax-error"
    severity = Severity.ERROR
    summary = "Code that doesn't parse"
    manual_page = "syntax/configuration"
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
output "one_line" { value = 1 }
output "two_lines" { value = 1  # syntax-error
}
"""
