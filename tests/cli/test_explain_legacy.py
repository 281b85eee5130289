"""`explain` of a legacy splat that's followed by an index."""

HOSTS = 'variable "hosts" { type = list(object({ nics = list(object({ ip = string })) })) }'


def test_one_that_fails_shows_its_meaning_and_then_the_repair(splat_ls):
    splat_ls.write({"main.tf": HOSTS})
    printed = str(splat_ls("explain var.hosts.*.nics[0].ip"))
    meaning = printed.index("It means:       [for o in var.hosts : o.nics][0].ip")
    assert meaning < printed.index("Probably meant: [for o in var.hosts : o.nics[0].ip]")


def test_one_that_works_has_no_repair(splat_ls):
    splat_ls.write({"main.tf": HOSTS})
    printed = str(splat_ls("explain var.hosts.*.nics[0]"))
    assert "Probably meant" not in printed


def test_no_type_follows_the_code_of_a_mistake(splat_ls):
    splat_ls.write({"main.tf": 'variable "users" { type = map(object({ id = string })) }'})
    labels = [line.partition(":")[0] for line in splat_ls("explain var.users[*].id").out.splitlines()]
    assert labels[1:] == ["Type", "Value", "Probably meant", "Warning"]
