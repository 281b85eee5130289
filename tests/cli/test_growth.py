"""The work of `check` and `fix` grows with the input, and not with its square. Each test counts function calls."""

import cProfile
import pstats

import pytest

from splat_ls.base.span import Span, TextEdit
from splat_ls.cli.patch import patch
from splat_ls.lint.fixes.fix import Fix, compatible
from splat_ls.terraform.index.module_index import _FileIndex
from tests.support.baselines import UPDATE, entries
from tests.support.modules import module_of
from tests.support.moves import moved


def calls_in(function, name=None):
    """Returns the number of calls that `function` makes. With `name`, only calls to functions of that name count."""
    with cProfile.Profile() as profile:
        function()
    stats = pstats.Stats(profile).stats
    return sum(calls for (_, _, called), (_, calls, *_) in stats.items() if name in (None, called))


def test_choosing_compatible_fixes():
    def calls_for(count):
        fixes = [Fix("a", "b", edits=(TextEdit(Span(3 * n, 3 * n + 1), "b"),)) for n in range(count)]
        assert len(compatible(fixes)) == count
        return calls_in(lambda: compatible(fixes))

    assert calls_for(400) < 4.5 * calls_for(100)


def test_building_a_patch():
    block = "a {\n  b = 1\n  c = 2\n}\n"

    def calls_for(count):
        starts = [n * len(block) + block.index("1") for n in range(count)]
        edits = [TextEdit(Span(start, start + 1), "3") for start in starts]
        return calls_in(lambda: patch("main.tf", block * count, edits))

    assert calls_for(40) < 4.5 * calls_for(10)


@pytest.mark.parametrize("command", ["check -j1", "fix --diff"])
def test_all_work_is_linear_in_the_files_of_a_module(splat_ls, command):
    def calls_for(count):
        # Use new names for each size, so that no size profits from the expressions that another one has parsed.
        for name in (f"n{count}_{n}" for n in range(count)):
            resource = f'resource "terraform_data" "{name}" {{ count = 2 }}\n'
            output = f'output "{name}" {{ value = terraform_data.{name}.*.id }}\n'
            splat_ls.write({f"{count}/{name}.tf": resource + output})

        def run():
            assert splat_ls(f"{command} {count}").status == 1

        return calls_in(run)

    calls_for(1)  # The first run also imports modules and builds the parser.
    assert calls_for(300) < 11 * calls_for(30)


def test_each_file_is_searched_for_read_errors_once(splat_ls):
    splat_ls.write({f"{n}.tf": f"locals {{ a{n} = 1 }}\n" for n in range(20)})
    assert calls_in(lambda: splat_ls("check -j1"), name="read_error") == 20


def test_an_update_reads_the_other_modules_once(splat_ls):
    def parses_for(count):
        names = [f"vars/{n}.tfvars" for n in range(count)]
        update = f"{UPDATE} app " + " ".join(f"--var-file {name}" for name in names)
        splat_ls.write({name: f'size{n} = "large"' for n, name in enumerate(names)})
        splat_ls(update)
        assert len(entries(splat_ls)) == count
        splat_ls.write({name: f"size{n} = 1" for n, name in enumerate(names)})
        parses = calls_in(lambda: splat_ls(update), name="parse_file")
        assert entries(splat_ls) == []
        return parses

    variables = "".join(f'variable "size{n}" {{ type = number }}\n' for n in range(5))
    splat_ls.write({"app/main.tf": variables} | {f"other{n}/main.tf": "" for n in range(50)})
    assert parses_for(5) < parses_for(1) + 50


def test_looking_up_an_address_only_visits_its_files(monkeypatch):
    # Reading a cached property isn't a call, so make it one.
    monkeypatch.setattr(_FileIndex, "by_address", property(_FileIndex.by_address.func))

    def calls_for(count):
        module = module_of({f"{n}.tf": f"locals {{ a{n} = 1 }}\n" for n in range(count)})
        return calls_in(lambda: [module.written(f"local.a{n}") for n in range(count)], name="by_address")

    assert calls_for(40) < 4.5 * calls_for(10)


