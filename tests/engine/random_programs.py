"""Random programs, the same ones for the same seed: a root module, and a module that it calls.

Every expression has the shape that its place takes, so there are no mistakes. Many programs still fail, because of a
null, an empty list or a block that's switched off.
"""

from __future__ import annotations

import re
from random import Random
from typing import Final, NamedTuple

_HOST: Final = (
    "object({ name = string, port = optional(number, 80), zones = optional(list(string)), "
    "disk = optional(object({ size = number })) })"
)
_TYPES: Final = {
    "text": ["string"],
    "flag": ["bool"],
    "host": [_HOST],
    "optional_host": [_HOST],
    "names": ["list(string)", "list(any)"],
    "hosts": [f"list({_HOST})"],
    "sites": [f"map({_HOST})"],
}
"""The types that a variable of each shape can have."""

_WEB: Final = '{ name = "web", port = 1, zones = ["x", "y"] }'
_MAIL: Final = '{ name = "mail", port = 2, zones = ["z"] }'
_STORE: Final = '{ name = "store", port = 3, zones = [], disk = { size = 5 } }'
_LITERALS: Final = {
    "text": ['"a"', '"b"'],
    "flag": ["true", "true", "false"],
    "host": [_WEB, _MAIL, _STORE],
    "optional_host": [_WEB, _STORE, "null"],
    "names": ['["b", "a"]', '["a"]', "[]"],
    "hosts": [f"[{_WEB}]", f"[{_WEB}, {_MAIL}]", "[]"],
    "sites": [f"{{ a = {_WEB} }}", f"{{ a = {_WEB}, b = {_MAIL} }}", f"{{ a = {_STORE}, b = {_MAIL} }}"],
}

_FORMS: Final = {
    "text": [
        "<host>.name",
        'join(",", <names>)',
        "try(<hosts>[0].name, <text>)",
        'element(concat(<hosts>.*.name, [""]), 0)',
        "coalesce(one(<optional_host>[*].name), <text>)",
        "<host>.*.name[0]",
    ],
    "flag": ["!<flag>", "(<optional_host> != null)", "(length(<hosts>) > 0)", "can(<host>.disk.size)"],
    "host": ["merge(<host>, { name = <text> })", "try(<hosts>.0, <host>)", '<sites>["a"]'],
    "optional_host": ["(<flag> ? <host> : null)", "try(<hosts>[1], null)", "<host>"],
    "names": [
        "<hosts>[*].name",
        "<optional_host>.*.name",
        "<host>[*].name",
        "values(<sites>).*.name",
        "flatten([for host in <hosts> : [host[*].name]])",
        "compact(flatten(<hosts>[*].zones))",
        "coalescelist(<names>, [<text>])",
        "(<flag> ? <names> : [])",
    ],
    "hosts": ["values(<sites>)", "<optional_host>[*]", "[<host>]", "[for host in <hosts> : host if <flag>]"],
    "sites": ["merge(<sites>, <sites>)", "{ a = <host> }", "{ for key, site in <sites> : key => site if <flag> }"],
}
"""The ways to compute each shape. `<hosts>` stands for any expression of that shape."""

_LIST_OF: Final = {"text": "names", "host": "hosts"}


class _Reference(NamedTuple):
    code: str
    shape: str


class _Repetition(NamedTuple):
    argument: str = ""
    bound: tuple[_Reference, ...] = ()
    """The references that only work in the block."""


def random_programs(seed: int, count: int) -> list[dict[str, str]]:
    """Returns the files of each program."""
    random = Random(seed)
    return [_random_program(random) for _ in range(count)]


def _random_program(random: Random) -> dict[str, str]:
    child = _Module(random)
    output_shape = random.choice(list(_LIST_OF))
    child.add_resource()
    child.add_output("result", output_shape)

    root = _Module(random)
    root.add_resource()
    root.add_call(child, output_shape)
    root.add_output("names", "names")
    root.add_output("other", random.choice(list(_FORMS)))
    return {"main.tf": root.text, "child/main.tf": child.text}


class _Module:
    """A module that grows block by block. Each can use the earlier ones. A variable is named after its shape."""

    def __init__(self, random: Random) -> None:
        self.text = ""
        self.variables = random.sample(list(_TYPES), 3)
        self._random = random
        self._references: list[_Reference] = []
        for shape in self.variables:
            self._add_variable(shape)
        shape = random.choice(list(_FORMS))
        self._add_block("locals", f"{shape} = {self._expression(shape)}")
        self._references.append(_Reference(f"local.{shape}", shape))

    def add_resource(self) -> None:
        shape = self._random.choice(list(_LIST_OF))
        repetition = self._repetition()
        value = self._expression(shape, repetition.bound)
        self._add_block('resource "terraform_data" "this"', repetition.argument, f"input = {value}")
        self._add_references("terraform_data.this", repetition, "input", shape)

    def add_call(self, child: _Module, output_shape: str) -> None:
        repetition = self._repetition()
        passed = self._random.sample(child.variables, 2)
        arguments = [f"{shape} = {self._expression(shape, repetition.bound, depth=1)}" for shape in passed]
        self._add_block('module "child"', 'source = "./child"', repetition.argument, *arguments)
        self._add_references("module.child", repetition, "result", output_shape)

    def add_output(self, name: str, shape: str) -> None:
        self._add_block(f'output "{name}"', f"value = {self._expression(shape)}")

    def _add_variable(self, shape: str) -> None:
        arguments = [f"default = {self._random.choice(_LITERALS[shape])}"]
        if self._random.random() < 0.5:
            arguments.append(f"type = {self._random.choice(_TYPES[shape])}")
        self._add_block(f'variable "{shape}"', *arguments)
        self._references.append(_Reference(f"var.{shape}", shape))

    def _add_block(self, header: str, *arguments: str) -> None:
        body = "".join(f"  {argument}\n" for argument in arguments if argument)
        self.text += f"{header} {{\n{body}}}\n\n"

    def _add_references(self, address: str, repetition: _Repetition, attribute: str, shape: str) -> None:
        """Adds the ways to read an attribute of a block's instances."""
        if not repetition.argument:
            self._references.append(_Reference(f"{address}.{attribute}", shape))
            return
        if repetition.argument.startswith("count"):
            first = f"{address}.*.{attribute}[0]"
            every = f"{address}.*.{attribute}"
        else:
            first = f'{address}["a"].{attribute}'
            every = f"values({address})[*].{attribute}"
        self._references += [_Reference(f"({first})", shape), _Reference(f"({every})", _LIST_OF[shape])]

    def _repetition(self) -> _Repetition:
        match self._random.choice(["single", "switch", "count", "for_each", "for_each"]):
            case "switch":
                return _Repetition(f"count = {self._expression('flag', depth=1)} ? 1 : 0")
            case "count":
                hosts = self._expression("hosts", depth=0)
                return _Repetition(f"count = length({hosts})", (_Reference(f"{hosts}[count.index]", "host"),))
            case "for_each":
                bound = (_Reference("each.key", "text"), _Reference("each.value", "host"))
                return _Repetition(f"for_each = {self._expression('sites', depth=1)}", bound)
        return _Repetition()

    def _expression(self, shape: str, bound: tuple[_Reference, ...] = (), depth: int = 2) -> str:
        references = [reference.code for reference in (*self._references, *bound) if reference.shape == shape]
        if depth == 0 or (references and self._random.random() < 0.4):
            return self._random.choice(references or _LITERALS[shape])
        form = self._random.choice(_FORMS[shape])
        return re.sub(r"<(\w+)>", lambda hole: self._expression(hole[1], bound, depth - 1), form)
