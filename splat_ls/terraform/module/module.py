"""A Terraform module as queries see it: its declarations, and a cache for their results.

A query is a function that takes a `Module`, such as `value_at` in `values.py` or `schema_of` in `providers.py`.

A `Module` shows its code under one set of assumptions, its `Variant`. The base module only knows the types of its
variables, so its results are valid for every caller. Each of these returns a `Module` with other assumptions:

    module.in_plan                  variables have their defaults, or values from files like `terraform.tfvars`
    module.environments[path]       like `module`, but its plan also loads the tfvars file at `path`
    module.with_unknown(names)      like `in_plan`, except that some variables are unknown
    module.assuming(name, value)    like `module`, but its plan only knows the value of one variable
    module.with_edit(old, new)      one attribute is replaced, for example by a candidate fix
    module.without_overrides        like `module`, in a clone that lacks the override files
    called_module(module, name)     a child module, with the arguments of this call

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
the user edits `disk`, `edited` keeps `name` and `host` in all three layers, and drops `disk`.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from functools import cached_property, partial
from typing import Final, TypeVar

from splat_ls.base.queries import ANY_EDIT, QueryCache
from splat_ls.base.record import Record, field, replace
from splat_ls.base.span import Offset
from splat_ls.hcl.syntax.items import Attribute, Block, PlacedAttribute
from splat_ls.hcl.syntax.nodes import Template, step_name
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.hcl.value.value import Value
from splat_ls.terraform.index.declaration import Declaration, Repetition, owner_address, tfvars_address
from splat_ls.terraform.index.environments import ENVIRONMENTS
from splat_ls.terraform.index.module_index import ADDRESSES, MOVED_ADDRESSES, bare_mention, mention, move_dependency
from splat_ls.terraform.index.move import Move
from splat_ls.terraform.index.overrides import is_replaced
from splat_ls.terraform.index.sources import MOVES_IN_CALLERS, Files, Sources, presence_dependency
from splat_ls.terraform.index.template_file import TEMPLATES, TemplateFile
from splat_ls.terraform.module.caches import DEFAULTS, Caches
from splat_ls.terraform.module.database import ModuleDatabase
from splat_ls.terraform.module.passwords import has_password
from splat_ls.terraform.module.variant import Variant, World

T = TypeVar("T")

_BASE: Final = Variant()
_MAX_TRIALS: Final = 8
"""How many `with_edit` variants are cached.

