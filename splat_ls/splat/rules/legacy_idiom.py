from __future__ import annotations

from collections.abc import Iterator

from splat_ls.base.markup import code_span
from splat_ls.base.record import replace
from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.hcl.syntax.nodes import Call, Node, walk
from splat_ls.hcl.value.value import Tristate
from splat_ls.lint.failures.failure_site import failure_sites
from splat_ls.lint.fixes.fix import Fix, as_unsafe
from splat_ls.lint.rule import ExpressionRule, Topic, Violation
from splat_ls.lint.settings import Severity
from splat_ls.splat.convert.conversion import rewrite
from splat_ls.splat.convert.modernize import modern_idiom
from splat_ls.terraform.module.required_version import sign_of_old_module
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.undeclared import undeclared_references


class LegacyIdiom(ExpressionRule):
    """Old idiom that builds a list to read one instance.

        join("", aws_vpc.main[*].id)    # use `try(aws_vpc.main[0].id, "")`

    This rule is off by default. Once you turn it on, `fix --unsafe` rewrites the idioms.
    """

    code = "legacy-idiom"
    severity = Severity.OFF
    summary = 'Old idiom, such as `join("", x[*].id)`'
    topics = (Topic.LEGACY,)
    examples = """
variable "on" { type = bool }

resource "terraform_data" "vpc" { count = var.on ? 1 : 0 }
resource "terraform_data" "subnet" { count = 3 }

resource "terraform_data" "gateway" {
  count = var.on ? 1 : 0
  input = join("", terraform_data.vpc[*].id)  # legacy-idiom: terraform_data.vpc[0].id
}

resource "terraform_data" "route" {
  count = 3
  input = element(terraform_data.subnet[*].id, count.index)  # legacy-idiom: terraform_data.subnet[count.index].id
}

resource "terraform_data" "wraps_around" {
  count = 6
  input = element(terraform_data.subnet[*].id, count.index)
}

locals {
  a = join("", terraform_data.vpc[*].id)                  # legacy-idiom: try(terraform_data.vpc[0].id, "")
  b = element(concat(terraform_data.vpc[*].id, [""]), 0)  # legacy-idiom: try(terraform_data.vpc[0].id, "")
  c = coalescelist(terraform_data.vpc[*].id, [null])[0]   # legacy-idiom: try(terraform_data.vpc[0].id, null)
  d = join("", terraform_data.subnet[*].id)
  e = element(terraform_data.subnet[*].id, 0)
  f = length(terraform_data.vpc) > 0 ? terraform_data.vpc[0].id : null
}
"""

    def check(self, attribute: AttributeContext) -> Iterator[Violation]:
        placed = attribute.placed
        if not may_have_idiom(placed) or placed.attribute.value is None or attribute.takes_addresses:
            return
        undeclared = [name.span(1) for name in undeclared_references(placed, attribute.module)]
        reported: NodeContext | None = None
        for _, context in attribute.nodes(Node):
            # Skip an idiom in the fallback of a reported idiom, because the outer fix moves that fallback into `try`.
            if reported and reported.contains(context):
                continue
            form = next(modern_idiom(context), None)
            if form is None or form.why_menu_only or sign_of_old_module(attribute.module):
                continue
            if _may_fail(context) or any(map(context.span().contains, undeclared)):
                continue
            reported = context
            fix = rewrite(context, form)
            # There's no fix if a comment would be lost.
            fixes = [as_unsafe(replace(fix, needs_validation=False))] if isinstance(fix, Fix) else []
            yield Violation(context, f"{code_span(_outline(context))} is an old idiom", fixes=fixes)


def may_have_idiom(placed: PlacedAttribute) -> bool:
    """Returns whether an attribute's text has the parts of an idiom. This test saves evaluating most attributes."""
    text = placed.attribute.text
    return "*" in text and any(name in text for name in ("element", "join", "concat", "coalescelist"))


def _may_fail(idiom: NodeContext) -> bool:
    """Returns whether an idiom or the code that uses it has a mistake. That mistake needs its repair first."""
    attribute = idiom.attribute
    # Unreachable code counts, because it has no failures to look at, and the engines check more of the new code.
    # For example, `false ? join("", x[*].gone) : ""` is valid, but `false ? x[0].gone : ""` isn't.
    if idiom.guard.reach is Tristate.NO:
        return True
    if any(idiom.contains(site.context) for site in failure_sites(attribute.in_plan)):
        return True
    return any(idiom.contains(site.context) or site.context.contains(idiom) for site in failure_sites(attribute))


def _outline(idiom: NodeContext) -> str:
    """Returns an idiom without its splats, such as `element(concat(…), 0)`."""
    lists = [node for node in walk(idiom.node) if isinstance(node, Call) and node.name in ("concat", "coalescelist")]
    match idiom.node:
        case Call(name="join", arguments=(separator, _)):
            return f"join({idiom.one_line_of(separator)}, …)"
        case Call(arguments=(_, index)):
            list_ = f"{lists[0].name}(…)" if lists else "…"
            return f"element({list_}, {idiom.one_line_of(index)})"
    return f"{lists[0].name}(…)[0]"
