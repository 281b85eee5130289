"""What's null unless somebody sets a variable, where null fails."""

from __future__ import annotations

from splat_ls.fixes.fix import Fix
from splat_ls.fixes.replace import replace_node
from splat_ls.functions.signatures import takes_null
from splat_ls.lint.reach import is_caught, is_reached
from splat_ls.lint.validate_fix import makes_it_work
from splat_ls.module.calls import called_module
from splat_ls.semantic.context import Context
from splat_ls.splat.site import step_name
from splat_ls.syntax.nodes import Call, Expression, For, TemplateFor, Traversal, Tuple, Variable
from splat_ls.value.type import MAPS, SEQUENCES
from splat_ls.value.value import Tristate


def failing_null(context: Context) -> tuple[Expression, Fix | None] | None:
    """Returns what's null by default where that fails, with the fix that allows for it."""
    match context.node:
        case Traversal(source=Variable(name="var")) as variable if _refuses_null(context):
            value = context.value(variable)
            is_collection = bool(value.type.kinds) and value.type.kinds <= SEQUENCES | MAPS and value.data is not None
            is_null = context.by_default.value(variable).data is None
            if is_collection and is_null and _runs_by_default(context):
                empty = "{}" if value.is_map else "[]"
                return variable, replace_node(context, f"coalesce({context.placed.text_of(variable)}, {empty})")
        case Tuple(items=(Traversal(source=Variable(name="module"), steps=(call, output)) as only,)):
            without, null = replace_node(context, "[]"), replace_node(context, "[null]")
            if makes_it_work(context.by_default, without, instead_of=null) and _runs_by_default(context):
                module = called_module(context.module.by_default, step_name(call) or "")
                if module and module.value(f"output.{step_name(output)}").data is None:
                    return only, replace_node(context, f"{context.placed.text_of(only)}[*]")
    return None


def _runs_by_default(context: Context) -> bool:
    return not is_caught(context) and is_reached(context.by_default) is Tristate.YES


def _refuses_null(context: Context) -> bool:
    user, outer = context.consumer, context.outer.node
    match user:
        case For(source=source) | TemplateFor(source=source):
            return source is outer
        case Call(name=name, arguments=arguments, expand=False) if outer in arguments:
            return not takes_null(name, arguments.index(outer), len(arguments))
        case None:
            return context.placed.attribute.name == "for_each"
        case _:
            return False
