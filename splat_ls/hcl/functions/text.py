"""Functions on strings and numbers.

They take and return plain Python data. None means that the result is unknown, for example because the engine may treat
unusual characters differently from Python. A ValueError means that the call fails.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Mapping
from typing import Any, Final

from splat_ls.hcl.value.number import Number

_SPACES: Final = (
    " \t\n\v\f\r\u0085\u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a"
    "\u2028\u2029\u202f\u205f\u3000"
)
"""The characters that `trimspace` removes. Python's `strip()` would also remove U+001C to U+001F."""
_VERB: Final = re.compile("(%%|%s|%v|%0[1-9]d|%d)")
_MAX_RANGE: Final = 1024
_MAX_TEXT: Final = 100_000


def is_plain(text: str) -> bool:
    """Returns whether Python and the engine are certain to split `text` into the same characters.

    Python counts code points, but the engine counts grapheme clusters. For example, CRLF is one character to the
    engine, and so is a letter with a combining accent. Combining characters start at U+0300.
    """
    return "\r" not in text and max(text, default="") < "\u0300"


def _plain(change: Callable[[str], str]) -> Callable[[str], str | None]:
    """Wraps a string function, so that it returns None for Unicode text on which Python and the engine may disagree."""

    def changed(text: str) -> str | None:
        result = change(text)
        return result if text.isascii() or (is_plain(text) and len(result) == len(text)) else None

    return changed


def _title(text: str) -> str:
    return re.sub(r"(?<!\w)[^\W\d_]", lambda found: found.group().upper(), text)


def _substr(text: str, start: Number, length: Number) -> str | None:
    """Returns a part of the text. A negative start counts from the end, a negative length means all the rest.

    With a negative start, the engine also takes a length of 0 to mean all the rest: `substr("abc", -2, 0)` is "bc".
    """
    if not is_plain(text) or not isinstance(start, int) or not isinstance(length, int):
        return None
    if start >= 0 and length == 0:
        return ""
    rest = text[start if start >= 0 else max(start + len(text), 0) :]
    return rest[:length] if length > 0 else rest


def _join(separator: str, *lists: list[str | None]) -> str | None:
    texts = [text for list_ in lists for text in list_ if text is not None]
    if len(separator) * len(texts) > _MAX_TEXT:
        return None
    if not lists or len(texts) < sum(map(len, lists)):
        raise ValueError
    return separator.join(texts)


def _replace(text: str, sought: str, new: str) -> str | None:
    is_pattern = len(sought) > 1 and sought[0] == sought[-1] == "/"
    is_long = text.count(sought) * len(new) > _MAX_TEXT
    return None if is_pattern or is_long or not sought else text.replace(sought, new)


def _format(template: str, *values: Any) -> str | None:
    """Implements `format` for the verbs `%s`, `%v`, `%d` and `%01d` to `%09d`. Returns None for any other verb."""
    parts = _VERB.split(template)
    verbs = [verb for verb in parts[1::2] if verb != "%%"]
    if len(verbs) != len(values) or any("%" in text for text in parts[::2]):
        return None
    formatted = [_formatted(verb, value) for verb, value in zip(verbs, values, strict=True)]
    texts = iter([text for text in formatted if text is not None])
    if None in formatted:
        return None
    parts[1::2] = ["%" if verb == "%%" else next(texts) for verb in parts[1::2]]
    return "".join(parts)


def _format_list(template: str, *values: Any) -> list[str] | None:
    """Formats once for each element of the lists, which have the same length. Other values are repeated."""
    length = next((len(value) for value in values if isinstance(value, list)), 1)
    columns = [value if isinstance(value, list) else [value] * length for value in values]
    texts = []
    for position in range(length):
        text = _format(template, *[column[position] for column in columns])
        if text is None or len(text) * length > _MAX_TEXT:
            return None
        texts.append(text)
    return texts


def _formatted(verb: str, value: Any) -> str | None:
    """Formats one value with a verb such as `%s` or `%03d`. Returns None if that combination isn't implemented."""
    if isinstance(value, str) and not verb.endswith("d"):
        return value
    if isinstance(value, bool) and verb == "%v":
        return str(value).lower()
    if not isinstance(value, int) or isinstance(value, bool):
        return None
    if verb.endswith("d"):
        return format(value, verb[1:])  # Python reads `03d` as Go does.
    if verb != "%s" and abs(value) >= 10**6:
        # Leave large numbers unknown, because `%v` switches to exponent notation: a million is `1e+06`.
        return None
    return str(value)


def _sum(numbers: list[Number]) -> Number | None:
    return sum(numbers) if all(type(number) is int for number in numbers) else None


def _range(*numbers: Number) -> list[Number] | None:
    """Implements `range(end)`, `range(start, end)` and `range(start, end, step)` for integers."""
    if not 1 <= len(numbers) <= 3 or not all(isinstance(number, int) for number in numbers):
        return None
    if len(numbers) == 1:
        numbers = (0, *numbers)
    start, end, *steps = map(int, numbers)
    direction = 1 if start <= end else -1
    step = steps[0] if steps else direction
    if start == end:
        return []
    if step == 0 or (start < end) is not (step > 0) or len(range(start, end, step)) > _MAX_RANGE:
        raise ValueError
    return list(range(start, end, step))


FUNCTIONS: Final[Mapping[str, Callable[..., Any]]] = {
    "abs": lambda number: abs(number) if isinstance(number, int) else number.copy_abs(),
    "alltrue": all,
    "anytrue": any,
    "ceil": math.ceil,
    "chomp": lambda text: text.rstrip("\r\n"),
    "compact": lambda texts: [text for text in texts if text],
    "endswith": str.endswith,
    "floor": math.floor,
    "format": _format,
    "formatlist": _format_list,
    "join": _join,
    "lower": _plain(str.lower),
    "max": lambda *numbers: max(numbers),
    "min": lambda *numbers: min(numbers),
    "range": _range,
    "replace": _replace,
    "sort": sorted,  # `checked_arguments` has refused null elements.
    "split": lambda separator, text: text.split(separator) if separator else list(text),
    "startswith": str.startswith,
    "strcontains": str.__contains__,
    "strrev": _plain(lambda text: text[::-1]),
    "substr": _substr,
    "sum": _sum,
    "title": _plain(_title),
    "trim": lambda text, characters: text.strip(characters) if characters else text,
    "trimprefix": str.removeprefix,
    "trimspace": lambda text: text.strip(_SPACES),
    "trimsuffix": str.removesuffix,
    "upper": _plain(str.upper),
}
