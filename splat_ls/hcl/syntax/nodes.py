"""The expression tree: immutable nodes that say where they are in the text of their attribute.

`start` and `end` count code points from the start of the attribute's text, so an attribute that moves keeps its tree.
The names are those of the HCL specification, section "Expressions". The steps of a traversal stay a flat list, as
written; `splat_ls.terraform.semantic.splat_site` says what a splat applies to.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import ClassVar, Final, TypeAlias

from splat_ls.base.record import Record
from splat_ls.base.span import RelOffset, Span

_PLAIN: Final = frozenset({"str", "str | None", "int", "bool", "tuple[bool, ...]"})


class Node(Record):
    start: RelOffset
    end: RelOffset

    branches: ClassVar[tuple[str, ...]] = ()
    """The fields that hold other nodes."""

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        cls.branches = tuple(name for name, type_ in cls.__annotations__.items() if type_ not in _PLAIN)


# ---------------------------------------------------------------------------------------- terms


class Number(Node):
    text: str


class Keyword(Node):
    """`true`, `false` or `null`."""

    name: str


class Variable(Node):
    """The root of a traversal (`var`, `aws_instance`, a loop variable), or a bare word as the key of an object."""

    name: str


class Broken(Node):
    """A hole: broken entries, a loop's source or condition, or the rest of a line. Only in `Attribute.recovered`."""


class Parentheses(Node):
    inner: Expression


class Tuple(Node):
    """`[a, b]`."""

    items: tuple[Expression, ...]


class ObjectItem(Node):
    key: Expression
    value: Expression


class Object(Node):
    """`{ a = 1 }`."""

    items: tuple[ObjectItem, ...]


class For(Node):
    """`[for key_name, value_name in source : body if condition]`, or in braces with `key => body...`."""

    braces: bool
    key_name: str | None
    value_name: str
    source: Expression
    key: Expression | None
    body: Expression
    grouping: bool
    condition: Expression | None

    @property
    def names(self) -> tuple[str, ...]:
        return (self.value_name,) if self.key_name is None else (self.key_name, self.value_name)


class Call(Node):
    """`name(arguments)`. `expand` is whether the last argument is followed by `...`.

    `name` omits the optional prefix `core::` of built-in functions, so it's `upper` for `core::upper(x)`.
    """

    name: str
    arguments: tuple[Expression, ...]
    expand: bool


# ------------------------------------------------------------------------------------ templates


class Literal(Node):
    """The text between a template's interpolations, as written."""

    text: str


class Interpolation(Node):
    """`${expression}`. `strip_before` is true for `${~`, and `strip_after` for `~}`."""

    expression: Expression
    strip_before: bool
    strip_after: bool


class TemplateIf(Node):
    condition: Expression
    then: tuple[TemplatePart, ...]
    otherwise: tuple[TemplatePart, ...]
    strips: tuple[bool, ...]
    """Whether each `%{` and `}` of the directive has the strip marker `~`, in source order."""


class TemplateFor(Node):
    key_name: str | None
    value_name: str
    source: Expression
    body: tuple[TemplatePart, ...]
    strips: tuple[bool, ...]
    """Whether each `%{` and `}` of the directive has the strip marker `~`, in source order."""

    @property
    def names(self) -> tuple[str, ...]:
        return (self.value_name,) if self.key_name is None else (self.key_name, self.value_name)


TemplatePart: TypeAlias = Literal | Interpolation | TemplateIf | TemplateFor


class Template(Node):
    """A quoted string or a heredoc."""

    parts: tuple[TemplatePart, ...]
    heredoc: str | None
    """The heredoc's opening marker, such as `<<-EOT`. None if the template isn't a heredoc."""


# ----------------------------------------------------------------------------------- traversals


class AttributeStep(Node):
    """`.name`."""

    name: str


class LegacyIndexStep(Node):
    """`.0`."""

    number: int


class IndexStep(Node):
    """`[key]`. `dotted` is true for the misspelling `.[key]`."""

    key: Expression
    dotted: bool = False


class LegacySplatStep(Node):
    """`.*`."""


class FullSplatStep(Node):
    """`[*]`. `misspelt` is true for the misspellings `.[*]` and `[*`."""

    misspelt: bool = False


Step: TypeAlias = AttributeStep | LegacyIndexStep | IndexStep | LegacySplatStep | FullSplatStep


class Traversal(Node):
    """An expression and the steps after it. In `var.list[*].id`, the steps are `.list`, `[*]` and `.id`.

    `source` is the expression before the first step, here just `var`. It's never a `Traversal` itself.
    """

    source: Expression
    steps: tuple[Step, ...]


# ----------------------------------------------------------------------------------- operations


class Unary(Node):
    operator: str
    operand: Expression


class Binary(Node):
    operator: str
    left: Expression
    right: Expression


class Conditional(Node):
    condition: Expression
    yes: Expression
    no: Expression


