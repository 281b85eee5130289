"""Builds the explanation of an expression.

Any expression is explained by its values. A splat or `for` also gets a sentence and equivalent code, and a function
call around a splat or `for` gets a sentence.
"""

from __future__ import annotations

from splat_ls.conversions.conversions import loop_sources
from splat_ls.ide.explain.call_sentence import call_sentence, is_in_pipeline
from splat_ls.ide.explain.loop_sentence import loop_sentence
from splat_ls.ide.explain.mistake import Mistake, find_caveat, find_mistake
from splat_ls.ide.explain.shape import Shape, is_untyped, shape_of, values_of
from splat_ls.ide.explain.splat_sentence import WHOLE_MAP, source_phrase, splat_sentence
from splat_ls.ide.explain.wording import quoted_code
from splat_ls.semantic.context import NodeContext
from splat_ls.semantic.splats import Splat, splats
from splat_ls.splat.from_for import from_for
from splat_ls.splat.site import Role
from splat_ls.splat.to_for import to_for
from splat_ls.syntax.nodes import Call, For, Traversal
from splat_ls.syntax.parser import parse_expression
from splat_ls.text.record import Record, field, replace
from splat_ls.value.value import Nullness


class Explanation(Record):
    """The content of a hover, or the output of `splat-ls explain`."""

    sentence: str = ""
    """A description with code in backticks. It may be empty."""
    equivalent: str | None = None
    """Other code with the same meaning.

    A mistake normally has none. But for a misleading `.*`, it's the `for` that shows what the splat really does.
    """
    shape: Shape = field(default_factory=Shape)
    is_mistake: bool = False
    repair: str | None = None
    """For a mistake, the code that the author probably meant."""

    @classmethod
    def of_mistake(cls, mistake: Mistake) -> Explanation:
        return cls(mistake.sentence, equivalent=mistake.meaning, is_mistake=True, repair=mistake.repair)

    @property
    def is_empty(self) -> bool:
        return self == Explanation()


def explain(context: NodeContext) -> Explanation:
    """Explains a splat, a `for` or a call around them, or describes its mistake. Other nodes only get their values."""
    explanation = meaning(context)
    if explanation is None:
        return Explanation(shape=values_of(context))
    if mistake := find_mistake(context):
        return Explanation.of_mistake(mistake)
    shape = shape_of(context)
    # Omit a type like `list(any)`, because it adds nothing to the sentence.
    # Keep `shape.type` if it's a more precise type that comes from a default or from tfvars.
    if explanation.sentence and is_untyped(context.value()) and not shape.is_type_by_default:
        shape = replace(shape, type=None)
    if explanation.equivalent and (assumptions := _assumptions(context, explanation.equivalent)):
        caveat = f"The code below does the same if {' and '.join(assumptions)}"
        explanation = replace(explanation, sentence=". ".join(filter(None, (explanation.sentence, caveat))))
    return replace(explanation, shape=shape)


def meaning(context: NodeContext) -> Explanation | None:
    """Returns the sentence and the equivalent code for a splat, a `for` or a call around them. None for other nodes.

    This assumes that the node doesn't fail.
    """
    match node := context.node:
        case Traversal() if found := splats(context):
            for splat in found:
                if splat.role is Role.MAP:
                    return _wrapped_map(splat)
            sentence = ". ".join(filter(None, (splat_sentence(found), find_caveat(context))))
            # Show no equivalent for a bare `var.untyped[*]`. Its purpose is to wrap a value that isn't a list, which a
            # `for` can't do. With steps, as in `var.untyped[*].id`, assume that the source is a list.
            if any(splat.role is Role.UNKNOWN and not splat.site.each_steps for splat in found):
                return Explanation(sentence)
            return Explanation(sentence, equivalent=to_for(node, context.source_text, context.scope))
        case For():
            return Explanation(loop_sentence(context, node), equivalent=equivalent_splat(context, node))
        case Call() if is_in_pipeline(context, node):
            return Explanation(call_sentence(context, node))
    return None


def equivalent_splat(context: NodeContext, loop: For) -> str | None:
    """Returns the splat that does the same as a loop, or None if there's none."""
    code = from_for(loop, context.source_text, context.scope)
    if code is None:
        return None
    splat = parse_expression(code)
    # A splat that fails isn't equivalent. The splat of a list needs results of one type, but a `for` doesn't.
    # For example, `hosts[*].disk[*].size` fails if it gives the tuple `[8]` for one host, and `[]` for another.
    if splat and context.value(splat).error:
        return None
    # Also reject a splat that fails because a default or a tfvars value makes the loop's source a map.
    # `map-splat` would report that splat. An example is `var.jobs[*].id`, with no `type` and a map as the default.
    # A failure in the plan isn't enough on its own: a missing `id`, for example, makes the loop fail too.
    if splat and context.in_plan.value(splat).error and context.in_plan.value(loop.source).is_map:
        return None
    return code


def _assumptions(loop: NodeContext, splat: str) -> list[str]:
    """Returns what must be true of untyped sources for `splat` to equal `loop`, such as "`var.jobs` is a list".

    A `for` accepts both lists and maps, but `var.jobs[*].id` needs a list, and `values(var.jobs)[*].id` needs a map.
    """
    assumptions = []
    for depth, source in enumerate(loop_sources(loop)):
        if source.value().is_collection:
            continue
        kind = "map" if depth == 0 and splat.startswith("values(") else "list"
        assumptions.append(f"{quoted_code(source) or 'the source'} is a {kind}")
    return assumptions


def _wrapped_map(splat: Splat) -> Explanation:
    """Explains the splat of a map, which wraps the map in a list, perhaps on purpose."""
    if splat.site.each_steps or splat.site.rest or splat.site.outer:
        return Explanation(f"{source_phrase(splat)} is a map, not a list")
    source = splat.source_text
    if splat.source_value.null is Nullness.NEVER:
        return Explanation(WHOLE_MAP, equivalent=f"[{source}]")
    return Explanation(f"{WHOLE_MAP}, or an empty list if it's null", equivalent=f"{source} == null ? [] : [{source}]")
