"""A module that needs one of two variables is excused, and so is a caller that leaves the choice to its own users."""

import pytest

from tests.support.findings import codes

VARIABLES = """variable "cluster" { default = null }
variable "pool" { default = null }
variable "note" { default = null }
"""
CALL = 'module "vm" {\n  source = "./vm"\n  cluster = %s\n  pool = %s\n  note = var.note\n}\n'
PASSES_ON = VARIABLES + CALL % ("var.cluster", "var.pool")
CHOOSES = f"""{VARIABLES}
resource "terraform_data" "cluster" {{ count = var.cluster != null ? 1 : 0 }}
resource "terraform_data" "pool" {{ count = var.pool != null ? 1 : 0 }}
output "place" {{ value = var.cluster != null ? terraform_data.cluster[0].id : terraform_data.pool[0].id }}
"""


@pytest.mark.parametrize(
    ("cluster", "pool", "expected"),
    [
        ("var.cluster", "var.pool", []),
        ("var.cluster", "local.pool", []),
        ("var.cluster", "null", ["fails-by-default"]),
        ("null", "null", ["fails-by-default"]),
    ],
)
@pytest.mark.parametrize("called", [CHOOSES, f"{PASSES_ON}#- vm/vm/main.tf\n{CHOOSES}"], ids=["direct", "nested"])
def test_a_call_is_excused_if_it_passes_the_choice_on(called, cluster, pool, expected):
    caller = VARIABLES + "locals { pool = var.pool }\n" + CALL % (cluster, pool)
    assert codes(f"{caller}#- vm/main.tf\n{called}") == expected
