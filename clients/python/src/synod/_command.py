"""One command of an aggregate (rules T18 and T19). The application's functions run in the caller's thread."""

import asyncio
import copy
import random
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from time import monotonic
from typing import Generic, TypeAlias, TypeVar

from ._append import Append, Encoded, as_decision, check_whole_streams, encode
from ._clock import tick
from ._command_key import CommandKey, repeated
from ._errors import UNANSWERED, ConflictError, InvalidRequestError, LogGoneError, OtherLogError, erased_error
from ._fold import Fold, Load
from ._history import Page, is_immutable
from ._kept import Batch, Decided, KeptState, KeptStream, StateCache
from ._position import Position, further
from ._reader import Pages, Reader
from ._session import Session, checked
from ._update_queue import Permit

R = TypeVar("R")
S = TypeVar("S")
T = TypeVar("T")

Decision: TypeAlias = tuple[R, Append[T] | None]
_Decide: TypeAlias = Callable[[S], Awaitable[Append[T] | None]]

_DRAIN_SECONDS = 1.0
"""An append that hangs for longer holds up neither a read nor the next decision."""
_READS_IN_DOUBT = 16
"""After a read that was needed, so many needless ones follow before kept states are trusted again."""


@dataclass(frozen=True, slots=True)
class _Basis(Generic[S]):
    """What a command decides on: the kept state, or the state that a batch will leave."""

    kept: KeptState[S]
    state: S
    batch: Batch[S] | None = None


