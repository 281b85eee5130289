"""Recognizes the expressions that Terraform 0.11 can't parse.

Outside a string, that release only has literals, lists and maps. Everything else has to be inside `"${…}"`:

    count = "${var.size}"    # Any release can parse this.
    count = var.size         # This needs Terraform 0.12 or newer.

Source: `validate` in Terraform 0.11.14, which tests/engine/test_old_syntax.py runs.
"""

from __future__ import annotations

from splat_ls.hcl.syntax.nodes import (
    Expression,
    For,
    FullSplatStep,
    IndexStep,
    Interpolation,
    Keyword,
    Node,
    Number,
    Object,
    Template,
    Traversal,
    Tuple,
    Unary,
    Variable,
    walk,
)


def is_modern(value: Expression) -> bool:
    """Returns whether the value of an attribute needs Terraform 0.12 or newer."""
    match value:
        case Number() | Unary(operator="-", operand=Number()) | Keyword(name="true" | "false"):
            return False
        case Tuple(items=items):
            return any(map(is_modern, items))
        case Object(items=pairs):
            return any(is_modern(pair.value) for pair in pairs)
        case Template():
            # Only look inside `${…}`, because Terraform 0.11 takes a directive for text.
            # For example, it passes `%{ for ip in ips }` on to the provider that renders the template.
            interpolations = (part for part in walk(value) if isinstance(part, Interpolation))
            return any(_is_modern_in_string(node) for part in interpolations for node in walk(part))
    return True


def _is_modern_in_string(node: Node) -> bool:
    """Returns whether Terraform 0.11 refuses a node inside `"${…}"`. The node's children aren't considered."""
    match node:
        case For() | Tuple() | Object() | Keyword(name="null") | FullSplatStep(misspelt=False):
            return True
        case Traversal(source=Variable(), steps=(*leading_steps, _)):
            # An index has to be the last step. So `x.*.id[0]` parses, but `x[0].id` doesn't.
            return any(isinstance(step, IndexStep) for step in leading_steps)
        case Traversal():
            return True  # Only a name can have steps, so `split(",", var.ids)[0]` doesn't parse.
    return False
