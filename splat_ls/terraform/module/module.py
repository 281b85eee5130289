"""The semantic model of a Terraform module: its declarations, and their lazily inferred values.

A `Module` evaluates its code under one set of assumptions, its `Variant`. The base module only knows the types of its
variables, so its results are valid for every caller. Each of these returns a `Module` with other assumptions:

    module.in_plan                  variables have their defaults, or values from files like `terraform.tfvars`
    module.environments[path]       like `module`, but its plan also loads the tfvars file at `path`
    module.with_unknown(names)      like `in_plan`, except that some variables are unknown
    module.assuming(name, value)    like `module`, but its plan only knows the value of one variable
    module.with_edit(old, new)      one attribute is replaced, for example by a candidate fix
    module.called(name)             a child module, with the arguments of this call

Much of the analysis compares two variants. For example, a variable is to blame for a failure if the failure disappears
once that variable is unknown. This is cheap, because the caches are layered. Each cached result lists its dependencies
(`base/queries.py`), and a variant only recomputes the results whose dependencies it changes.

As an example, take this module, with `size = 3` in `prod.tfvars`:

    variable "size" { default = 1 }
    variable "zone" { default = "a" }
    locals {
      name = upper("web")
      disk = var.size * 10
      host = "web-${var.zone}"
    }

Reading the locals in three variants, in this order, fills three layers of caches (`caches.py`):

                                                     local.name    local.disk        local.host
    1. module                                        "WEB"         unknown number    unknown string
    2. module.in_plan                                reuses 1      10                "web-a"
    3. module.environments["prod.tfvars"].in_plan    reuses 1      30                reuses 2

1. `Caches.own` holds the base module's results. `disk` and `host` read a variable that has a default, so they get the
   special dependency `DEFAULTS`, which means "may be different in a plan".
2. `Caches.in_plan` reuses layer 1, except for results that depend on `DEFAULTS`. This layer doesn't load `prod.tfvars`.
3. `Caches.environments` reuses layer 2, except for results that read a variable that `prod.tfvars` sets. Those are
   easy to find, because reading `var.size` in any plan records the dependency `tfvars.size`.

Other variants add a layer in the same way: `with_unknown({"var.zone"})` reuses layer 2, and only recomputes `host`. If
the user edits `disk`, `edited` returns a new `Module` whose three layers keep `name` and `host`, and drop `disk`.

Module calls are cached separately from these layers (see `shared`). Suppose that another module calls this module
twice, with `size = 2` and two different zones:

- In the caller, each call has its own sub-cache, with the results of that call.
- In the child, `Caches.inputs` lists the variables that each attribute reads. For `disk`, that's only `var.size`.
- In the child, `Caches.calls` stores `disk` under the key "`var.size` is 2". So the second call reuses the first
  call's `disk` and `name`, and only evaluates `host`.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from copy import copy
from functools import cached_property, partial
from typing import Final, TypeAlias, TypeVar

from splat_ls.base.cancellation import checkpoint
from splat_ls.base.queries import ANY_EDIT, QueryCache
from splat_ls.base.record import Record, field, replace
from splat_ls.base.span import Offset
from splat_ls.hcl.evaluate.inference import NOT_INFERRED, Inference, infer
from splat_ls.hcl.syntax.items import Attribute, Block, PlacedAttribute, attribute_key
from splat_ls.hcl.syntax.nodes import Template
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.value import Tristate, Value, unknown_value
from splat_ls.terraform.index.declaration import Declaration, Repetition, owner_address, tfvars_address
from splat_ls.terraform.index.environments import ENVIRONMENTS
from splat_ls.terraform.index.file_names import Tool, is_linted, is_lock_file, is_module_file
from splat_ls.terraform.index.interface import Interface, has_same_tokens
from splat_ls.terraform.index.module_index import ADDRESSES, UNREADABLE_FILES, ModuleCall, mention
from splat_ls.terraform.index.overrides import is_replaced
from splat_ls.terraform.index.sources import Candidates, Files, Sources, presence_dependency
from splat_ls.terraform.index.template_file import TEMPLATES, TemplateFile, TemplateReader
from splat_ls.terraform.module.block_scope import (
    BlockScope,
    block_scope,
    look_up,
    repeating_blocks,
    resource_of_self,
)
from splat_ls.terraform.module.caches import DEFAULTS, Caches, CachesByContent
from splat_ls.terraform.module.expected_type import expectation
from splat_ls.terraform.module.inputs import Inputs, Variables
from splat_ls.terraform.module.instances import ANY_OBJECT, repeated
from splat_ls.terraform.module.known_instances import Instance, InstanceKeys, known_instances
from splat_ls.terraform.module.passwords import has_password
from splat_ls.terraform.module.providers import schema_of
from splat_ls.terraform.module.tftest import scope_in_test
from splat_ls.terraform.module.values import argument_value, declared_value, instance_value, output_value
from splat_ls.terraform.module.variables import is_secret
from splat_ls.terraform.module.variant import CallSite, Entries, Variant, World

T = TypeVar("T")

Children: TypeAlias = "Callable[[ModuleCall], Module | None]"

MAX_NESTED_CALLS: Final = 100
"""If a child module has more descendants than this, the descendants are evaluated without their arguments.

