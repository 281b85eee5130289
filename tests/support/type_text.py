"""Writes a type as text, so that a test can compare it with a string."""

from splat_ls.hcl.value.type import Kind, Type


def type_text(type_: Type) -> str:
    match type_.kind:
        case Kind.UNKNOWN:
            return " or ".join(sorted(kind.value for kind in type_.among)) or "unknown"
        case Kind.LIST | Kind.SET | Kind.MAP:
            return f"{type_.kind.value}({_inner(type_.element)})"
        case Kind.TUPLE if type_.items is not None:
            return f"tuple([{', '.join(map(_inner, type_.items))}])"
        case Kind.OBJECT if type_.attributes is not None:
            attributes = ", ".join(f"{name} = {_inner(member)}" for name, member in type_.attributes.items())
            return f"object({{ {attributes} }})" if attributes else "object({})"
    return type_.kind.value


def _inner(type_: Type | None) -> str:
    return "any" if type_ is None or type_.kind is Kind.UNKNOWN else type_text(type_)
