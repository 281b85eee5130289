"""Explains the names that carry data through a pipeline: loop variables, locals, `for_each` and `each.value`."""

from __future__ import annotations

from splat_ls.ide.explanation import Explanation, explain
from splat_ls.ide.mistake import find_for_each_mistake
from splat_ls.ide.shape import Shape, is_empty_for_lack_of_input, shape_of
from splat_ls.ide.wording import capitalized, each_element_of, key_noun, of_path
from splat_ls.module.declaration import Repetition
from splat_ls.module.instances import ANY_OBJECT, repeated
from splat_ls.module.resolve import repetition_of
from splat_ls.semantic.context import AttributeContext, Context
from splat_ls.semantic.definitions import argument_context, binding_iteration
from splat_ls.semantic.messages import as_code
from splat_ls.semantic.references import exact_address, prefix
from splat_ls.splat.site import step_name
from splat_ls.splat.text import equivalent_steps
from splat_ls.syntax.nodes import For, Node, Traversal, has_splat
from splat_ls.value.outline import Outline
from splat_ls.value.shown import Detail, may_show, value_outline
from splat_ls.value.type import Kind
from splat_ls.value.value import string_value, tuple_value


def explain_loop_variable(context: Context, name: str) -> Explanation | None:
    """Explains the use of a name, None unless it's a variable of a `for`."""
    loop = binding_iteration(context)
    if loop is None or loop.is_block:
        return None
    sentence = each_element_of(loop.source, fallback="the collection")
    if name == loop.key_code:
        sentence = f"the {key_noun(loop.source.value(), name)} of {sentence}"
    return Explanation(capitalized(sentence), shape=shape_of(context))


def explain_reference(context: Context, reference: Traversal) -> Explanation | None:
    """Explains `subnet.zone`, `each.value`, `disk.value.size` or `local.subnets`. None for other references."""
    if context.value().error:
        return None
    iteration = binding_iteration(context)
    if iteration is None:
        return _explain_local_reference(context, reference)
    if iteration.is_block:
        return _explain_iterator(context, reference, for_each=iteration.source.unwrapped)
    path = equivalent_steps(reference, context.source_text)
    return Explanation(capitalized(f"{of_path(path)} {each_element_of(iteration.source)}"), shape=shape_of(context))


def explain_attribute(attribute: AttributeContext) -> Explanation | None:
    """Explains the name left of an `=`: `count`, `for_each`, or a local that's built from a splat or `for`."""
    placed = attribute.placed
    block = placed.blocks[-1]
    if placed.attribute.value is None or attribute.inference.value.error:
        return None
    root = attribute.root.unwrapped
    if block.type == "locals":
        return _explain_local(root) if _is_built_by_iteration(root) else None
    if block.type == "dynamic" and placed.attribute.name == "for_each":
        return Explanation(f"One {as_code(''.join(block.labels))} block for each element", shape=shape_of(root))
    match repetition_of(placed):
        case Repetition.COUNT:
            return _explain_count(root)
        case Repetition.FOR_EACH:
            return _explain_for_each(root)
    return None


def _explain_iterator(context: Context, reference: Traversal, for_each: Context) -> Explanation:
    is_key = step_name(reference.steps[0]) == "key"
    equals_key = is_key or for_each.value().type.kind is Kind.SET  # For a set, `each.value` is the key, too.
    is_instance = repetition_of(for_each.placed) is Repetition.FOR_EACH
    is_switched_off = for_each.by_default.value().length == 0  # `var.on ? var.zones : {}` has no keys to list.
    if equals_key and is_instance and not is_switched_off and (keys := _instance_keys(for_each)):
        return Explanation("The instance's key, which is one of these", shape=keys)

    sentence = each_element_of(for_each, fallback="`for_each`")
    if is_key and is_instance and for_each.value().type.kind is not Kind.SET:
        sentence = f"the key of {sentence}"  # Only a `dynamic` block can go over a list by position.
    elif is_key:
        sentence = f"the {key_noun(for_each.value())} of {sentence}"
    if path := equivalent_steps(reference, context.source_text, start=1):
        sentence = f"{of_path(path)} {sentence}"
    return Explanation(capitalized(sentence), shape=shape_of(context))


def _explain_local_reference(context: Context, reference: Traversal) -> Explanation | None:
    address = exact_address(prefix(reference, 1))
    if address is None or not address.startswith("local."):
        return None
    declaration = context.module.declaration(address)
    if declaration is None:
        return None
    definition = argument_context(context.module, declaration, "value")
    if definition is None or not _is_built_by_iteration(definition):
        return None
    if len(reference.steps) > 1:
        return Explanation(shape=shape_of(context))
    return _explain_local(definition)


def _is_built_by_iteration(definition: Context) -> bool:
    """Returns whether an attribute has a splat or `for` in it, or takes its value from one."""
    if definition.value().provenance_within:
        return True
    return any(isinstance(node, For) or has_splat(node) for node, _ in definition.attribute.nodes(Node))


def _explain_local(definition: Context) -> Explanation:
    """Explains a local like its definition, without code that would only make sense there."""
    if not may_show(definition.value(), Detail.TYPE):
        return Explanation(shape=shape_of(definition))  # A sentence might quote `sensitive("…")`.
    explanation = explain(definition)
    if explanation is None or explanation.is_mistake:
        return Explanation(shape=shape_of(definition))
    return Explanation(explanation.sentence, shape=explanation.shape)


def _explain_count(count: Context) -> Explanation | None:
    if number := _number_of_instances(count):
        return Explanation(number)
    number = _number_of_instances(count.by_default)
    if number and not is_empty_for_lack_of_input(count):
        return Explanation(f"{number} by default")
    return None


def _number_of_instances(count: Context) -> str | None:
    value = count.value()
    number = repeated(Repetition.COUNT, ANY_OBJECT, value).length
    if number is None or not may_show(value, Detail.VALUE):
        return None
    return {0: "No instances", 1: "One instance"}.get(number, f"{number} instances")


def _explain_for_each(for_each: Context) -> Explanation | None:
    if mistake := find_for_each_mistake(for_each):
        return Explanation(mistake.sentence, equivalent=mistake.code, is_mistake=True)
    if keys := _instance_keys(for_each):
        return Explanation("The keys of the instances", shape=keys)
    if type_ := shape_of(for_each).type:
        return Explanation("One instance for each element", shape=Shape(type=type_))
    return None


def _instance_keys(for_each: Context) -> Shape | None:
    """Returns the keys for any caller, or else those by default."""
    if keys := _known_keys(for_each):
        return Shape(value=keys)
    keys = _known_keys(for_each.by_default)
    if keys and not is_empty_for_lack_of_input(for_each):
        return Shape(default=keys)
    return None


def _known_keys(for_each: Context) -> Outline | None:
    """Returns the keys of the instances, None if they're unknown or secret."""
    keys = repeated(Repetition.FOR_EACH, ANY_OBJECT, for_each.value()).names
    if keys is None:
        return None
    return value_outline(tuple_value(map(string_value, keys)))
