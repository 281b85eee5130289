"""The signatures of the built-in functions of Terraform and OpenTofu."""

from __future__ import annotations

from enum import Enum
from functools import cache
from typing import Final

from splat_ls.base.record import Record
from splat_ls.hcl.value.type import BOOL, MAPS, NUMBER, SEQUENCES, STRING, UNKNOWN_TYPE, UNTYPED, Kind, Type


class Trait(Enum):
    """Describes how a function treats collections, for example whether it keeps their order."""

    KEEPS_ELEMENTS = "its result has the elements of its arguments, or some of them"
    KEEPS_KEYS = "as a `for_each`, its result gives the same keys as its argument"
    CONVERTS = "only changes the type"
    COMBINES = "combines any number of collections into a single collection"
    PICKS_ARGUMENT = "returns one of its arguments"
    FLATTENS = "its result has the elements of the lists in its argument"
    TAKES_NESTED_LISTS = "a list of lists is a plausible argument"
    TAKES_OPTIONAL = "is commonly called with a list of zero or one elements"
    SORTS = "its result is sorted, by value or by key"
    IGNORES_ORDER = "gives the same result for any order of the elements"
    KEEPS_ORDER = "preserves a list's order, possibly in another form, as `join` does in a string"
    USES_POSITIONS = "picks elements by their position"
    PAIRS = "pairs the elements of its arguments by their position"
    SEARCHES = "compares the elements of its first argument with the second"
    DROPS_BY_VALUE = "drops elements by value, so the result's length is unknown until all elements are known"
    SERIALIZES = "turns a value of any shape into text"


class Parameter(Record):
    type: Type
    """The type that the argument is converted to.

    A parameter that accepts several kinds, such as a map or an object, lists them in `type.among`.
    Its argument must have one of those kinds, and isn't converted.
    """
    takes_null: bool


class Signature(Record):
    parameters: tuple[Parameter, ...]
    rest: Parameter | None
    """The variadic parameter, or None if the function has a fixed number of arguments."""
    result: Type
    is_total: bool
    """Whether the function never fails for arguments that match its parameters."""
    traits: frozenset[Trait]

    def parameters_for(self, count: int) -> tuple[Parameter, ...] | None:
        """Returns the parameter for each of `count` arguments, or None if `count` is too low or too high."""
        more = count - len(self.parameters)
        if more < 0 or (more and self.rest is None):
            return None
        return (*self.parameters, *([self.rest] * more if self.rest else []))


_TYPES: Final = {
    "any": UNTYPED,
    "bool": BOOL,
    "number": NUMBER,
    "string": STRING,
    "bools": Type(Kind.LIST, BOOL),
    "numbers": Type(Kind.LIST, NUMBER),
    "strings": Type(Kind.LIST, STRING),
    "list": Type(Kind.LIST, UNTYPED),
    "set": Type(Kind.SET, UNTYPED),
    "map": Type(Kind.MAP, UNTYPED),
    "string-set": Type(Kind.SET, STRING),
    "records": Type(Kind.LIST, Type(Kind.OBJECT, STRING)),
    "string-lists": Type(Kind.MAP, Type(Kind.LIST, STRING)),
    "array": Type(Kind.UNKNOWN, among=frozenset({Kind.LIST, Kind.TUPLE})),
    "sequence": Type(Kind.UNKNOWN, among=SEQUENCES),
    "mapping": Type(Kind.UNKNOWN, among=MAPS),
    "countable": Type(Kind.UNKNOWN, among=SEQUENCES | MAPS | {Kind.STRING}),
}
"""The type names used in `_SIGNATURES`. The last four accept several kinds, and don't convert the argument.

In `_SIGNATURES`, the suffix `?` means that a parameter accepts null, and `*` that it's variadic.
"""

