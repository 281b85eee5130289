"""Finds the blocks whose instances an override file decides. No automatic edit may rest on those instances.

An override file is often private, so other clones plan the same code with another `count`.
For example, with `count = 1` in an override, `x[0].id` only replaces `join(",", x[*].id)` in the clone that has it.

Findings, hovers and the order of quick fixes still follow the override, because this clone's plan does.
"""

from __future__ import annotations

from functools import partial

from splat_ls.hcl.syntax.nodes import Traversal, Variable, mentions, walk
from splat_ls.terraform.index.declaration import Declaration
from splat_ls.terraform.index.file_names import is_override
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import argument_context, binding_iteration, upstream
from splat_ls.terraform.semantic.references import blocks_in, leading_address, local_of, whole_block
from splat_ls.terraform.semantic.splats import Splat


def has_overridden_count(module: Module, block: Declaration) -> bool:
    """Returns whether an override file sets a block's `count`, or a local or another `count` that it's computed from.

    The same goes for `for_each` and `enabled`.
    An override of a variable doesn't count, because an edit has to suit every value of that variable anyway.
    """
    if not module.has_overrides:
        return False
    # Cache the answer for each local too, because hundreds of blocks can share hundreds of locals.
    return bool(module.cached((_is_overridden, block.address), partial(_is_overridden, module, block.address)))


def has_overridden_repetition(module: Module, block: Declaration) -> bool:
    """Returns whether a block only has its kind of repetition because of an override, such as an added `count`."""
    return is_override(block.path) or module.written(block.address)[0].repetition is not block.repetition


def overridden_sources(code: NodeContext) -> list[Declaration]:
    """Returns the blocks with an overridden `count` that `code` reads, also through locals and loop variables."""
    if not code.module.has_overrides:
        return []
    return list(filter(None, map(code.module.declaration, sorted(_overridden_addresses(code)))))


def overridden_block(code: NodeContext) -> Declaration | None:
    """Returns a block with an overridden `count` whose instances matter to `code`."""
    if sources := overridden_sources(code):
        return sources[0]
    # Include the block around `code`, because that block's `count` can show which instance or element is meant.
    # For example, `x.id` becomes `x[count.index].id` if both blocks have the same `count`.
    owner = code.attribute.owner
    if owner is None or owner.block.type == "locals" or not has_overridden_count(code.module, owner):
        return None
    reads_block = any(any(blocks_in(part, part.node)) for part in upstream(code))
    return owner if reads_block or mentions(code.node, "count") or mentions(code.node, "each") else None


def may_lose_count(splat: Splat) -> bool:
    """Returns whether a splat's source reads a block that may only have a `count` because of an override file."""
    code = splat.context.inside(splat.site.source)
    module = code.module
    if any(has_overridden_repetition(module, block) for block in overridden_sources(code)):
        return True
    # Any override file in a called module counts, because an output can pass a whole block on: `module.net.node`.
    calls = (block for block in blocks_in(code, code.node) if block.block.type == "module")
    children = (module.child(call.block.labels[0]) for call in calls)
    return whole_block(code, splat.site.source) is None and any(child and child.has_overrides for child in children)


def _is_overridden(module: Module, address: str) -> bool:
    declaration = module.declaration(address)
    if declaration is None:
        return False
    name = "value" if declaration.block.type == "locals" else declaration.repetition.value
    if any(is_override(other.path) and name in other.arguments for other in module.written(address)):
        return True
    expression = declaration.expression(name)
    if expression is None:
        return False
    sources = (module.declaration(leading_address(node)) for node in walk(expression))
    return any(has_overridden_count(module, source) for source in sources if source)


def _overridden_addresses(code: NodeContext) -> set[str]:
    module = code.module
    addresses: set[str] = set()
    for node in walk(code.node):
        if not isinstance(node, Traversal | Variable):
            continue
        part = code if node is code.node else code.attribute.context_of(node)
        if iteration := binding_iteration(part):
            if not code.contains(iteration.source):
                addresses |= _overridden_addresses(iteration.source)
        elif local := local_of(module, node):
            addresses |= module.cached((_in_local, local.address), partial(_in_local, module, local.address)) or set()
        elif isinstance(node, Traversal):
            addresses.update(block.address for block in blocks_in(part, node) if has_overridden_count(module, block))
    return addresses


def _in_local(module: Module, address: str) -> set[str]:
    local = module.declaration(address)
    value = argument_context(module, local, "value") if local else None
    return _overridden_addresses(value) if value else set()
