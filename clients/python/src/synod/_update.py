"""The loop of read, decide and append. It runs in the caller's thread, as the coroutines of a `Session` do."""

import asyncio
import random
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import replace
from time import monotonic
from typing import Generic, TypeVar

from ._append import Append, Encoded, as_decision, check_whole_streams, encode
from ._clock import tick
from ._command_key import CommandKey
from ._errors import UNANSWERED, ConflictError, InvalidRequestError, LogGoneError, OtherLogError
from ._history import Decoder, History, Page, check_erasure_seen, joined
from ._position import Position
from ._reader import Reader, Start, check_start
from ._session import Session, checked
from ._update_queue import Permit
from ._used_keys import UsedKeys

T = TypeVar("T")

_TURN_SECONDS_MAX = 1.0
_ERASED_REMEDY = "read history.has_erased first in the function, or pass the start 'earliest' to decide on what is left"


class Updating(Generic[T]):
    """One call of `update`. A decision counts once a linearizable read or a guarded append confirms its history."""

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
        self._called_at = tick()
        self._may_lag = start in (None, "earliest") or isinstance(start, Position)
        """Whether the next read needs no quorum. A learner that lags would begin too early at "latest" or at a time."""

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
        pause, bridge, was_refused = 0.0, self._session.bridge, False
        while True:
            try:
                append = None if (first := self._first_position()) else await self._decision()
            except Exception:
                if not await self._stands():
                    continue
                await self._check_key()
                raise
            if append is None:
                if not await self._stands():
                    continue
                if not first:
                    await self._check_key()
                return first
            # The mark may have caused a refusal.
            mark = "" if was_refused else self._known.freshness.mark_json(self._called_at)
            self._may_lag = False
            try:
                return await self._session.write(self._encode(append, mark))
            except (ConflictError, LogGoneError, OtherLogError) as error:
                # However slow the read or the function was, the function gets a second attempt.
                if pause:
                    if self._is_confirmed() and (monotonic() > self._deadline or not self._is_outdated(error)):
                        raise
                    await bridge.run(asyncio.sleep(random.uniform(0, pause)))
                elif isinstance(error, ConflictError) and not was_refused:
                    self._may_lag = self._is_outdated(error)
                pause = min(max(2 * pause, 0.002), 0.2)
            except Exception as error:
                if self._key:
                    self._key.check_refusal(error)
                if isinstance(error, InvalidRequestError) and not mark:
                    await self._check_key()
                if isinstance(error, UNANSWERED) or not mark:
                    raise
                was_refused = True
            await bridge.run(self._refresh())

    def _is_confirmed(self) -> bool:
        return self._known.freshness.confirmed_at > self._called_at

    async def _stands(self) -> bool:
        """Confirms the history, and returns whether it is still that of the last decision."""
        if self._is_confirmed():
            return True
        old, self._may_lag = self._known, False
        await self._session.bridge.run(self._refresh())
        new = replace(self._known, next=old.next, last_instance=old.last_instance, freshness=old.freshness)
        return new == old and old.freshness.holds_at(self._known.freshness)

    def _encode(self, append: Append[T], mark: str) -> Encoded:
        if self._key:
            self._key.stamp(append)
        encoded = encode(self._session.codec, append)
        return replace(encoded, rest=encoded.rest + mark)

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
        try:
            with self._permit.deciding():
                decided = checked(await self._session.bridge.resolve(self._decide(history)))
        except Exception:
            # An exception may be the function's way to refuse, which is a decision too.
            self._check_erasure_seen(history)
            raise
        self._check_erasure_seen(history)
        if decided is not None:
            decided = as_decision(decided, self._streams)
            decided.conditions = (*((stream, self._known.next) for stream in self._streams), *decided.conditions)
        return decided

    def _check_erasure_seen(self, history: History[T]) -> None:
        if self._start != "earliest":
            check_erasure_seen(history, _ERASED_REMEDY)

    async def _begin(self) -> None:
        """Runs on the event loop."""
        timeout, began = self._session.cluster.timeout, monotonic()
        await self._permit.wait_up_to(min(_TURN_SECONDS_MAX, timeout / 4))
        # The wait takes at most a quarter of the timeout. Any more time has passed while the event loop was blocked.
        self._known = await self._read(self._start, timeout - min(monotonic() - began, timeout / 4))

    async def _read(self, start: Start, seconds: float | None = None) -> Page:
        if self._may_lag and self._session.cluster.erasure_mark:
            # Only a learner with a quorum can say that a position is lost.
            with suppress(LogGoneError, OtherLogError):
                return await self._reader.read(start, seconds, may_lag=True)
        return await self._reader.read(start, seconds)

    async def _refresh(self) -> None:
        """Reads on, or reads all again if a restore or retention has come between. Runs on the event loop."""
        known, log = self._known, self._known.next.log
        with suppress(LogGoneError, OtherLogError):
            more = await self._read(known.next)
            if known.values and not known.freshness.holds_at(more.freshness):
                more = await self._read(Position(log, known.values[0]["instance"], known.values[0]["index"]))
                known = replace(known, values=[])
            if more.next.log == log:
                self._known = joined([replace(known, freshness=more.freshness), more])
                return
        self._known = await self._reader.read(self._start)
