"""Evaluates a node as plans do: in each environment, and in each instance and iteration around it.

1. `_sample` evaluates the node in one environment, with a row for each instance and iteration, within a budget.
2. A `View` turns each value into a cell, such as the value's code or its length.
3. `Plans.table` collapses the rows if they're all equal, and merges equal environments.

The result is a `Planned`, which `value_table.py` lays out.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import cached_property
from itertools import islice
from typing import Final, TypeAlias

from splat_ls.base.markup import code_span
from splat_ls.base.record import Record, replace
from splat_ls.hcl.evaluate.evaluate import evaluate, new_state
from splat_ls.hcl.syntax.nodes import Call, Step, Traversal, mentions, step_name, walk
from splat_ls.hcl.value.guard import UNGUARDED
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.state import MAX_STEPS
from splat_ls.hcl.value.type import UNKNOWN_TYPE
from splat_ls.hcl.value.value import Tristate, Value, unknown_value
from splat_ls.ide.values.known_iterations import known_iterations, loops_read
from splat_ls.ide.values.value_table import Cell, Listing, Words
from splat_ls.lint.messages.value_source import tfvars_files
from splat_ls.terraform.module.inputs import variables_behind, variables_read
from splat_ls.terraform.module.known_instances import MAX_LISTED, InstanceKeys, instances_read
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import value_at
from splat_ls.terraform.module.variables import is_secret
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.references import address_length, leading_address, prefix

View: TypeAlias = Callable[[Value], "Cell | None"]
"""Turns a value into a table cell. Returns None if there's nothing to show."""

_TABLE_BUDGET: Final = 6_000
"""The maximum cost of one table: evaluation steps plus the sizes of the values.

Unlike a time limit, this gives the same text on any machine.
"""

_NOT_KNOWN: Final = Words("not known")


class Planned(Record):
    """The table of a node's values in plans."""

    label: str
    """The heading, such as "By default". File names are in backticks."""
    listings: tuple[Listing, ...]
    files: tuple[str, ...] = ()
    """The tfvars files that set the node's variables."""
    skipped: int = 0
    """The number of environments that weren't evaluated because the budget was spent."""
    is_written: bool = False
    """Whether the table shows the values of a resource's argument, instead of those of the splat that reads it.

    For example, the value of `aws_instance.web[*].ami` is unknown, because it comes from the provider.
    If the resource sets `ami = "ami-${count.index}"`, the table shows "ami-0", "ami-1" and so on.
    """

    @property
    def only_cell(self) -> Cell | None:
        """The value that all environments and instances share. None if a table is needed."""
        if len(self.listings) > 1 or self.skipped:
            return None
        return self.listings[0].cells.get(())


class _Sample(Record):
    """The values in one environment, by instance and iteration."""

    values: Mapping[InstanceKeys, Value]
    row_count: int = 0
    """The number of instances and iterations found, including any that weren't evaluated."""
    may_have_more: bool = False
    """Whether the search for rows stopped at a limit."""
    cost: int = 0
    why_empty: Words = Words("no instances")
    """The text to show if `values` is empty."""


