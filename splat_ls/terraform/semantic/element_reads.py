"""Finds the attributes that a loop or a block with `for_each` reads from its current element."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.base.record import Record
from splat_ls.hcl.syntax.nodes import Call, Step, Traversal, literal_text, step_name
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.readers import iterator_uses, key_steps, variable_uses


class ElementRead(Record):
    """Code that reads an attribute of the current element: `o.id`, `disk.value["id"]` or `lookup(o, "id", null)`."""

    context: NodeContext
    """The whole traversal or call."""
    name: str
    step: Step | None = None
    """The step that reads the attribute. None for `lookup`."""


def element_reads(source: NodeContext) -> Iterator[ElementRead]:
    """Yields the reads in the loop or `dynamic` block that iterates over `source`."""
    if loop := source.consuming_loop:
        for use in variable_uses(source.outer.parent, loop.value_name):
            yield from _read_by_consumer(use)
    elif source.is_dynamic_for_each:
        yield from iterator_reads(source)


def count_element_uses(source: NodeContext) -> int:
    """Counts the uses of the element in the loop or block that iterates over `source`. A use of the key isn't one."""
    if loop := source.consuming_loop:
        return len(list(variable_uses(source.outer.parent, loop.value_name)))
    return len(list(iterator_uses(source))) - len(list(key_steps(source)))


def iterator_reads(for_each: NodeContext) -> Iterator[ElementRead]:
    """Yields the reads from `each.value`, or from the `value` of a `dynamic` block's iterator."""
    for use in iterator_uses(for_each):
        match use.consumer:
            case Traversal(steps=(first, second, *_)) if step_name(first) == "value":
                if name := step_name(second):
                    yield ElementRead(use.outer.parent, name, step=second)
            case Traversal(steps=(first,)) if step_name(first) == "value":
                yield from _read_by_consumer(use.outer.parent)


def _read_by_consumer(element: NodeContext) -> Iterator[ElementRead]:
    match element.consumer:
        case Traversal(steps=(step, *_)) if name := step_name(step):
            yield ElementRead(element.outer.parent, name, step=step)
        case Call(name="lookup", arguments=(map_, key, *_)) if map_ is element.outer.node:
            if name := literal_text(key):
                yield ElementRead(element.outer.parent, name)
