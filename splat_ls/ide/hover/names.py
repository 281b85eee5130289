"""Explains the names that carry data through a pipeline: loop variables, locals, `for_each` and `each.value`."""

from __future__ import annotations

from splat_ls.hcl.syntax.nodes import Traversal, Variable, has_splat, step_name
from splat_ls.hcl.syntax.unparse import equivalent_steps
from splat_ls.hcl.value.type import Kind
from splat_ls.ide.hover.element_origin import element_origin, nonempty_branch
from splat_ls.ide.hover.explanation import Explanation, explain
from splat_ls.ide.hover.key_sentence import key_sentence
from splat_ls.ide.hover.local_sentence import local_sentence
from splat_ls.ide.hover.mistake import find_caveat, find_plan_failure
from splat_ls.ide.hover.notes import MAX_DEFINITION, notes
from splat_ls.ide.hover.repetition import explain_count, explain_dynamic_block, explain_for_each, instance_keys
from splat_ls.ide.values.plans import ends_up_secret
from splat_ls.ide.values.shape import is_more_than_literal, shape_of, values_of
from splat_ls.lint.messages.phrases import capitalized
from splat_ls.splat.hover_phrases import definition_code, each_element_of, key_noun, of_path, quoted_code
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.definitions import binding_iteration, local_value


def explain_expression(context: NodeContext) -> Explanation | None:
    """Explains any expression. Unlike `explain`, this also describes loop variables, iterators and locals."""
    match context.node:
        case Variable(name=name):
            return _explain_loop_variable(context, name)
        case Traversal() as reference if not has_splat(reference):
            return _explain_reference(context, reference)
    return explain(context)


def explain_attribute(attribute: AttributeContext) -> Explanation | None:
    """Explains the name left of an `=`.

    `count`, `for_each` and locals are described in words. For other arguments, the explanation only shows the values.
    Returns None for a local whose value is a literal.
    """
    placed = attribute.placed
    block = placed.blocks[-1]
    if placed.attribute.recovered is None or attribute.root.value().error:
        return None
    root = attribute.root.unwrapped
    if block.type == "locals":
        return Explanation(local_sentence(root), shape=shape_of(root)) if is_more_than_literal(root.node) else None
    if block.type == "dynamic" and placed.attribute.name == "for_each":
        return explain_dynamic_block(root)
    match repetition_of(placed):
        case Repetition.COUNT:
            return explain_count(root)
        case Repetition.FOR_EACH:
            return explain_for_each(root)
    return Explanation(shape=values_of(root))


def _explain_loop_variable(context: NodeContext, name: str) -> Explanation | None:
    """Explains a use of `name`. Returns None unless `name` is a variable of a `for`."""
    loop = binding_iteration(context)
    if loop is None or loop.is_block:
        return None
    source = loop.source.unwrapped
    if name == loop.key_code:
        return _explain_key(context, source, noun=key_noun(source.value(), name))
    return _explain_element(context, source, path="")


def _explain_reference(context: NodeContext, reference: Traversal) -> Explanation | None:
    """Explains a reference to a loop variable, an iterator or a local: `subnet.zone`, `each.value`, `local.subnets`.

    For other references, the explanation shows the values without describing them.
    """
    if context.value().error:
        return None
    iteration = binding_iteration(context)
    if iteration is None:
        return _explain_local_reference(context, reference)
    if iteration.is_block:
        return _explain_iterator(context, reference, for_each=iteration.source.unwrapped)
    path = equivalent_steps(reference, context.source_text)
    return _explain_element(context, iteration.source.unwrapped, path=path)


def _explain_iterator(context: NodeContext, reference: Traversal, for_each: NodeContext) -> Explanation:
    """Explains `each.key` and `each.value.zone`, and the same for the iterator of a `dynamic` block.

    `each.key` lists the instances' keys if they're known. Otherwise, a sentence says how the keys are built.
    For example: "The key: `o.name`, for each element of `var.hosts`".
    """
    is_key = step_name(reference.steps[0]) == "key"
    is_set = for_each.value().type.kind is Kind.SET  # In a set, `each.value` equals `each.key`.
    is_instance = repetition_of(for_each.placed) is Repetition.FOR_EACH
    if is_instance and (is_key or is_set) and not ends_up_secret(context) and (keys := instance_keys(for_each)):
        return Explanation("One of the instances' keys", shape=keys)
    # `on ? toset(…) : []` is either a set or a tuple. A resource or module can only get instances from the set.
    # So for `each.key`, "may be a set" is enough. It's not enough in a `dynamic` block, which also accepts tuples.
    may_be_set = Kind.SET in for_each.value().type.kinds
    if is_key and (is_set or (is_instance and may_be_set)) and (sentence := key_sentence(for_each)):
        return Explanation(sentence, shape=shape_of(context))
    if is_set or not is_key:
        return _explain_element(context, for_each, path=equivalent_steps(reference, context.source_text, start=1))
    # An instance always has a key. A `dynamic` block can also iterate over a list, where the key is a position.
    return _explain_key(context, for_each, noun="key" if is_instance else key_noun(for_each.value()))


def _explain_key(context: NodeContext, collection: NodeContext, noun: str) -> Explanation:
    shape = shape_of(context)
    if collection.value().is_map and (sentence := key_sentence(collection)):
        return Explanation(sentence, shape=shape)
    collection = nonempty_branch(collection)
    if quoted_code(collection) is None:
        return Explanation(shape=shape)
    return Explanation(f"The {noun} of {each_element_of(collection)}", shape=shape)


def _explain_element(context: NodeContext, collection: NodeContext, path: str) -> Explanation:
    """Explains an element of a collection, or the part of it that the steps in `path` lead to."""
    shape = shape_of(context)
    origin = element_origin(collection)
    if origin is None:
        return Explanation(shape=shape)
    sentence = f"{of_path(path)} {origin}" if path else origin
    return Explanation(capitalized(sentence), shape=shape)


def _explain_local_reference(context: NodeContext, reference: Traversal) -> Explanation:
    definition = local_value(context)
    if definition is None or not is_more_than_literal(definition.node):
        caveat = find_caveat(context) or ""
        return Explanation(caveat, notes(context), shape=values_of(context), plan_failure=find_plan_failure(context))
    if len(reference.steps) > 1 or ends_up_secret(context):
        return Explanation(shape=shape_of(context))
    code = definition_code(definition, max_length=MAX_DEFINITION)
    return Explanation(local_sentence(definition), equivalent=code, shape=shape_of(definition))
