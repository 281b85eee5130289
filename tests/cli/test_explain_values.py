"""`explain` of values from tfvars files and environments."""

MODULE = 'variable "size" { default = 1 }\nvariable "prefix" { default = "" }\n'


def test_a_value_from_one_file_names_it(splat_ls):
    splat_ls.write({"main.tf": MODULE, "terraform.tfvars": "size = 2"})
    assert splat_ls("explain 'var.size + 1'").out.endswith("Default:  3\nFrom:     terraform.tfvars\n")


def test_environments_get_a_table_without_the_limits_of_a_hover(splat_ls):
    splat_ls.write({"main.tf": MODULE, **{f"envs/e{size}.tfvars": f"size = {size}" for size in range(30, 42)}})
    lines = splat_ls("explain 'length([for i in range(var.size) : [for j in range(i) : j]])'").out.splitlines()
    assert lines[2:] == ["Value:    e30 = 30", *(f"          e{size} = {size}" for size in range(31, 42))]


def test_a_placeholder_is_shown(splat_ls):
    splat_ls.write({"main.tf": MODULE})
    assert splat_ls("""explain '"${var.prefix}-bucket"'""").out.endswith('Default:  "-bucket"\n')


def test_a_long_value_takes_100_lines(splat_ls):
    splat_ls.write({"main.tf": MODULE})
    _, _, *value = splat_ls("explain 'range(var.size * 500)'").out.splitlines()
    assert len(value) == 100
