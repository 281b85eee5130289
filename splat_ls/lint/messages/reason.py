"""A sentence about a failure that has a place for the name of the failing element or instance."""

from __future__ import annotations

from enum import Enum
from typing import TypeAlias

from splat_ls.base.record import Record


class Frame(Enum):
    """The words around a sentence's text: first without the name of the failing entry, and then with that name."""

    SOME_INSTANCES = "In some instances, {text}", "In {entry}, {text}"
    AN_ELEMENT = "An element {text}", "{entry} {text}"
    EACH_ELEMENT = "Each element {text}", "{entry} {text}"
    ELEMENTS_HAVE = "The elements have {text}", "{entry} has {text}"
    CONSEQUENCE = "{text}", "{text}, so {entry} fails"


class FramedReason(Record):
    """A sentence in two parts. It's only put together for display, because a merged finding can lose its entry."""

    frame: Frame
    text: str

    def __str__(self) -> str:
        unnamed, _ = self.frame.value
        return unnamed.format(text=self.text)

    def naming(self, entry: str) -> str:
        """Returns the sentence with a name such as "`local.hosts[0]`" or "the element `[2]`"."""
        _, named = self.frame.value
        sentence = named.format(text=self.text, entry=entry)
        return sentence[0].upper() + sentence[1:]


Reason: TypeAlias = str | FramedReason
