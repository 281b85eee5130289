"""Declarations, and how override files change them."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from enum import Enum
from functools import cached_property, partial
from typing import Final

from splat_ls.base.record import Record, replace
from splat_ls.base.span import Offset, RelOffset, Span
from splat_ls.hcl.evaluate.type_constraint import value_of_type
from splat_ls.hcl.syntax.items import Attribute, Block, Body, PlacedAttribute, Section
from splat_ls.hcl.syntax.nodes import Expression
from splat_ls.hcl.value.value import Value
from splat_ls.terraform.index.file_names import is_lock_file, is_override
from splat_ls.terraform.index.template_file import TemplateCall


class Repetition(Enum):
    """How many instances a resource, data source or module has."""

    SINGLE = "single"
    COUNT = "count"
    FOR_EACH = "for_each"
    ENABLED = "enabled"
    """Zero or one instance: OpenTofu's `lifecycle { enabled = … }`."""
    UNKNOWN = "unknown"
    """The block has both `count` and `for_each`, or only exists in an override file.

    Also used instead of SINGLE for a block that doesn't parse, because the syntax error may hide a `count`.
    """


_REPEATED: Final = ("count", "for_each")

ARGUMENTS: Final[Mapping[str, tuple[str, ...]]] = {
    "terraform": (),
    "variable": ("type", "default", "nullable", "sensitive", "ephemeral"),
    "locals": (),
    "output": ("value", "type", "sensitive", "ephemeral"),
    "module": ("source", "version", *_REPEATED),
    "resource": ("input", "triggers_replace", *_REPEATED),
    "data": _REPEATED,
    "ephemeral": _REPEATED,
}
"""For each block type that declares something, the arguments that determine the declared value.

`locals` lists none, because each of its attributes is a separate declaration.
`terraform` lists none, because its `required_version` and each required provider are separate declarations.
`module` omits the child's variables, whose names vary. `terraform/module/variant.py` reads them from the block.
`input` and `triggers_replace` are for the built-in resource `terraform_data`, whose attributes return those values.
"""

VALUES: Final = "tfvars"
"""The type of the synthetic block that holds a tfvars file's values. Their addresses look like `tfvars.zones`."""

LABELS: Final = {
    "terraform": 0,
    "variable": 1,
    "locals": 0,
    "output": 1,
    "module": 1,
    "resource": 2,
    "data": 2,
    "ephemeral": 2,
}
"""The number of labels of each block that declares something."""

REQUIRED_VERSION: Final = "terraform.settings.required_version"
"""The internal address of `required_version`. Expressions can't refer to it, because it has three names."""

_NAMED_VALUES: Final = {"locals": "local", VALUES: VALUES}


class Declaration(Record, eq=False, dict=True):
    """A variable, local value, output, module call, resource, version requirement or tfvars value."""

    address: str
    path: str
    section: Section
    block: Block
    start: RelOffset
    """The offset of the declaring block or attribute in its section."""
    read: Callable[[], Mapping[str, Attribute]]
    """Computes `arguments`, on first use."""
    is_overridden: bool = False
    is_broken: bool = False
    """Whether the block, or an override of it, doesn't parse. If so, `arguments` may be incomplete."""

    @cached_property
    def arguments(self) -> Mapping[str, Attribute]:
        """The arguments that determine the value, with overrides applied. A local's only argument is named `value`."""
        return self.read()

    def expression(self, argument: str) -> Expression | None:
        """Returns the value of an argument, or None if there isn't any or it doesn't parse."""
        attribute = self.arguments.get(argument)
        return attribute.value if attribute else None

    @cached_property
    def typed(self) -> Value | None:
        """An unknown value of the declared `type`. None if the `type` is missing or invalid."""
        constraint = self.expression("type")
        return value_of_type(constraint) if constraint else None

    @cached_property
    def repetition(self) -> Repetition:
        if is_override(self.path):
            return Repetition.UNKNOWN
        if "count" in self.arguments and "for_each" in self.arguments:
            # `terraform validate` rejects a block with both arguments, and we can't tell which the author will keep.
            return Repetition.UNKNOWN
        if self.is_broken and nested_blocks(self.block, "content"):
            return Repetition.UNKNOWN  # The `for_each` may belong to an unindented `dynamic` block without a header.
        for repetition in (Repetition.COUNT, Repetition.FOR_EACH, Repetition.ENABLED):
            if repetition.value in self.arguments:
                return repetition
        return Repetition.UNKNOWN if self.is_broken else Repetition.SINGLE

    @property
    def span(self) -> Span:
        """The span of the declaring block's header, or of the declaring attribute's name. Relative to `section`."""
        if not self.block.labels:
            return self.arguments["value"].name_span.shifted(self.start)
        header = self.section.text[self.start : self.block.body_start].rstrip("{").rstrip()
        return Span(self.start, self.start + len(header))

    def placed(self, argument: str) -> PlacedAttribute | None:
        """Returns an argument with its enclosing blocks, for evaluation. Its `start` is 0, not the real offset."""
        attribute = self.arguments.get(argument)
        if attribute is None:
            return None
        blocks = [self.block]
        if argument == "enabled":
            blocks += nested_blocks(self.block, "lifecycle")[:1]
        return PlacedAttribute(attribute, start=0, blocks=tuple(blocks))

    @property
    def noun(self) -> str:
        """The word for this kind of block in messages."""
        return {"data": "data source", "ephemeral": "resource"}.get(self.block.type, self.block.type)


def block_address(block: Block) -> str | None:
    """Returns the address that a block declares. None for a block without an address, such as `locals` or `import`."""
    if not block.labels or LABELS.get(block.type) != len(block.labels):
        return None
    name = ".".join(block.labels)
    if block.type == "resource":
        return name
    if block.type == "variable":
        return f"var.{name}"
    return f"{block.type}.{name}"


