"""Chooses how much of a file's check a request for code actions has to wait for.

A module call is slow to check, because the called module is evaluated once for each instance.
Two things cause that evaluation, and a request needs neither of them up front:

- Looking for the failures in the called module. Their findings have no action, apart from "Ignore".
- Validating a repair whose value reaches the call. Only the repairs of the selected findings are needed.

So a request only waits for the called module in three cases:

- A selected repair changes a value that's passed to the call, and has to be validated.
- The server has to decide whether to offer "Update all references". That validates the repair of each reference.
- The user's menu would otherwise be empty. It may then offer to ignore the call's finding.
"""

from __future__ import annotations

from collections.abc import Sequence

from splat_ls.base.record import Record
from splat_ls.base.span import Span
from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.runner.attribute_checker import FOR_MESSAGES, FOR_OWN_MESSAGES, FOR_SAFE_FIXES, CheckRequest
from splat_ls.runner.finding import PlacedFinding
from splat_ls.terraform.index.declaration import called_name
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.readers import readable_address


class Focus(Record):
    """What a request for code actions needs to know about a file."""

    span: Span | None
    """The code whose findings the user may want to ignore. None if the request offers no "Ignore", like "Fix all"."""
    request: CheckRequest = FOR_SAFE_FIXES
    """The partial check that's enough for the request."""

    def request_for(self, placed: PlacedAttribute, module: Module) -> CheckRequest:
        """Returns the check for a pending attribute.

        An attribute that can't reach a call gets its whole check, because a partial check would have to be repeated.
        For example, nothing in a module can read one of its outputs.
        """
        if not module.sources.children:
            return FOR_MESSAGES
        if called_name(placed):
            return self.request
        # Outside a call, `FOR_OWN_MESSAGES` saves nothing, because it only leaves out the called module's failures.
        if readable_address(placed) and self.request != FOR_OWN_MESSAGES:
            return self.request
        return FOR_MESSAGES

    def relevant(self, found: Sequence[PlacedFinding]) -> list[PlacedFinding]:
        """Drops the findings whose cause is in a child module, unless that cause also has a finding in `span`.

        No action needs the dropped findings, because they have no fixes.
        Keeping them would evaluate each call that has an ignore comment, to see whether the comment hides them.
        """
        kept = {use.cause for start, use in found if self.span and self.span.touches(use.span.shifted(start))}
        return [(start, use) for start, use in found if use.cause is None or not use.cause.calls or use.cause in kept]