@pytest.mark.parametrize(
    ("block", "element"),
    [
        ('output "a" {\n value = [for o in var.hosts[*].name : {\nREADS}]\n}\n', "o"),
        ('resource "a" "b" {\n dynamic "o" {\n for_each = var.hosts[*].name\n content {\nREADS}\n}\n}\n', "o.value"),
    ],
    ids=["for", "dynamic"],
)
@pytest.mark.parametrize("step", ["count_element_uses", "try_fix"])
def test_the_failing_reads_of_a_loop_share_the_work_for_its_repair(splat_ls, block, element, step):
    hosts = 'variable "hosts" { type = list(object({ name = string, ip = string })) }\n'
    reads = "".join(f"ip{n} = {element}.ip\n" for n in range(10))
    splat_ls.write({"main.tf": hosts + block.replace("READS", reads)})

    def run():
        assert splat_ls("check -j1").out.count("help: Use `var.hosts` ") == 10

    assert calls_in(run, name=step) == 1


def check_chain(splat_ls, name):
    """Checks that the calls to `name` are linear in the length of a chain of locals, which each have a finding."""

    def calls_for(count):
        maps = [f'resource "terraform_data" "r{n}" {{ for_each = toset(["a"]) }}\n' for n in range(count)]
        chain = [f"  ids{n + 1} = concat(local.ids{n}, terraform_data.r{n}[*].id)\n" for n in range(count)]
        splat_ls.write({"main.tf": "".join([*maps, "locals {\n  ids0 = []\n", *chain, "}\n"])})
        return calls_in(lambda: splat_ls("check -j1"), name=name)

    assert calls_for(40) < 4.5 * calls_for(10)


def test_trials_reuse_the_variables_of_earlier_locals(splat_ls):
    check_chain(splat_ls, "_search_attribute")


def test_the_readers_of_a_local_are_searched_once(splat_ls):
    check_chain(splat_ls, "section_at")


def test_the_nodes_of_a_reader_are_walked_once(splat_ls):
    check_chain(splat_ls, "walk_with_parents")


IDS = 'variable "ids" { type = list(string) }\n'
OPTIONAL = 'variable "on" { default = %s }\nresource "terraform_data" "x" { count = var.on ? 1 : 0 }\n'


def test_the_search_for_moves_is_linear_in_the_called_modules(splat_ls):
    def calls_for(count):
        broken = OPTIONAL % "true" + 'output "id" { value = terraform_data.x.id }\n'
        splat_ls.write({f"{count}/m/{n}/main.tf": broken for n in range(count)})
        calls = [f'module "m{n}" {{ source = "./m/{n}" }}\n' for n in range(count)]
        moves = [moved(f"terraform_data.m{n}", f"module.m{n}.terraform_data.x") for n in range(count)]
        splat_ls.write({f"{count}/main.tf": "".join(calls + moves)})

        def run():
            assert splat_ls(f"check -j1 {count}/m").out.count("If the `count` is new") == count

        return calls_in(run, name="inside")

    assert calls_for(40) < 4.5 * calls_for(10)


@pytest.mark.parametrize("on", ["true", "false"])
@pytest.mark.parametrize(("width", "passed"), [(3, "var.ids"), (1, "concat(var.ids, var.ids)")])
def test_following_a_list_is_linear_in_the_levels_of_calls(splat_ls, on, width, passed):
    def calls_to(level, value):
        return "".join(f'module "c{n}" {{\n  source = "../{level}"\n  ids = {value}\n}}\n' for n in range(width))

    def calls_for(levels):
        files = {level: IDS + calls_to(level + 1, passed) for level in range(1, levels)}
        files[0] = OPTIONAL % on + calls_to(1, "[terraform_data.x.id]")
        files[levels] = IDS + "locals { size = length(var.ids) }\n"
        splat_ls.write({f"{levels}/{level}/main.tf": text for level, text in files.items()})

        def run():
            assert "--unsafe`" in splat_ls(f"check -j1 {levels}/0").out

        return calls_in(run, name="final_uses")

    assert calls_for(6) < 2.5 * calls_for(3)