class Command(Generic[S, T]):
    """One call. It holds the stream's permit to read and to decide, but not while it waits for its append.

    A state that is folded in place has one user at a time: the command takes it out of the cache until it has decided.
    """

    _cache: StateCache[S]
    _stream: KeptStream[S]
    _called_at: int
    _attempts: int

    def __init__(self, session: Session[T], fold: Fold[S, T], name: str, key: str | None) -> None:
        check_whole_streams([name])
        self._session = session
        self._bridge = session.bridge
        self._timeout = session.cluster.timeout
        self._fold = fold
        self._name = name
        self._key = None if key is None else CommandKey(session, key, (name,))
        self._load = Load(fold, name, session.bridge, self._pages)
        self._deadline = monotonic() + self._timeout
        self._is_alone = False
        self._needs_confirmed = False
        """Whether the next decision needs a confirmed state, because a guard on its append would not be enough."""
        self._is_repeat = False
        self._gives_state_away = False
        self._conflict: BaseException | None = None
        self._declined: _Basis[S] | None = None
        """The basis of the last decision, if that has written nothing or has raised."""
        self._raised: Exception | None = None

    async def read(self) -> S:
        self._needs_confirmed = True
        return await self.decide(lambda state: (state, None))

    async def decide(self, function: Callable[[S], Decision[R, T] | Awaitable[Decision[R, T]]]) -> R:
        results: list[R] = []

        async def decide(state: S) -> Append[T] | None:
            decision: Decision[R, T] = await self._bridge.resolve(function(state))
            if not isinstance(decision, tuple) or len(decision) != 2:
                raise InvalidRequestError("the function must return a pair of its result, and an Append or None")
            results[:] = [decision[0]]
            self._gives_state_away = self._fold.is_in_place and decision[0] is state and not is_immutable(state)
            return decision[1]

        position = await self._run(decide)
        if self._key and self._is_repeat:
            raise repeated(self._key.text, position)
        return results[0]

    async def update(self, function: Callable[[S], Append[T] | Awaitable[Append[T] | None] | None]) -> Position | None:
        return await self._run(lambda state: self._bridge.resolve(function(state)))

    async def _run(self, decide: _Decide[S, T]) -> Position | None:
        return await (self._key.run(lambda: self._call(decide)) if self._key else self._call(decide))

    async def _call(self, decide: _Decide[S, T]) -> Position | None:
        self._called_at, self._attempts = tick(), 0
        while True:
            self._gives_state_away = False
            permit = Permit(self._session.queues, (self._name,), self._bridge.loop)
            try:
                begun = await self._bridge.run(self._begin(permit))
                basis = begun if isinstance(begun, _Basis) else await self._read(begun)
                first = self._key.find(basis.kept.keys, is_partial=basis.kept.has_erased) if self._key else None
                if not first and (decided := await self._decision(decide, basis, permit)):
                    if position := await self._bridge.run(self._write(basis, decided, permit)):
                        return position
                elif await self._bridge.run(self._is_confirmed(basis, permit)):
                    self._is_repeat = first is not None
                    if first:
                        return first
                    if self._key:
                        await self._key.check_unused(basis.kept.next.log)
                    if self._raised is not None:
                        raise self._raised
                    return None
            except BaseException:
                # A closed loop has no further commands.
                with suppress(RuntimeError):
                    self._bridge.loop.call_soon_threadsafe(self._put_back)
                raise
            finally:
                permit.leave()

    async def _read(self, own: Page | None) -> _Basis[S]:
        old = self._load.progress
        may_lag = bool(self._session.cluster.erasure_mark) and not self._needs_confirmed and self._stream.conflicts < 2
        new = await self._load.run(old, own, may_lag=may_lag)
        await self._bridge.run(self._keep(None if own else old, new))
        return _Basis(new, new.state)

    def _pages(self, start: Position | None, may_lag: bool) -> Pages:
        # The time that the command has waited counts against the first page.
        seconds = max(self._deadline - monotonic(), self._timeout / 4)
        return Pages(Reader(self._session.cluster, (self._name,)), start, seconds, may_lag)

    async def _decision(self, decide: _Decide[S, T], basis: _Basis[S], permit: Permit) -> Decided[S] | None:
        if self._fold.refuses(basis.kept):
            self._declined = None
            self._raised = erased_error((self._name,), "give the aggregate `if_erased`, the state of such a stream")
            return None
        if self._declined and self._declined.state is basis.state and basis.batch is None:
            return None
        self._count_attempt()
        state = self._fold.copy(basis.state)
        self._declined, self._raised = None if self._fold.is_in_place else basis, None
        try:
            with permit.deciding():
                append = checked(await decide(state))
            if append is None:
                return None
            encoded = self._encode(append)
            after = self._fold.after(basis.state, self._name, encoded)
        except Exception as error:
            self._raised = error
            return None
        self._declined = None
        hides_state = self._fold.is_in_place or encoded.key is not None
        is_shared = not (self._is_alone or hides_state or append.conditions)
        # The mark may have caused a refusal.
        return Decided(encoded, append.conditions, after, is_shared, hides_state, names_mark=not self._is_alone)

    def _encode(self, append: Append[T]) -> Encoded:
        placed = as_decision(append, (self._name,))
        if self._key:
            self._key.stamp(placed)
        return encode(self._session.codec, placed)

    def _count_attempt(self) -> None:
        """A long load does not use up the time for conflicts. However slow the function is, it gets a second try."""
        self._attempts += 1
        if self._attempts == 1:
            self._deadline = monotonic() + self._timeout
        elif self._attempts > 2 and monotonic() > self._deadline:
            raise self._conflict or ConflictError(f"{self._name!r} has changed under each decision")

    # All that follows runs on the event loop.

    async def _begin(self, permit: Permit) -> _Basis[S] | Page | None:
        """Returns the basis of a decision, or the events that the kept state lacks, or `None` for a read."""
        if self._attempts == 0:
            self._cache = self._session.caches.setdefault(self._fold, StateCache(self._session.writer.write))
            self._stream = self._cache.of(self._name)
        stream = self._stream
        # The holder may be loading a long stream, which all who pass it would load too.
        await permit.wait_up_to(self._timeout / 2)
        if stream.last and not self._is_usable():
            with suppress(TimeoutError):
                async with asyncio.timeout(_DRAIN_SECONDS):
                    await stream.last.settled.wait()
        if not (is_usable := self._is_usable()):
            # Writers that collide twice in a row must get out of step. Commands called in one go share the read.
            pause = 0.001 * 2 ** min(stream.conflicts - 1, 8) if self._conflict and stream.conflicts > 1 else 0
            await asyncio.sleep(random.uniform(0, min(pause, 0.2)))
        kept, batch = stream.kept, stream.last
        self._load.progress = kept
        if self._fold.is_in_place:
            stream.reset(None)
        if not (kept and is_usable):
            return None
        return kept.unfolded or _Basis(kept, batch.last.after if batch else kept.state, batch)

    def _put_back(self) -> None:
        progress, self._load.progress = self._load.progress, None
        if progress and not self._gives_state_away:
            self._stream.offer(progress)

    def _is_usable(self) -> bool:
        """Returns whether the command can decide without a read."""
        kept, last = self._stream.kept, self._stream.last
        if kept is None or (last and last.last.hides_state):
            return False
        if kept.freshness.confirmed_at > self._called_at:
            return True
        if self._needs_confirmed or (self._cache.doubt and not last):
            return False
        return bool(kept.freshness.mark) and kept.freshness.mark == self._session.cluster.erasure_mark

    async def _keep(self, old: KeptState[S] | None, new: KeptState[S]) -> None:
        if old:
            was_needed = self._load.found > len(old.unfolded.values if old.unfolded else ())
            self._cache.doubt = _READS_IN_DOUBT if was_needed else max(0, self._cache.doubt - 1)
        if not self._fold.is_in_place:
            self._stream.reset(new)
            self._load.progress = None

    async def _is_confirmed(self, basis: _Basis[S], permit: Permit) -> bool:
        is_confirmed = basis.kept.freshness.confirmed_at > self._called_at
        self._needs_confirmed = True
        self._gives_state_away &= is_confirmed
        self._put_back()
        permit.leave()
        if basis.batch:
            await basis.batch.settled.wait()
        return basis.batch.confirmed_at > self._called_at if basis.batch else is_confirmed

    async def _write(self, basis: _Basis[S], decided: Decided[S], permit: Permit) -> Position | None:
        """Returns `None` if the command must decide again."""
        if self._fold.is_in_place:
            self._load.progress = None
            self._stream.reset(basis.kept)
        # An immutable state may be the same object before and after an erasure.
        if not (kept := self._stream.kept) or not self._stream.is_at(basis.state) or self._fold.refuses(kept):
            return None
        if kept.freshness.confirmed_at < self._called_at and not (kept.freshness.mark and decided.names_mark):
            # Without a guard, the append would not notice an erasure.
            self._needs_confirmed = True
            return None
        batch, offset = self._stream.add(decided, self._called_at)
        if self._gives_state_away:
            self._stream.reset(None)
        permit.leave()
        try:
            await batch.settled.wait()
        except asyncio.CancelledError:
            self._stream.withdraw(batch)
            raise
        if not isinstance(batch.outcome, BaseException):
            return batch.outcome and further(batch.outcome, offset)
        # Commands share the error, whose traceback would grow with each raise.
        error = copy.copy(batch.outcome)
        is_outdated = self._is_outdated(error, decided)
        self._needs_confirmed = not (is_outdated and isinstance(error, ConflictError)) or self._is_alone
        if self._key:
            self._key.check_refusal(error)
        if is_outdated:
            self._conflict = error
        elif isinstance(error, UNANSWERED) or self._is_alone:
            raise error
        else:
            # Another command's values, or a decision on an outdated state, may be the cause of the refusal.
            self._is_alone = True
        return None

    def _is_outdated(self, error: BaseException, decided: Decided[S]) -> bool:
        if isinstance(error, ConflictError):
            return any(conflict.name == self._name for conflict in error.conflicts)
        # If a position is refused again after a read, it is that of the command's own condition.
        return isinstance(error, LogGoneError | OtherLogError) and not (decided.conditions and self._conflict)
