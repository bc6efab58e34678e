"""How the states of an aggregate follow from events. It runs in the caller's thread, and holds one page at a time."""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import partial
from types import CoroutineType, EllipsisType
from typing import Any, Generic, TypeVar

from ._append import Encoded
from ._codec import Codec
from ._errors import InvalidRequestError, LogGoneError, OtherLogError
from ._history import Freshness, Page, changeable_part, data_of, decode_value
from ._kept import KeptState
from ._position import Position
from ._reader import Pages
from ._session import Bridge
from ._used_keys import UsedKeys

S = TypeVar("S")
T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class AggregateEvent(Generic[T]):
    """An event of the log, as the fold of `Log.aggregate_from` gets it."""

    stream: str
    """The stream whose state is being folded, which is one of `streams`."""
    position: Position
    streams: tuple[str, ...]
    headers: Mapping[str, str]
    value: T


class Fold(Generic[S, T]):
    """A fold in place keeps no earlier state, and its `evolve` gets an `AggregateEvent` instead of a value."""

    def __init__(
        self,
        codec: Codec[T],
        evolve: Callable[[S, Any], S],
        initial: Callable[[], S],
        if_erased: Callable[[], S] | None = None,
        *,
        is_in_place: bool = True,
        copy: Callable[[S], S] | None = None,
    ) -> None:
        self._codec = codec
        self._evolve = evolve
        self._copy = copy
        self.is_in_place = is_in_place
        self.initials = [initial] if if_erased is None else [initial, if_erased]
        """The last makes the state of a stream with an erased event."""
        if not all(map(callable, self.initials)):
            raise InvalidRequestError("aggregate_from needs a function that makes the initial state, such as `list`")
        self._may_be_none = any(make() is None for make in self.initials)

    def copy(self, state: S) -> S:
        return self._copy(state) if self._copy else state

    def refuses(self, kept: KeptState[S]) -> bool:
        """Returns whether the stream has an erased event, although the application has no state for such a stream."""
        return kept.has_erased and len(self.initials) == 1

    def after(self, state: S, stream: str, append: Encoded) -> S:
        """Folds a decision from its bytes, so that the kept state is the one that a read would give.

        A fold in place only checks that it can decode the events, since it could not undo them after a conflict.
        """
        own = [self._codec.decode(data_of(raw)) for raw in json.loads(f"[{append.values}]") if stream in raw["streams"]]
        return state if self.is_in_place else self.over(self.copy(state), own)

    def events(self, stream: str, page: Page) -> list[Any]:
        codec, log = self._codec, page.next.log
        if not self.is_in_place:
            return [decode_value(codec, log, raw) for raw in page.values]
        return [
            AggregateEvent(
                stream,
                Position(log, raw["instance"], raw["index"]),
                tuple(raw["streams"]),
                dict(raw.get("headers", ())),
                decode_value(codec, log, raw),
            )
            for raw in page.values
        ]

    def over(self, state: S, events: list[Any]) -> S:
        for event in events:
            state = self._evolve(state, event)
            if isinstance(state, CoroutineType):
                state.close()
            elif state is not None or self._may_be_none:
                continue
            raise InvalidRequestError("the function that folds an event must return the state, and cannot be async")
        if events and not (self.is_in_place or self._copy):
            # An initial state such as `None` or `()` says nothing about the later ones.
            _check_immutable(state)
        return state


def _check_immutable(state: object) -> None:
    if kind := changeable_part(state):
        raise InvalidRequestError(
            f"`aggregate` copies nothing, so it needs immutable states, but this one is or holds a {kind.__name__};"
            " use aggregate_from, or pass a function of your own as `copy`"
        )


def fold_of_values(
    codec: Codec[T],
    evolve: Callable[[S, T], S],
    initial: S,
    if_erased: S | EllipsisType,
    copy: Callable[[S], S] | None,
) -> Fold[S, T]:
    """Returns the fold of `Log.aggregate`, which leaves each state as it is."""

    def maker(state: S) -> Callable[[], S]:
        if copy:
            return partial(copy, copy(state))
        _check_immutable(state)
        return lambda: state

    erased = None if isinstance(if_erased, EllipsisType) else maker(if_erased)
    return Fold(codec, evolve, maker(initial), erased, is_in_place=False, copy=copy)


class Load(Generic[S, T]):
    """The reads of one command."""

    def __init__(self, fold: Fold[S, T], stream: str, bridge: Bridge, read: Callable[..., Pages]) -> None:
        self._read = read
        self._fold = fold
        self._stream = stream
        self._bridge = bridge
        self.progress: KeptState[S] | None = None
        """The state after the last whole page, which the cache lacks. It is `None` while that state is in doubt."""
        self.found = 0
        """How many events the last read has added to an old state."""

    async def run(
        self,
        old: KeptState[S] | None,
        own: Page | None = None,
        *,
        may_lag: bool = False,
        is_erased: bool = False,
    ) -> KeptState[S]:
        """Continues a state, or folds the whole stream if an erasure, a restore or retention has come between.

        It also begins again if it meets an erased event, and erased streams have their own state. A command's `own`
        events stand in for a read. Only the failure of a linearizable read counts.
        """
        fold, pages, self.found = self._fold, self._read(old.next if old else None, may_lag), 0
        kept: KeptState[S] | None = None
        failure: Exception | None = None
        while True:
            try:
                page = own if own else await self._bridge.run(pages.fetch())
            except (LogGoneError, OtherLogError):
                if old is None and not pages.may_lag:
                    raise
                break
            if old and not old.freshness.holds_at(page.freshness):
                break
            if kept is None:
                fresh, is_erased = page.freshness, is_erased or page.has_erased
                make = fold.initials[-1 if is_erased else 0]
                kept = old or KeptState(make(), page.next, fresh, is_erased, UsedKeys())
            may_restart = not kept.has_erased and len(fold.initials) > 1
            if page.has_erased and may_restart:
                is_erased = True
                break
            try:
                if failure is None:
                    kept = self._take(kept, page, fresh, is_own=old is None or self.found > 0)
                    self.found += len(page.values) if old else 0
            except Exception as error:
                if own or pages.may_lag:
                    break
                failure = error
            # A failure counts only if the fold has begun with the right state.
            if failure is not None and (pages.has_ended or not may_restart):
                raise failure
            if own or pages.has_ended:
                self.progress = replace(kept, freshness=fresh)
                return self.progress
        self.progress = None
        return await self.run(None, is_erased=is_erased and not pages.may_lag)

    def _take(self, kept: KeptState[S], page: Page, fresh: Freshness, *, is_own: bool) -> KeptState[S]:
        kept = replace(kept, has_erased=kept.has_erased or page.has_erased)
        # The slow steps come first, because an interruption during them leaves the state whole.
        # Of a stream that is refused only the keys count, and the application's fold may not expect a gap.
        events = [] if self._fold.refuses(kept) else self._fold.events(self._stream, page)
        kept.keys.note(page)
        state = self._fold.copy(kept.state) if events and not is_own else kept.state
        self.progress = None
        state = self._fold.over(state, events)
        self.progress = KeptState(state, page.next, fresh, kept.has_erased, kept.keys).stale()
        return self.progress