class Plans(Record, dict=True):
    """The values of a node in its module's plans, evaluated lazily. Passwords from tfvars are treated as unknown."""

    context: NodeContext
    unknown_variables: frozenset[str] = frozenset()
    """The addresses of the variables whose values are ignored, so that only their types are known."""
    budget: int = _TABLE_BUDGET
    steps: tuple[Step, ...] = ()
    """Steps to apply to the node, such as the `.Name` that picks one of a resource's `tags`. Any index is literal."""

    @property
    def _environments(self) -> Mapping[str, Module]:
        return self.context.module.environments

    @property
    def values(self) -> list[Value]:
        return [value for sample in self._samples.values() for value in sample.values.values()]

    @property
    def is_complete(self) -> bool:
        """Whether the budget was enough for all environments, instances and iterations."""
        if len(self._samples) < len(self._environments):
            return False
        samples = self._samples.values()
        return all(len(sample.values) == sample.row_count and not sample.may_have_more for sample in samples)

    @property
    def reads_tfvars(self) -> bool:
        return any(map(self.files_in, self._environments.values()))

    @property
    def is_by_default(self) -> bool:
        """Whether the values follow from defaults alone, which a caller can replace."""
        return len(self._environments) == 1 and bool(self._variables) and not self.reads_tfvars

    @property
    def picks_one_element(self) -> bool:
        """Whether the `if` of a loop leaves a single row. The table then shows the row's key, to say which one is left.

        For example, the hover on `disk.size` in `[for disk in local.disks : disk.size if disk.backup]` shows
        `["db"] = 50`, and not just 50.
        """
        if not any(loop.condition for loop in loops_read(self.context).loops):
            return False
        return any(sample.row_count == 1 and () not in sample.values for sample in self._samples.values())

    @property
    def failing(self) -> list[NodeContext]:
        """The node's context in each environment where its evaluation fails."""
        names = [name for name, sample in self._samples.items() if any(value.error for value in sample.values.values())]
        return [_in_module(self.context, self._environments[name]) for name in names]

    def files_in(self, environment: Module) -> tuple[str, ...]:
        """Returns the tfvars files that set the node's variables."""
        return tfvars_files(environment, self._variables)

    def without_placeholders(self) -> Plans:
        """Returns the plans with placeholder defaults treated as unknown, if they seem to determine the result."""
        # A module with environments is a root module. No caller replaces its defaults, so they aren't placeholders.
        if self.context.module.has_environments:
            return self
        placeholders = set()
        # Both tests are heuristics: they look at the results, and don't trace which default caused them.
        # If every result is trivial, such as `[]`, "" or 0, ignore defaults with an empty or null collection.
        # With `default = []`, `join(",", var.ids)` then shows no value. `concat(["a"], var.ids)` still shows `["a"]`.
        if all(map(_suggests_no_elements, self.values)):
            placeholders |= self._defaults(_has_empty_collection)
        # Ignore defaults of "" if any result contains a string, because even a nonempty string may be missing a part.
        # With `default = ""`, `"${var.prefix}-bucket"` would otherwise be shown as "-bucket".
        if any(map(_has_text, self.values)):
            placeholders |= self._defaults(lambda default: default.data == "")
        return replace(self, unknown_variables=frozenset(placeholders)) if placeholders else self

    def show(self, view: View) -> Planned | None:
        """Like `table`, but returns None if the node is secret, or if the table would add nothing.

        It adds nothing if each cell only repeats `common_value`, which is known without defaults and tfvars.
        The exception is `picks_one_element`, where the table still adds the row's key.
        """
        if ends_up_secret(self.context):
            return None
        for_any_caller = None if self.picks_one_element else str(view(common_value(self.context)))
        if all(cell is None or str(cell) == for_any_caller for cell in map(view, self.values)):
            return None
        return self.table(view)

    def table(self, view: View) -> Planned:
        """Returns the table of all values, with `view` applied to each value."""
        listings = [_listing(name, sample, view) for name, sample in self._samples.items()]
        if all(map(_is_uniform, listings)) and not self.picks_one_element:
            listings = [_without_keys(listing) for listing in listings]

        files = [self.files_in(module) for module in self._environments.values()]
        merged = _merged(listings, files, _short_names(list(self._environments)))
        skipped = len(self._environments) - len(listings)
        label = "Value" if len(merged) > 1 or skipped else self._label(files)
        all_files = dict.fromkeys(file for own_files in files for file in own_files)
        return Planned(label, merged, files=tuple(all_files), skipped=skipped)

    def _label(self, files: Sequence[tuple[str, ...]]) -> str:
        """Returns the label for values that all environments share. `files` lists the tfvars files by environment."""
        if len(set(files)) == 1 and files[0]:
            return f"With {' and '.join(map(code_span, files[0]))}"
        return "By default" if self._variables and not self.reads_tfvars else "Value"

    @cached_property
    def _samples(self) -> Mapping[str, _Sample]:
        samples = {}
        spent = 0
        for name, module in self._environments.items():
            if spent > self.budget:
                break
            plan = module.without_passwords().with_unknown(self.unknown_variables)
            planned = _in_module(self.context, plan)
            samples[name] = _sample(planned, self.steps, budget=self.budget // len(self._environments))
            spent += samples[name].cost
        return samples

    @cached_property
    def _variables(self) -> frozenset[str]:
        """The variables that the node can depend on: a subset of the variables that its attribute reads."""
        context = self.context
        code = loops_read(context).code
        in_attribute = variables_read(context.module, context.placed)
        if any(mentions(code, name) for name in context.attribute.scope.bound):
            return in_attribute
        variables: set[str] = set()
        for address in filter(None, map(leading_address, walk(code))):
            behind = variables_behind(context.module, address)
            # The address depends on a cycle, so fall back to all variables of the attribute.
            if behind is None:
                return in_attribute
            variables |= behind
        return in_attribute & variables

    def _defaults(self, matches: Callable[[Value], bool]) -> set[str]:
        """Returns the node's variables that no tfvars file sets, and for which `matches(default)` is true."""
        unset = [variable for variable in self._variables if not tfvars_files(self.context.module, {variable})]
        return {variable for variable in unset if matches(value_at(self.context.module.in_plan, variable))}


def first_environment(context: NodeContext) -> NodeContext:
    """Returns a node's context in the module's first environment.

    A module with environments is never planned with its defaults alone, so hovers use an environment instead.
    `Module.environments` is never empty: without environment files, its only entry is the module itself.
    """
    return _in_module(context, next(iter(context.module.environments.values())))


def ends_up_secret(context: NodeContext) -> bool:
    """Returns whether a node is in `sensitive(…)`, a sensitive output, or the argument for a sensitive variable."""
    if any(isinstance(parent, Call) and parent.name == "sensitive" for parent in context.parents):
        return True
    attribute = context.attribute
    receiver = attribute.child.declaration(attribute.child_variable) if attribute.child else attribute.owner
    return receiver is not None and is_secret(receiver)


def common_value(context: NodeContext) -> Value:
    """Returns a value that covers the node for any caller, and in all instances and iterations."""
    return unknown_value() if may_be_missing(context, context.scope) else context.value()


def may_be_missing(context: NodeContext, scope: Scope) -> bool:
    """Returns whether a node reads an attribute that only some elements have.

    The inferred value only covers the elements that have the attribute, so showing it for all elements would mislead.
    """
    node = context.node
    if not isinstance(node, Traversal) or len(node.steps) <= address_length(context, node):
        return False
    owner = evaluate(prefix(node, len(node.steps) - 1), scope)
    return step_name(node.steps[-1]) in owner.optional_names


def _in_module(context: NodeContext, module: Module) -> NodeContext:
    return context if module is context.module else replace(context, attribute=AttributeContext(module, context.placed))


def _sample(planned: NodeContext, steps: tuple[Step, ...], budget: int) -> _Sample:
    """Evaluates a node in the instances and iterations of one plan, until the budget is spent.

    A row's keys name the instance, then the iterations, outermost first.
    Keys that the node doesn't depend on are left out, so `upper(k)` gets one row for each `k`, not for each instance.

    The sample is empty if the plan switches the node's block off, because the engine never evaluates the node then.
    For example, with `count = var.on ? 1 : 0` and `on` false by default, `upper(var.name)` in that block has no value.
    """
    read = loops_read(planned)
    instances = instances_read(planned.module, planned.placed, read.code)
    if planned.attribute.reach is Tristate.NO or not instances:
        return _Sample({})

    state = new_state()
    # Spend at most half of the budget on listing the iterations, to leave steps for evaluating the node.
    limit = min(budget // 2, MAX_STEPS)
    rows: list[tuple[InstanceKeys, Scope]] = []
    cost = 0
    for instance in instances:
        iterations = known_iterations(read.loops, planned.attribute.scope.with_names(instance.bound), state, limit)
        for keys, scope in islice(iterations, MAX_LISTED - len(rows)):
            rows.append(((*instance.keys, *keys), scope))
        cost = MAX_STEPS - state.steps
        if cost > limit:
            break
    may_have_more = cost > limit or MAX_LISTED in (len(instances), len(rows))

    values = {}
    for keys, scope in rows:
        values[keys], work = _evaluate(planned, steps, scope)
        cost += work + values[keys].size
        if cost > budget:
            break
    why_empty = _NOT_KNOWN if may_have_more else Words("no iterations")
    return _Sample(values, row_count=len(rows), may_have_more=may_have_more, cost=cost, why_empty=why_empty)


def _evaluate(context: NodeContext, steps: tuple[Step, ...], scope: Scope) -> tuple[Value, int]:
    """Returns the value of a node with `steps` after it, and the cost of evaluating that."""
    node = context.expression
    if steps:
        # Evaluate one traversal, so that a part of a secret is hidden just as in any other traversal.
        node = Traversal(node.start, node.end, node, steps)
    state = new_state()
    attempt = state.attempt_value(node, scope, UNGUARDED)
    value = attempt.value or Value(UNKNOWN_TYPE, error=attempt.error)
    if may_be_missing(context, scope):
        value = unknown_value()
    return value, MAX_STEPS - state.steps


def _listing(environment: str, sample: _Sample, view: View) -> Listing:
    if not sample.values:
        return Listing((environment,), {(): sample.why_empty})
    cells = {keys: view(value) or _why_not_shown(value) for keys, value in sample.values.items()}
    listing = Listing((environment,), cells, row_count=sample.row_count, may_have_more=sample.may_have_more)
    is_unknown = _is_uniform(listing) and _NOT_KNOWN in cells.values()
    return _without_keys(listing) if is_unknown else listing


def _why_not_shown(value: Value) -> Words:
    if value.error:
        return Words("no value")
    return Words("sensitive") if value.tainted_within else _NOT_KNOWN


def _is_uniform(listing: Listing) -> bool:
    """Returns whether all instances have the same value."""
    return listing.is_complete and len(set(map(str, listing.cells.values()))) == 1


def _without_keys(listing: Listing) -> Listing:
    return Listing(listing.environments, {(): next(iter(listing.cells.values()))})


def _merged(
    listings: Sequence[Listing], files: Sequence[tuple[str, ...]], names: Mapping[str, str]
) -> tuple[Listing, ...]:
    """Merges the listings of environments with equal values.

    Each result is labelled with the short `names` of its environments, unless it covers all environments.

    `files[i]` has the tfvars files that the values of `listings[i]` come from. Incomplete listings are only merged if
    their `files` are equal too, because the rows that weren't evaluated could otherwise differ. For example, incomplete
    listings for dev and prod are merged if both only read terraform.tfvars, but not if one reads prod.tfvars.
    """
    groups: dict[object, list[Listing]] = {}
    for listing, own_files in zip(listings, files, strict=False):
        rest = None if listing.is_complete else own_files
        content = listing.row_count, *listing.cells, *map(str, listing.cells.values()), rest
        groups.setdefault(content, []).append(listing)
    merged = []
    for group in groups.values():
        environments = tuple(names[listing.environments[0]] for listing in group)
        merged.append(replace(group[0], environments=() if len(group) == len(names) else environments))
    return tuple(merged)


def _short_names(paths: Sequence[str]) -> dict[str, str]:
    """Maps each tfvars path to a short name, by dropping the extension and the components that all paths share.

    For example, `envs/dev.tfvars` or `env/dev/terraform.tfvars` becomes `dev`.
    """
    parts = [path.removesuffix(".json").removesuffix(".tfvars").split("/") for path in paths]
    common = set.intersection(*map(set, parts))
    names = ["/".join(part for part in own if part not in common) for own in parts]
    are_distinct = all(names) and len(set(names)) == len(names)
    return dict(zip(paths, names if are_distinct else paths, strict=True))


def _suggests_no_elements(value: Value) -> bool:
    """Returns whether a value is empty, or is what `one`, `join`, `length` or `alltrue` return for an empty list."""
    return value.length == 0 or value.data in (None, "", 0) or value.data is True


def _has_empty_collection(value: Value) -> bool:
    if value.is_primitive:
        return False
    return value.length == 0 or value.is_null or any(map(_has_empty_collection, value.members))


def _has_text(value: Value) -> bool:
    return isinstance(value.data, str) or any(map(_has_text, value.members))
