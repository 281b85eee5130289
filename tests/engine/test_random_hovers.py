"""Hovers of random code: their types, values and tables, read back from the text, fit what the engine computes."""

from __future__ import annotations

import json
import re
from decimal import Decimal
from random import Random

import pytest

from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.syntax.nodes import Call, Object, Tuple, Variable, key_name
from splat_ls.hcl.syntax.parser import parse_expression
from splat_ls.ide.hover.at_cursor import hover
from splat_ls.ide.hover.hover_text import hover_text
from tests.support.answer import scope_of
from tests.support.engine import SEED, ask
from tests.support.modules import module_of, module_with_environments
from tests.support.random_expressions import LOCALS, random_expression, random_expressions
from tests.support.terraform import planned_inputs, write

LOCAL = re.compile(r"^(\w+) = (.*)$", re.MULTILINE)
TYPES = {
    "b": "bool",
    "n": "number",
    "ls": "list(string)",
    "lo": "list(object({ id = string, n = number }))",
    "st": "set(string)",
    "so": "set(object({ id = number }))",
    "m": "map(string)",
    "mo": "map(object({ id = string }))",
}
"""The locals that the hovers only know by their type."""

KINDS = {
    "list": ("list", "tuple"),
    "set": ("set",),
    "list_or_set": ("list", "tuple", "set"),
    "map": ("map", "object"),
}
"""The engine's kinds that each word stands for."""


def shapes(expressions, types):
    """Yields what the hover of each expression shows, if the locals in `types` come from variables."""
    variables = "".join(f'variable "{name}" {{ type = {type_} }}\n' for name, type_ in types.items())
    inputs = LOCAL.sub(lambda line: f"{line[1]} = var.{line[1]}" if line[1] in types else line[0], LOCALS)
    text = f"{variables}locals {{{inputs}}}\n"
    starts = []
    for number, expression in enumerate(expressions):
        starts.append(len(text) + len("locals { "))
        text += f"locals {{ it_{number} = {expression} }}\n"
    module = module_of(text)
    for start in starts:
        found = hover(module.files["main.tf"], module, start)
        yield found and found.explanation.shape


def parsed_type(outline):
    return parse_expression(str(outline).replace("list or set", "list_or_set").replace("…", "_more = any"))


def fits(shown, type_, value):
    """Returns whether a value with the engine's type is one of the type that's shown."""
    if value is None:
        return True
    kind, inner = (type_, None) if isinstance(type_, str) else type_
    match shown:
        case Variable(name=name):
            return name in ("any", kind)
        case Call(name="optional", arguments=(argument,)):
            return fits(argument, type_, value)
        case Call(name="tuple", arguments=(Tuple(items=items),)):
            return kind == "tuple" and len(items) == len(value) and all(map(fits, items, inner, value))
        case Call(name="object", arguments=(Object(items=items),)) if kind in KINDS["map"]:
            attributes = {key_name(item) or evaluate(item.key, scope_of("")).data: item.value for item in items}
            others = attributes.get("_more")
            return all(
                fits(attributes.get(key, others), *member)
                for key, member in zip(value, members(type_, value), strict=True)
            )
        case Call(name=name, arguments=(element,)) if kind in KINDS.get(name, ()):
            return all(fits(element, *member) for member in members(type_, value))
    return False


def members(type_, value):
    """Returns the type and value of each member. They're paired by position, since the console doesn't quote names."""
    kind, inner = type_
    values = list(value.values()) if isinstance(value, dict) else value
    if kind == "object":
        return zip(inner.values(), values, strict=True)
    return zip(inner if kind == "tuple" else [inner] * len(values), values, strict=True)


def is_literal(outline):
    """Returns whether a value is shown without unknown parts, such as `(string)`."""
    return "(" not in str(outline)


@pytest.mark.engine
@pytest.mark.parametrize("types", [{}, TYPES], ids=["known", "typed"])
def test_random_hovers(types):
    expressions = random_expressions(SEED, count=1500, depth=2)
    cases = zip(expressions, shapes(expressions, types), ask(expressions, LOCALS), strict=True)
    shown = [(code, shape, answer) for code, shape, answer in cases if shape and not answer.error]

    typed = [(code, shape.type, answer) for code, shape, answer in shown if shape.type]
    assert len(typed) > 500
    false_types = [
        (code, str(type_), answer.type)
        for code, type_, answer in typed
        if not fits(parsed_type(type_), answer.type, answer.value)
    ]
    assert false_types == []

    valued = [(code, str(shape.value), answer) for code, shape, answer in shown if shape.value]
    literals = [(code, value, answer) for code, value, answer in valued if is_literal(value)]
    assert len(literals) > 200
    read_back = ask([value for _, value, _ in literals])
    false_values = [
        (code, value, answer.value)
        for (code, value, answer), written in zip(literals, read_back, strict=True)
        if written.value != answer.value or answer.sensitive
    ]
    assert false_values == []


