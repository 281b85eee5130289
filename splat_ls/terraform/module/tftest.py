"""The variables of a test file, which can differ from those of the module."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence

from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.evaluate.type_constraint import value_of_type
from splat_ls.hcl.syntax.items import Block, PlacedAttribute
from splat_ls.hcl.value.scope import Names, Scope
from splat_ls.hcl.value.value import Value, join_values, unknown_value


def scope_in_test(
    file: Sequence[Block],
    placed: PlacedAttribute,
    look_up: Callable[[Names], tuple[Value, int] | None],
    value_at: Callable[[str], Value],
) -> Scope:
    """Returns the scope of an attribute in a test file, whose top-level blocks are `file`."""
    variables = _variables(file, placed, value_at)

    def look_up_in_test(names: Names) -> tuple[Value, int] | None:
        match names:
            case "var", name, *_ if name in variables:
                return variables[name], 2
        return look_up(names)

    return Scope(look_up_in_test)


def _variables(file: Sequence[Block], placed: PlacedAttribute, value_at: Callable[[str], Value]) -> dict[str, Value]:
    """Returns the values of the test file's variables that are in scope at the attribute `placed`."""
    is_input = placed.blocks[-1].type == "variables"
    visible_blocks = list(file)
    if not is_input:
        # Outside of a `variables` block, the `variables` of the enclosing `run` are in scope too.
        visible_blocks += placed.blocks[0].blocks
    possible: dict[str, list[Value]] = defaultdict(list)
    for block in visible_blocks:
        for name, written in _definitions(block):
            possible[name].append(written or unknown_value())

    variables = {}
    for name, values in possible.items():
        in_module = value_at(f"var.{name}")
        if not is_input:
            # Allow for both engines. In OpenTofu, an assertion sees the value as the test file writes it. In Terraform,
            # the value is converted to the type that the module declares.
            values.append(in_module)
        variables[name] = join_values(value.marked([value.sensitive, in_module.sensitive]) for value in values)
    return variables


def _definitions(block: Block) -> Iterator[tuple[str, Value | None]]:
    """Yields `(name, value)` for each variable in a `variable` or `variables` block. None means an unknown value."""
    if block.type == "variable" and block.labels:
        constraint = block.expression("type")
        yield block.labels[0], value_of_type(constraint) if constraint else None
    elif block.type == "variables":
        for _, attribute in block.attributes:
            yield attribute.name, evaluate(attribute.value, Scope()) if attribute.value else None
