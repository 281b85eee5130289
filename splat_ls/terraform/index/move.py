"""A `moved` block as plain data, which can be compared between edits, and sent to another process."""

from __future__ import annotations

from typing import Final, NamedTuple, TypeAlias

from splat_ls.hcl.syntax.items import Block
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Expression,
    IndexStep,
    LegacyIndexStep,
    Number,
    Step,
    Traversal,
    Variable,
)

Steps: TypeAlias = tuple[str, ...]
"""The parts of an address: `("module", "net", "[0]")`. Any key but `[0]` is `[…]`."""

FIRST: Final = "[0]"
_KEYS: Final = (FIRST, "[…]")


class Move(NamedTuple):
    """The `from` and `to` of a move, as seen from a block or module. None is an address outside of that."""

    source: Steps | None
    target: Steps | None
    is_from_instance: bool = False
    """Whether the `from` ends in a key, even if that address is outside."""

    @classmethod
    def of(cls, block: Block) -> Move:
        source = _steps(block.expression("from"))
        return cls(source, _steps(block.expression("to")), is_from_instance=bool(source and source[-1] in _KEYS))

    def after(self, address: str) -> Move:
        """Returns the steps after `address`. For `x`, a move from `y` to `x[0]` has the target `("[0]",)`."""
        return self._replace(source=_after(self.source, address), target=_after(self.target, address))

    def inside(self, call: str) -> Move:
        """Returns the move as the module that `module.<call>` calls sees it. `()` is that whole module."""
        return self._replace(source=_inside(self.source, call), target=_inside(self.target, call))

    @property
    def is_outside(self) -> bool:
        return self.source is None and self.target is None

    @property
    def names_instance(self) -> bool:
        return any(steps and steps[0] in _KEYS for steps in (self.source, self.target))


def _after(steps: Steps | None, address: str) -> Steps | None:
    names = tuple(address.split("."))
    return steps[len(names) :] if steps and steps[: len(names)] == names else None


def _inside(steps: Steps | None, call: str) -> Steps | None:
    if steps == ():
        return ()  # A module that moves takes the modules that it calls along.
    inner = _after(steps, f"module.{call}")
    return inner[1:] if inner and inner[0] in _KEYS else inner


def _steps(address: Expression | None) -> Steps | None:
    match address:
        case Traversal(source=Variable(name="resource"), steps=steps):
            return tuple(map(_step, steps))
        case Traversal(source=Variable(name=name), steps=steps):
            return name, *map(_step, steps)
    return None


def _step(step: Step) -> str:
    match step:
        case AttributeStep(name=name):
            return name
        case IndexStep(key=Number(text="0")) | LegacyIndexStep(number=0):
            return FIRST
    return "[…]"
