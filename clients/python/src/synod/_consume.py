"""Runs a consumer: a follower whose position is stored in the log."""

import asyncio
from collections.abc import Awaitable, Callable
from time import monotonic
from typing import Generic, TypeVar

from ._append import Append, Move, check_name, encode
from ._cluster import ClosedError, logger
from ._errors import ConflictError, NotSubmittedError, SynodError, UnavailableError, UnknownOutcomeError
from ._follow import Following
from ._history import Entry
from ._position import Position, instance_of, place_of
from ._reader import Reader
from ._session import Session, checked

T = TypeVar("T")

_MOVE_SECONDS = 1.0
_PAUSE_SECONDS_MAX = 0.2
_FEW_INSTANCES = 64
_MANY_INSTANCES = 8_192
_IDLE_SECONDS_MAX = 60.0
_QUIET_SECONDS = 3_600.0


class Pace:
    """Decides when a consumer stores its position, by the rules of the Java library.

    A consumer without values must move too, or retention would overtake it. But each move is an instance of the log,
    which makes all consumers lag again. So a small lag is stored only once an hour, and a large lag is more than all
    consumers of a log can cause together.
    """

    def __init__(self, now: float) -> None:
        self._moved_at = now
        self._idle_seconds = _MOVE_SECONDS

    def is_due(self, now: float, *, is_idle: bool, lag_instances: int) -> bool:
        if not is_idle or lag_instances > _MANY_INSTANCES:
            return now - self._moved_at >= _MOVE_SECONDS
        needed = self._idle_seconds if lag_instances > _FEW_INSTANCES else _QUIET_SECONDS
        return lag_instances > 0 and now - self._moved_at >= needed

    def on_moved(self, now: float, *, is_idle: bool) -> None:
        self._moved_at = now
        self._idle_seconds = min(2 * self._idle_seconds, _IDLE_SECONDS_MAX) if is_idle else _MOVE_SECONDS


class Consuming(Generic[T]):
    """One thread or task at a time runs a consumer. Any thread may close it."""

    def __init__(self, session: Session[T], name: str, streams: tuple[str, ...]) -> None:
        check_name("consumer", name)
        self._session = session
        self._name = name
        self._streams = streams
        self._is_closed = False
        self._following: Following[T] | None = None
        self._stored: Position | None = None
        self._handled: Position | None = None
        """The position after the last value that was handled, unless that position is stored."""

    def close(self) -> None:
        self._is_closed = True
        if self._following:
            self._following.is_closed = True

    async def position(self) -> Position | None:
        return await self._session.bridge.run(Reader(self._session.cluster, ()).consumer(self._name))

    async def for_each(self, handle: Callable[[Entry[T]], object]) -> None:
        async def step(entry: Entry[T]) -> None:
            await self._session.bridge.resolve(handle(entry))

        await self._run(step)

    async def process(self, step: Callable[[Entry[T]], Append[T] | Awaitable[Append[T] | None] | None]) -> None:
        async def checked_step(entry: Entry[T]) -> Append[T] | None:
            return checked(await self._session.bridge.resolve(step(entry)))

        await self._run(checked_step)

    async def _run(self, step: Callable[[Entry[T]], Awaitable[Append[T] | None]]) -> None:
        try:
            self._stored, self._handled = await self._load(), None
        except ClosedError:
            return
        following = self._following = Following(self._session, self._streams, self._stored or "earliest", None)
        pace = Pace(monotonic())
        try:
            while not self._is_closed and not following.has_ended():
                if entry := await following.poll():
                    await self._handle(entry, step, pace)
                if following.next and not self._is_closed:
                    await self._move_if_due(following.next, pace)
            await self._store_handled()
        except Exception as error:
            if isinstance(error, ClosedError) and self._session.writer.is_closing:
                return
            # The next run begins with the value that has failed.
            try:
                await self._store_handled()
            except SynodError as unstored:
                error.add_note(f"The consumer's position could not be stored: {unstored!r}")
            raise

    async def _load(self) -> Position | None:
        """Like `position`, but outlasts an outage, as the rest of a run does."""
        reader = Reader(self._session.cluster, (), lambda: self._is_closed)
        while True:
            try:
                return await self._session.bridge.run(reader.consumer(self._name))
            except UnavailableError as error:
                if error.is_lasting:
                    raise
                logger.warning("The consumer %r cannot read its position, and keeps trying: %s", self._name, error)

    async def _handle(
        self, entry: Entry[T], step: Callable[[Entry[T]], Awaitable[Append[T] | None]], pace: Pace
    ) -> None:
        pause = 0.001
        while (result := await step(entry)) is not None:
            try:
                await self._move(entry.position.next, result)
            except ConflictError as error:
                if any(conflict.kind == "consumer" for conflict in error.conflicts):
                    raise
            else:
                pace.on_moved(monotonic(), is_idle=False)
                return
            if self._is_closed:
                return
            # Each attempt takes space in the log, and the condition may never hold, so the pauses grow.
            await self._session.bridge.run(asyncio.sleep(pause))
            pause = min(2 * pause, _PAUSE_SECONDS_MAX)
        self._handled = entry.position.next

    async def _move_if_due(self, reached: Position, pace: Pace) -> None:
        is_idle = self._handled is None
        lag = instance_of(reached) - instance_of(self._stored) if self._stored else 0
        if pace.is_due(monotonic(), is_idle=is_idle and self._stored is not None, lag_instances=lag):
            await self._move(reached, Append())
            pace.on_moved(monotonic(), is_idle=is_idle)

    async def _store_handled(self) -> None:
        if self._handled:
            await self._move(self._handled, Append(), is_last=True)

    async def _move(self, to: Position, result: Append[T], *, is_last: bool = False) -> None:
        """Repeats a move until it has a verdict. That is safe, because a move can succeed only once."""
        append = encode(self._session.codec, result, Move(self._name, self._stored, to))
        may_be_done = False
        while True:
            try:
                await self._session.write(append)
                break
            except ConflictError as error:
                places = [one.actual for one in error.conflicts if one.kind == "consumer"]
                if may_be_done and places and places[0] and place_of(places[0]) == place_of(to):
                    break
                if places:
                    self._handled = None
                raise
            except (NotSubmittedError, UnknownOutcomeError) as error:
                if self._is_closed or is_last:
                    self._handled = None
                    raise
                may_be_done |= isinstance(error, UnknownOutcomeError)
                logger.warning("The consumer %r cannot store its position, and tries again: %s", self._name, error)
                await self._session.bridge.run(asyncio.sleep(_PAUSE_SECONDS_MAX))
        self._stored, self._handled = to, None
