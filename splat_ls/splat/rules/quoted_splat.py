from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from splat_ls.base.span import Span, TextEdit, apply_edits
from splat_ls.hcl.evaluate.literal_text import literal_texts
from splat_ls.hcl.functions.signatures import FUNCTIONS
from splat_ls.hcl.syntax.items import is_invalid
from splat_ls.hcl.syntax.literals import may_spell_splat
from splat_ls.hcl.syntax.nodes import (
    Call,
    Expression,
    IndexStep,
    Literal,
    ObjectItem,
    Template,
    Traversal,
    key_name,
    step_name,
    unwrap,
    walk,
)
from splat_ls.hcl.syntax.parser import parse_expression
from splat_ls.hcl.syntax.unparse import equivalent_steps
from splat_ls.hcl.syntax.used_names import UsedNames
from splat_ls.hcl.value.type import SCALARS
from splat_ls.lint.fixes.fix import Fix
from splat_ls.lint.fixes.replace import replace_node, without_brackets
from splat_ls.lint.rule import PartialFix, StringRule, Violation
from splat_ls.lint.settings import Severity
from splat_ls.terraform.index.declaration import called_name
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.self_references import is_evaluated_on_destroy
from splat_ls.terraform.semantic.splat_site import SplatSite, splat_sites
from splat_ls.terraform.semantic.undeclared import resolves_names

_PROSE: Final = frozenset({"description", "error_message"})
"""The arguments and object keys whose text is written for people."""

_REFERABLE_BLOCKS: Final = frozenset({"variable", "locals", "module", "resource", "data", "ephemeral"})
"""The blocks whose declarations an expression can refer to. For example, an `output` isn't one of them."""


class QuotedSplat(StringRule):
    """Splat in quotes.

    Quotes turn a splat into plain text, which `terraform validate` and a plan usually accept:

        subnets = ["aws_subnet.public.*.id"]

    Remove the quotes. A splat is already a list, so remove the brackets too:

        subnets = aws_subnet.public[*].id

    This rule only reports a splat of something that your module declares. If you do mean the text, as in a regular
    expression, add an ignore comment.

    `fix` changes nothing, even with `--unsafe`. Removing the quotes changes the value, and a new value in an argument
    such as `triggers_replace` replaces the resource.
    """

    code = "quoted-splat"
    severity = Severity.WARNING
    summary = 'Splat in quotes, `"x[*].id"`'
    examples = """
resource "terraform_data" "web" {
  count = 2
}

locals {
  a = "terraform_data.web[*].id"             # quoted-splat: terraform_data.web[*].id
  b = ["terraform_data.web.*.id"]            # quoted-splat: terraform_data.web[*].id
  c = "element(terraform_data.web.*.id, 0)"  # quoted-splat: element(terraform_data.web[*].id, 0)
  d = "$(terraform_data.web[*].id)"          # quoted-splat: terraform_data.web[*].id
  e = "${terraform_data.web[*].id}"
  f = "$.items[*].id"
  g = "api.*.example.com"
  h = "terraform_data.web[*]"
  i = "Pass terraform_data.web[*].id here"
}
"""

    def check(self, attribute: AttributeContext) -> Iterator[Violation]:
        if not _takes_references(attribute):
            return
        for template, string in attribute.nodes(Template):
            text = _possible_code(template)
            code = _parse_code(text) if text else None
            if code is None:
                continue
            address = _splatted_address(code, string)
            if address and not _is_meant_as_text(string):
                yield Violation(
                    string,
                    "This splat is in quotes, so it's only text",
                    fixes=_fixes(string, code, text),
                    origin=address,
                    partial_fix=PartialFix.EVEN_IF_FAILING,
                )


def _possible_code(template: Template) -> str:
    """Returns the text of a quoted string that has a `.*` or `[*`, and no interpolation. Otherwise, returns "".

    What's left of a mistyped interpolation is removed, so `"$x.*.id"` and `"{x.*.id}"` both give `x.*.id`.
    """
    match template:
        case Template(heredoc=None, parts=(Literal() as literal,)) if may_spell_splat(literal.text):
            text = literal_texts(template)[literal.start]
        case _:
            return ""
    # Remove the braces before the `$`, so that an interpolation that's escaped on purpose doesn't parse.
    # For example, the text of `"$${x.*.id}"` is `${x.*.id}`, which keeps its braces.
    if text.startswith("{") and text.endswith("}"):
        text = text[1:-1]
    return text.removeprefix("$").strip()


