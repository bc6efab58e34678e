"""The loop of read, decide and append. It runs in the caller's thread, as the coroutines of a `Session` do."""

import asyncio
import random
from collections.abc import Awaitable, Callable
from dataclasses import replace
from time import monotonic
from typing import Generic, TypeVar

from ._append import Append, Value, check_whole_streams, conditions_of, encode, names_of
from ._errors import AuthError, ConflictError, InvalidRequestError, LogGoneError, OtherLogError
from ._history import History, Page, decode_history, joined
from ._position import Position, instance_of
from ._reader import Reader, Start, check_start
from ._session import Session, checked
from ._turns import Turn

T = TypeVar("T")


class Updating(Generic[T]):
    """One call of `update`.

    Its first read needs no quorum, because the append's condition checks that read. Every other outcome must rest on a
    history that a linearizable read has confirmed.
    """

    _known: Page

    def __init__(
        self,
        session: Session[T],
        streams: tuple[str, ...],
        decide: Callable[[History[T]], Append[T] | Awaitable[Append[T] | None] | None],
        start: Start,
    ) -> None:
        if not streams:
            raise InvalidRequestError("update needs named streams, and cannot guard the whole log")
        check_whole_streams(streams)
        check_start(start)
        self._session = session
        self._streams = streams
        self._decide = decide
        self._start = start
        self._reader = Reader(session.cluster, streams)
        self._turn = Turn(session.queues, streams, session.bridge.loop)
        self._deadline = monotonic() + session.cluster.timeout
        self._is_confirmed = False

    async def run(self) -> Position | None:
        try:
            await self._session.bridge.run(self._begin())
            return await self._attempts()
        finally:
            self._turn.leave()

    async def _attempts(self) -> Position | None:
        pause = 0.002
        while True:
            try:
                append = await self._decision()
            except Exception:
                if await self._stands():
                    raise
                continue
            # The log answers a repeated key without looking at the condition.
            if (append is None or append.key is not None) and not await self._stands():
                continue
            if append is None:
                return None
            try:
                return await self._session.write(encode(self._session.codec, append))
            except (AuthError, InvalidRequestError):
                if await self._stands():
                    raise
            except (ConflictError, LogGoneError, OtherLogError) as error:
                if self._is_confirmed:
                    if monotonic() > self._deadline or not self._is_outdated(error):
                        raise
                    await self._session.bridge.run(asyncio.sleep(random.uniform(0, pause)))
                    pause = min(2 * pause, 0.2)
                await self._session.bridge.run(self._refresh())

    def _is_outdated(self, error: Exception) -> bool:
        if isinstance(error, ConflictError):
            return any(conflict.name in self._streams for conflict in error.conflicts)
        return isinstance(error, OtherLogError)

    async def _decision(self) -> Append[T] | None:
        # The values are decoded anew, because an earlier call of the function may have changed them.
        history = decode_history(self._session.codec, self._streams, self._known)
        with self._turn.deciding():
            decided = checked(await self._session.bridge.resolve(self._decide(history)))
        return None if decided is None else _guarded(decided, history)

    async def _stands(self) -> bool:
        """Confirms the history, and returns whether the last decision was made on the same one."""
        if self._is_confirmed:
            return True
        earlier = _content(self._known)
        await self._session.bridge.run(self._refresh())
        return _content(self._known) == earlier

    async def _begin(self) -> None:
        """Runs on the event loop."""
        timeout, began = self._session.cluster.timeout, monotonic()
        await self._turn.wait(timeout)
        # A turn takes at most a quarter of the timeout. Any more time has passed while the event loop was blocked.
        clock = self._session.cluster.clock
        deadline = clock.now() + timeout - min(monotonic() - began, timeout / 4)
        page = await self._reader.peek(self._start, deadline - clock.now())
        self._known = page or await self._reader.read(self._start, deadline - clock.now())
        self._is_confirmed = page is None
        if page and instance_of(page.next) <= page.last_instance:
            await self._refresh()

    async def _refresh(self) -> None:
        """Runs on the event loop."""
        self._known = await self._extended(self._known) or await self._reader.read(self._start)
        self._is_confirmed = True

    async def _extended(self, known: Page) -> Page | None:
        """Reads on linearizably. Returns `None` if a restore or retention has come between."""
        log = known.next.log
        try:
            more = await self._reader.read(known.next)
            if known.values and (more.last_erasure is None or more.last_erasure > (known.last_erasure or 0)):
                more = await self._reader.read(Position(log, known.values[0]["instance"], known.values[0]["index"]))
                known = replace(known, values=[])
        except (LogGoneError, OtherLogError):
            return None
        return joined([replace(known, last_erasure=more.last_erasure), more]) if more.next.log == log else None


def _content(page: Page) -> object:
    return page.next.log, page.values, page.is_complete, page.has_erased


def _guarded(append: Append[T], history: History[T]) -> Append[T]:
    def placed(value: T | Value[T]) -> T | Value[T]:
        own = value if isinstance(value, Value) else Value(value)
        return Value(own.value, names_of(own.streams) or (() if append.streams else history.streams), own.headers)

    guarded = Append[T](*map(placed, append.values), streams=append.streams, headers=append.headers, key=append.key)
    guarded.conditions = conditions_of(history) + append.conditions
    return guarded
