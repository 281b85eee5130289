"""All rules, in order of priority: if several rules apply to the same splat or failure, the first reports it."""

from __future__ import annotations

from typing import Final

from splat_ls.lint.rule import Rule
from splat_ls.runner.syntax_error import InvalidSyntax
from splat_ls.splat.rules.bracketed_splat import BracketedSplat
from splat_ls.splat.rules.invalid_splat import InvalidSplat
from splat_ls.splat.rules.legacy_idiom import LegacyIdiom
from splat_ls.splat.rules.legacy_index import LegacyIndex
from splat_ls.splat.rules.legacy_splat import LegacySplat
from splat_ls.splat.rules.legacy_splat_index import LegacySplatIndex
from splat_ls.splat.rules.map_splat import MapSplat
from splat_ls.splat.rules.missing_splat import MissingSplat
from splat_ls.splat.rules.nullable_list_splat import NullableListSplat
from splat_ls.splat.rules.prefer_splat import PreferSplat
from splat_ls.splat.rules.quoted_splat import QuotedSplat
from splat_ls.splat.rules.single_value_splat import SingleValueSplat
from splat_ls.splat.rules.splat_in_string import SplatInString
from splat_ls.splat.rules.splat_in_try import SplatInTry
from splat_ls.splat.rules.splat_index import SplatIndex
from splat_ls.typecheck.rules.count_unknown import CountUnknown
from splat_ls.typecheck.rules.duplicate_name import DuplicateName
from splat_ls.typecheck.rules.fails_by_default import FailsByDefault
from splat_ls.typecheck.rules.fails_when_off import FailsWhenOff
from splat_ls.typecheck.rules.for_each_list import ForEachList
from splat_ls.typecheck.rules.for_each_unknown import ForEachUnknown
from splat_ls.typecheck.rules.ignored_attribute import IgnoredAttribute
from splat_ls.typecheck.rules.list_comparison import ListComparison
from splat_ls.typecheck.rules.module_argument import ModuleArgument
from splat_ls.typecheck.rules.moved_typo import MovedTypo
from splat_ls.typecheck.rules.template_error import TemplateError
from splat_ls.typecheck.rules.type_mismatch import TypeMismatch
from splat_ls.typecheck.rules.unknown_attribute import UnknownAttribute
from splat_ls.typecheck.rules.unknown_name import UnknownName
from splat_ls.typecheck.rules.wrong_instance_key import WrongInstanceKey

RULES: Final[tuple[Rule, ...]] = (
    InvalidSplat(),
    InvalidSyntax(),
    MapSplat(),
    SplatIndex(),
    LegacySplatIndex(),
    NullableListSplat(),
    LegacySplat(),
    SingleValueSplat(),
    PreferSplat(),
    BracketedSplat(),
    SplatInString(),
    QuotedSplat(),
    SplatInTry(),
    ForEachList(),
    ForEachUnknown(),
    CountUnknown(),
    WrongInstanceKey(),
    FailsByDefault(),
    FailsWhenOff(),
    ListComparison(),
    LegacyIndex(),
    LegacyIdiom(),
    IgnoredAttribute(),
    TemplateError(),
    UnknownAttribute(),
    MissingSplat(),
    TypeMismatch(),
    UnknownName(),
    ModuleArgument(),
    DuplicateName(),
    MovedTypo(),
)
