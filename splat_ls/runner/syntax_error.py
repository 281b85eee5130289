from __future__ import annotations

from splat_ls.lint.rule import SyntaxRule
from splat_ls.lint.settings import Severity


class InvalidSyntax(SyntaxRule):
    """Code that doesn't parse.

    Broken code can't be checked, and it can hide mistakes in the code that depends on it:

        [for host in var.hosts host.id]             # needs a `:` after var.hosts
        [for host in var.hosts : host.id => host]   # needs braces instead of brackets

    The rule also reports a block with wrong line breaks or an invalid label:

        content { allow {} }                        # a block on one line can't contain another block
        content { port = 80                         # close the block on this line, or move `port` to the next
        ingress {} egress {}                        # a block's `}` must be followed by a line break
        resource "aws_vpc" "main-${var.stage}" {}   # a label must be plain text

    Setting an argument twice is a syntax error too. So is an argument outside any block, as in `locals = { a = 1 }`.

    A tfvars file that doesn't parse is reported too, and so is one that has a reference or a function call. If a
    file is encrypted, or is a template for another tool such as Jinja, add it to the `exclude` setting.

    `fix` changes nothing in an expression that has a `syntax-error`, but it still fixes the rest of the file.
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