The same replacement is often tried twice: first to confirm the cause of a failure, and then to validate the fix.
"""


class _Derived(Record, frozen=False):
    """The variants that have been made from one `Module`. Each new variant starts with none."""

    in_plan: Module | None = None
    without_passwords: Module | None = None
    without_overrides: Module | None = None
    environments: dict[str, Module] = field(default_factory=dict)
    trials: dict[Hashable, Module] = field(default_factory=dict)
    with_unknown: dict[frozenset[str], Module] = field(default_factory=dict)
    assuming: dict[str, Module] = field(default_factory=dict)


class Module:
    """A view of a `ModuleDatabase` under one `Variant`.

    It evaluates nothing itself. Every lookup is recorded as a dependency of the running query.
    Reading `database`, `variant` or `caches` records nothing, so rules may not use them.

    An address is spelled like a reference: `aws_subnet.a`, `data.aws_ami.b`, `var.c`, `local.d` or `module.e`. Outputs
    and tfvars values have the addresses `output.f` and `tfvars.c`.
    """

    def __init__(self, database: ModuleDatabase[Module], variant: Variant = _BASE, layer: Caches | None = None) -> None:
        """`layer` holds the results of `variant`. The base variant has none, and uses the caches of the database."""
        self.database = database
        self.variant = variant
        self._layer = layer
        self._derived = _Derived()

    @classmethod
    def of(cls, files: Mapping[str, Tree]) -> Module:
        return cls(ModuleDatabase(Sources(lambda: files)))

    def edited(self, files: Files) -> Module:
        """Returns the base module after some edits. It keeps the cached results that the edits don't affect."""
        return Module(self.database.edited(files))

    @property
    def sources(self) -> Sources[Module]:
        """The raw files and their index. A query that reads them is computed again after every edit.

        That's slow, but never stale. In a rule, prefer a method that records less, such as `declaration`.
        """
        if self.database.has_caches:  # Without caches, no query is running.
            self.record(ANY_EDIT)
        return self.database.sources

    @property
    def untracked_sources(self) -> Sources[Module]:
        """Like `sources`, but records no dependency. Say at each use why the result can't become stale."""
        return self.database.sources

    @property
    def files(self) -> Mapping[str, Tree]:
        """The files of the module that are checked, by path."""
        self.record(ANY_EDIT)
        return self.database.sources.index.linted_trees

    @property
    def addresses(self) -> AbstractSet[str]:
        self.record(ADDRESSES)
        return self.database.sources.index.addresses

    def declaration(self, address: str | None) -> Declaration | None:
        """Returns the declaration at an address.

        None if it's undeclared or ambiguous, as with conflicting duplicates.
        """
        if address is None:
            return None
        self.record(address)
        declaration = self.variant.environment.get(address) or self.database.sources.index.declaration(address)
        if declaration and self._has_count_as_variable(declaration):
            return None
        return declaration

    def written(self, address: str) -> list[Declaration]:
        """Returns all declarations of an address, in the order the engine reads them. Overrides aren't applied."""
        self.record(address)
        return self.database.sources.index.written(address)

    def is_in_override(self, placed: PlacedAttribute) -> bool:
        # Record nothing, because no edit moves a block to another file.
        return placed.blocks[0] in self.database.sources.index.override_blocks

    def is_replaced(self, placed: PlacedAttribute) -> bool:
        """Returns whether an override file replaces an attribute. If so, the engine never evaluates the attribute."""
        address = owner_address(placed)
        if address is None:
            return False
        return is_replaced(placed, self.written(address))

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
        self.record(f"module.{name}")
        return self.database.sources.children.get(name)

    def template(self, path: str) -> TemplateFile | None:
        """Returns the template at a path from the module's folder. None if it's missing or mustn't be read."""
        self.record(TEMPLATES)
        return self.database.sources.template(path)

    def mentioning(self, address: str) -> Iterator[tuple[str, Offset, PlacedAttribute]]:
        """Yields `(path, section start, attribute)` for each attribute that may refer to `address`."""
        for path, start, placed in self.mentioning_as_written(address):
            if not self.is_replaced(placed):
                yield path, start, placed

    def mentioning_as_written(self, address: str) -> Iterator[tuple[str, Offset, PlacedAttribute]]:
        """Like `mentioning`, but overrides aren't applied. So the running query depends on no declaration."""
        name = address.rpartition(".")[2]
        self.record(mention(name))
        return iter(self.database.sources.index.mentioning(name))

    def mentioning_whole(self, address: str) -> Iterator[PlacedAttribute]:
        """Yields each attribute that has a reference to `address` without further steps, as in `keys(aws_subnet.a)`.

        Unlike with `mentioning`, the running query survives the edit of a reference such as `aws_subnet.a[*].id`.
        """
        name = address.rpartition(".")[2]
        self.record(bare_mention(name))
        for _, _, placed in self.database.sources.index.mentioning(name):
            last_steps = [node.steps[-1] for node, _ in placed.attribute.traversals.get(address, ())]
            if name in map(step_name, last_steps) and not self.is_replaced(placed):
                yield placed

    @property
    def moved_addresses(self) -> AbstractSet[str]:
        """The addresses for which `moves_naming` finds any block."""
        self.record(MOVED_ADDRESSES)
        return self.database.sources.index.moves.keys()

    def moves_naming(self, address: str) -> Sequence[Block]:
        """Returns the `moved` blocks whose `from` or `to` starts with `address`."""
        self.record(move_dependency(address))
        return self.database.sources.index.moves.get(address, ())

    @property
    def moves_in_callers(self) -> frozenset[Move]:
        """See `Sources.moves_in_callers`."""
        self.record(MOVES_IN_CALLERS)
        return self.database.sources.moves_in_callers

    def is_in_tfvars(self, variable: str) -> bool:
        """Returns whether any tfvars file sets `variable`, in any environment.

        Asking doesn't make the running query depend on the variable's value, only on whether the variable is set.
        So environments with different values can still share the query's result.
        """
        self.record(presence_dependency(tfvars_address(variable)))
        return self.database.sources.is_in_tfvars(tfvars_address(variable))

    def is_omitted_by_environment(self, variable: str) -> bool:
        """Returns whether this variant is an environment that leaves `variable` unset, although another one sets it.

        For example, if dev.tfvars sets `host` and prod.tfvars doesn't, the result is True in prod.
        """
        self.record(ENVIRONMENTS)
        address = tfvars_address(variable)
        if not self.variant.environment or self.declaration(address):
            return False
        return address in self.database.sources.environments.set_anywhere

    # ------------------------------------------------------------------------------------- caching

    @cached_property
    def caches(self) -> Caches:
        return self._layer or self.database.caches

    def record(self, *dependencies: str) -> None:
        """Adds dependencies to the running query."""
        # A call's variant records nothing, because the running query belongs to the calling module.
        # The child's `var.size` would be mistaken for the caller's `var.size` there.
        # No edit is missed: the query already depends on `module.<name>`, which stands for all of the child's code.
        if self.variant.call is None:
            self.caches.own.tracker.record(dependencies)

    def cached(self, key: Hashable, compute: Callable[[], T]) -> T | None:
        """Memoizes `compute` until a declaration that it looked up is edited. Returns None on a dependency cycle.

        Look up declarations inside `compute`. A declaration captured from outside isn't recorded as a dependency, so
        editing it would leave a stale result.
        """
        return self.caches.own.get(key, compute)

    def track_dependencies(self, function: Callable[[], T]) -> tuple[T, frozenset[str]]:
        """Runs `function`, and returns `(result, dependencies)`. Looking up an undeclared address counts too."""
        result, dependencies = self.caches.own.tracker.track(function)
        self.caches.own.tracker.record(dependencies)
        return result, dependencies

    def depends_on_override(self, dependencies: AbstractSet[str]) -> bool:
        """Returns whether a query with these dependencies may have another result in `without_overrides`."""
        return ANY_EDIT in dependencies or any(map(self.database.sources.has_override_at, dependencies))

    # ------------------------------------------------------------------------------------ variants

    def _overlay(self, stale: AbstractSet[str]) -> Caches:
        """Returns the caches for a new variant, which reuses this one's results unless they depend on `stale`."""
        if self.variant.call:
            # Start with an empty cache. A call's variant doesn't know which of its results depend on `stale`,
            # because it records no dependencies (see `record`).
            return self.caches.for_plan(QueryCache(self.caches.own.tracker)).overlay(stale)
        return self.caches.overlay(stale)

    @property
    def world(self) -> World:
        return self.variant.world

    @property
    def environments(self) -> Mapping[str, Module]:
        """The module in each environment, by the path of its tfvars file. Without environments: `{"": self}`."""
        if self.variant.is_plan or self.variant.environment:
            return {"": self}
        self.record(ENVIRONMENTS)
        if not self._derived.environments:
            for name, values in self.database.sources.environments.checked.items():
                variant = replace(self.variant, environment=values)
                caches = self.caches.for_environment(name, values.keys())
                self._derived.environments[name] = Module(self.database, variant, caches)
        return self._derived.environments or {"": self}

    @property
    def has_environments(self) -> bool:
        return "" not in self.environments

    @property
    def in_plan(self) -> Module:
        """The variant for a plan of the module's folder. Each variable has its tfvars value, or else its default."""
        if self.variant.is_plan:
            return self
        if self._derived.in_plan is None:
            variant = replace(self.variant, is_plan=True)
            self._derived.in_plan = Module(self.database, variant, self.caches.for_plan(self.caches.in_plan))
        return self._derived.in_plan

    @property
    def all_plans(self) -> list[Module]:
        """The `in_plan` of every environment, even if this variant is one of the environments."""
        module = Module(self.database) if self.variant.environment else self
        return [environment.in_plan for environment in module.environments.values()]

    def with_unknown(self, addresses: AbstractSet[str]) -> Module:
        """Returns a variant of `in_plan` in which the variables at `addresses` only have their types."""
        if not addresses:
            return self.in_plan
        unknown = frozenset({*addresses, *self.variant.unknown_variables})
        # Keep the variant, because many failures ask about the same variables, and large locals are slow to evaluate.
        if unknown not in self._derived.with_unknown:
            variant = replace(self.variant, is_plan=True, unknown_variables=unknown)
            caches = self.caches.for_plan(self._overlay(stale=unknown).in_plan)
            self._derived.with_unknown[unknown] = Module(self.database, variant, caches)
        return self._derived.with_unknown[unknown]

    def assuming(self, variable: str, value: Value) -> Module:
        """Returns a variant whose `in_plan` has `value` for `variable`, and only types for the other variables.

        `value` must be a primitive or an empty collection, because the `repr` of its data is used as a cache key.
        """
        key = f"{variable} = {value.data!r}"
        if key not in self._derived.assuming:
            # Store the caches like an environment's, so that they survive edits.
            caches = self.caches.for_environment(key, {variable, DEFAULTS})
            variant = replace(self.variant, assumed=(variable, value))
            self._derived.assuming[key] = Module(self.database, variant, caches)
        return self._derived.assuming[key]

    def without_passwords(self) -> Module:
        """Returns a variant of `in_plan` in which the tfvars values that look like secrets are unknown."""
        if self._derived.without_passwords is None:
            variables = [address for address in self.addresses if address.startswith("var.")]
            test = partial(has_password, self.declaration)
            stale = {name for name in variables if self.cached((has_password, name), partial(test, name))}
            variant = replace(self.variant, is_plan=True, hides_passwords=True)
            caches = self.caches.for_plan(self._overlay(stale).in_plan)
            self._derived.without_passwords = Module(self.database, variant, caches) if stale else self.in_plan
        return self._derived.without_passwords

    @property
    def without_overrides(self) -> Module:
        """The variant without the override files of this module and of all that it calls. Without any, it's `self`.

        No automatic edit may rest on an override file, because such a file is often private.
        For example, with `count = 1` in an override, `x[0].id` only equals `join(",", x[*].id)` in that one clone.
        """
        # Record nothing, because a new override invalidates each address that the override changes.
        if not self.database.sources.has_overrides:
            return self
        if self._derived.without_overrides is None:
            database = self.database.without_overrides(for_child=lambda child: child.without_overrides)
            caches = Caches.empty(self.caches.own.tracker)
            layer = caches.for_plan(caches.own) if self.variant.is_plan else caches
            self._derived.without_overrides = Module(database, self.variant, layer)
        return self._derived.without_overrides

    def with_edit(self, placed: PlacedAttribute, attribute: Attribute) -> Module:
        """Returns a variant that evaluates `attribute` instead of `placed`. The files stay unchanged."""
        key = placed.attribute, placed.blocks, attribute.text
        if key not in self._derived.trials:
            if len(self._derived.trials) == _MAX_TRIALS:
                del self._derived.trials[next(iter(self._derived.trials))]
            variant = replace(self.variant, edits=(*self.variant.edits, (placed, attribute)))
            caches = self._overlay(stale={owner_address(placed) or ANY_EDIT})
            self._derived.trials[key] = Module(self.database, variant, caches)
        return self._derived.trials[key]

    def current(self, placed: PlacedAttribute) -> PlacedAttribute:
        """Returns the replacement that `with_edit` has set for `placed`, or else `placed` itself."""
        for old, new in self.variant.edits:
            if placed.attribute is old.attribute:
                placed = replace(placed, attribute=new)
        return placed

    def for_file(self, tree: Tree) -> Module:
        """Returns the variant in which to check a file. That's `self`, except for a test file with a `run` block.

        The variant for a test file ignores defaults and tfvars, because a test can set any variable.
        """
        if tree in self.database.sources.index.trees.values():
            # The index contains no test files, so this is an ordinary file.
            return self
        blocks = tuple([section.block for section in tree.sections if section.block])
        if not any(block.type == "run" for block in blocks):
            return self
        caches = self.caches.for_plan(self.caches.own.nested("test"))
        return Module(self.database, Variant(is_plan=True, test_file=blocks), caches)
