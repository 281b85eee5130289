"""The base class of all records, and the only file that imports msgspec.

Structs are quicker than dataclasses to define, create and copy, which saves a fifth of each run. But msgspec is
compiled, so neither the playground nor the VS Code extension includes it. Without it, records are dataclasses.

A record is frozen and compares by its fields. A subclass can change that with these class keywords:

    frozen=False    its fields can be assigned
    eq=False        it compares by identity. Don't also define `__eq__`, because `!=` would ignore that method
    order=True      it sorts by its fields
    kw_only=True    its fields are passed by keyword
    dict=True       it can have a `cached_property`
    weakref=True    it can be in a `WeakValueDictionary`
"""

from __future__ import annotations

from importlib.util import find_spec
from typing import TYPE_CHECKING, ClassVar

__all__ = ["Record", "field", "force_setattr", "replace"]

if TYPE_CHECKING:
    # Type-check against the `replace` of dataclasses, because mypy only verifies keyword arguments for that function.
    from dataclasses import field, replace

    from typing_extensions import dataclass_transform

    @dataclass_transform(frozen_default=True, field_specifiers=(field,))
    class Record:
        __struct_fields__: ClassVar[tuple[str, ...]]

        def __init_subclass__(cls, **options: bool) -> None: ...

    def force_setattr(record: Record, name: str, value: object) -> None: ...

elif find_spec("msgspec"):
    from msgspec import Struct, field
    from msgspec.structs import force_setattr, replace

    class Record(Struct, frozen=True):
        pass

else:
    from dataclasses import dataclass, field, fields, replace

    force_setattr = object.__setattr__

    class Record:
        def __init_subclass__(cls, **options: bool) -> None:
            # Never freeze the dataclass, because frozen instances are much slower to create. `is_frozen` only decides
            # whether to add a hash. Assignments to fields are still caught by mypy, and by the tests that use msgspec.
            is_frozen = options.pop("frozen", True)
            # Ignore `dict` and `weakref`: a class without slots already has a `__dict__` and allows weak references.
            options.pop("dict", None)
            options.pop("weakref", None)
            needs_hash = is_frozen and options.get("eq", True) and "__hash__" not in vars(cls)
            dataclass(cls, unsafe_hash=needs_hash, **options)
            cls.__struct_fields__ = tuple(declared.name for declared in fields(cls))
