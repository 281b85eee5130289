"""Random splats and loops in random surroundings: the engine computes the same value after each rewrite."""

from __future__ import annotations

import random
from itertools import product
from pathlib import Path

import pytest

from splat_ls.hcl.syntax.items import is_invalid
from splat_ls.hcl.syntax.nodes import Traversal, walk
from splat_ls.hcl.syntax.parser import parse_expression
from tests.support.engine import SEED
from tests.support.hosts import FILES, inputs
from tests.support.rewrites import rewrites
from tests.support.terraform import json_values

COUNT = 1200
SOURCES = [
    "var.list", "var.list", "var.set", "var.map", "values(var.map)", "var.one", "var.any", "module.counted",
    "module.keyed", "local.tuple", "local.mixed", "local.known", "(var.on ? var.list : var.set)",
    "try(var.list[0], null)",
]  # fmt: skip
STEPS = [
    "", ".name", ".name", ".name", ".port", ".port", ".up", ".ips", ".zones", ".tags", ".tags.env", '["name"]',
    ".ips[0]", ".ips.0", ".disk.size", ".nics[*].ip", ".nics[*].ports[0]", '.nics[*]["ip"]',
]  # fmt: skip
FORMS = [
    *["SOURCE[$0*]STEPS", "SOURCE.$0*STEPS", "[f$0or h in SOURCE : hSTEPS]"] * 4,
    "[f$0or h in SOURCE : [for n in h.nics : n.ip]]", "[f$0or h in SOURCE : h.disk[*].size]",
    "[\n  f$0or i, h in SOURCE :\n  hSTEPS\n]",
]  # fmt: skip
WRAPPERS = [
    "(@)", '"${@}"', "@[0]", "@[1]", "@.0", "@[*]", "@.*", "(@)[0]", "[@]", "[@][0]", "{ a = @ }", "{ a = @ }.a",
    "flatten(@)", "flatten([@])", "toset(@)", "tolist(@)", "distinct(@)", "sort(@)", "reverse(@)", "slice(@, 0, 1)",
    "chunklist(@, 1)", "element(@, 0)", "concat(@...)", 'concat(@, ["x"])', 'concat(@, tolist(["x"]))',
    "concat(tolist([1]), @)", "concat(@, var.list[*].name)", "coalesce(@, [1])", 'coalescelist(@, ["x"])',
    "setunion(@, [1])", 'setsubtract(@, ["h0"])', "setproduct(@, [1])", "zipmap(var.list[*].name, @)",
    "merge({ a = @ }, {})", "values({ a = @ })", 'lookup({ a = @ }, "a", [])', "tolist([@, [1]])", "try(@, [])",
    'try(@, "none")', "(var.on ? @ : [])", "(var.on ? null : @)", "(var.on ? @ : [1])", '(var.on ? ["x", 1] : @)',
    '(var.on ? @ : ["x"])', '(var.on ? @ : toset(["b", "a"]))', "[for o in @ : o]", "[for o in [1] : @]",
    '{ for o in [1] : "a" => @... }', 'element(concat(@, [""]), 0)',
]  # fmt: skip
"""Surroundings whose result can go into another one."""

USES = [
    "@", "@", "@", "@", "@", "@", "@ == []", '@ == ["h0", "h1"]', '@ == tolist(["h0", "h1"])', "[1, 2] != @",
    "@ == null", "@ == SAME", "@ == SAME", "contains([SAME], @)", "contains(@, (SAME)[0])", 'contains(@, "h0")',
    "index([1, SAME], @)", "length(distinct([@, SAME]))", "[for i, o in @ : o == (SAME)[i]]", "length(@)", "can(@)",
    'join(",", @)', "max(@...)", 'format("%v", @)', "-@[0]", "@[0]-1", '"a-${@[1]}"', "{ (@[0]) = 1 }",
    "one(@)", "one(@)[*]", 'lookup(@, "x", 1)', '"%{ for o in @ }${o},%{ endfor }"',
]  # fmt: skip
"""SAME is a copy that isn't rewritten, so a comparison with it shows any change of type."""


@pytest.mark.engine
def test_rewrites_keep_the_value(tmp_path: Path) -> None:
    rng = random.Random(SEED)
    cases = dict(_case(rng) for _ in range(COUNT))
    cores = {_inlined(case): core for case, core in cases.items()}
    pairs = {(_inlined(case), _inlined(new)) for case in cases for new in rewrites(case, FILES)[0]}
    # A type error only shows in a `for` if there are elements. So cases with one aren't compared on empty collections.
    well_typed, compared, changed = set(), set(), {}
    for sizes in ((2, 2), (1,), (1, 0), ()):
        is_filled = sizes in ((2, 2), (1,))
        asked = [(old, new) for old, new in pairs if is_filled or old in well_typed]
        expressions = sorted({each for old, new in asked for each in (old, new, _unguarded(old), cores[old])})
        on, off = (json_values(tmp_path, expressions, FILES | inputs(*sizes, on=flag)) for flag in (True, False))
        well_typed |= {old for old, _ in asked if on[_unguarded(old)] and off[_unguarded(old)]}
        for (old, new), values in product(asked, (on, off)):
            # A conditional ignores an error in its other result, but takes a type from what's left of that.
            if values[old] and (values[cores[old]] or " ? " not in old):
                compared.add(old)
                if values[old] != values[new]:
                    changed[old, new] = f"{old}  ->  {new}  # {sizes}: {values[old]:.60} -> {values[new]!s:.60}"
    assert not changed, "\n".join(sorted(changed.values(), key=len))
    assert len(compared) > COUNT / 4


def _unguarded(expression: str) -> str:
    """Removes the fallbacks that hide an expression's errors."""
    return expression.replace("can(", "try(").replace(", [])", ")").replace(', "none")', ")")


def _case(rng: random.Random) -> tuple[str, str]:
    """Returns two locals, and the splat or loop at the cursor. If that's in the first local, the second reads it."""
    value = core = rng.choice(FORMS).replace("SOURCE", rng.choice(SOURCES)).replace("STEPS", rng.choice(STEPS))
    for wrapper in rng.choices(WRAPPERS, k=rng.choice([0, 1, 1, 2])):
        value = wrapper.replace("@", value)
    use = rng.choice(USES).replace("SAME", value.replace("$0", ""))
    first, operand = (value, "local.first") if rng.random() < 0.25 else ("null", value)
    text = f"locals {{\n  first = {first}\n\n  second = {use.replace('@', operand)}\n}}\n"
    parsed = parse_expression(_inlined(text))
    is_valid = parsed and not any(isinstance(node, Traversal) and is_invalid(node) for node in walk(parsed))
    return (text, core.replace("$0", "")) if is_valid else _case(rng)


def _inlined(case: str) -> str:
    """Returns a case as one expression, so that `try` catches all its errors."""
    first, second = case.removeprefix("locals {\n  first = ").removesuffix("\n}\n").split("\n\n  second = ")
    inlined = second if first == "null" else f"[for first in [{first}] : {second.replace('local.first', 'first')}]"
    return inlined.replace("$0", "")
