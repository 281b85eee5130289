"""Recognizes the expressions that Terraform 0.11 can't parse.

Outside a string, that release only has literals, lists and maps. Everything else has to be inside `"${…}"`:

    count = "${var.size}"    # Any release can parse this.
    count = var.size         # This needs Terraform 0.12 or newer.

Source: `validate` in Terraform 0.11.14, which tests/engine/test_old_syntax.py runs.
"""

from __future__ import annotations

from splat_ls.hcl.syntax import nodes


def is_modern(value: nodes.Expression) -> bool:
    """Returns whether the value of an attribute needs Terraform 0.12 or newer."""
    match value:
        case nodes.Number() | nodes.Unary(operator="-", operand=nodes.Number()) | nodes.Keyword(name="true" | "false"):
            return False
        case nodes.Tuple(items=items):
            return any(map(is_modern, items))
        case nodes.Traversal(source=nodes.Tuple() as first_list, steps=(nodes.IndexStep(), *_)):
            # An index after a list shows nothing, because Terraform 0.11 needs no comma between two lists.
            # For example, `[["a"] ["b"]]` has two elements there.
            return is_modern(first_list)
        case nodes.Object(items=pairs):
            return any(is_modern(pair.value) for pair in pairs)
        case nodes.Template():
            # Only look inside `${…}`, because Terraform 0.11 takes a directive for text.
            # For example, that release accepts the brackets in `%{ for size in [1] }`.
            interpolations = (part for part in nodes.walk(value) if isinstance(part, nodes.Interpolation))
            return any(_is_modern_in_string(node) for part in interpolations for node in nodes.walk(part))
    return True


def _is_modern_in_string(node: nodes.Node) -> bool:
    """Returns whether Terraform 0.11 refuses a node inside `"${…}"`. The node's children aren't considered."""
    match node:
        case nodes.For() | nodes.Tuple() | nodes.Object() | nodes.Keyword(name="null"):
            return True
        case nodes.FullSplatStep(misspelt=misspelt):
            return not misspelt  # No release reads `x.[*]`, so that slip shows nothing.
        case nodes.Traversal(source=nodes.Variable(), steps=(*leading_steps, _)):
            # An index has to be the last step. So `x.*.id[0]` parses, but `x[0].id` doesn't.
            return any(isinstance(step, nodes.IndexStep) for step in leading_steps)
        case nodes.Traversal():
            return True  # Only a name can have steps, so `split(",", var.ids)[0]` doesn't parse.
    return False