def nested_blocks(block: Block, type_: str) -> list[Block]:
    """Returns the blocks of a type that are directly in a block."""
    return [inner for inner in block.blocks if inner.type == type_]


def generated_type(block: Block) -> str:
    """Returns the type of a nested block. For `dynamic "a"`, that's `a`."""
    return "".join(block.labels) if block.type == "dynamic" else block.type


def owner_address(placed: PlacedAttribute) -> str | None:
    """Returns the address of the declaration that an attribute belongs to, such as `local.ids` or `aws_vpc.main`."""
    top = placed.blocks[0]
    if isinstance(top, TemplateCall):
        return owner_address(top.caller)
    root = _NAMED_VALUES.get(top.type)
    return f"{root}.{placed.attribute.name}" if root else block_address(top)


def called_name(placed: PlacedAttribute) -> str | None:
    """Returns the name of the module call that an attribute is an argument of."""
    match placed.blocks:
        case (Block(type="module", labels=(name,)),):
            return name
    return None


def is_constant(placed: PlacedAttribute) -> bool:
    """Returns whether an attribute is a `type` or a `default`, which can't refer to anything."""
    return placed.blocks[-1].type in ("variable", "output") and placed.attribute.name in ("type", "default")


def tfvars_address(variable: str) -> str:
    """Returns the address of a variable's value in tfvars: `tfvars.zones` for `var.zones`."""
    return f"{VALUES}.{variable.removeprefix('var.')}"


def values_block(attributes: Sequence[tuple[Offset, Attribute]]) -> Block:
    """Wraps the attributes of a tfvars file in a synthetic block. Their offsets are relative to the file."""
    return Block(VALUES, labels=(), start=0, body_start=0, body=lambda: Body(attributes, ()))


def unknown_tfvars_value(address: str, path: str) -> Declaration:
    """Returns a declaration that makes the tfvars value at `address` unknown.

    Use it if the file at `path` may or may not set the variable, for example because the file is unreadable.
    """
    block = values_block(())
    return Declaration(address, path, Section("", block, lookahead=0), block, start=0, read=dict)


def provider_address(name: str) -> str:
    """Returns the internal address of a provider's entry in `required_providers`. Expressions can't refer to it."""
    return f"terraform.required_providers.{name}"


def version_address(provider: str, *, is_locked: bool) -> str:
    """Returns the internal address under which the `version` argument of a `provider` block is indexed.

    For example, that's `terraform.lock.aws` in the lock file (`is_locked`), and `terraform.version.aws` in other files.
    """
    return f"terraform.{'lock' if is_locked else 'version'}.{provider}"


def declarations(path: str, section: Section) -> Iterator[Declaration]:
    """Yields the declarations in a section of a file."""
    block = section.block
    if block is None:
        return
    if block.type == "provider" and block.labels and (version := block.attribute("version")):
        # Keep the last part of the label, because the lock file spells it `registry.terraform.io/hashicorp/aws`.
        provider = block.labels[0].rpartition("/")[2]
        pinned = version_address(provider, is_locked=is_lock_file(path))
        yield Declaration(pinned, path, section, block, block.start, partial(dict, value=version))
    elif address := block_address(block):
        yield Declaration(address, path, section, block, block.start, partial(_arguments, block))
    for named, start, attribute in _declaring_attributes(block):
        yield Declaration(named, path, section, block, start, partial(dict, value=attribute))


def _declaring_attributes(block: Block) -> Iterator[tuple[str, RelOffset, Attribute]]:
    """Yields `(address, start, attribute)` for each local, tfvars value or version requirement in a block."""
    if root := _NAMED_VALUES.get(block.type):
        for start, attribute in block.attributes:
            yield f"{root}.{attribute.name}", start, attribute
    elif block.type == "terraform":
        for start, attribute in block.attributes:
            if attribute.name == "required_version":
                yield REQUIRED_VERSION, start, attribute
        for providers in nested_blocks(block, "required_providers"):
            for start, attribute in providers.attributes:
                yield provider_address(attribute.name), start, attribute


def _arguments(block: Block) -> dict[str, Attribute]:
    wanted = ARGUMENTS[block.type]
    arguments = {attribute.name: attribute for _, attribute in block.attributes if attribute.name in wanted}
    for lifecycle in nested_blocks(block, "lifecycle"):
        if enabled := lifecycle.attribute("enabled"):
            arguments["enabled"] = enabled
    return arguments


def merged(written: Sequence[Declaration]) -> Declaration | None:
    """Combines all declarations of one address. `written` must be in the order in which the engine reads them.

    An argument in an override file replaces the earlier argument of that name. Returns None if `written` is empty, or
    if ordinary configuration files declare the address twice, with different arguments.
    """
    if not written:
        return None
    first, *others = written
    if first.block.type == VALUES:
        return written[-1]  # The last tfvars file wins.

    duplicates = [other for other in others if not is_override(other.path)]
    if not all(has_same_arguments(duplicate, first) for duplicate in duplicates):
        return None
    overrides = [other for other in others if is_override(other.path)]
    is_broken = any(declaration.is_broken for declaration in written)
    if not overrides:
        return replace(first, is_broken=True) if is_broken else first
    arguments = dict(first.arguments)
    for override in overrides:
        arguments |= override.arguments
    return replace(first, read=lambda: arguments, is_overridden=True, is_broken=is_broken)


def has_same_arguments(one: Declaration, other: Declaration) -> bool:
    return _texts(one) == _texts(other)


def _texts(declaration: Declaration) -> Mapping[str, str]:
    return {name: attribute.text for name, attribute in declaration.arguments.items()}