Without a limit, the work grows exponentially: twelve levels of two calls each need 8,000 evaluations. In eight
public repositories, no module makes more than 23 calls in total.
"""

_REPETITIONS: Final = frozenset({"count", "for_each", "enabled"})
_MAX_TRIALS: Final = 8
"""How many `with_edit` variants are cached.

The same replacement is often tried twice: first to confirm the cause of a failure, and then to validate the fix.
"""


class _Derived(Record, frozen=False):
    """The variants that have been made from one `Module`. Each new variant starts with none."""

    in_plan: Module | None = None
    without_passwords: Module | None = None
    environments: dict[str, Module] = field(default_factory=dict)
    trials: dict[Hashable, Module] = field(default_factory=dict)
    with_unknown: dict[frozenset[str], Module] = field(default_factory=dict)
    assuming: dict[str, Module] = field(default_factory=dict)


class Module:
    """A module's code between two edits, evaluated under one `Variant`.

    Everything is computed on first use, and every lookup is recorded as a dependency of the running query.

    An address is spelled like a reference: `aws_subnet.a`, `data.aws_ami.b`, `var.c`, `local.d` or `module.e`. Outputs
    and tfvars values have the addresses `output.f` and `tfvars.c`.
    """

    def __init__(
        self,
        files: Files,
        children: Children = lambda _call: None,
        tool: Tool = Tool.EITHER,
        caches_by_content: CachesByContent | None = None,
        candidates: Candidates = tuple,
        *,
        is_snippet: bool = False,
        templates: TemplateReader | None = None,
    ) -> None:
        self._sources: Sources[Module] = Sources(
            files, children, tool, candidates, is_snippet=is_snippet, templates=templates
        )
        self._caches_by_content = caches_by_content
        self._variant = Variant()
        self._older: Module | None = None
        self._derived = _Derived()

    @classmethod
    def of(cls, files: Mapping[str, Tree], children: Children = lambda _call: None) -> Module:
        return cls(lambda: files, children)

    @property
    def sources(self) -> Sources[Module]:
        """The raw files and their index. A query that reads them is computed again after every edit.

        That's slow, but never stale. In a rule, prefer a method that records less, such as `declaration`.
        """
        if "_caches" in vars(self):  # Without caches, no query is running.
            self._record(ANY_EDIT)
        return self._sources

    @property
    def untracked_sources(self) -> Sources[Module]:
        """Like `sources`, but records no dependency. Say at each use why the result can't become stale."""
        return self._sources

    @property
    def files(self) -> Mapping[str, Tree]:
        """The files of the module that are checked, by path."""
        self._record(ANY_EDIT)
        return {path: tree for path, tree in self._sources.index.trees.items() if is_linted(path)}

    @property
    def addresses(self) -> AbstractSet[str]:
        self._record(ADDRESSES)
        return self._sources.index.addresses

    def declaration(self, address: str | None) -> Declaration | None:
        """Returns the declaration at an address.

        None if it's undeclared or ambiguous, as with conflicting duplicates.
        """
        if address is None:
            return None
        self._record(address)
        declaration = self._variant.environment.get(address) or self._sources.index.declaration(address)
        if declaration and self._has_count_as_variable(declaration):
            return None
        return declaration

    def is_replaced(self, placed: PlacedAttribute) -> bool:
        """Returns whether an override file replaces an attribute. If so, the engine never evaluates the attribute."""
        address = owner_address(placed)
        if address is None:
            return False
        self._record(address)
        return is_replaced(placed, self._sources.index.written(address))

    def _has_count_as_variable(self, call: Declaration) -> bool:
        """Returns whether a call's `count` or `for_each` may be an ordinary argument, as before Terraform 0.13."""
        if call.block.type != "module" or call.repetition is Repetition.SINGLE:
            return False
        if child := self.child(call.block.labels[0]):
            return bool(child.addresses & {"var.count", "var.for_each"})
        # The child's variables aren't available, so guess from the syntax. A quoted `count = "${var.n}"` is typical of
        # old code.
        return isinstance(call.expression("count"), Template)

    def child(self, name: str) -> Module | None:
        """Returns the module that `module.name` calls, or None if it isn't installed or can't be read."""
        self._record(f"module.{name}")
        return self._sources.children.get(name)

    def template(self, path: str) -> TemplateFile | None:
        """Returns the template at a path from the module's folder. None if it's missing or mustn't be read."""
        self._record(TEMPLATES)
        return self._sources.template(path)

    @cached_property
    def has_too_many_calls(self) -> bool:
        """Whether this module makes more than `MAX_NESTED_CALLS` calls, directly or not.

        Calls are counted in the code, so the answer doesn't depend on what has been evaluated or cached.
        """
        called = list(self._distinct_children)
        for module in called:
            if len(called) > MAX_NESTED_CALLS:
                return True
            called += module._distinct_children
        return False

    @cached_property
    def _distinct_children(self) -> Sequence[Module]:
        """The child module of each call. Calls with identical arguments are listed once, since they share results."""
        by_code = {}
        for name, child in self._sources.children.items():
            call = self._sources.index.declaration(f"module.{name}")
            assert call
            by_code[tuple(attribute.text for _, attribute in call.block.attributes)] = child
        return list(by_code.values())

    @property
    def _inputs(self) -> Inputs:
        """Finds the variables that code reads. Its cache hits record no dependencies: see `_record_inputs`."""
        return Inputs(self, self._caches.inputs)

    def variables_behind(self, address: str) -> Variables:
        """Returns the variables that a declaration can depend on, or None if its references lead into a cycle."""
        return self._record_inputs(partial(self._inputs.of_address, address))

    def variables_read(self, placed: PlacedAttribute) -> frozenset[str]:
        """Returns the addresses of the variables that an attribute can depend on.

        If the attribute's references lead into a cycle, returns all of the module's variables.
        """
        variables = self._record_inputs(partial(self._inputs.of_attribute, placed))
        if variables is None:
            return frozenset(address for address in self.addresses if address.startswith("var."))
        return variables

    def mentioning(self, address: str) -> Iterator[tuple[str, Offset, PlacedAttribute]]:
        """Yields `(path, section start, attribute)` for each attribute that may refer to `address`."""
        name = address.rpartition(".")[2]
        self._record(mention(name))
        for path, start, placed in self._sources.index.mentioning(name):
            if not self.is_replaced(placed):
                yield path, start, placed

    # ------------------------------------------------------------------------------------- caching

    @cached_property
    def _caches(self) -> Caches:
        """The base module's caches: kept from before the last edit, shared with an identical module, or empty."""
        older = self._older
        if older is not None:
            self._older = None
            return older._caches.surviving(self.changed_since(older))
        if self._caches_by_content is None:
            return Caches.empty()
        children = [(name, child._caches) for name, child in self._sources.children.items()]
        content = self._sources.tool, *self._sources.index.trees.values(), *children
        return self._caches_by_content.setdefault(content, Caches.empty())

    def _record(self, *dependencies: str) -> None:
        """Adds dependencies to the running query."""
        # A `called` variant records nothing, because the running query belongs to the calling module.
        # The child's `var.size` would be mistaken for the caller's `var.size` there.
        # No edit is missed: the query already depends on `module.<name>`, which stands for all of the child's code.
        if self._variant.call is None:
            self._caches.own.tracker.record(dependencies)

    def _record_inputs(self, ask: Callable[[], Variables]) -> Variables:
        """Runs `ask`, a call to a method of `self._inputs`, and adds its dependencies to the running query.

        That doesn't happen automatically, because `self._inputs` has its own dependency tracker.
        """
        variables, dependencies = self._caches.inputs.tracker.track(ask)
        if variables is None:
            # `ask` ran into a reference cycle, so its real dependencies are unknown. Any edit may change the answer.
            # `dependencies` only holds a cycle marker now. Don't record it, or the running query would return None too.
            self._record(ANY_EDIT)
        else:
            self._record(*dependencies)
        return variables

    def cached(self, key: Hashable, compute: Callable[[], T]) -> T | None:
        """Memoizes `compute` until a declaration that it looked up is edited. Returns None on a dependency cycle.

        Look up declarations inside `compute`. A declaration captured from outside isn't recorded as a dependency, so
        editing it would leave a stale result.
        """
        return self._caches.own.get(key, compute)

    def shared(self, key: Hashable, compute: Callable[[], T], variables: Variables, attribute: Hashable = None) -> T:
        """Memoizes `compute` across all calls to this module that pass equal values for `variables`.

        Outside of a `called` variant, this just runs `compute`.

        Args:
            variables: The variables that `compute` can read. If None, because of a reference cycle, nothing is shared.
            attribute: An `attribute_key`. The result is kept until an edit affects that attribute.
                By default, any edit of this module drops the result.
        """
        call = self._variant.call
        if call is None or variables is None or self._variant.edits:
            return compute()
        unknown = variables & self._variant.unknown_variables
        passed = sorted(variables.intersection(call.arguments) - unknown)
        values = [self.cached((CallSite, variable), partial(call.value_for, variable)) for variable in passed]
        numbers = [self._caches.calls.number_of(value) for value in values if value]
        if len(numbers) < len(passed):
            # An argument depends on a cycle in the caller, so it has no value to use in the key. Don't share.
            return compute()
        # `has_too_many_calls` is in the key, because it decides whether nested calls get their arguments.
        return self._caches.calls.result((key, self.has_too_many_calls, unknown, *passed, *numbers), compute, attribute)

    def _shared_inference(self, key: Hashable, compute: Callable[[], T], placed: PlacedAttribute) -> T:
        if self._variant.call is None:
            return compute()
        return self.shared(key, compute, self._inputs.of_attribute(placed), attribute=attribute_key(placed))

    def track_dependencies(self, function: Callable[[], T]) -> tuple[T, frozenset[str]]:
        """Runs `function`, and returns `(result, dependencies)`. Looking up an undeclared address counts too."""
        result, dependencies = self._caches.own.tracker.track(function)
        self._caches.own.tracker.record(dependencies)
        return result, dependencies

    @property
    def revision(self) -> object:
        """A key that changes with any edit of this module, its environments, a template, or a module that it calls."""
        return self.sources.revision, self.sources.environments.candidates, self.sources.templates_version

    @property
    def interface(self) -> object:
        """A key that changes with the code of this module or a module that it calls.

        Unlike `revision`, this key ignores comments, layout, environments and templates.
        The server uses it to decide whether to check the module's callers again.
        """
        return Interface(self.sources.revision, is_same_attribute=has_same_tokens)

    def edited(self, files: Files) -> Module:
        """Returns the module after some edits. It keeps the cached results that the edits don't affect."""
        module = Module(files, caches_by_content=self._caches_by_content)
        module._sources = self._sources.edited(files)
        has_results = "_caches" in vars(self)
        module._older = self if has_results else self._older
        return module

    def changed_since(self, older: Module) -> frozenset[str]:
        return self._sources.changed_since(older._sources)

    # ------------------------------------------------------------------------------------ variants

    def _as(self, variant: Variant, caches: Caches) -> Module:
        module = copy(self)
        module._variant = variant
        module._caches = caches
        module._derived = _Derived()
        return module

    def _overlay(self, stale: AbstractSet[str]) -> Caches:
        """Returns the caches for a new variant, which reuses this one's results unless they depend on `stale`."""
        if self._variant.call:
            # Start with an empty cache. A `called` variant doesn't know which of its results depend on `stale`,
            # because it records no dependencies (see `_record`).
            return self._caches.for_plan(QueryCache(self._caches.own.tracker)).overlay(stale)
        return self._caches.overlay(stale)

    @property
    def world(self) -> World:
        return self._variant.world

    @property
    def environments(self) -> Mapping[str, Module]:
        """The module in each environment, by the path of its tfvars file. Without environments: `{"": self}`."""
        if self._variant.is_plan or self._variant.environment:
            return {"": self}
        self._record(ENVIRONMENTS)
        if not self._derived.environments:
            for name, values in self._sources.environments.checked.items():
                variant = replace(self._variant, environment=values)
                self._derived.environments[name] = self._as(variant, self._caches.for_environment(name, values.keys()))
        return self._derived.environments or {"": self}

    @property
    def has_environments(self) -> bool:
        return "" not in self.environments

    @property
    def in_plan(self) -> Module:
        """The variant for a plan of the module's folder. Each variable has its tfvars value, or else its default."""
        if self._variant.is_plan:
            return self
        if self._derived.in_plan is None:
            variant = replace(self._variant, is_plan=True)
            self._derived.in_plan = self._as(variant, self._caches.for_plan(self._caches.in_plan))
        return self._derived.in_plan

    def with_unknown(self, addresses: AbstractSet[str]) -> Module:
        """Returns a variant of `in_plan` in which the variables at `addresses` only have their types."""
        if not addresses:
            return self.in_plan
        unknown = frozenset({*addresses, *self._variant.unknown_variables})
        # Keep the variant, because many failures ask about the same variables, and large locals are slow to evaluate.
        if unknown not in self._derived.with_unknown:
            variant = replace(self._variant, is_plan=True, unknown_variables=unknown)
            caches = self._caches.for_plan(self._overlay(stale=unknown).in_plan)
            self._derived.with_unknown[unknown] = self._as(variant, caches)
        return self._derived.with_unknown[unknown]

    def assuming(self, variable: str, value: Value) -> Module:
        """Returns a variant whose `in_plan` has `value` for `variable`, and only types for the other variables.

        `value` must be a primitive or an empty collection, because the `repr` of its data is used as a cache key.
        """
        key = f"{variable} = {value.data!r}"
        if key not in self._derived.assuming:
            # Store the caches like an environment's, so that they survive edits.
            caches = self._caches.for_environment(key, {variable, DEFAULTS})
            self._derived.assuming[key] = self._as(replace(self._variant, assumed=(variable, value)), caches)
        return self._derived.assuming[key]

    def without_passwords(self) -> Module:
        """Returns a variant of `in_plan` in which the tfvars values that look like secrets are unknown."""
        if self._derived.without_passwords is None:
            variables = [address for address in self.addresses if address.startswith("var.")]
            stale = {name for name in variables if self.cached((has_password, name), partial(has_password, self, name))}
            variant = replace(self._variant, is_plan=True, hides_passwords=True)
            caches = self._caches.for_plan(self._overlay(stale).in_plan)
            self._derived.without_passwords = self._as(variant, caches) if stale else self.in_plan
        return self._derived.without_passwords

    def with_edit(self, placed: PlacedAttribute, attribute: Attribute) -> Module:
        """Returns a variant that evaluates `attribute` instead of `placed`. The files stay unchanged."""
        key = placed.attribute, placed.blocks, attribute.text
        if key not in self._derived.trials:
            if len(self._derived.trials) == _MAX_TRIALS:
                del self._derived.trials[next(iter(self._derived.trials))]
            variant = replace(self._variant, edits=(*self._variant.edits, (placed, attribute)))
            self._derived.trials[key] = self._as(variant, self._overlay(stale={owner_address(placed) or ANY_EDIT}))
        return self._derived.trials[key]

    def current(self, placed: PlacedAttribute) -> PlacedAttribute:
        """Returns the replacement that `with_edit` has set for `placed`, or else `placed` itself."""
        for old, new in self._variant.edits:
            if placed.attribute is old.attribute:
                placed = replace(placed, attribute=new)
        return placed

    def called(
        self, name: str, unknown: str | None = None, keys: InstanceKeys | None = None, only: Entries | None = None
    ) -> Module | None:
        """Returns the child module of `module.<name>`, with its variables set to the call's arguments.

        Returns None if the child or the arguments can't be read, or if `MAX_NESTED_CALLS` is exceeded.

        Args:
            unknown: The name of a variable to leave unknown, to test whether it causes a failure.
            keys: The instance of the call to evaluate. By default, the arguments cover all instances.
            only: Reduces a list or map argument to some of its members, to find the member that fails.
        """
        child = self.child(name)
        call = self.declaration(f"module.{name}")
        if child is None or call is None:
            return None
        if call.is_overridden or not is_linted(call.path):
            # Give up on a call that's overridden or written in JSON, because `CallSite` only reads one HCL block.
            return None
        if call.is_broken:
            return None
        if self._variant.call and self.has_too_many_calls:
            return None
        instances = self._known_instances((call.block,)) if keys else ()
        instance = next((instance for instance in instances if instance.keys == keys), None)
        variant = Variant(is_plan=True, call=CallSite(self, call.block, instance, only))
        if unknown:
            variant = replace(variant, unknown_variables={f"var.{unknown}"})
        return child._as(variant, self._caches.for_call((name, unknown, keys, only), child._caches))

    def for_file(self, tree: Tree) -> Module:
        """Returns the variant in which to check a file. That's `self`, except for a test file with a `run` block.

        The variant for a test file ignores defaults and tfvars, because a test can set any variable.
        """
        if tree in self._sources.index.trees.values():
            # The index contains no test files, so this is an ordinary file.
            return self
        blocks = tuple([section.block for section in tree.sections if section.block])
        if not any(block.type == "run" for block in blocks):
            return self
        return self._as(Variant(is_plan=True, test_file=blocks), self._caches.for_plan(self._caches.own.nested("test")))

    # -------------------------------------------------------------------------------------- values

    def value(self, address: str) -> Value:
        """Returns the value of an address. It's unknown if nothing is declared there, or it depends on a cycle."""
        return self.cached(address, partial(self._value, address)) or unknown_value()

    def _value(self, address: str) -> Value:
        declaration = self.declaration(address)
        if declaration is None:
            return unknown_value()
        if declaration.block.type == "variable":
            value = self._variable_value(declaration)
        else:
            value = declared_value(self, declaration)
        if is_secret(declaration):
            value = replace(value, sensitive=Tristate.YES)
        if value.origin is None:
            value = replace(value, origin=address)
        return value

    def _variable_value(self, variable: Declaration) -> Value:
        """Returns a variable's value in this variant. Outside a plan or a call, only the value's type is known."""
        address = variable.address
        if "default" in variable.arguments or self.is_in_tfvars(address):
            # A plan gives this variable a value, so `in_plan` must recompute the results that read the variable.
            self._record(DEFAULTS)
        value = self.shared(address, partial(self._variant.value_of, variable, self), variables=frozenset({address}))
        # Reset the origin. The origin of an argument's value is an address in the caller, which means nothing here.
        return replace(value, origin=address)

    def is_in_tfvars(self, variable: str) -> bool:
        """Returns whether any tfvars file sets `variable`, in any environment.

        Asking doesn't make the running query depend on the variable's value, only on whether the variable is set.
        So environments with different values can still share the query's result.
        """
        self._record(presence_dependency(tfvars_address(variable)))
        return self._sources.is_in_tfvars(tfvars_address(variable))

    def is_omitted_by_environment(self, variable: str) -> bool:
        """Returns whether this variant is an environment that leaves `variable` unset, although another one sets it.

        For example, if dev.tfvars sets `host` and prod.tfvars doesn't, the result is True in prod.
        """
        self._record(ENVIRONMENTS)
        address = tfvars_address(variable)
        if not self._variant.environment or self.declaration(address):
            return False
        return address in self._sources.environments.set_anywhere

    def instances(self, block: Declaration) -> Value:
        """Returns the instances of a block, without their attributes."""
        return repeated(block.repetition, ANY_OBJECT, self.repetition_value(block))

    def repetition_value(self, block: Declaration) -> Value:
        """Returns the value of `count`, `for_each` or `enabled`, whichever the block has."""
        return argument_value(self, block, block.repetition.value)

    def single_output(self, call: str, name: str) -> Value | None:
        """Returns `module.<call>.<name>` without evaluating the child's other outputs.

        Returns None if the call has `count`, `for_each` or `enabled`, or if the output is missing or cyclic.
        """
        return self.cached((call, name), partial(self._single_output, call, name))

    def _single_output(self, call: str, name: str) -> Value | None:
        declaration = self.declaration(f"module.{call}")
        if declaration is None or declaration.repetition is not Repetition.SINGLE:
            return None
        child = self.child_for_outputs(call, only=name)
        if child is None or child.declaration(f"output.{name}") is None:
            return None
        return output_value(child, call, name)

    def child_for_outputs(self, call: str, only: str | None = None) -> Module | None:
        """Returns the variant of the child module in which to evaluate a call's outputs.

        In a plan, the child normally gets the call's arguments. Outside a plan, its variables only have their types.
        `only` names the one output that's needed, so that a reference cycle through another output does no harm.
        """
        child = self.child(call)
        if child is None:
            return None
        self._record(DEFAULTS)
        if not self._variant.is_plan:
            return child
        if self._variant.call and self._has_unknown_keys(call):
            # Nested calls are numerous, so save time on those with unknown keys, such as `for_each = yamldecode(…)`.
            # Their arguments are mostly unknown too, so ignoring the arguments loses little.
            return child
        inputs = self._inputs
        ask = partial(inputs.of_output, call, only) if only else partial(inputs.of_address, f"module.{call}")
        if self._record_inputs(ask) is None:
            # Ignore the call's arguments, because evaluating them would run into a reference cycle.
            # Valid code can have such a cycle: two modules may take each other's outputs as arguments, as long as no
            # output depends on itself.
            return child
        return self.called(call) or child

    def _has_unknown_keys(self, call: str) -> bool:
        declaration = self.declaration(f"module.{call}")
        if declaration is None or declaration.repetition is not Repetition.FOR_EACH:
            return False
        return self.instances(declaration).length is None

    def schema(self, resource: Block) -> Value:
        """Returns an instance of a resource or data source as its provider's table describes it."""
        self._record(UNREADABLE_FILES)
        if any(is_module_file(path) or is_lock_file(path) for path in self._sources.index.unreadable):
            # Use no schema, because the unreadable file may select a different provider source or version.
            return ANY_OBJECT
        provider = resource.attribute("provider")
        key = (schema_of, resource.type, resource.labels[0], provider and provider.text)
        return self.cached(key, partial(schema_of, resource, self.value)) or ANY_OBJECT

    # ----------------------------------------------------------------------------------- inference

    def inference(self, placed: PlacedAttribute) -> Inference:
        """Returns the inference of an attribute.

        Locals, outputs, module arguments, `count`, `for_each` and `enabled` are cached, because other code reads them.
        """
        placed = self.current(placed)
        infer_shared = partial(self._shared_inference, Inference, partial(self._evaluate, placed), placed)
        if placed.blocks[0].type in ("locals", "output", "module") or placed.attribute.name in _REPETITIONS:
            return self.cached(attribute_key(placed), infer_shared) or NOT_INFERRED
        return infer_shared()

    def _evaluate(self, placed: PlacedAttribute, instance: Instance | None = None) -> Inference:
        checkpoint()
        address = owner_address(placed)
        # The result depends on the attribute's declaration. A block such as `import` has no address to depend on, so
        # every edit invalidates its results.
        self._record(address or ANY_EDIT)
        node = placed.attribute.recovered
        if node is None:
            return NOT_INFERRED
        blocks = BlockScope(instance.bound) if instance else self.block_scope(placed)
        scope = self._scope(placed, blocks)
        # Pass the address of a local or output, so that its splats record where they're written. If such a value fails
        # elsewhere, the finding's note can then point at the splat.
        is_named = placed.blocks[-1].type in ("locals", "output")
        return infer(node, scope, blocks.guard, expectation(self, placed), address=address if is_named else None)

    def instance_inferences(self, placed: PlacedAttribute) -> Sequence[Inference]:
        """Returns the inference of an attribute in each known instance.

        The result is empty if the attribute doesn't read `each`, `count` or the iterator of a `dynamic` block.
        """
        instances = self.known_instances(placed)
        if not instances or not instances[0].is_read_by(placed):
            return ()

        def infer_each() -> list[Inference]:
            return [self.instance_inference(placed, instance) for instance in instances]

        return self._shared_inference(Instance, infer_each, placed)

    def instance_inference(self, placed: PlacedAttribute, instance: Instance) -> Inference:
        """Returns the inference of an attribute in one of the `known_instances` of its blocks."""
        # Look up the instances just to record the dependencies of `count` or `for_each`. Otherwise, an environment
        # with a different `each.value` would wrongly reuse the result.
        self.known_instances(placed)
        return self._evaluate(self.current(placed), instance)

    def known_instances(self, placed: PlacedAttribute) -> Sequence[Instance]:
        """For the blocks around an attribute, returns the instances that definitely exist."""
        return self._known_instances(repeating_blocks(placed))

    def _known_instances(self, blocks: tuple[Block, ...]) -> Sequence[Instance]:
        return self.cached((Instance, blocks), partial(known_instances, self, blocks)) or ()

    def scope(self, placed: PlacedAttribute) -> Scope:
        """Returns the scope of an attribute's value: the module's names, and those that the blocks around it bind."""
        return self._scope(placed, self.block_scope(placed))

    def block_scope(self, placed: PlacedAttribute) -> BlockScope:
        blocks = repeating_blocks(placed)
        return self.cached(blocks, partial(block_scope, self, blocks)) or BlockScope()

    def _scope(self, placed: PlacedAttribute, blocks: BlockScope) -> Scope:
        if placed.blocks[0] in self._variant.test_file:
            self._record(ANY_EDIT)
            return scope_in_test(self, self._variant.test_file, placed)
        scope = Scope(partial(look_up, self), blocks.bound)
        if resource := resource_of_self(self, placed):
            return scope.with_names({"self": instance_value(self, resource)})
        return scope
