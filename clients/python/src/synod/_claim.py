"""One ownership of a consumer, from standing by to the release. docs/protocol/consumers.md has the steps."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from time import monotonic
from typing import Any

from ._append import Encoded
from ._cluster import HEDGE_SECONDS, ClosedError, cancel, logger
from ._consumer_calls import ConsumerCalls, State
from ._errors import ConflictError, DecodeError, FencedError, SynodError, UnavailableError
from ._history import Entry
from ._position import place_of

_POLL_SECONDS = 0.25
_GRACE_SECONDS = 1.0
"""How long the end of a claim waits for a handler, or for the answer to the claim."""
_RELEASE_SECONDS = 3.0
_MESSAGE_CHARS_MAX = 500
_CLAIM_HEDGE_SECONDS = 1.0
"""A claim takes several rounds of the protocol, and a second copy of it may void the first."""


@dataclass(frozen=True, slots=True)
class Terms:
    """What all claims of one run share. Times are in seconds."""

    owner: str
    lease: float
    hung_after: float
    is_stopped: Callable[[], bool]


def fault_of(error: Exception, value: Entry[Any] | None) -> dict[str, object]:
    """Describes a failure. The message may quote the value, so the log keeps only the type (rule W7)."""
    place = _place_of(value) if value else _place_of(error) if isinstance(error, DecodeError) else {}
    message = str(error)[:_MESSAGE_CHARS_MAX].encode(errors="replace").decode()
    return place | {"error": type(error).__name__.encode()[:255].decode(errors="ignore"), "message": message}


def _place_of(value: Entry[Any] | DecodeError) -> dict[str, object]:
    return {"position": place_of(value.position), **({"stream": value.streams[0]} if value.streams else {})}


class Claim:
    """The coroutines run on the cluster's event loop. The other methods are for the handler's thread."""

    def __init__(self, calls: ConsumerCalls, terms: Terms, claims: set["Claim"]) -> None:
        self.epoch = 0
        """0 until the consumer is granted."""
        self.is_lost = False
        self.error: Exception | None = None
        """What has ended the renewals, other than the end of the epoch."""
        self.last_move: Callable[[], Encoded | None] = lambda: None
        """Gives the move past the values that are handled, unless that position is stored."""
        self.longest_handling_seconds = 0.0
        self._calls = calls
        self._terms = terms
        self._claims = claims
        self._may_own = False
        self._renewed_at = 0.0
        self._renewed = asyncio.Event()
        self._claiming: asyncio.Task[State] | None = None
        self._renewing: asyncio.Task[None] | None = None
        self._releasing = asyncio.Lock()
        self._handling: tuple[Entry[Any], float] | None = None
        self._has_handled = False
        # A hung learner must leave time to ask the others within the lease.
        self._hedge_seconds = min(HEDGE_SECONDS, terms.lease / 6)

    def is_interrupted(self) -> bool:
        """Returns whether no further handler may be called."""
        return self.is_lost or self.error is not None or self._terms.is_stopped()

    async def acquire(self) -> State | None:
        """Stands by until the consumer is granted. Returns `None` if the run is stopped first."""
        self._claims.add(self)
        is_standing_by = False
        while not self.is_interrupted():
            self._may_own = True
            claiming = self._claiming = asyncio.create_task(self._claim())
            while not claiming.done():
                await asyncio.wait([claiming], timeout=_POLL_SECONDS)
                if self.is_interrupted():
                    return None
            try:
                state = claiming.result()
            except SynodError as error:
                if error.problem != "owned":
                    self._outlast(error, "read its position")
                elif not is_standing_by:
                    is_standing_by = True
                    logger.info("This run of the consumer %r stands by: %r", self._calls.name, str(error))
                await asyncio.sleep(_POLL_SECONDS)
            else:
                self._renewing = asyncio.create_task(self._keep_renewing(state.has_failure))
                return state
        return None

    async def _claim(self) -> State:
        self._renewed_at = monotonic()
        members = {"owner": self._terms.owner, "leaseMillis": round(self._terms.lease * 1_000)}
        try:
            state = await self._calls.as_owner("claim", members, hedge_seconds=_CLAIM_HEDGE_SECONDS)
        except SynodError as error:
            self._may_own = isinstance(error, UnavailableError) and not error.is_lasting
            raise
        self.epoch = state.epoch
        return state

    def _outlast(self, error: SynodError, doing: str) -> None:
        if not isinstance(error, UnavailableError) or error.is_lasting:
            raise error
        logger.warning("The consumer %r cannot %s, and keeps trying: %s", self._calls.name, doing, error)

    def is_renewal_due(self) -> bool:
        return monotonic() >= self._renewed_at + self._terms.lease / 3

    async def await_renewal(self) -> None:
        """Waits for a renewal that is due, since handlers that never yield to the event loop would starve it."""
        self._renewed.clear()
        while self.is_renewal_due() and not self._renewed.is_set() and not self.is_interrupted():
            with suppress(TimeoutError):
                async with asyncio.timeout(_POLL_SECONDS):
                    await self._renewed.wait()

    def begin(self, value: Entry[Any]) -> bool:
        """Returns whether the handler may be called now, and if so, watches the handler until `end`."""
        now = monotonic()
        # This comes before the check, so that a release in another thread either sees the handler or prevents it.
        self._handling = value, now
        if self.is_interrupted() or now >= self._renewed_at + self._terms.lease:
            self._handling = None
        return self._handling is not None

    def end(self, *, has_succeeded: bool) -> None:
        if self._handling:
            self.longest_handling_seconds = max(self.longest_handling_seconds, monotonic() - self._handling[1])
        self._handling = None
        self._has_handled |= has_succeeded

    async def _keep_renewing(self, has_earlier_failure: bool) -> None:
        reported: dict[str, object] = {}
        try:
            while not self.is_lost:
                now, report = monotonic(), self._report()
                seconds = self._renewed_at + self._terms.lease / 3 - now
                if seconds > 0 and report == reported and not (has_earlier_failure and self._has_handled):
                    await asyncio.sleep(min(seconds, _POLL_SECONDS))
                elif await self._renew(report):
                    self._renewed_at, reported, has_earlier_failure = now, report, False
                    self._renewed.set()
        except Exception as error:
            self.error = error
        self._renewed.set()

    def _report(self) -> dict[str, object]:
        if (handling := self._handling) and monotonic() - handling[1] >= self._terms.hung_after:
            return _place_of(handling[0]) | {"hung": True}
        return {}

    async def _renew(self, report: dict[str, object]) -> bool:
        try:
            await self._calls.as_owner("renew", {"epoch": self.epoch, **report}, hedge_seconds=self._hedge_seconds)
            return True
        except FencedError:
            self.is_lost = True
        except UnavailableError as error:
            self._outlast(error, "renew its lease")
        return False

    async def surrender(self) -> State | None:
        """Releases a lost claim, through any outage. Returns the state, or `None` if the run is stopped first."""
        while True:
            try:
                return await self._send_release({})
            except UnavailableError as error:
                if self._terms.is_stopped():
                    return None
                self._outlast(error, "be released")

    async def release(self, fault: dict[str, object] | None = None) -> None:
        """Ends the claim, also from outside its run. A failure is only logged, because a lease also ends by itself."""
        async with self._releasing:
            try:
                await self._come_to_rest()
                await self._store_position()
                if self._may_own:
                    if self._handling:
                        raise ClosedError("the log was closed while the handler ran")
                    await self._send_release(fault or {})
            except SynodError as error:
                name = self._calls.name
                logger.warning("The consumer %r is not released, so others wait for its lease: %s", name, error)
            # After a cancellation the claim stays, and closing the log releases it.
            self._may_own = False
            self._claims.discard(self)

    async def _store_position(self) -> None:
        try:
            if not self.is_lost and (move := self.last_move()):
                async with asyncio.timeout(_RELEASE_SECONDS):
                    await self._calls.writer.write_last(move)
        except ConflictError:
            # A move that was under way has come first, or the consumer has another owner.
            pass
        except (SynodError, TimeoutError) as error:
            logger.warning("The consumer %r may get its last values again: %r", self._calls.name, error)
        self.last_move = lambda: None

    async def _come_to_rest(self) -> None:
        """A release must not overtake its claim, nor admit another owner beside a handler."""
        end = monotonic() + _GRACE_SECONDS
        try:
            while (self._may_own or self._handling) and monotonic() < end:
                if not self._handling and (self._claiming is None or self._claiming.done()):
                    break
                await asyncio.sleep(0.005)
        finally:
            await cancel(task for task in (self._claiming, self._renewing) if task)

    async def _send_release(self, fault: dict[str, object]) -> State:
        members = {"owner": self._terms.owner, **({"epoch": self.epoch, **fault} if self.epoch else {})}
        seconds = min(_RELEASE_SECONDS, self._calls.cluster.timeout)
        state = await self._calls.as_owner("release", members, hedge_seconds=self._hedge_seconds, seconds=seconds)
        self._may_own = False
        return state
