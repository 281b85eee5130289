"""Says how the keys of a map, or the strings of a set, are built."""

from __future__ import annotations

from collections.abc import Hashable

from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.nodes import Call, For, Template, Traversal, Variable
from splat_ls.ide.attribute_keys import Key, defining_keys
from splat_ls.ide.hover.element_origin import nonempty_branch
from splat_ls.ide.value_path import path_through
from splat_ls.splat.hover_phrases import each_element_of, key_noun, quoted_code
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import through_locals


def key_sentence(collection: NodeContext) -> str | None:
    """Returns a sentence like ``The key: `host.name`, for each element of `var.hosts` ``.

    Returns None unless a single loop builds all keys.
    """
    loop = _building_loop(collection)
    if loop is None:
        return None
    assert isinstance(loop.node, For)
    key = loop.inside(loop.node.key or loop.node.body).unwrapped
    code = quoted_code(key)
    if code is None:
        return None
    source = loop.inside(loop.node.source).unwrapped
    if isinstance(key.node, Variable) and key.node.name == loop.node.key_name:
        return f"The {key_noun(source.value(), key.node.name)} of {each_element_of(source)}"
    sentence = f"The key: {code}, for {each_element_of(source)}"
    template = _template_of(key)
    return f"{sentence}. It's built as {template}" if template else sentence


def _building_loop(collection: NodeContext, seen: frozenset[Hashable] = frozenset()) -> NodeContext | None:
    """Returns the `for` that builds the keys of `collection`, or None if there's no such loop.

    The search follows locals, calls such as `toset` and `flatten`, and loops that keep a map's keys.
    For `{ for k, v in local.hosts : k => v if v.on }`, it prefers the `for` that builds `local.hosts`.
    """
    collection = through_locals(nonempty_branch(through_locals(collection)))
    if collection.identity in seen:
        return None  # Locals may form a cycle.
    seen |= {collection.identity}
    match collection.node:
        case Call(name=name, arguments=(argument,), expand=expand):
            inner = collection.inside(argument).unwrapped
            if has_trait(name, Trait.FLATTENS) or (expand and has_trait(name, Trait.COMBINES)):
                return _innermost_loop(inner)
            if has_trait(name, Trait.KEEPS_KEYS) and not expand:
                return _building_loop(inner, seen)
        case For(key=Variable(name=name)) as loop if name == loop.key_name and collection.value(loop.source).is_map:
            return _building_loop(collection.inside(loop.source), seen) or collection
        case For():
            return collection
    return None


def _innermost_loop(nested: NodeContext) -> NodeContext | None:
    """Returns the innermost of nested loops, which builds the individual keys.

    For example, that's the loop over `b` in `[for a in x : [for b in y : "${a}-${b}"]]`.
    """
    nested = nonempty_branch(nested)
    match nested.node:
        case For(braces=False, body=body) if not nested.value(body).is_primitive:
            return _innermost_loop(nested.inside(body).unwrapped)
        case For():
            return nested
        case Call(name=name, arguments=(argument,)) if has_trait(name, Trait.FLATTENS):
            return _innermost_loop(nested.inside(argument).unwrapped)
    return None


def _template_of(key: NodeContext) -> str | None:
    """Returns the string template that defines `key`, in backticks. None unless `key` has exactly one definition.

    For example, if `key` is `subnet.name` and each subnet is `{ name = "${a}-${b}" }`, the template is `"${a}-${b}"`.
    """
    if not isinstance(key.node, Traversal):
        return None
    match defining_keys(key.inside(key.node.source), path_through(key.node.steps, ())):
        case [Key(value=value)] if isinstance(value.node, Template) and len(value.node.parts) > 1:
            return quoted_code(value)
    return None
