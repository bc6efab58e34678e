"""Keeps appends until they have an outcome, and decides what is sent, sent again, or given up. It does no I/O."""

import asyncio
import json
import math
from collections import deque
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from ._append import VALUES_MAX, Encoded, append_json
from ._errors import (
    FORBIDDEN,
    HostError,
    NotSubmittedError,
    SynodError,
    UnavailableError,
    UnknownOutcomeError,
    error_of,
    placed,
)
from ._position import Position

_BATCH_CHARS_MAX = 256 << 10
# Appends that are under way together share the rounds of the cluster, as the values of a batch do.
_IN_FLIGHT_MAX = 1000
# These problems rule out every attempt of an append, and not only the attempt that they answer.
_VERDICTS = {"conflict", "other-log", "key-of-another-value"}


@dataclass(slots=True, eq=False)
class Ticket:
    """One call's append, and later its outcome."""

    append: Encoded
    is_submitted: bool
    """Whether the call returns before the outcome, so that `flush` has to report a failure."""
    deadline: float = math.inf
    is_awaited: bool = False
    """Whether a caller waits for the outcome, or has got it."""
    may_be_written: bool = False
    """Whether a batch has carried the append, so that `recover` must not put it into another."""
    outcome: Position | SynodError | None = None
    settled: asyncio.Event | None = None
    """Made by the first task that waits for the outcome."""
    batch_tickets_max: int = VALUES_MAX
    """Bounds a batch that begins with this ticket."""


@dataclass(slots=True, eq=False)
class _Batch:
    """Tickets that go into the log as one append. Its number is its idempotency key, so its content never changes."""

    tickets: list[Ticket]
    open_attempts: int = 0
    """How often the batch was sent without being refused."""


def final_error(error: SynodError, may_be_written: bool) -> SynodError:
    """Returns what the caller is told when an error ends the attempts of an append."""
    if may_be_written and error.problem not in _VERDICTS:
        return UnknownOutcomeError(f"the append may be in the log, or may still get there: {error}")
    if isinstance(error, UnavailableError):
        return NotSubmittedError(f"the append is certainly not written: {error}")
    return error


