"""Start here: each form of docs/splats.md goes through diagnostics, hover and conversions.

The tests talk to the real server, once as VS Code and once as Neovim.
"""

import pytest
import pytest_lsp
from lsprotocol import types

from tests.support.server_process import SERVER, Document, in_session

pytestmark = in_session

MODULE = """
variable "hosts" { type = list(object({ name = string, disks = list(object({ size = number })) })) }
variable "users" { type = map(object({ id = number })) }
variable "site" {
  type    = object({ index = string })
  default = null
}
locals {
  value = """
END = "\n}\n"


async def test_a_plain_splat(write):
    splat = write("var.hosts[*].name")
    assert await splat.diagnostics() == []
    assert await splat.hover() == ["The `name` of each element", "[for o in var.hosts : o.name]"]
    assert await splat.conversions() == {
        "Convert to a `for` expression": "[for host in var.hosts : host.name]",
        "Convert to a legacy splat": "var.hosts.*.name",
    }


async def test_the_for_of_a_plain_splat(write):
    loop = write("[for host in var.hosts : host.name]")
    assert await loop.diagnostics() == []
    assert await loop.hover() == [
        "A list with the `name` of each host",
        "var.hosts[*].name",
    ]
    assert await loop.conversions() == {
        "Convert to a splat": "var.hosts[*].name",
        "Convert to a legacy splat": "var.hosts.*.name",
    }


async def test_an_index_applies_to_each_element(write):
    splat = write("var.hosts[*].disks[0].size")
    assert await splat.diagnostics() == []
    assert await splat.hover() == ["`disks[0].size` of each element", "[for o in var.hosts : o.disks[0].size]"]
    assert await splat.conversions() == {
        "Convert to a `for` expression": "[for host in var.hosts : host.disks[0].size]",
        "Convert to a legacy splat": "var.hosts.*.disks.0.size",
    }


async def test_a_map_gets_a_fix_instead_of_a_conversion(write):
    splat = write("var.users[*].id")
    assert await splat.diagnostics() == ["`var.users` is a map, not a list: use `values(var.users)[*].id`"]
    reason = "`var.users` is a map, so the splat wraps it in a list instead of visiting its values"
    assert await splat.hover() == [f"{reason}. Probably meant:", "[for o in var.users : o.id]"]
    assert await splat.first_fix() == "values(var.users)[*].id"
    assert await splat.conversions() == {}


async def test_a_single_value_or_null(write):
    splat = write("var.site[*].index")
    assert await splat.diagnostics() == []
    assert await splat.hover() == [
        "A list with the `index` of `var.site`, or an empty list if that's null",
        "var.site == null ? [] : [var.site.index]",
    ]
    assert await splat.conversions() == {
        "Convert to a null check": "var.site == null ? [] : [var.site.index]",
        "Convert to a legacy splat": "var.site.*.index",
    }


async def test_a_null_check_that_a_loop_iterates_over(write):
    loop = write("[for site in (var.site == null ? [] : [var.site]) : upper(site.index)]")
    loop.cursor = loop.at("== null")
    assert await loop.diagnostics() == []
    assert await loop.hover() == ["A list with the value in it, or an empty list if it's null", "var.site[*]"]
    assert await loop.conversions() == {"Convert to a splat": "[for site in (var.site[*]) : upper(site.index)]"}


async def test_the_values_of_a_map(write):
    splat = write("values(var.users)[*].id")
    assert await splat.diagnostics() == []
    assert await splat.hover() == [
        "The values of the map, in the order of its keys. Below is the whole splat",
        "[for o in var.users : o.id]",
    ]


async def test_a_legacy_splat(write):
    splat = write("var.hosts.*.name")
    assert await splat.diagnostics() == ["Legacy splat syntax: use `var.hosts[*].name`"]
    assert await splat.hover() == ["The `name` of each element", "[for o in var.hosts : o.name]"]
    assert await splat.first_fix() == "var.hosts[*].name"
    assert await splat.conversions() == {
        "Convert to a `for` expression": "[for host in var.hosts : host.name]",
        "Convert to a full splat": "var.hosts[*].name",
    }


async def test_an_index_after_a_legacy_splat_applies_to_the_list(write):
    splat = write("var.hosts.*.name[0]")
    assert await splat.diagnostics() == ["Legacy splat syntax: use `var.hosts[0].name`"]
    assert await splat.hover() == [
        "The `name` of the first element: `[0]` applies to the whole list",
        "[for o in var.hosts : o.name][0]",
    ]
    assert await splat.conversions() == {
        "Convert to a `for` expression": "[for host in var.hosts : host.name][0]",
        "Convert to an index": "var.hosts[0].name",
    }


@pytest_lsp.fixture(params=["visual-studio-code", "neovim@v0.11.0"], config=SERVER, scope="module", loop_scope="module")
async def client(request, lsp_client: pytest_lsp.LanguageClient):
    await lsp_client.initialize_session(types.InitializeParams(pytest_lsp.client_capabilities(request.param)))
    yield
    await lsp_client.shutdown_session()


@pytest.fixture
def write(client, tmp_path):
    return lambda code: Expression(client, tmp_path, code)


class Expression(Document):
    """The value of the local in `MODULE`, with the cursor at its start."""

    def __init__(self, client, folder, code):
        super().__init__(client, folder, MODULE + code + END)
        self.cursor = self.at(code)

    async def diagnostics(self):
        return [finding.message for finding in await self.next_findings()]

    async def hover(self):
        """Returns the hover's sentence and code."""
        hover = await self.client.text_document_hover_async(types.HoverParams(self.id, self.cursor))
        sentence, code, *_ = hover.contents.value.split("\n\n")
        return [sentence, code.removeprefix("```terraform\n").removesuffix("\n```")]

    async def first_fix(self):
        first, *_ = await self.actions(self.cursor, only=["quickfix"])
        return self._code_after(first)

    async def conversions(self):
        """Returns the new code for each title in the Refactor menu."""
        menu = await self.actions(self.cursor, only=["refactor"])
        return {action.title: self._code_after(action) for action in menu}

    def _code_after(self, action):
        return self.after(action).removeprefix(MODULE).removesuffix(END)
