"""Copies the states of `Log.aggregate`, and checks a sample of the copies that `deepcopy` makes."""

import gc
from collections.abc import Callable, Iterator, Sized
from contextlib import suppress
from copy import deepcopy
from enum import Enum
from types import BuiltinMethodType, FunctionType, NoneType
from typing import Generic, TypeVar

from ._cluster import logger
from ._errors import InvalidRequestError

S = TypeVar("S")

_REMEDY = "use aggregate_from, which copies nothing"
_FIRST_CHECKS = 64
"""After so many copies, only those are checked whose number is a power of two."""


class Copier(Generic[S]):
    def __init__(self, copy: Callable[[S], S], initials: list[S], evolve: object) -> None:
        self._copy = copy
        self._constants = {*map(id, getattr(evolve, "__globals__", {}).values())} - {*map(id, initials)}
        """The ids of the objects that the application can name, and so may compare with `is`."""
        self._views = [view for state in initials for view in _views_of(state)] if copy is deepcopy else []
        self._count = 0
        self._has_warned = False
        self._has_differed = False

    def __call__(self, state: S) -> S:
        try:
            copy = self._copy(state)
        except Exception as error:
            raise InvalidRequestError(f"the function `copy` cannot copy a state: {error}; {_REMEDY}") from error
        self._count += 1
        if (
            self._copy is deepcopy
            and copy is not state
            and (self._count < _FIRST_CHECKS or self._count.bit_count() == 1)
        ):
            self._check(state, copy)
        for name, view, viewed, original in self._views:
            if getattr(copy, name, None) is view and isinstance(own := getattr(copy, viewed, None), Sized):
                self._has_differed |= len(own) != len(original)
        if self._has_differed:
            raise InvalidRequestError(f"the copy of an aggregate's state differs from that state; {_REMEDY}")
        return copy

    def _check(self, state: S, copy: S) -> None:
        try:
            if (doubt := self._doubtful_part(state)) is None and copy != state:
                self._has_differed = True
        except Exception:
            # A state with a cycle or a matrix cannot be compared.
            doubt = type(state)
        if doubt and not self._has_warned:
            self._has_warned = True
            logger.warning("An aggregate cannot tell whether a copy of %s acts like the original; %s", doubt, _REMEDY)

    def _doubtful_part(self, state: S) -> type | None:
        """Returns the type of a part of which `==` says too little, since its identity or what it refers to matters."""
        parts: list[object] = [state]
        seen = set()
        while parts:
            part = parts.pop()
            is_pure = isinstance(part, FunctionType) and not (part.__closure__ or part.__defaults__)
            if is_pure or id(part) in seen or isinstance(part, NoneType | int | str | bytes | type | Enum):
                continue
            seen.add(id(part))
            is_constant = id(part) in self._constants and deepcopy(part) is not part
            if is_constant or callable(part) or type(part).__eq__ is object.__eq__ or part != part:
                return type(part)
            parts += gc.get_referents(part)
        return None


def _views_of(state: object) -> Iterator[tuple[str, object, str, Sized]]:
    """Yields each function of a state that uses a collection of that state, and that collection, with their names.

    `deepcopy` does not copy such a function, so in a copy it still uses the original's collection.
    """
    members = getattr(state, "__dict__", {})
    for name, view in members.items():
        used: list[object] = [view.__self__] if isinstance(view, BuiltinMethodType) else []
        for cell in view.__closure__ or () if isinstance(view, FunctionType) else ():
            # A cell is empty until its variable is assigned.
            with suppress(ValueError):
                used += (
                    map(members.get, view.__code__.co_names) if cell.cell_contents is state else [cell.cell_contents]
                )
        for viewed, part in members.items():
            if isinstance(part, list | set | dict) and any(part is one for one in used):
                yield name, view, viewed, part
