"""Phrases that the sentences about splats, loops and functions have in common."""

from __future__ import annotations

import re
from typing import Final

from splat_ls.base.markup import code_span
from splat_ls.base.record import Record
from splat_ls.hcl.syntax.nodes import AttributeStep, Binary, Call, Expression, Keyword, Traversal, Variable, unwrap
from splat_ls.hcl.value.display import Detail, may_show
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Value
from splat_ls.lint.heuristics.switches import is_switch
from splat_ls.lint.messages.phrases import as_code
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.projections import COUNTERS
from splat_ls.terraform.semantic.references import whole_block

_ONE_NAME: Final = re.compile(r"""\.?([\w-]+)|\["([\w-]+)"\]""")
_MAX_QUOTED: Final = 72
_ORDINALS: Final = ("first", "second", "third", "fourth", "fifth")


class Elements(Record):
    """The facts that a sentence needs about the elements of a collection."""

    name: str
    """The noun for one element: "instance" or "element"."""
    count: int | None = None
    """None if the number of elements is unknown or secret."""
    is_switch: bool = False
    """Whether the collection is a block that's turned on or off, as with `count = var.on ? 1 : 0`."""

    @property
    def each(self) -> str:
        if self.count in (None, 1):
            return f"each {self.name}"
        return f"each of the {self.count} {self.name}s"


def elements(context: NodeContext, source: Expression) -> Elements:
    """Describes the elements of `source`, which a splat or loop in `context` iterates over."""
    source = without_values(source)
    value = context.value(source)
    block = whole_block(context, source)
    return Elements(
        name="instance" if block or value.is_instance_map else "element",
        count=public_length(value),
        is_switch=block is not None and is_switch(context.module, block),
    )


def without_values(source: Expression) -> Expression:
    """Returns the `x` of `values(x)`, which has the same elements. Returns any other `source` as it is."""
    match unwrap(source):
        case Call(name="values", arguments=(map_,)):
            return map_
    return source


def public_length(value: Value) -> int | None:
    """Returns the length of a collection, or None if it's unknown or secret."""
    return value.length if value.is_complete and may_show(value, Detail.KEYS) else None


def each_element_of(source: NodeContext) -> str:
    """Returns ``each element of `var.zones` ``, or just `each element` if the source can't be quoted."""
    each = f"each {elements(source, source.expression).name}"
    code = quoted_code(source)
    return f"{each} of {code}" if code else each


def quoted_code(context: NodeContext, max_length: int = _MAX_QUOTED) -> str | None:
    """Returns a node's code in backticks, for use in a sentence. None if it's too long, or may spell out a secret."""
    code = context.one_line_of()
    match context.node:
        case Traversal(source=Variable(), steps=steps) if all(isinstance(step, AttributeStep) for step in steps):
            # As an exception, quote a plain reference like `var.cluster.pools` at any length.
            # That's safe even if its value is secret, because the code only has names.
            return code_span(code)
    # If the value has a sensitive part, the code may contain the secret itself: `[sensitive("…")]`.
    if len(code) > max_length or not may_show(context.value(), Detail.TYPE):
        return None
    return code_span(code)


def definition_code(definition: NodeContext, max_length: int) -> str | None:
    """Returns the code of a local or an argument on one line. None if it's too long, or may spell out a secret."""
    # A heredoc is left out, because it can't be written on one line.
    if calls_sensitive(definition) or "<<" in definition.text or definition.has_hole:
        return None
    return definition.one_line_of() if quoted_code(definition, max_length=max_length) else None


def calls_sensitive(definition: NodeContext) -> bool:
    """Returns whether an attribute calls `sensitive` anywhere. If so, quoting its code might reveal a secret."""
    return any(call.name == "sensitive" for call, _ in definition.attribute.nodes(Call))


def condition_clause(condition: NodeContext, *, holds: bool) -> str:
    """Says that a condition is true or false, without the double negative of "`x != null` is false"."""
    match condition.node:
        case Binary(operator="!=", left=left, right=Keyword(name="null")) if not holds:
            if subject := quoted_code(condition.inside(left)):
                return f"{subject} is null"
    code = quoted_code(condition) or "the condition"
    return f"{code} is true" if holds else f"{code} is false"


def key_noun(source: Value, name: str | None = None) -> str:
    """Returns the noun for the `k` of `for k, v in source`. For a set, it's "value", because `k` equals `v`."""
    if source.type.kind is Kind.SET:
        return "value"
    if source.is_sequence and Kind.SET not in source.type.kinds:
        return "position"
    # If the source may be a list or a map, go by the variable's name. The `i` in `for i, host in …` suggests an index.
    if not source.is_map and name in COUNTERS:
        return "index"
    return "key"


def of_path(path: str) -> str:
    """Returns the start of a phrase for the steps in `path`, such as "the `id` of" or "`nics[0].ip` of"."""
    article = "the " if _ONE_NAME.fullmatch(path) else ""
    return f"{article}{path_code(path)} of"


def path_code(path: str) -> str:
    """Returns steps as code in a sentence. Both `.id` and `["id"]` are `id`."""
    if name := _ONE_NAME.fullmatch(path):
        return code_span(name[1] or name[2])
    return as_code(path.removeprefix("."))


def ordinal(index: int | None) -> str | None:
    """Returns "first" to "fifth" for the indexes 0 to 4, and None for any other index."""
    return _ORDINALS[index] if index is not None and 0 <= index < len(_ORDINALS) else None
