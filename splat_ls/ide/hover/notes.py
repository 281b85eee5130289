"""The notes below a hover's sentence: the `count` that decides a splat's length, and the verdict on an old idiom."""

from __future__ import annotations

from typing import Final

from splat_ls.base.markup import code_span
from splat_ls.hcl.syntax.nodes import Call, For, Traversal
from splat_ls.hcl.syntax.unparse import one_line
from splat_ls.hcl.value.value import UNKNOWN
from splat_ls.splat.convert.modernize import Verdict, modern_idiom
from splat_ls.splat.hover_phrases import definition_code
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import argument_context, through_locals
from splat_ls.terraform.semantic.references import block_reference, defining_local, whole_block
from splat_ls.terraform.semantic.splats import splats

_MAX_COUNT: Final = 500
"""The maximum length of a quoted `count`. Longer code is left out, because a cut could drop a closing `? 0 : 1`."""


def notes(context: NodeContext) -> tuple[str, ...]:
    """Returns the notes for a node, each of which is a paragraph."""
    verdict = modern_idiom(context)
    # The call in `concat(x[*].id, [""])[0]` stands for the whole idiom, because that idiom has no other function.
    if verdict is None and isinstance(context.consumer, Traversal):
        verdict = modern_idiom(context.outer.parent)
    block = _deciding_block(verdict.idiom.splats[0].context if verdict else context)
    about_count = _count_note(context, block) if block else None
    about_idiom = _idiom_note(verdict) if verdict else None
    return tuple(filter(None, (about_count, about_idiom)))


def _deciding_block(context: NodeContext) -> Declaration | None:
    """Returns the block whose instances a splat or `for` lists, also inside `one`, `join`, `element` or `try`.

    A block in an index, a separator or a fallback doesn't count.
    Nor does `web` in `web[0].disks[*].id`, because that splat lists the disks of one instance.
    """
    match context.node:
        case Call(name="try", arguments=(first, _, *_), expand=False):
            inner = context.inside(first).unwrapped
            reference = block_reference(inner)
            return reference.block if reference and not splats(inner) else _deciding_block(inner)
        case Call(name="one" | "element", arguments=(list_, *_)) | Call(name="join", arguments=(_, list_)):
            return _deciding_block(context.inside(list_).unwrapped)
        case For(source=source):
            return whole_block(context, source) or _deciding_block(context.inside(source).unwrapped)
        case Traversal() if found := splats(context):
            return whole_block(context, found[0].site.source)
    return None


def _count_note(context: NodeContext, block: Declaration) -> str | None:
    """Quotes the `count` or `enabled` of a block. None if that argument is constant, or may spell out a secret."""
    # Quote no overridden block or local, because the override may be in JSON, which has no code to quote.
    if block.repetition not in (Repetition.COUNT, Repetition.ENABLED) or block.is_overridden:
        return None
    name = block.repetition.value
    count = argument_context(context.module, block, name)
    if count is None or count.value().data is not UNKNOWN:
        return None
    local = defining_local(context.module, count.node)
    definition = through_locals(count)
    code = definition_code(definition, max_length=_MAX_COUNT)
    if code is None or (local and local.is_overridden):
        return None
    note = f"{code_span(block.address)} has {code_span(f'{name} = {count.one_line_of()}')}"
    return note if definition.node is count.node else f"{note}, which is {code_span(code)}"


def _idiom_note(verdict: Verdict) -> str:
    form = verdict.form
    if verdict.reason or form is None:
        return f"splat-ls leaves this old idiom as it is, because {verdict.reason}"
    note = f"This is an old idiom. Its modern form is {code_span(one_line(form.code))}"
    return f"{note}, but {form.remark}" if form.remark else note
