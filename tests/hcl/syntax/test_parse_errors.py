"""Each slip gets one error, with its place and its cause."""

import pytest

from splat_ls.base.span import Span, TextEdit
from splat_ls.hcl.syntax.tree import Tree
from tests.support.trees import all_parse_errors

PARENTHESES = "Put parentheses around the whole value"
LATE_BRACE = "A block's `{` must be on the same line as its header"
NESTED = "Expected a line break after this `{`, because the block contains another block"
CONTINUED = "Expected a line break after this `{`, because the block ends on a later line"
AFTER_BLOCK = "Expected a line break after this `}`"


def errors_of(text):
    return list(all_parse_errors(Tree.of(text)))


def in_locals(value):
    return f"locals {{\n  v = {value}\n  w = 2\n}}\n"


@pytest.mark.parametrize(
    ("marked", "reason"),
    [
        (in_locals("[for o $0x$0 : o]"), "Unexpected `x`, expected `,` or `in`"),
        (in_locals("[for o in x : o $0=>$0 o]"), "`=>` needs braces instead of brackets: `{ for … }`"),
        (in_locals("[for o in x : o$0...$0]"), "`...` needs braces instead of brackets: `{ for … }`"),
        (in_locals("$0{$0 for o in x : o }"), "A `for` in braces needs `key => value`. For a list, use `[for … ]`"),
        (in_locals('[\n"😀"\n$0"b"$0,\n]'), 'Unexpected `"b"`, expected `,` or `]`'),
        (in_locals(f"1 $0{'a' * 99}$0"), f"Unexpected `{'a' * 30}…`"),
        (in_locals("x[*]$0id$0"), "Unexpected `id`. A `.` may be missing"),
        (in_locals("x.*$0id$0"), "Unexpected `id`. A `.` may be missing"),
        (in_locals("x[0]$0id$0"), "Unexpected `id`. A `.` may be missing"),
        (in_locals('"a-${x[keys[0]]$0id$0}"'), "Unexpected `id`, expected `}`. A `.` may be missing"),
        (in_locals('"${var.l[0]$0_web$0"'), "Unexpected `_web`, expected `}`. A `.` may be missing"),
        (in_locals("[for o in x : o[0]$0id$0]"), "Unexpected `id`, expected `=>` or `]`. A `.` may be missing"),
        (in_locals("concat(x[*]$0var$0.y)"), "Unexpected `var`, expected `,` or `)`. A `.` may be missing"),
        (in_locals("on ? x[0]$0null$0"), "Unexpected `null`, expected `:`. A `.` may be missing"),
        (in_locals("[x[0] $0y$0]"), "Unexpected `y`, expected `,` or `]`"),
        (in_locals("length(var.hosts[$0*$0)"), "Expected `]` after `[*`"),
        (in_locals("f(x)[$0*$00]"), "Expected `]` after `[*`"),
        (in_locals("[$0*$0, 1]"), "Unexpected `*`, expected a value"),
        (in_locals("[for o in [$0*$0 : o]"), "Unexpected `*`, expected a value"),
        (in_locals("x[0]$01$0"), "Unexpected `1`"),
        (in_locals("$0'$0web'"), "Unexpected `'`, expected a value"),
        (in_locals("$01.2.3$0"), "Invalid number"),
        (in_locals(r'"$0\$0d"'), r"Invalid escape sequence. For a backslash, write `\\`"),
        (in_locals('"%{ if a }b$0"$0'), "A `%{ if }` isn't closed, expected `%{ endif }`"),
        (in_locals('"%{ for a in b }%{ if a }%{ endif }$0"$0'), "A `%{ for }` isn't closed, expected `%{ endfor }`"),
        (in_locals("<<A\n%{ if a }\n$0A$0"), "A `%{ if }` isn't closed, expected `%{ endif }`"),
        (in_locals('[\n    "a",\n    "b"$0,$0'), "A `[` isn't closed, expected `]`"),
        (in_locals("{\n    a = [1,\n  $0}$0"), "A `[` isn't closed, expected `]`"),
        (in_locals("{\n    a = f($01$0\n    b = 2\n  }"), "A `(` isn't closed, expected `)`"),
        (in_locals("{ a = f(1)$0)$0 }"), "Unexpected `)`, expected `,` or `}`"),
        (in_locals("$0[$0\n    a = 1\n  ]"), "The expression is incomplete, expected a value"),
        (in_locals("[1, $0/$0* b"), "This `/*` comment isn't closed"),
        (in_locals("1 $0/$0* b"), "This `/*` comment isn't closed"),
        (in_locals("1\n  $0/* b$0") + in_locals("1"), "This `/*` comment isn't closed"),
        ("$0/* a$0\nlocals {}\n", "This `/*` comment isn't closed"),
        (in_locals("{\n    a = b\n    $0&&$0 c\n  }"), f"A line can't start with `&&` here. {PARENTHESES}"),
        ("a {\n  $0b # c$0\n  {\n  }\n}\n", LATE_BRACE),
        (in_locals('"${arn}$0/*$0'), 'The expression is incomplete, expected `"`'),
        ("$0- a$0\n", "Expected a block"),
        (in_locals("f($0a$0 # b"), "A `(` isn't closed, expected `)`"),
        (in_locals("{\n    a = b$0.$0\n  }"), "The expression is incomplete, expected a name"),
        (in_locals('{\n    a = "$0b$0\n    w = 1\n  }'), 'The expression is incomplete, expected `"`'),
        (in_locals("$0$0\n    a = 1\n  }"), "The expression is incomplete, expected a value"),
        (in_locals("$0<<A\n$0${a}\nB"), "This heredoc isn't closed"),
        (in_locals("a\n    $0? 1$0\n    : 0"), f"A line can't start with `?` here. {PARENTHESES}"),
        (in_locals("1\n  $0v$0 = 2"), "`v` is already set in this block"),
        ("locals {\n  a = 1 $0}$0\n", "Expected a line break before this `}`"),
        ("locals { # b\n  a = 1 $0}$0\n", "Expected a line break before this `}`"),
        ("locals { /* b */\n  a = 1 $0}$0\n", "Expected a line break before this `}`"),
        ("a {\n  content $0{$0 allow {} }\n}\n", NESTED),
        ("a $0{$0 b { c { d = 1 } } }\n", NESTED),
        ("a $0{$0 b {\n    c = 1\n  }\n}\n", NESTED),
        ("a $0{$0 b = 1\n}\n", CONTINUED),
        ("a $0{$0 b = 1 # c\n}\n", CONTINUED),
        ("a $0{$0 b = 1\n  c = 2 }\n", CONTINUED),
        ("a $0{$0 b = <<END\nc\nEND\n}\n", CONTINUED),
        ("a { b = 1$0,$0 c = 2 }\n", "Unexpected `,`"),
        ("a { b =$0$0\n}\n", "The expression is incomplete, expected a value"),
        ("a {\n  b {\n    c = 1 $0}$0}\n", "Expected a line break before this `}`"),
        ("a {\n$0}$0 b {\n}\n", AFTER_BLOCK),
        ("a {\n$0}$0b {\n}\n", AFTER_BLOCK),
        ("a {$0}$0 /* b */ c {}\n", AFTER_BLOCK),
        ("a {\n  b {\n  $0}$0 c = 1\n}\n", AFTER_BLOCK),
        ("a {\n  b {\n  $0}$0 }\n", AFTER_BLOCK),
        ("a {\n}$0,$0\n", "Expected a block"),
        ("a {\n}$0}$0\n", "This `}` has no matching `{`"),
        ('$0resource "a" "b-${var.c}" {$0\n}\n', "A block's label must be plain text, without `${…}`"),
        ('a {\n  $0dynamic "${f("b")}" {$0\n  }\n}\n', "A block's label must be plain text, without `${…}`"),
        ('$0a "%{ if b }c%{ endif }" {$0}\n', "A block's label must be plain text, without `%{…}`"),
        ("$0a {$0\n  b {\n    c = 1\n  c = 2\n}\nlocals {}\n", "This block isn't closed"),
        ("a {\n  $0b$0\n  }\n  c {\n  }\n  d = 1\n}\n", "Expected `name = value` or a block"),
        ("a {\n  # b {\n  $0}$0\n  c = 1\n}\n", "This `}` has no matching `{`"),
        ('$0output "a"$0\n{\n  value = 1\n}\n', LATE_BRACE),
        ("a {\n$0<<<<<<< HEAD$0\n  b = 1\n=======\n  b = 2\n>>>>>>> c\n}\n", "Unresolved merge conflict"),
        (in_locals("{\n$0<<<<<<< HEAD$0\n  b = 1\n=======\n  b = 2\n>>>>>>> c\n  }"), "Unresolved merge conflict"),
        (in_locals("[\n  1\n$0<<<<<<< HEAD$0\n  , 2\n=======\n>>>>>>> c\n  ]"), "Unresolved merge conflict"),
        ("$0<<<<<<< HEAD$0\na {}\n=======\nb {}\n>>>>>>> c\n", "Unresolved merge conflict"),
    ],
)
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_one_slip_gives_one_error(marked, reason, newline):
    before, underlined, after = marked.replace("\n", newline).split("$0")
    (error,) = errors_of(before + underlined + after)
    assert (error.span.start, error.span.end, error.reason) == (len(before), len(before + underlined), reason)


