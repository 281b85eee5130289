"""Which rules a run uses: `--select`, `--ignore` and `--level`."""

from __future__ import annotations

from typing import Final

from splat_ls.base.record import Record, replace
from splat_ls.lint.settings import GROUPS, Settings, Severity
from splat_ls.rules import RULES
from splat_ls.runner.syntax_error import InvalidSyntax

_GROUP_OF: Final = {rule.code: rule.group for rule in RULES}
_NOT_SHOWN: Final = (Severity.HINT, Severity.OFF)


class Selection(Record):
    """The codes and groups given with `--select` and `--ignore`, and the lowest severity that's shown."""

    select: tuple[str, ...] = ()
    ignore: tuple[str, ...] = ()
    level: Severity = Severity.INFORMATION

    def includes(self, code: str) -> bool:
        """Returns whether the options let a rule run. Its code wins over its group."""
        if code == InvalidSyntax.code:
            # `select` can't leave out syntax errors, because broken code hides the findings of the selected rules.
            return code not in self.ignore
        name = code if code in (*self.select, *self.ignore) else _GROUP_OF.get(code)
        return name not in self.ignore and (not self.select or name in self.select)

    def applied(self, settings: Settings) -> Settings:
        """Returns `settings` with this selection applied.

        The rules in `ignore` are turned off. If `select` isn't empty, only the rules in it run, and `syntax-error`.
        A selected rule is shown even if the settings make it a hint or turn it off.
        The rules of a selected group keep their severities, so `splat` doesn't turn on `prefer-splat`.
        """
        settings = replace(settings, level=self.level)
        if not self.select and not self.ignore:
            return settings
        ignored_groups = set(GROUPS).intersection(self.ignore)
        off_groups = settings.off_groups.difference(self.select) | ignored_groups
        # A selected rule keeps its usual severities. The loop below turns off the rest of that rule's group.
        settings = replace(settings, off_groups=off_groups.difference(map(_GROUP_OF.get, self.select)))
        rules = dict(settings.rules)
        for rule in RULES:
            severity = rule.severity_in(settings)
            if rule.code in self.ignore:
                rules[rule.code] = Severity.OFF
            elif rule.code in self.select:
                if severity in _NOT_SHOWN:
                    rules[rule.code] = Severity.INFORMATION if rule.severity in _NOT_SHOWN else rule.severity
            elif self.select and not self.includes(rule.code):
                rules[rule.code] = Severity.OFF
        return replace(settings, rules=rules)