VARIABLES = """
variable "stage" { type = string }
variable "size" { default = 2 }
variable "on" { default = false }
variable "zones" { type = list(string) }
variable "pools" { type = map(object({ id = string, l = optional(list(number), [7]) })) }
"""
ENVIRONMENTS = {
    "dev": 'stage = "dev"\nsize = 0\nzones = []\npools = { a = { id = "p", l = [] } }\n',
    "prod": 'stage = "prod"\nsize = 3\non = true\nzones = ["b", "a"]\npools = { a = { id = "q" }, b = { id = "" } }\n',
    "test": 'stage = "dev"\nzones = ["a"]\npools = { c = { id = "r", l = [1, 2] } }\n',
}
TFVARS = {f"envs/{name}.tfvars": text for name, text in ENVIRONMENTS.items()}
INPUTS = {
    "string": 'var.stage | "a"',
    "number": "var.size | 1",
    "bool": "var.on | true",
    "sequence": "var.zones | values(var.pools) | [1, 2]",
    "mapping": "var.pools | { a = var.stage }",
    "null": "null",
    "name": "id | l | a",
}
REPETITIONS = {
    "": [],
    "count = var.size": ["count.index"],
    "count = var.on ? 2 : 0": ["count.index"],
    "for_each = toset(var.zones)": ["each.key", "each.value"],
    "for_each = var.pools": ["each.key", "each.value"],
}
"""The names that each one binds."""
ROW = re.compile(r"(?P<names>[a-z, ]*)(?P<keys>\S*) += (?P<value>.*?)(?: # and \d+ more)?")
NO_LITERAL = re.compile(r"[(…#]|^(\d+|no) (element|instance)")


def random_resource(random):
    """Returns a repetition, the source of a `dynamic` block or None, and an expression that can read both."""
    repetition = random.choice(list(REPETITIONS))
    sources = [None, None, "var.zones", "toset(var.zones)", "var.pools"]
    source = random.choice([*sources, "each.value.l"] if "pools" in repetition else sources)
    names = REPETITIONS[repetition] + (["rule.key", "rule.value"] if source else [])
    return repetition, source, random_expression(random, "any", 2, INPUTS, names)


def as_hovered(number, repetition, source, code):
    body = f"input = {code}"
    if source:
        body = f'dynamic "rule" {{\nfor_each = {source}\ncontent {{\n{body}\n}}\n}}'
    return f'resource "terraform_data" "r{number}" {{\n{repetition}\n{body}\n}}\n'


def as_planned(number, repetition, source, code):
    """`terraform_data` has no nested blocks, so a `for` binds the iterator. The input lists keys and results."""
    result = f'try(nonsensitive(jsonencode({code})), "fails")'
    rows = f'[["", {result}]]'
    if source:
        iterators = f"[for key, value in {source} : {{ key = key, value = value }}]"
        rows = f'[for rule in {iterators} : ["[${{jsonencode(rule.key)}}]", {result}]]'
    return f'resource "terraform_data" "r{number}" {{\n{repetition}\ninput = {rows}\n}}\n'


def claims(text):
    """Yields the environment, the start of the instances' keys, and the value of each line of a hover."""
    label, _, values = text.partition(":")
    assert label in ("Value", "By default")
    rows = [ROW.fullmatch(line) for line in values.split("\n")[1:]]
    if not (rows and all(rows)):
        yield from ((name, "", values.strip()) for name in ENVIRONMENTS)
        return
    names = list(ENVIRONMENTS)
    for row in rows:
        names = re.findall(r"\w+", row["names"]) or names
        yield from ((name, row["keys"], row["value"]) for name in names)


def planned_results(folder, resources):
    """Returns the results in each environment and resource, by the keys of their instance and row."""
    write(folder, {**TFVARS, "main.tf": VARIABLES + "".join(resources)})
    results = {}
    for name in ENVIRONMENTS:
        for (address, instance), rows in planned_inputs(folder, f"envs/{name}.tfvars").items():
            results.setdefault((name, address), {}).update({instance + keys: result for keys, result in rows})
    return results


def false_claims(literals):
    """Returns the claims whose value differs from one of the results that they cover."""
    read_back = ask([value for value, *_ in literals])
    # A value only holds if the code works: `[1][var.size] == null` is false, or fails.
    return [
        claim
        for claim, written in zip(literals, read_back, strict=True)
        if any(result != "fails" and json.loads(result, parse_float=Decimal) != written.value for result in claim[1])
    ]


