import pytest

from splat_ls.base.plurals import is_plural


@pytest.mark.parametrize("name", ["ids", "subnet_ids", "subnetIds", "nat-ips", "addresses", "amis", "allowlist"])
def test_plural(name):
    assert is_plural(name)


@pytest.mark.parametrize("name", ["id", "address", "private_dns", "status", "redis", "alias", "kms", "ids_file"])
def test_singular(name):
    assert not is_plural(name)
