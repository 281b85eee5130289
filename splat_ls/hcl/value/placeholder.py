"""Recognizes text that a person or a tool replaces before the plan, such as `"<SIZE>"`."""

from __future__ import annotations

import re
from typing import Final

from splat_ls.hcl.value.value import Value, string_value

_PLACEHOLDER: Final = re.compile(
    r"(?i)^$|<.*>|\{.*\}|^(\$|__|@@)"  # `<port>`, `#{port}#`, `$PORT`, `__PORT__`
    r"|(?<![a-z])(your|change.?me|replace(me)?|fill|todo|x{3,})(?![a-z])"  # `your-project-number`, `REPLACE_WITH_PORT`
)


def is_placeholder(value: Value) -> bool:
    """Returns whether a value in tfvars is text that's still to be filled in."""
    return isinstance(value.data, str) and bool(_PLACEHOLDER.search(value.data))


def is_placeholder_in_code(value: Value) -> bool:
    """Like `is_placeholder`, but neither `""` nor an object's braces count: `jsondecode("{size: 3}")` is a mistake."""
    text = value.data
    if not isinstance(text, str) or not text:
        return False
    text = re.sub(r'"[^"]*"', '""', text)  # Replacing text inside a JSON string wouldn't make the JSON valid.
    is_object = ":" in text or "=" in text
    return is_placeholder(string_value(text.replace("{", "") if is_object else text))