Expression: TypeAlias = (
    Number
    | Broken
    | Keyword
    | Variable
    | Parentheses
    | Tuple
    | Object
    | For
    | Call
    | Template
    | Traversal
    | Unary
    | Binary
    | Conditional
)


def legacy_end(steps: Sequence[Step], marker: int) -> int:
    """Returns the index just past the `.name` and `.0` steps that follow the `.*` at `steps[marker]`."""
    end = marker + 1
    while end < len(steps) and isinstance(steps[end], AttributeStep | LegacyIndexStep):
        end += 1
    return end


def children(node: Node) -> Sequence[Node]:
    """Returns the nodes directly inside `node`, in the order they're written."""
    found: list[Node] = []
    for name in node.branches:
        value = getattr(node, name)
        if isinstance(value, tuple):
            found += value
        elif value is not None:
            found.append(value)
    return found


def walk(node: Node) -> Iterator[Node]:
    """Yields `node` and every node in it, outer ones first."""
    waiting = [node]
    while waiting:
        node = waiting.pop()
        yield node
        waiting += reversed(children(node))


def walk_with_parents(root: Node) -> list[tuple[Node, tuple[Node, ...]]]:
    """Returns `(node, parents)` for each node of `walk`. The outermost parent comes first."""
    found = []
    waiting: list[tuple[Node, tuple[Node, ...]]] = [(root, ())]
    while waiting:
        node, parents = waiting.pop()
        found.append((node, parents))
        around = (*parents, node)
        waiting += [(child, around) for child in reversed(children(node))]
    return found


def unwrap(node: Expression) -> Expression:
    """Strips the wrappers that don't change a value: both `(x)` and `"${x}"` become `x`."""
    while True:
        match node:
            case Parentheses(inner=inner):
                node = inner
            case Template(heredoc=None, parts=(Interpolation(expression=inner),)):
                node = inner
            case _:
                return node


def has_splat(node: Node) -> bool:
    """Returns whether a node is a traversal with a splat step. Nested expressions aren't searched."""
    return isinstance(node, Traversal) and any(isinstance(step, FullSplatStep | LegacySplatStep) for step in node.steps)


def holes_in(node: Node) -> list[Span]:
    """Returns the spans of the `Broken` nodes at any depth, in source order."""
    return sorted({Span(inner.start, inner.end) for inner in walk(node) if isinstance(inner, Broken)})


def before_hole(node: Expression, hole: Broken) -> Conditional:
    """Joins a node and the hole after it as `hole ? node : hole`, since the hole may guard it or change its type."""
    return Conditional(node.start, hole.end, hole, node, hole)


def has_hole(entries: Sequence[Expression]) -> bool:
    """Returns whether a list's items or a call's arguments include a `Broken` node, so that their number is unknown."""
    return Broken in map(type, entries)


def leading_names(root: Variable, steps: Sequence[Step]) -> tuple[str, ...]:
    """Returns the names that a reference starts with: `var` and `hosts` for `var.hosts[0].name`."""
    names = [root.name]
    for step in steps:
        if not isinstance(step, AttributeStep):
            break
        names.append(step.name)
    return tuple(names)


def mentions(node: Node, name: str) -> bool:
    """Returns whether `name` is used in `node`, except where a loop variable shadows the name."""
    if isinstance(node, Variable):
        return node.name == name
    if isinstance(node, For | TemplateFor) and name in node.names:
        return mentions(node.source, name)
    return any(mentions(child, name) for child in children(node))


def reads_loop(node: Node, loop: For | TemplateFor) -> bool:
    """Returns whether a node uses the name of one of a loop's variables."""
    return any(mentions(node, name) for name in loop.names)


def has_filter(loop: For) -> bool:
    """Returns whether a loop's condition may keep only some elements, as `if host.public` does.

    A condition that reads no loop variable is a switch instead, because it keeps all elements or none: `if var.on`.
    """
    return loop.condition is not None and reads_loop(loop.condition, loop)


def key_name(item: ObjectItem) -> str | None:
    """Returns the key of an object's item if it's a bare word or a plain string. None for a key such as `(var.k)`."""
    return item.key.name if isinstance(item.key, Variable | Keyword) else literal_text(item.key)


def is_scalar(node: Expression) -> bool:
    """Returns whether an expression is written as a string, number, bool or null."""
    return isinstance(unwrap(node), Number | Keyword | Template)


def literal_text(node: Node) -> str | None:
    """Returns the text of a plain quoted string, or None for anything else."""
    match node:
        case Template(heredoc=None, parts=()):
            return ""
        case Template(heredoc=None, parts=(Literal(text=text),)):
            return None if any(mark in text for mark in ("\\", "$${", "%%{")) else text
        case _:
            return None


def step_name(step: Step) -> str | None:
    """Returns the attribute that a step reads, `.name` or `["name"]`."""
    match step:
        case AttributeStep(name=name):
            return name
        case IndexStep(key=key):
            return literal_text(key)
        case _:
            return None