@pytest.mark.engine
def test_random_tables(tmp_path):
    random = Random(SEED)
    resources = [(number, *random_resource(random)) for number in range(400)]
    results = planned_results(tmp_path, [as_planned(*resource) for resource in resources])

    text = VARIABLES + "".join(as_hovered(*resource) for resource in resources)
    module = module_with_environments({**TFVARS, "main.tf": text})
    tree = module.files["main.tf"]
    claimed = []
    for (number, *resource), name in zip(resources, re.finditer("^input", text, re.MULTILINE), strict=True):
        found = hover(tree, module, name.start())
        for environment, keys, value in claims(hover_text(found.explanation, is_markdown=False)) if found else ():
            planned = results.get((environment, f"r{number}"), {})
            covered = [result for own_keys, result in planned.items() if own_keys.startswith(keys)]
            claimed.append((value, covered, keys, environment, resource))

    absent = [claim for claim in claimed if claim[0] == "(no instances)"]
    assert len(absent) > 50
    assert [claim for claim in absent if claim[1]] == []
    literals = [claim for claim in claimed if not NO_LITERAL.search(claim[0])]
    assert sum(bool(covered and keys) for _, covered, keys, *_ in literals) > 150
    assert false_claims(literals) == []


SOURCES = ["var.zones", "toset(var.zones)", "var.pools", "range(var.size)", "toset([5, 1, var.size])"]
CONDITIONS = ["true", "true", "var.on", 'K != "a"', "K != 0", "K != var.size"]


def random_loops(random):
    """Returns a repetition, the key, header and condition of one or two nested loops, and a value that reads them."""
    repetition = random.choice(list(REPETITIONS))
    sources = [random.choice(SOURCES)]
    if random.random() < 0.5:
        sources.append("v0.l" if sources == ["var.pools"] else random.choice(SOURCES))
    loops = [
        (f"k{depth}", f"for k{depth}, v{depth} in {source}", random.choice(CONDITIONS).replace("K", f"k{depth}"))
        for depth, source in enumerate(sources)
    ]
    keys = [*REPETITIONS[repetition][:1], *(key for key, _, _ in loops)]
    code = random_expression(random, "any", 2, INPUTS, [*keys, *(f"v{depth}" for depth in range(len(loops)))])
    return repetition, loops, f"[{', '.join(keys)}, {code}]"  # With all keys in it, no two rows are joined.


def in_loops(number, repetition, loops, body, function=""):
    for _, header, condition in reversed(loops):
        body = f"[{header} : {body} if {condition}]"
    return f'resource "terraform_data" "r{number}" {{\n{repetition}\ninput = {function.format(body) or body}\n}}\n'


def as_planned_rows(number, repetition, loops, code):
    keys = "".join(f"[${{jsonencode({key})}}]" for key, _, _ in loops)
    row = f'["{keys}", try(nonsensitive(jsonencode({code})), "fails")]'
    return in_loops(number, repetition, loops, row, function="chunklist(flatten({}), 2)")


@pytest.mark.engine
def test_random_iterations(tmp_path):
    random = Random(SEED)
    resources = [(number, *random_loops(random)) for number in range(300)]
    results = planned_results(tmp_path, [as_planned_rows(*resource) for resource in resources])

    text = VARIABLES + "".join(in_loops(*resource, f"concat({code})") for *resource, code in resources)
    module = module_with_environments({**TFVARS, "main.tf": text})
    calls = re.finditer(r"^input = (?:\[for [^:]*: )+", text, re.MULTILINE)
    claimed = []
    for (number, *resource), call in zip(resources, calls, strict=True):
        found = hover(module.files["main.tf"], module, call.end() + 1)
        if found is None or found.explanation.shape.planned is None or found.span.start != call.end():
            continue
        for listing in found.explanation.shape.planned.listings:
            for environment in listing.environments or ENVIRONMENTS:
                planned = results.get((environment, f"r{number}"), {})
                rows = {"".join(f"[{json.dumps(key)}]" for key in keys): cell for keys, cell in listing.cells.items()}
                if str(rows.get("")) in ("(no instances)", "(no iterations)"):
                    assert planned == {}, (environment, resource)
                elif "" not in rows and listing.is_complete:
                    assert rows.keys() == planned.keys(), (environment, resource)
                    claimed += [(str(cell), [planned[keys]], environment, resource) for keys, cell in rows.items()]

    literals = [claim for claim in claimed if not NO_LITERAL.search(claim[0])]
    assert len(literals) > 500
    assert false_claims(literals) == []