_SIGNATURES: Final = {
    "-> string": "plantimestamp timestamp uuid",
    "string -> bool": "fileexists",
    "string -> string": """
        abspath base64decode base64encode base64gunzip base64gzip base64sha256 base64sha512 basename chomp cidrnetmask
        dirname file filebase64 filebase64sha256 filebase64sha512 filemd5 filesha1 filesha256 filesha512 lower md5
        pathexpand sha1 sha256 sha512 strrev title trimspace upper urldecode urlencode""",
    "string -> any": "jsondecode yamldecode",
    "string -> records": "csvdecode",
    "string any -> any": "templatestring",
    "string mapping -> any": "templatefile",
    "string any?* -> string": "format",
    "string any?* -> strings": "formatlist",
    "string number -> string": "cidrhost",
    "string number* -> string": "bcrypt",
    "string number* -> strings": "cidrsubnets",
    "string number number -> string": "cidrsubnet substr",
    "string string -> any": "regex",
    "string string -> bool": "cidrcontains endswith startswith strcontains",
    "string string -> list": "regexall",
    "string string -> number": "timecmp",
    "string string -> string": """
        assumestringprefix formatdate rsadecrypt textdecodebase64 textencodebase64 timeadd trim trimprefix trimsuffix
        uuidv5""",
    "string string -> string-set": "fileset",
    "string string -> strings": "split",
    "string string string -> string": "replace",
    "string strings* -> string": "join",
    "number -> number": "abs ceil floor signum",
    "number number -> number": "log pow",
    "number string -> string": "indent",
    "number* -> number": "max min",
    "number* -> numbers": "range",
    "any -> any": "assumenotnull",
    "any any -> any": "assumeequal convert",
    "string number -> number": "parseint",
    "any? -> any": "ephemeralasnull nonsensitive sensitive",
    "any? -> bool": "issensitive tobool",
    "any? -> list": "tolist",
    "any? -> map": "tomap",
    "any? -> number": "tonumber",
    "any? -> set": "toset",
    "any? -> string": "jsonencode tostring yamlencode",
    "any?* -> any": "coalesce try",
    "array?* -> any": "coalescelist",
    "mapping?* -> any": "merge",
    "bools -> bool": "alltrue anytrue",
    "strings -> strings": "compact sort",
    "strings array -> any": "zipmap",
    "string-lists -> string-lists": "transpose",
    "list -> list": "distinct",
    "list list list -> list": "matchkeys",
    "list number number -> list": "assumelistlength",
    "list number -> list": "assumelistlengthmax assumelistlengthmin chunklist",
    "map number number -> map": "assumemaplength",
    "map number -> map": "assumemaplengthmax assumemaplengthmin",
    "set number number -> set": "assumesetlength",
    "set number -> set": "assumesetlengthmax assumesetlengthmin",
    "set set -> set": "setsubtract",
    "set set* -> set": "setintersection setunion",
    "array any -> number": "index",
    "array number -> any": "element",
    "array number number -> any": "slice",
    "array* -> any": "concat",
    "sequence -> any": "flatten one reverse",
    "sequence -> number": "sum",
    "sequence any? -> bool": "contains",
    "sequence* -> any": "setproduct",
    "mapping -> any": "keys values",
    "mapping string any?* -> any": "lookup",
    "countable -> number": "length",
}

FUNCTIONS: Final = frozenset({"can", *" ".join(_SIGNATURES.values()).split()})
"""The names of all built-in functions."""

_TOTAL: Final = """
    abs alltrue anytrue base64encode base64gzip base64sha256 base64sha512 ceil chomp compact concat contains distinct
    endswith flatten floor issensitive jsonencode keys length lower md5 merge nonsensitive sensitive sha1 sha256 sha512
    split startswith strcontains strrev timestamp title trim trimprefix trimspace trimsuffix upper urlencode uuid values
"""

_TRAITS: Final = {
    Trait.KEEPS_ELEMENTS: """
        coalesce coalescelist compact concat distinct merge nonsensitive reverse sensitive setunion sort tolist tomap
        toset try values""",
    Trait.KEEPS_KEYS: "keys tomap toset",
    Trait.CONVERTS: "tobool tolist tomap tonumber toset tostring",
    Trait.COMBINES: "concat merge setunion",
    Trait.PICKS_ARGUMENT: "coalesce coalescelist try",
    Trait.FLATTENS: "flatten",
    Trait.TAKES_NESTED_LISTS: "convert element flatten setproduct zipmap",
    Trait.TAKES_OPTIONAL: "coalescelist compact concat flatten length one tolist toset try",
    Trait.SORTS: "keys setunion sort toset values",
    Trait.IGNORES_ORDER: "alltrue anytrue contains length max min one sort sum toset",
    # `lookup` can return a list from inside its map. Functions with `KEEPS_ELEMENTS` needn't be repeated here.
    Trait.KEEPS_ORDER: "formatlist join lookup setproduct split",
    Trait.USES_POSITIONS: "chunklist coalesce element index matchkeys slice",
    Trait.PAIRS: "formatlist zipmap",
    Trait.SEARCHES: "contains index",
    Trait.DROPS_BY_VALUE: "compact distinct toset",
    Trait.SERIALIZES: "jsonencode templatefile templatestring yamlencode",
}


@cache
def signature(name: str) -> Signature | None:
    """Returns the signature of a built-in function, or None for other functions."""
    for text, names in _SIGNATURES.items():
        if name in names.split():
            taken, _, returned = text.partition("-> ")
            words = taken.split()
            parameters = [Parameter(_TYPES[word.rstrip("*?")], "?" in word) for word in words]
            rest = parameters.pop() if words and words[-1].endswith("*") else None
            return Signature(
                tuple(parameters),
                rest,
                _result_type(returned),
                is_total=name in _TOTAL.split(),
                traits=frozenset(trait for trait, functions in _TRAITS.items() if name in functions.split()),
            )
    return None


def has_trait(name: str | None, *traits: Trait) -> bool:
    """Returns whether `name` is a built-in function with any of the traits."""
    known = signature(name) if name else None
    return known is not None and not known.traits.isdisjoint(traits)


def _result_type(word: str) -> Type:
    """Returns the result type for a name in `_TYPES`.

    Replaces UNTYPED with an unknown type, because UNTYPED only means "any type" for a parameter. For a result, UNTYPED
    would mean that the value has no type, like a literal `null`.
    For example, "any" gives UNKNOWN_TYPE, and "list" gives a list with an unknown element type.
    """
    type_ = _TYPES[word]
    if type_ == UNTYPED:
        return UNKNOWN_TYPE
    return Type(type_.kind) if type_.element == UNTYPED else type_