class Outbox:
    """The appends of `/ws/submit`, in the order of their calls.

    Neighbours without conditions and keys share a batch, because each key costs the learners an entry in their index.
    Only one such batch is under way, while the next one fills. A service may refuse a frame and take the following
    one, so a second batch could overtake the first.
    """

    def __init__(self, settle: Callable[[list[Ticket]], None]) -> None:
        self.waiting: deque[Ticket] = deque()
        self.in_flight: set[int] = set()
        self._settle = settle
        self._batches: dict[int, _Batch] = {}
        self._number = 0
        self._chars_max = _BATCH_CHARS_MAX
        self._window = 1

    def deadline(self) -> float | None:
        """Returns when the oldest append is given up, or `None` if there is no append."""
        for batch in self._batches.values():
            return batch.tickets[0].deadline
        return self.waiting[0].deadline if self.waiting else None

    def on_connected(self) -> None:
        """Starts over with the oldest batch. The others wait until it shows that the host gets values decided."""
        self.in_flight.clear()
        self._window = 1

    def recover(self, tickets: list[Ticket]) -> None:
        """Takes all open tickets, and queues those again that a call had in its hands when it was halted."""
        queued = set(self.waiting)
        batched = {ticket for batch in self._batches.values() for ticket in batch.tickets}
        self.waiting = deque(
            one for one in tickets if one in queued or not (one in batched or one.may_be_written or one.outcome)
        )

    def next_frame(self) -> str | None:
        """Returns the frame to send now, if there is one."""
        if len(self.in_flight) >= self._window:
            return None
        if len(self._batches) == len(self.in_flight):
            if not self.waiting or (self.waiting[0].append.is_plain and self._has_plain_batch()):
                return None
            self._number += 1
            self._batches[self._number] = _Batch(self._gather())
            number = self._number
        else:
            number = next(number for number in self._batches if number not in self.in_flight)
        batch = self._batches[number]
        for ticket in batch.tickets:
            ticket.may_be_written = True
        batch.open_attempts += 1
        self.in_flight.add(number)
        values = ",".join([ticket.append.values for ticket in batch.tickets])
        first = batch.tickets[0].append
        key = "" if first.key is None else f'"key":{json.dumps(first.key)},'
        return f'{{"number":{number},{key}"append":{append_json(values, first.rest)}}}'

    def _has_plain_batch(self) -> bool:
        return any(batch.tickets[0].append.is_plain for batch in self._batches.values())

    def _gather(self) -> list[Ticket]:
        tickets = [self.waiting.popleft()]
        first = tickets[0].append
        count, chars = first.count, len(first.values)
        while self.waiting and first.is_plain and len(tickets) < tickets[0].batch_tickets_max:
            append = self.waiting[0].append
            count += append.count
            chars += len(append.values)
            if not append.is_plain or count > VALUES_MAX or chars > self._chars_max:
                break
            tickets.append(self.waiting.popleft())
        return tickets

    def on_outcomes(self, outcomes: list[Mapping[str, Any]]) -> None:
        """Takes a frame of outcomes. Raises `HostError` if a batch has to be sent again."""
        trouble = None
        for outcome in outcomes:
            for offset in range(outcome["count"]):
                number = outcome["number"] + offset
                if number not in self.in_flight:
                    continue
                if "problem" in outcome:
                    trouble = self._on_problem(number, error_of(outcome["problem"], outcome)) or trouble
                    continue
                try:
                    self._on_written(number, *placed(outcome, offset))
                except HostError as error:
                    trouble = error
        if trouble:
            raise trouble

    def on_frame_refused(self, error: SynodError | HostError) -> None:
        """Takes the reason for which a service has closed the connection after it answered all earlier frames."""
        if self.in_flight:
            self._on_problem(min(self.in_flight), error)

    def _on_written(self, number: int, log: str, instance: int, index: int) -> None:
        self._window = _IN_FLIGHT_MAX
        tickets = self._batches[number].tickets
        for ticket in tickets:
            ticket.outcome = Position(log, instance, index)
            index += ticket.append.count
        self._settle(self._remove(number).tickets)

    def _on_problem(self, number: int, error: SynodError | HostError) -> HostError | None:
        batch = self._batches[number]
        if isinstance(error, HostError):
            batch.open_attempts -= error.is_refusal
            return error
        batch.open_attempts -= 1
        self._remove(number)
        may_be_split = len(batch.tickets) > 1 and batch.open_attempts == 0
        if error.problem == FORBIDDEN and may_be_split:
            # One forbidden append must not fail its neighbours.
            for ticket in batch.tickets:
                ticket.batch_tickets_max = len(batch.tickets) // 2
            self.waiting.extendleft(reversed(batch.tickets))
        elif error.problem == "too-large" and may_be_split:
            # The cluster's limit on a value is below the size of a batch.
            self._chars_max = min(self._chars_max, sum(len(ticket.append.values) for ticket in batch.tickets) // 2)
            self.waiting.extendleft(reversed(batch.tickets))
        else:
            self._fail(batch.tickets, final_error(error, batch.open_attempts > 0))
        return None

    def give_up(self, until: float, error: SynodError) -> None:
        """Ends the appends whose deadline is `until` or earlier."""
        for number, batch in list(self._batches.items()):
            if batch.tickets[0].deadline <= until:
                self._fail(self._remove(number).tickets, final_error(error, batch.open_attempts > 0))
        unsent = []
        while self.waiting and self.waiting[0].deadline <= until:
            unsent.append(self.waiting.popleft())
        if unsent:
            self._fail(unsent, final_error(error, may_be_written=False))

    def _remove(self, number: int) -> _Batch:
        self.in_flight.discard(number)
        return self._batches.pop(number)

    def _fail(self, tickets: list[Ticket], error: SynodError) -> None:
        for ticket in tickets:
            ticket.outcome = error
        self._settle(tickets)
