"""Long chains of locals are cached in little memory, and never go stale."""

from __future__ import annotations

from splat_ls.base.span import difference
from splat_ls.hcl.syntax.items import Attribute
from splat_ls.terraform.module.values import value_at
from tests.support.modules import module_of

LINKS = "".join(f"l{number + 1} = local.l{number}\n" for number in range(700))
CHAIN = f'variable "v" {{ default = 1 }}\nlocals {{\nl0 = var.v\n{LINKS}}}\n'


def test_the_end_of_a_chain_does_not_store_all_links():
    module = module_of(CHAIN)
    _, dependencies = module.track_dependencies(lambda: value_at(module, "local.l700"))
    assert len(dependencies) < 10


def test_the_end_of_a_chain_follows_its_start():
    module = module_of(CHAIN)
    assert not value_at(module, "local.l700").is_wholly_known
    assert value_at(module.in_plan, "local.l700").data == 1

    start = module.declaration("local.l0").placed("value")
    assert value_at(module.with_edit(start, Attribute("l0 = 2", "l0", 5)), "local.l700").data == 2

    tree = module.files["main.tf"].edited(difference(CHAIN, CHAIN.replace("var.v", "3")))
    assert value_at(module.edited(lambda: {"main.tf": tree}), "local.l700").data == 3
