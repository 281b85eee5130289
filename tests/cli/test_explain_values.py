"""`explain` of values from tfvars files and environments."""

MODULE = 'variable "size" { default = 1 }\nvariable "prefix" { default = "" }\n'


def test_a_value_from_one_file_names_it(splat_ls):
    splat_ls.write({"main.tf": MODULE, "terraform.tfvars": "size = 2"})
    assert splat_ls("explain 'var.size + 1'").out == "Type:     number\nValue:    3\nFrom:     terraform.tfvars\n"


def test_a_value_that_all_environments_set_is_no_default(splat_ls):
    splat_ls.write({"main.tf": MODULE, "dev.tfvars": "size = 2", "prod.tfvars": "size = 2"})
    assert splat_ls("explain 'var.size + 1'").out.splitlines()[1:] == [
        "Value:    3",
        "From:     dev.tfvars",
        "          prod.tfvars",
    ]


def test_a_default_that_no_environment_replaces_is_one(splat_ls):
    splat_ls.write({"main.tf": MODULE, "dev.tfvars": 'prefix = "a"', "prod.tfvars": 'prefix = "b"'})
    assert splat_ls("explain 'var.size + 1'").out.endswith("Value:    not known\nDefault:  2\n")


def test_a_password_is_called_hidden(splat_ls):
    splat_ls.write({"main.tf": 'variable "db_pass" { type = string }', "terraform.tfvars": 'db_pass = "a"'})
    assert splat_ls("explain var.db_pass").out.splitlines()[1:] == [
        "Value:    hidden, since it may be a password",
        "From:     terraform.tfvars",
    ]


def test_advice_is_not_cut(splat_ls):
    main = 'variable "enable_bastion" {}\nresource "terraform_data" "bastion" { count = var.enable_bastion ? 1 : 0 }\n'
    off = "enable_bastion = false"
    splat_ls.write({"main.tf": main, "envs/prod.tfvars": off, "envs/staging.tfvars": off})
    assert "use `one(terraform_data.bastion[*].id)`" in splat_ls("explain terraform_data.bastion[0].id").out


def test_a_splat_shows_the_arguments_as_written(splat_ls):
    main = MODULE + 'resource "a" "b" {\n  count = var.size\n  name = "web-${count.index}"\n}\n'
    splat_ls.write({"main.tf": main, "terraform.tfvars": "size = 2"})
    assert splat_ls("explain a.b[*].name").out.splitlines()[-3:] == [
        "As written in each instance, with terraform.tfvars:",
        '          [0] = "web-0"',
        '          [1] = "web-1"',
    ]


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


def test_the_heading_of_written_values_says_if_no_environment_sets_them(splat_ls):
    module = """
variable "stage" {}
variable "network" { default = "10.0.0.0/16" }
resource "aws_subnet" "a" {
  count      = 2
  cidr_block = cidrsubnet(var.network, 8, count.index)
}
"""
    splat_ls.write({"main.tf": module, "dev.tfvars": 'stage = "dev"', "prod.tfvars": 'stage = "prod"'})
    assert "\nAs written in each instance, by default:\n" in splat_ls("explain aws_subnet.a[*].cidr_block").out