def test_separate_slips_give_separate_errors():
    text = "a {\n  b: 1\n}\nc {\n  d = [1 2]\n  e = 3;\n}\n"
    assert [text[error.span.start : error.span.end] for error in errors_of(text)] == ["b: 1", "2", ";"]


@pytest.mark.parametrize(
    "value",
    [
        "[x.*.a b]",
        "[x[*].a",
        '"\\d ${x.*.a}"',
        '"${x.*.a',
        "x[*",
        "[\n    x.a,\n    y[*].,\n  ]",
        "x.12e4567[*].id",
        "x.1e2e3[*].id",
        "x.1e-1[*].id",
        "1\n  a: 1\n  b: x[*].id",
        "1\n  # a {\n  }\n  b = x[*].id",
    ],
)
def test_broken_code_with_a_splat_gets_one_error(value):
    assert len(errors_of(in_locals(value))) == 1


@pytest.mark.parametrize(
    ("text", "line", "message"),
    [
        pytest.param('output "o" {\n  a = 1\n  value: x[*].id\n}\n', 3, "Expected `name = value`", id="colon"),
        pytest.param("locals {\n  a = x\n    .*.id\n  b = 1\n}\n", 3, "Expected `name = value`", id="continued line"),
        pytest.param("locals {}\na = x[*].id\n", 2, "not an argument", id="top level"),
        pytest.param("b {\n" * 51 + "a = x[*].id\n" + "}\n" * 51, 51, "more than 50 levels", id="blocks"),
        pytest.param("b {\na = " + "[" * 101 + "x[*]" + "]" * 101 + "\n}", 2, "too deeply nested", id="brackets"),
        pytest.param("b {\na = x[*]" + " + 1" * 200 + "\n}", 2, "too deeply nested", id="operators"),
        pytest.param("b {\na = x[*]" + ".a" * 1000 + "\n}", 2, "more than 1,000 steps", id="steps"),
        pytest.param("# Hosts\rlocals {\r  a = x[*].id\r}\r", 1, "end in CR", id="carriage returns"),
    ],
)
def test_unchecked_code_is_named_once(text, line, message):
    (error,) = errors_of(text)
    assert text.count("\n", 0, error.span.start) + 1 == line
    assert message in error.reason


