"""Objects: `{ a = 1 }`."""

from __future__ import annotations

from splat_ls.base.record import replace
from splat_ls.hcl.evaluate.operators import operand_value
from splat_ls.hcl.syntax.nodes import Broken, Keyword, Object, Variable
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import STRING, Kind
from splat_ls.hcl.value.value import Value, any_of, join_values, normalized, object_value, repeated_value


def object_expression(node: Object, scope: Scope, state: EvalState) -> Value:
    """Evaluates an object expression. If a key is repeated, the last value wins."""
    named: dict[str, Value] = {}
    others: list[Value] = []
    keys: list[Value] = []
    for item in node.items:
        if isinstance(item.key, (Variable, Keyword)):
            named[normalized(item.key.name)] = state.value(item.value, scope)
            continue
        key = operand_value(item.key, STRING, ("Incorrect key type", "Null value as key"), scope, state)
        keys.append(key)
        value = state.value(item.value, scope)
        if isinstance(key.data, str):
            named[key.data] = value
        else:
            others.append(value)
    sensitive = [key.sensitive for key in keys]
    if not others:
        return object_value(named).marked(sensitive)
    # An unknown key may repeat a name, and so replace its value. A broken line is assumed not to, because it's rare.
    holes = [item for item in node.items if isinstance(item.key, Broken)]
    if len(others) > len(holes):
        named = {name: join_values([value, *others]) for name, value in named.items()}
    found = repeated_value(Kind.OBJECT, join_values([*named.values(), *others]), named)
    return replace(found, sensitive=any_of(sensitive), computed=any_of([key.computed for key in keys]))
