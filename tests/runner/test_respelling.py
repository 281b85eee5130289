"""Comments, parentheses, spacing and a detour through a local don't change what's found in the rules' examples."""

from __future__ import annotations

import random
from collections import Counter
from functools import cache

import pytest

from splat_ls.base.span import Span, TextEdit, apply_edits
from splat_ls.hcl.syntax.lexer import lex
from splat_ls.hcl.syntax.nodes import Template, Traversal
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.rules import RULES
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext
from splat_ls.terraform.semantic.references import prefix
from tests.support.engine import SEED
from tests.support.findings import files_of, findings_of
from tests.support.slow import slow_except_first

STATIC = {"source", "type", "default", "depends_on", "replace_triggered_by", "from", "to"}


def parentheses(attribute, _new_local):
    for node, context in attribute.nodes(Traversal):
        if not any(isinstance(parent, Traversal) for parent in context.parents):
            yield TextEdit(context.span(), f"({attribute.placed.text_of(node)})")


def comments(attribute, _new_local):
    for token in lex(attribute.placed.attribute.text, attribute.placed.attribute.value_start):
        gap = {"LPAR": " # note\n", "LBRACK": " // note\n", "COMMA": " /* note */ ", "DOT": " "}.get(token.type)
        if gap:
            yield TextEdit(Span(token.end, token.end).shifted(attribute.placed.start), gap)


def aliases(attribute, new_local):
    for node, context in attribute.nodes(Traversal):
        if context.text.startswith("var."):
            yield TextEdit(context.span(prefix(node, 1)), new_local(f"var.{node.steps[0].name}"))


def hoisted(attribute, new_local):
    # One detour does matter: a `for_each` only shows that YAML data is a map if it has the splat's own reference.
    if attribute.root.text == "local.repos":
        return
    if repetition_of(attribute.placed) or attribute.placed.blocks[0].type == "locals":
        yield TextEdit(attribute.root.span(), new_local(attribute.root.text))


def respelled(text, way, rng):
    tree = Tree.of(text)
    edits = []
    new = []

    def new_local(code):
        new.append(f"respelled_{len(new)} = {code}\n")
        return f"local.respelled_{len(new) - 1}"

    for start, section in zip(tree.starts, tree.sections, strict=False):
        for placed in section.attributes():
            attribute = placed.attribute
            is_of_0_11 = attribute.name == "count" and isinstance(attribute.value, Template)
            if attribute.value and attribute.name not in STATIC and not is_of_0_11 and rng.random() < 0.8:
                edits += [edit.shifted(start) for edit in way(AttributeContext(Module.of({}), placed), new_local)]
    return f"{apply_edits(text, edits)}locals {{\n{''.join(new)}}}\n"


@cache
def counted(rule, text):
    files = {**files_of(rule.examples), "main.tf": text}
    return Counter((finding.code, finding.severity) for _, finding in findings_of(files, rule))


@pytest.mark.parametrize("way", slow_except_first([parentheses, comments, aliases, hoisted]))
@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.code)
def test_findings_survive(rule, way):
    files = files_of(rule.examples)
    text = respelled(files["main.tf"], way, random.Random(SEED))
    if rule.code == "legacy-idiom" and way is comments:
        # An idiom with a comment inside is no finding, because it stays. `fix` lists that idiom with its reason.
        untouched = [line for line in files["main.tf"].split("\n") if "# legacy-idiom:" in line and line in text]
        assert counted(rule, text).total() == len(untouched), text
        return
    assert counted(rule, text) == counted(rule, files["main.tf"]), text
