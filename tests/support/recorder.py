"""A rule that shows which attributes the server checks."""

from splat_ls.lint.rule import ExpressionRule
from splat_ls.lint.settings import Severity


class Recorder(ExpressionRule):
    """Finds nothing, but records the attributes that are checked."""

    code = "recorder"
    severity = Severity.ERROR

    def __init__(self):
        self.checked = []

    def check(self, attribute):
        self.checked.append(attribute.placed.attribute.text)
        yield from ()
