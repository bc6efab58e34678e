"""The kept states of an aggregate, and the appends that rest on them (rule T19). Only the event loop changes them."""

import asyncio
import json
from collections import OrderedDict
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from typing import Generic, TypeAlias, TypeVar

from ._append import VALUES_MAX, Encoded, conditions_json
from ._clock import tick
from ._errors import ConflictError, LogGoneError, OtherLogError, UnknownOutcomeError
from ._history import Freshness, Page, as_read
from ._position import Position, further
from ._used_keys import UsedKeys

S = TypeVar("S")
_Write: TypeAlias = Callable[[Encoded], Awaitable[Position]]

_SHARED_CHARS_MAX = 64 << 10
_STREAMS_MAX = 10_000


@dataclass(frozen=True, slots=True)
class KeptState(Generic[S]):
    """The state of a stream before a position. Nobody changes the state's object while the cache has it."""

    state: S
    next: Position
    freshness: Freshness
    has_erased: bool
    keys: UsedKeys
    unfolded: Page | None = None
    """The written events of the last command, which the next command folds in its caller's thread."""

    def stale(self) -> "KeptState[S]":
        """Returns the state as one that needs a read before the next decision."""
        return replace(self, freshness=replace(self.freshness, mark=None, confirmed_at=0))


@dataclass(frozen=True, slots=True)
class Decided(Generic[S]):
    """A command's append, its own conditions, and the state after it."""

    append: Encoded
    conditions: tuple[tuple[str, Position], ...]
    after: S
    is_shared: bool
    hides_state: bool
    """Whether the next decision needs its positions, for a fold in place or for a key."""
    names_mark: bool


class Batch(Generic[S]):
    """The decisions that share an append."""

    def __init__(self, first: Decided[S]) -> None:
        self.last = first
        self.values: list[str] = []
        self.count = 0
        self.chars = 0
        self.called_at = 0
        """The tick at which the latest of its commands was called."""
        self.confirmed_at = 0
        """The tick up to which its success has confirmed the states of its decisions."""
        self.sent_at = 0
        """The tick at which it was sent, or 0."""
        self.task: asyncio.Task[Position] | None = None
        self.settled = asyncio.Event()
        self.outcome: Position | BaseException | None = None
        """It stays `None` if the batch is never sent, because what it rested on has failed."""

    def takes(self, more: Decided[S]) -> bool:
        has_room = self.count + more.append.count <= VALUES_MAX and self.chars + more.append.chars <= _SHARED_CHARS_MAX
        return has_room and self.last.is_shared and more.is_shared and not self.sent_at


class KeptStream(Generic[S]):
    """Only the first batch of a stream is under way. If it fails, the commands of all later batches decide again."""

    def __init__(self, name: str, write: _Write) -> None:
        self._name = name
        self._write = write
        self._batches: list[Batch[S]] = []
        self.kept: KeptState[S] | None = None
        self.conflicts = 0
        """How many appends in a row have had a conflict."""

    @property
    def last(self) -> Batch[S] | None:
        return self._batches[-1] if self._batches else None

    def is_at(self, state: S) -> bool:
        """Returns whether the next decision must rest on this state. A read that finds nothing keeps the object."""
        if batch := self.last:
            return not batch.last.hides_state and batch.last.after is state
        return self.kept is not None and not self.kept.unfolded and self.kept.state is state

    def reset(self, kept: KeptState[S] | None) -> None:
        self.kept = kept
        self._drop_from(0)

    def offer(self, progress: KeptState[S]) -> None:
        """Takes a state that the next read can continue, unless the kept one is at least as useful."""
        old = self.kept
        is_alike = old and old.freshness.holds_at(progress.freshness) and old.next.log == progress.next.log
        if not (old and is_alike and old.next >= progress.next):
            self.reset(progress)

    def add(self, decided: Decided[S], called_at: int) -> tuple[Batch[S], int]:
        """Takes a decision on the present state. Returns its batch, and how many values precede it there."""
        if not (self.last and self.last.takes(decided)):
            self._batches.append(Batch(decided))
        batch = self._batches[-1]
        batch.last, batch.called_at = decided, max(batch.called_at, called_at)
        batch.values.append(decided.append.values)
        batch.count += decided.append.count
        batch.chars += decided.append.chars
        self._send_first()
        return batch, batch.count - decided.append.count

    def withdraw(self, batch: Batch[S]) -> None:
        """Drops a batch unless it is sent. Its other commands then decide again."""
        if not batch.sent_at and batch in self._batches:
            self._drop_from(self._batches.index(batch))

    def _drop_from(self, index: int) -> None:
        """A batch that is under way still gets its outcome, but no later one rests on it."""
        for batch in self._batches[index:]:
            if not batch.sent_at:
                batch.settled.set()
        del self._batches[index:]

    def _send_first(self) -> None:
        if self.kept and self._batches and not (batch := self._batches[0]).sent_at:
            batch.sent_at = tick()
            # The append has a task of its own, so that no caller's cancellation reaches the other commands.
            batch.task = asyncio.create_task(self._send(batch, self.kept.next, self.kept.freshness))
            batch.task.add_done_callback(lambda task: self._settle(batch, task))

    async def _send(self, batch: Batch[S], since: Position, fresh: Freshness) -> Position:
        rest = conditions_json(((self._name, since), *batch.last.conditions), None)
        rest += fresh.mark_json(batch.called_at) if batch.last.names_mark else ""
        at = await self._write(Encoded(",".join(batch.values), batch.count, rest, batch.last.append.key))
        # An append without a guard says nothing about erasures.
        batch.confirmed_at = batch.sent_at if fresh.confirmed_at < batch.called_at else fresh.confirmed_at
        return at

    def _settle(self, batch: Batch[S], task: asyncio.Task[Position]) -> None:
        if task.cancelled():
            batch.outcome = UnknownOutcomeError("the append may be in the log, but its task was cancelled")
        else:
            batch.outcome = task.exception() or task.result()
        batch.settled.set()
        at = batch.outcome
        self.conflicts = self.conflicts + 1 if isinstance(at, ConflictError | LogGoneError | OtherLogError) else 0
        if self.kept is None or batch not in self._batches:
            return
        # Only an append that could name the mark lets the next command decide without a read.
        if not (isinstance(at, Position) and at.log == self.kept.next.log and batch.last.names_mark):
            self.reset(self.kept.stale())
            return
        end, fresh = further(at, batch.count), replace(self.kept.freshness, confirmed_at=batch.confirmed_at)
        if batch.last.hides_state:
            values = [as_read(raw, further(at, n)) for n, raw in enumerate(json.loads(f"[{batch.values[0]}]"))]
            own = Page([raw for raw in values if self._name in raw["streams"]], end, 0, True, False, fresh)
            self.kept = replace(self.kept, freshness=fresh, unfolded=own)
        else:
            self.kept = replace(self.kept, state=batch.last.after, next=end, freshness=fresh)
        del self._batches[0]
        self._send_first()


class StateCache(Generic[S]):
    """The streams that an aggregate has used last."""

    def __init__(self, write: _Write) -> None:
        self._write = write
        self._streams: OrderedDict[str, KeptStream[S]] = OrderedDict()
        self.doubt = 0
        """How many commands read first, which is quicker where other clients write the same streams."""

    def of(self, name: str) -> KeptStream[S]:
        """Two states of one stream only cost conflicts, so a stream may be dropped while commands use it."""
        stream = self._streams.setdefault(name, KeptStream(name, self._write))
        self._streams.move_to_end(name)
        if len(self._streams) > _STREAMS_MAX:
            self._streams.popitem(last=False)
        return stream
