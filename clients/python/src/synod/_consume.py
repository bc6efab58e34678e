"""Runs a consumer: a follower whose position is stored in the log."""

import asyncio
import os
import secrets
import socket
from collections.abc import Awaitable, Callable
from contextlib import suppress
from time import monotonic
from typing import Generic, TypeVar

from ._append import Append, Encoded, Move, check_name, encode
from ._claim import Claim, Terms, fault_of
from ._clock import POLL_SECONDS
from ._cluster import ClosedError, logger
from ._consumer_calls import ConsumerCalls, State, Target
from ._errors import (
    Conflict,
    ConflictError,
    FencedError,
    InvalidRequestError,
    NotSubmittedError,
    OtherLogError,
    SynodError,
    UnknownOutcomeError,
)
from ._exit import holds_consumer
from ._follow import Following
from ._history import Entry
from ._position import Position, instance_of, place_of
from ._reader import Reader
from ._session import Session, checked
from ._sessions import Sessions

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

    def __init__(
        self, sessions: Sessions[T], name: str, streams: tuple[str, ...], lease: float, hung_after: float
    ) -> None:
        check_name("consumer", name)
        if not isinstance(lease, int | float) or not 1 <= lease <= 3_600:
            raise InvalidRequestError(f"lease is {lease!r}; it must be 1 to 3,600 seconds")
        if not isinstance(hung_after, int | float) or not hung_after > 0:
            raise InvalidRequestError(f"hung_after is {hung_after!r}; it must be a positive number of seconds")
        self.epoch = 0
        self._sessions = sessions
        self._name = name
        self._streams = streams
        self._lease = lease
        self._hung_after = hung_after
        self._is_closed = False

    def close(self) -> None:
        self._is_closed = True

    @property
    def _session(self) -> Session[T]:
        return self._sessions.current()

    @property
    def _calls(self) -> ConsumerCalls:
        return ConsumerCalls(self._session.cluster, self._session.writer, self._name, self._streams)

    async def position(self) -> Position | None:
        return (await self._session.bridge.run(self._calls.state())).position

    async def reset(self, to: Target) -> None:
        if not isinstance(to, Position) and to not in ("earliest", "latest"):
            raise InvalidRequestError(f"to is {to!r}; it must be a Position, 'earliest' or 'latest'")
        await self._session.bridge.run(self._calls.reset(to))

    async def delete(self) -> None:
        await self._session.bridge.run(self._calls.reset(None))

    async def for_each(self, handle: Callable[[Entry[T]], object]) -> None:
        async def step(entry: Entry[T]) -> None:
            await self._session.bridge.resolve(handle(entry))

        await self._run(step)

    async def process(self, step: Callable[[Entry[T]], Append[T] | Awaitable[Append[T] | None] | None]) -> None:
        async def checked_step(entry: Entry[T]) -> Append[T] | None:
            return checked(await self._session.bridge.resolve(step(entry)))

        await self._run(checked_step)

    async def _run(self, step: Callable[[Entry[T]], Awaitable[Append[T] | None]]) -> None:
        owner = f"{socket.gethostname()[:64]}:{os.getpid()}/{secrets.token_hex(8)}"
        if self._sessions.is_closed:
            return
        session, calls = self._session, self._calls
        terms = Terms(owner, self._lease, self._hung_after, lambda: self._is_closed or session.is_ending)
        while not terms.is_stopped():
            claim = Claim(calls, terms, session.claims)
            try:
                if granted := await session.bridge.run(claim.acquire()):
                    self.epoch = claim.epoch
                    await _Run(self._sessions, calls, claim, granted, step).to_the_end()
                    if claim.is_lost and not session.is_ending:
                        self._warn_of_loss(claim)
            except ClosedError:
                if not session.is_ending:
                    raise
            finally:
                # An interruption may have come between the beginning of a handler and its `try`.
                claim.end(has_succeeded=False)
                # A log that is closed has released its consumers.
                with suppress(ClosedError):
                    await session.bridge.run(claim.release())
        # The end of the process stops a consumer too, whose caller must not take that for the end of its job.
        with suppress(ClosedError):
            while holds_consumer() and not (self._is_closed or self._sessions.is_closed):
                await session.bridge.run(asyncio.sleep(POLL_SECONDS))

    def _warn_of_loss(self, claim: Claim) -> None:
        seconds = claim.longest_handling_seconds
        advice = (
            f" A handler took {seconds:.1f} s, with lease={self._lease:g}. If it blocks the event loop"
            " or holds the GIL, the lease is not renewed; raise the option lease."
        )
        logger.warning(
            "The consumer %r has lost its claim of epoch %d, so its last values may be handled again.%s",
            self._name,
            claim.epoch,
            # A handler may begin when a third of the lease has passed.
            advice if seconds >= self._lease * 2 / 3 else "",
        )