@pytest.mark.parametrize(
    "text",
    [
        '# x.*.id\nresource "a" "b.*" {\n  /* x[*] */\n}\n// x[*]',
        'output /* a */ "o" /* b */ {\n  value /* c */ = x[*].id\n}\n',
        in_locals("<<END\n<<<<<<< HEAD\nEND"),
        'output /* a\n b */ "o" {\n  value = 1\n}\n',
        'locals {\n  a = "arn/*" /*\n}\n\nlocals {\n  b = "arn/*"\n  */\n}\n',
        in_locals("[x.*.a, x.1e1[*].id]"),
        "a {\n  b = 1\n  c { b = 1 }\n  c { b = 1 }\n}\n",
        "locals { a = x[*].id }\r\n",
        "a {}\nb { }\nc { /* d */ }\ne { f = 1 } # g\nh {}",
        "a { b = [\n  1,\n] }\n",
        "a { /* b\n */ c = 1 /* d\n */ }\n",
        "a { /* b */ # c\n  d {} /* e */ // f\n} /* g\n */\n",
        'a "$${b}" "$$${c}" "%%{d}" "$" /* ${e} */ {}\n',
        "locals {\r\n  a = x[*].id\r\n}\r\n",
        "locals {\n  a = <<END\n}\nEND\n  b = x[*].id\n}\n",
        pytest.param("b {\n" * 50 + "a = x[*].id\n" + "}\n" * 50, id="blocks"),
        pytest.param(in_locals("x[*]" + ".a" * 999), id="steps"),
    ],
)
def test_valid_code(text):
    assert errors_of(text) == []


def test_an_edit_of_the_next_block_can_add_or_remove_the_missing_line_break():
    joined = Tree.of("a {\n}\n").edited(TextEdit(Span(5, 6), " b {}"))
    assert [error.reason for error in all_parse_errors(joined)] == [AFTER_BLOCK]
    assert list(all_parse_errors(joined.edited(TextEdit(Span(5, 10), "")))) == []
