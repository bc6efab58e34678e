"""How the states of an aggregate follow from events. It runs in the caller's thread, and holds one page at a time."""

import json
from collections.abc import Callable
from dataclasses import replace
from types import CoroutineType, EllipsisType
from typing import Generic, TypeVar

from ._append import Encoded
from ._codec import Codec
from ._erasure_watch import ErasureMark, tick
from ._errors import InvalidRequestError, LogGoneError, OtherLogError
from ._history import Page, data_of, decode
from ._kept import KeptState
from ._position import Position
from ._reader import Pages
from ._session import Bridge

S = TypeVar("S")
T = TypeVar("T")


class Fold(Generic[S, T]):
    def __init__(
        self,
        codec: Codec[T],
        initial: S,
        evolve: Callable[[S, T], S],
        if_erased: S | EllipsisType,
        copy: Callable[[S], S],
    ) -> None:
        self._codec = codec
        self._evolve = evolve
        self._copy = copy
        self._initials = [self.copy(one) for one in (initial, if_erased) if not isinstance(one, EllipsisType)]
        """The last is that of a stream with an erased event."""

    def copy(self, state: S) -> S:
        try:
            return self._copy(state)
        except Exception as error:
            raise InvalidRequestError(f"the aggregate's function `copy` cannot copy a state: {error}") from error

    def after(self, state: S, stream: str, append: Encoded) -> S:
        """Folds a decision from its bytes, so that the kept state is the one that a read would give."""
        state = self.copy(state)
        for raw in json.loads(f"[{append.values}]"):
            if stream in raw["streams"]:
                state = self._step(state, self._codec.decode(data_of(raw)))
        return state

    async def load(
        self, bridge: Bridge, read: Callable[[Position | None], Pages], *, is_erased: bool = False
    ) -> KeptState[S]:
        """Folds a whole stream. It begins again if it meets an erasure, and erased streams have their own state."""
        may_restart = not is_erased and len(self._initials) > 1
        state, asked_at, pages = self.copy(self._initials[-1 if is_erased else 0]), tick(), read(None)
        mark: ErasureMark | None = None
        failure: Exception | None = None
        while True:
            page = await bridge.run(pages.fetch())
            if page.has_erased and may_restart:
                return await self.load(bridge, read, is_erased=True)
            mark = mark or ErasureMark.of(page, asked_at)
            try:
                if failure is None:
                    state = self._page(state, page)
            except Exception as error:
                failure = error
            # A failure counts only if the fold has begun with the right state.
            if failure is not None and (pages.has_ended or not may_restart):
                raise failure
            if pages.has_ended:
                return KeptState(state, page.next, mark, asked_at)

    async def extend(self, bridge: Bridge, pages: Pages, kept: KeptState[S]) -> KeptState[S] | None:
        """Folds what is new. Returns `None` if an erasure, a restore or retention has come between."""
        state, is_copy, asked_at = kept.state, False, tick()
        while True:
            try:
                page = await bridge.run(pages.fetch())
            except (LogGoneError, OtherLogError):
                return None
            if not kept.mark.holds_at(ErasureMark.of(page, asked_at)):
                return None
            if page.values:
                state, is_copy = self._page(state if is_copy else self.copy(state), page), True
            if pages.has_ended:
                return KeptState(state, page.next, replace(kept.mark, asked_at=asked_at), asked_at)

    def _page(self, state: S, page: Page) -> S:
        for raw in page.values:
            state = self._step(state, decode(self._codec, page.next.log, raw).value)
        return state

    def _step(self, state: S, event: T) -> S:
        after = self._evolve(state, event)
        if isinstance(after, CoroutineType):
            after.close()
        elif after is not None or any(initial is None for initial in self._initials):
            return after
        raise InvalidRequestError("the function that folds an event must return the state, and cannot be async")
