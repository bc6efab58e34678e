"""The loop of read, decide and append. It runs in the caller's thread, as the coroutines of a `Session` do."""

import asyncio
import random
from collections.abc import Awaitable, Callable
from dataclasses import replace
from time import monotonic
from typing import Generic, TypeVar

from ._append import Append, Encoded, check_whole_streams, conditions_of, encode, in_streams
from ._command_key import CommandKey
from ._errors import ConflictError, InvalidRequestError, LogGoneError, OtherLogError
from ._history import Decoder, History, Page, joined
from ._position import Position
from ._reader import Reader, Start, check_start
from ._session import Session, checked
from ._update_queue import Permit
from ._used_keys import UsedKeys

T = TypeVar("T")


class Updating(Generic[T]):
    """One call of `update`.

    Its reads need a quorum. The append's condition would notice a value that a lagging learner lacks, but no erasure.
    """

    _known: Page
    _permit: Permit

    def __init__(
        self,
        session: Session[T],
        streams: tuple[str, ...],
        decide: Callable[[History[T]], Append[T] | Awaitable[Append[T] | None] | None],
        start: Start,
        key: str | None,
    ) -> None:
        if not streams:
            raise InvalidRequestError("update needs named streams, and cannot guard the whole log")
        check_whole_streams(streams)
        check_start(start)
        self._session = session
        self._streams = streams
        self._decide = decide
        self._start = start
        self._key = None if key is None else CommandKey(session, key, streams)
        self._reader = Reader(session.cluster, streams)
        self._decoder = Decoder(session.codec, streams)
        self._deadline = monotonic() + session.cluster.timeout

    async def run(self) -> Position | None:
        return await (self._key.run(self._call) if self._key else self._call())

    async def _call(self) -> Position | None:
        self._permit = Permit(self._session.queues, self._streams, self._session.bridge.loop)
        try:
            await self._session.bridge.run(self._begin())
            return await self._attempts()
        finally:
            self._permit.leave()

    async def _attempts(self) -> Position | None:
        pause, bridge = 0.0, self._session.bridge
        while (first := self._first_position()) is None:
            try:
                append = await self._decision()
            except Exception:
                await self._check_key()
                raise
            if append is None:
                await self._check_key()
                return None
            try:
                return await self._session.write(self._encode(append))
            except InvalidRequestError as error:
                if self._key:
                    self._key.check_refusal(error)
                await self._check_key()
                raise
            except (ConflictError, LogGoneError, OtherLogError) as error:
                # However slow the read or the function was, the function gets a second attempt.
                if pause:
                    if monotonic() > self._deadline or not self._is_outdated(error):
                        raise
                    await bridge.run(asyncio.sleep(random.uniform(0, pause)))
                pause = min(max(2 * pause, 0.002), 0.2)
            await bridge.run(self._refresh())
        return first

    def _encode(self, append: Append[T]) -> Encoded:
        if self._key:
            self._key.stamp(append)
        encoded = encode(self._session.codec, append)
        self._session.strays.check(self._streams, append)
        return encoded

    def _first_position(self) -> Position | None:
        if self._key is None:
            return None
        keys = UsedKeys()
        keys.note(self._known)
        is_whole = self._known.is_complete and self._start in (None, "earliest")
        return self._key.find(keys, is_partial=self._known.has_erased or not is_whole)

    async def _check_key(self) -> None:
        if self._key:
            await self._key.check_unused(self._known.next.log)

    def _is_outdated(self, error: Exception) -> bool:
        if isinstance(error, ConflictError):
            return any(conflict.name in self._streams for conflict in error.conflicts)
        return isinstance(error, OtherLogError)

    async def _decision(self) -> Append[T] | None:
        history = self._decoder.history(self._known)
        with self._permit.deciding():
            decided = checked(await self._session.bridge.resolve(self._decide(history)))
        return None if decided is None else _guarded(decided, history)

    async def _begin(self) -> None:
        """Runs on the event loop."""
        timeout, began = self._session.cluster.timeout, monotonic()
        await self._permit.wait(timeout)
        # The wait takes at most a quarter of the timeout. Any more time has passed while the event loop was blocked.
        self._known = await self._reader.read(self._start, timeout - min(monotonic() - began, timeout / 4))

    async def _refresh(self) -> None:
        """Runs on the event loop."""
        self._known = await self._extended(self._known) or await self._reader.read(self._start)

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


def _guarded(append: Append[T], history: History[T]) -> Append[T]:
    guarded = in_streams(append, history.streams)
    guarded.conditions = conditions_of(history) + append.conditions
    return guarded