def _parse_code(text: str) -> Expression | None:
    """Returns the traversal or the call to a built-in function that makes up all of `text`, if there's one."""
    parsed = parse_expression(text)
    # The parser skips comments, but in a string they're prose: `"x.*.id # for later"`.
    if parsed is None or (parsed.start, parsed.end) != (0, len(text)):
        return None
    code = unwrap(parsed)
    if isinstance(code, Traversal):
        return code
    # Only a built-in function counts, because a word before parentheses parses as a call too: `"IDs (x.*.id)"`.
    if isinstance(code, Call) and code.name in FUNCTIONS:
        return code
    return None


def _splatted_address(code: Expression, string: NodeContext) -> str | None:
    """Returns the address of the first declaration that `code` applies a splat to. `string` has `code` as its text."""
    for node in walk(code):
        if isinstance(node, Traversal):
            # Only the first star follows the declaration. A later one follows an attribute, as in `x[*].nics[*]`.
            for site in splat_sites(node)[:1]:
                if address := _source_address(site, string):
                    return address
    return None


def _source_address(site: SplatSite, string: NodeContext) -> str | None:
    # A star that reads no attribute is an address or a pattern, as in `"module.net.*"`.
    if not any(map(step_name, site.each_steps)):
        return None
    reference = next(iter(UsedNames.of(site.source).references), None)
    if reference is None or string.binds(reference.root.name):
        return None
    declaration = string.module.declaration(reference.address)
    if declaration is None or declaration.block.type not in _REFERABLE_BLOCKS:
        return None
    # A string, number or bool has no attributes, so the text is a pattern, as in `"local.log.*.txt"`.
    kinds = string.likely_kinds(site.source)
    if kinds and kinds <= SCALARS:
        return None
    return reference.address


def _takes_references(attribute: AttributeContext) -> bool:
    """Returns whether an attribute may read the values of the module, so that removing quotes can repair it."""
    placed = attribute.placed
    if placed.blocks[0].type == "variable" or attribute.takes_addresses or is_evaluated_on_destroy(placed):
        return False
    if called_name(placed) and placed.attribute.name in ("source", "version"):
        return False
    return resolves_names(attribute)


def _is_meant_as_text(string: NodeContext) -> bool:
    """Returns whether a string is a key, or prose such as a `description`."""
    match string.consumer:
        case ObjectItem() as item if item.key is string.outer.node or key_name(item) in _PROSE:
            return True
        case IndexStep():
            return True
    return string.placed.attribute.name in _PROSE


def _fixes(string: NodeContext, code: Expression, text: str) -> Iterator[Fix | None]:
    new = _in_bracket_syntax(code, text)
    unbracketed = without_brackets(string, new) if _is_meant_as_list(code, string) else None
    yield unbracketed or replace_node(string, new)


def _is_meant_as_list(code: Expression, string: NodeContext) -> bool:
    """Returns whether `code` needs no brackets. For example, `["x.*.id[0]"]` needs them, because it holds one ID."""
    if isinstance(code, Traversal) and any(not site.rest for site in splat_sites(code)):
        # Go by the form of a splat, because one that fails has no value.
        # A last index is usually meant to pick one result, as in `x[*].id[count.index]`.
        return step_name(code.steps[-1]) is not None
    return string.value(code).is_sequence


def _in_bracket_syntax(code: Expression, text: str) -> str:
    """Returns the text of `code`, with `[*]` and `[0]` for `.*` and `.0` wherever that keeps the meaning."""
    edits: list[TextEdit] = []
    for node in walk(code):
        # Leave an invalid splat such as `x.*.a.*.b` to `invalid-splat`, because it has no meaning to keep.
        if isinstance(node, Traversal) and not is_invalid(node):
            steps = Span(node.source.end, node.end)
            # Skip a traversal in the index of another, because the two edits would overlap: `x[count.index]`.
            if not any(edit.span.contains(steps) for edit in edits):
                edits.append(TextEdit(steps, equivalent_steps(node, text)))
    return apply_edits(text[code.start : code.end], [edit.shifted(-code.start) for edit in edits])
