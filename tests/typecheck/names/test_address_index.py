"""The index finds the same addresses as a comparison with each of them."""

from itertools import product

import pytest

from splat_ls.lint.heuristics.typos import similar_names
from splat_ls.typecheck.names.address_index import AddressIndex

NAMES = ["".join(letters) for length in range(1, 5) for letters in product("aAb.", repeat=length)]


@pytest.mark.parametrize("step", [3, 7, 50])
def test_no_typo_is_missed(step):
    declared = NAMES[::step]
    index = AddressIndex(declared)
    for written in NAMES:
        assert index.similar(written) == similar_names(written, declared)
        assert index.has_prefix(written) == any(name.startswith(written) for name in declared)
