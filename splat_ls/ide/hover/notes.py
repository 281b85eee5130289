"""The notes below a hover's sentence: the code that decides a splat's length, and the verdict on an old idiom."""

from __future__ import annotations

from typing import Final

from splat_ls.base.markup import code_span
from splat_ls.hcl.syntax.nodes import Call, For, Traversal, walk
from splat_ls.hcl.syntax.unparse import one_line
from splat_ls.hcl.value.value import UNKNOWN
from splat_ls.splat.convert.modernize import Verdict, modern_idiom
from splat_ls.splat.hover_phrases import definition_code, without_values
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import argument_context, through_locals
from splat_ls.terraform.semantic.references import block_reference, blocks_in, defining_local, local_of, whole_block
from splat_ls.terraform.semantic.splat_site import SplatRole
from splat_ls.terraform.semantic.splats import splats

MAX_DEFINITION: Final = 120
"""The maximum length of a local's code or a `for_each` in a hover. Longer code would push the type out of sight."""
_MAX_COUNT: Final = 500
"""The maximum length of a quoted `count`. Longer code is left out, because a cut could drop a closing `? 0 : 1`."""


def notes(context: NodeContext) -> tuple[str, ...]:
    """Returns the notes for a node, each of which is a paragraph."""
    verdict = modern_idiom(context)
    # The call in `concat(x[*].id, [""])[0]` stands for the whole idiom, because that idiom has no other function.
    if verdict is None and isinstance(context.consumer, Traversal):
        verdict = modern_idiom(context.outer.parent)
    if verdict and not verdict.is_old:
        verdict = None
    deciding = [splat.context for splat in verdict.idiom.splats] if verdict else [context]
    block, *others = {_deciding_block(part) for part in deciding}
    # Quote no `count` if several blocks decide, because one quote would suggest that its block decides alone.
    about_count = _count_note(context, block) if block and not others else None
    about_idiom = _idiom_note(verdict) if verdict else None
    return tuple(filter(None, (about_count, about_idiom)))


def _deciding_block(context: NodeContext) -> Declaration | None:
    """Returns the block whose instances a splat or `for` lists, also inside `one`, `join`, `element` or `try`.

    None if several blocks decide, as in `try(a[0].id, b[0].id)`. A block in an index or a separator doesn't count.
    Nor does `web` in `web[0].disks[*].id`, because that splat lists the disks of one instance.
    """
    match context.node:
        case Call(name="try", arguments=(first, _, *_), expand=False):
            blocks = {block for block in blocks_in(context, context.node) if block.repetition is not Repetition.SINGLE}
            if len(blocks) > 1:
                return None
            inner = context.inside(first).unwrapped
            reference = block_reference(inner)
            return reference.block if reference and not splats(inner) else _deciding_block(inner)
        case Call(name="one" | "element", arguments=(list_, *_)) | Call(name="join", arguments=(_, list_)):
            return _deciding_block(context.inside(list_).unwrapped)
        case For(source=source):
            return whole_block(context, without_values(source)) or _deciding_block(context.inside(source).unwrapped)
        case Traversal() if (found := splats(context)) and found[0].role is not SplatRole.MAP:
            return whole_block(context, without_values(found[0].site.source))
    return None


def _count_note(context: NodeContext, block: Declaration) -> str | None:
    """Quotes a block's `count`, `for_each` or `enabled`. None if that's constant, or may spell out a secret."""
    # Quote no overridden block or local, because the override may be in JSON, which has no code to quote.
    if block.repetition in (Repetition.SINGLE, Repetition.UNKNOWN) or block.is_overridden:
        return None
    name = block.repetition.value
    count = argument_context(context.module, block, name)
    if count is None or count.value().data is not UNKNOWN:
        return None
    local = defining_local(context.module, count.node)
    definition = through_locals(count)
    max_length = MAX_DEFINITION if name == "for_each" else _MAX_COUNT
    code = definition_code(definition, max_length=max_length)
    if code is None or (local and local.is_overridden):
        return None
    note = f"{code_span(block.address)} has {code_span(f'{name} = {count.one_line_of()}')}"
    if definition.node is not count.node:
        return f"{note}, which is {code_span(code)}"
    return note + _local_clause(count, max_length=max_length)


def _local_clause(count: NodeContext, max_length: int) -> str:
    """Quotes the only local that `count` reads, because `local.create ? 1 : 0` alone explains nothing.

    Returns "" if `count` reads no local or several, or if the local can't be quoted.
    """
    read = {local.address: local for node in walk(count.node) if (local := local_of(count.module, node))}
    if len(read) != 1:
        return ""
    (local,) = read.values()
    definition = argument_context(count.module, local, "value")
    if definition is None or local.is_overridden:
        return ""
    code = definition_code(definition, max_length=max_length)
    return f", where {code_span(local.address)} is {code_span(code)}" if code else ""


def _idiom_note(verdict: Verdict) -> str:
    form = verdict.form
    if verdict.reason or form is None:
        return f"`splat-ls fix` leaves this old idiom as it is, because {verdict.reason}"
    note = f"This is an old idiom. Its modern form is {code_span(one_line(form.code))}"
    return f"{note}, but {form.remark}" if form.remark else note