class _Run(Generic[T]):
    """Reads, handles and moves for as long as one claim lasts."""

    def __init__(
        self,
        sessions: Sessions[T],
        calls: ConsumerCalls,
        claim: Claim,
        granted: State,
        step: Callable[[Entry[T]], Awaitable[Append[T] | None]],
    ) -> None:
        self._sessions = sessions
        self._session = sessions.current()
        self._name = calls.name
        self._streams = calls.streams
        self._claim = claim
        self._granted = granted
        self._step = step
        self._pace = Pace(monotonic())
        self._stored = granted.position
        self._handled: Position | None = None
        """The position after the last value that was handled, unless that position is stored."""
        self._present: Entry[T] | None = None
        """The value that is being handled, or whose result is being written."""
        claim.last_move = self._last_move

    def _last_move(self) -> Encoded | None:
        # This runs on the event loop. `_move` writes the fields in the other order, so the move never goes backwards.
        start = self._stored
        to = self._handled
        return encode(self._session.codec, Append(), Move(self._name, start, to, self._claim.epoch)) if to else None

    async def to_the_end(self) -> None:
        """Returns when the consumer is stopped, or when it should be claimed again."""
        claim, bridge = self._claim, self._session.bridge
        try:
            await self._consume()
        except Exception as error:
            if isinstance(error, ClosedError) and self._session.is_ending:
                return
            # The next run begins with the value that has failed.
            try:
                await self._store_handled()
            except SynodError as unstored:
                error.add_note(f"The consumer's position could not be stored: {unstored!r}")
            with suppress(ClosedError):
                await bridge.run(claim.release(fault_of(error, self._present)))
            raise
        await self._store_handled()
        if claim.is_lost and (now := await bridge.run(claim.surrender())):
            self._require_no_reset(now)

    def _require_no_reset(self, now: State) -> None:
        """What the handler has built so far does not fit a position that a reset or a restore has set."""
        if now.log != (self._stored or self._granted).log:
            raise OtherLogError(
                f"the log was restored; run the consumer {self._name!r} again to continue where it is now"
            )
        if now.generation != self._granted.generation:
            fate = f"reset, and is at {place_of(now.position)}" if now.position else "deleted"
            error = ConflictError(f"the consumer {self._name!r} was {fate}")
            error.problem = "conflict"
            error.conflicts = (Conflict("consumer", self._name, self._stored, now.position),)
            raise error

    async def _consume(self) -> None:
        claim = self._claim
        fence = {"consumer": self._name, "epoch": claim.epoch}
        reader = Reader(self._session.cluster, self._streams, claim.is_interrupted, fence)
        following = Following(self._sessions, self._streams, self._stored or "earliest", None, reader)
        while not claim.is_interrupted():
            try:
                self._present = await following.poll()
            except FencedError:
                claim.is_lost = True
            if self._present:
                await self._handle(self._present)
                self._present = None
            if following.next and not claim.is_interrupted():
                await self._move_if_due(following.next)
        if claim.error:
            raise claim.error

    async def _handle(self, entry: Entry[T]) -> None:
        """Returns when the entry is handled, or when the claim is interrupted."""
        claim, pause = self._claim, 0.001
        while not claim.is_interrupted():
            if claim.is_renewal_due():
                await self._session.bridge.run(claim.await_renewal())
            if not claim.begin(entry):
                continue
            try:
                result = await self._step(entry)
                if result is None:
                    self._handled = entry.position.next
            except BaseException:
                claim.end(has_succeeded=False)
                raise
            claim.end(has_succeeded=True)
            if result is None:
                return
            if await self._move(entry.position.next, result):
                self._pace.on_moved(monotonic(), is_idle=False)
                return
            # Each attempt takes space in the log, and the condition may never hold, so the pauses grow.
            await self._session.bridge.run(asyncio.sleep(pause))
            pause = min(2 * pause, _PAUSE_SECONDS_MAX)

    async def _move_if_due(self, reached: Position) -> None:
        is_idle = self._handled is None
        lag = instance_of(reached) - instance_of(self._stored) if self._stored else 0
        if self._pace.is_due(monotonic(), is_idle=is_idle and self._stored is not None, lag_instances=lag):
            await self._move(reached, Append())
            self._pace.on_moved(monotonic(), is_idle=is_idle)

    async def _store_handled(self) -> None:
        # When the log ends, the release stores the position.
        if self._handled and not self._session.is_ending:
            await self._move(self._handled, Append(), is_last=True)

    async def _move(self, to: Position, result: Append[T], *, is_last: bool = False) -> bool:
        """Repeats a move until it has a verdict. That is safe, because a move can succeed only once.

        Returns false if a condition of the result fails, or if the consumer is lost.
        """
        claim = self._claim
        append = encode(self._session.codec, result, Move(self._name, self._stored, to, claim.epoch))
        may_be_done = False
        while True:
            if claim.is_lost:
                return False
            try:
                await self._session.write(append)
                break
            except ConflictError as error:
                places = [one.actual for one in error.conflicts if one.kind == "consumer"]
                if not places:
                    return False
                self._handled = None
                is_there = places[0] is not None and place_of(places[0]) == place_of(to)
                if may_be_done and is_there and not isinstance(error, FencedError):
                    break
                claim.is_lost = True
            except (NotSubmittedError, UnknownOutcomeError) as error:
                if is_last or (claim.is_interrupted() and not claim.is_lost and not self._session.is_ending):
                    self._handled = None
                    raise
                may_be_done |= isinstance(error, UnknownOutcomeError)
                logger.warning("The consumer %r cannot store its position, and tries again: %s", self._name, error)
                await self._session.bridge.run(asyncio.sleep(_PAUSE_SECONDS_MAX))
        self._handled = None
        self._stored = to
        return True
