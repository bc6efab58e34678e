"""Takes appends from any thread, bounds their memory, and hands their outcomes back."""

import asyncio
import copy
import math
from collections import deque
from contextlib import suppress
from time import monotonic

from ._append import Encoded
from ._cluster import ClosedError, Cluster, cancel, logger
from ._errors import ConflictError, InvalidRequestError, SynodError, UnavailableError, UnknownOutcomeError
from ._outbox import Outbox, Ticket
from ._pipeline import Pipeline
from ._position import Position

_APPENDS_MAX = 16_384
_CHARS_MAX = 16 << 20
_UNSEEN_FAILURES_MAX = 1_024
_RESUME_SECONDS = 0.02
"""Lets a loop that shuts down close its generators, before a new connection begins others."""
_YIELD_SECONDS = 0.01
_YIELD_STEPS = 8
"""So many rounds of the event loop take an outcome in, and send the next batch."""


class Writer:
    """`offer`, `result` and `report_abandoned` are for any thread. All else runs on the given loop.

    Callers take no lock, and hand an append over in one atomic step. A signal handler may interrupt them anywhere, and
    then raise, or wait for the loop.
    """

    def __init__(self, cluster: Cluster, loop: asyncio.AbstractEventLoop) -> None:
        self._cluster = cluster
        self._loop = loop
        self._outbox = Outbox(self._settle)
        self._pipeline = Pipeline(cluster, self._outbox)
        self._pipeline_task: asyncio.Task[None] | None = None
        self._room_turn = asyncio.Lock()
        self._settled = asyncio.Event()
        self._offered: deque[Ticket] = deque()
        # If an interruption or a race leaves these two sums wrong, the next `_take_offered` corrects them.
        self._offered_count = 0
        self._offered_chars = 0
        self._open: dict[Ticket, None] = {}
        """The appends that the loop has taken, and that have no outcome."""
        self._chars = 0
        self._unseen: dict[Ticket, None] = {}
        self._is_wake_due = False
        self._yielded_at = -math.inf
        self.is_closing = False
        self._is_closed = False

    def offer(self, append: Encoded) -> Ticket | None:
        """Submits an append without waiting for the loop, or returns `None` if there is no room."""
        if self.is_closing:
            raise ClosedError
        if not self._has_room():
            return None
        ticket, chars = Ticket(append, is_submitted=True), append.chars
        try:
            self._offered.append(ticket)
            self._offered_count += 1
            self._offered_chars += chars
            if not self._is_wake_due:
                self._wake()
        except BaseException:
            self._wake()
            raise
        if self.is_closing:
            # If the ticket is gone, the loop has taken it in time.
            with suppress(ValueError):
                self._offered.remove(ticket)
                raise ClosedError
        return ticket

    def _wake(self) -> None:
        self._is_wake_due = True
        # The loop is closed only after the writer, which `offer` notices.
        with suppress(RuntimeError):
            self._loop.call_soon_threadsafe(self._catch_up)

    def _catch_up(self) -> None:
        self._is_wake_due = False
        if not self.is_closing:
            self._take_offered()

    def _take_offered(self) -> None:
        count, chars = self._offered_count, self._offered_chars
        while self._offered:
            try:
                ticket = self._offered.popleft()
            except IndexError:
                break
            self._take(ticket)
        self._offered_count -= count
        self._offered_chars -= chars

    def _take(self, ticket: Ticket) -> Ticket:
        ticket.deadline = self._cluster.clock.now() + self._cluster.timeout
        self._open[ticket] = None
        self._chars += ticket.append.chars
        self._outbox.waiting.append(ticket)
        if self._pipeline_task is None:
            self._start_pipeline()
        self._pipeline.wake()
        return ticket

    def _has_room(self) -> bool:
        return self._offered_count + len(self._open) < _APPENDS_MAX and self._offered_chars + self._chars < _CHARS_MAX

    async def _put(self, ticket: Ticket) -> Ticket:
        # Tasks that wait for room keep their order, and no later task overtakes them.
        async with self._room_turn:
            while not self.is_closing:
                self._take_offered()
                if self._has_room() or not self._open:
                    return self._take(ticket)
                await self._next_outcomes()
            raise ClosedError

    async def submit(self, append: Encoded) -> Ticket:
        ticket = await self._put(Ticket(append, is_submitted=True))
        if monotonic() - self._yielded_at > _YIELD_SECONDS:
            # A producer that awaits nothing else would keep the loop from sending.
            for _ in range(_YIELD_STEPS):
                await asyncio.sleep(0)
            self._yielded_at = monotonic()
        return ticket

    async def write(self, append: Encoded) -> Position:
        return await self.outcome(await self._put(Ticket(append, is_submitted=False)))

    async def write_last(self, append: Encoded) -> None:
        """Writes a consumer's last move, which is also taken while the log is being closed."""
        if self._is_closed:
            raise ClosedError
        await self.outcome(self._take(Ticket(append, is_submitted=False)))

    async def _next_outcomes(self) -> None:
        self._settled.clear()
        await self._settled.wait()

    async def outcome(self, ticket: Ticket) -> Position:
        if ticket.outcome is None:
            if asyncio.get_running_loop() is not self._loop:
                raise InvalidRequestError("the append is under way in another event loop; await its receipt there")
            self._catch_up()
            ticket.settled = ticket.settled or asyncio.Event()
            ticket.is_awaited = True
            try:
                await ticket.settled.wait()
            except asyncio.CancelledError:
                ticket.is_awaited = False
                raise
        return self.result(ticket)

    def result(self, ticket: Ticket) -> Position:
        if isinstance(ticket.outcome, Position):
            return ticket.outcome
        assert ticket.outcome is not None
        ticket.is_awaited = True
        self._unseen.pop(ticket, None)
        # Tickets share an error, whose traceback would grow with each raise.
        raise copy.copy(ticket.outcome)

    async def drain(self, *, only_submitted: bool = False) -> None:
        """Waits for the outcomes of all earlier appends."""
        self._catch_up()
        for ticket in [ticket for ticket in self._open if ticket.is_submitted or not only_submitted]:
            while ticket.outcome is None:
                await self._next_outcomes()

    async def flush(self) -> None:
        """Drains, and raises the first failure that nobody has seen."""
        await self.drain()
        for ticket in self._take_unseen():
            self.result(ticket)

    def _take_unseen(self) -> list[Ticket]:
        failed, self._unseen = self._unseen, {}
        return [ticket for ticket in failed.copy() if not ticket.is_awaited]

    @property
    def pending(self) -> int:
        """How many appends have no outcome. Another thread may count one twice while the loop takes it."""
        return max(len(self._offered), self._offered_count) + len(self._open)

    def report_abandoned(self) -> None:
        """Logs what no call is left to raise."""
        if failed := self._take_unseen():
            logger.error("At least %d submitted appends have failed, the first with %r", len(failed), failed[0].outcome)
        if count := sum(ticket.outcome is None for ticket in self._open.copy()) + len(self._offered):
            logger.error("The log was not closed, and %d appends are left without an outcome", count)

    def take_over(self) -> None:
        """Goes on in the running loop. The former loop is halted for good, at any line."""
        self._loop = asyncio.get_running_loop()
        self._settled = asyncio.Event()
        self._cluster.take_over()
        self._pipeline.take_over()
        self._outbox.recover(list(self._open))
        self._start_pipeline()
        for ticket in self._open:
            ticket.settled = None

    def refuse_more(self) -> None:
        if not self.is_closing:
            self.is_closing = True
            self._take_offered()

    async def close(self) -> None:
        """Gives up what has no outcome yet."""
        self.refuse_more()
        self._is_closed = True
        self._outbox.give_up(math.inf, UnavailableError("the log was closed"))
        self._fail(list(self._open), UnknownOutcomeError("the log was closed before the append had an outcome"))
        self.report_abandoned()
        await cancel([*filter(None, [self._pipeline_task])])

    def _start_pipeline(self) -> None:
        def resume() -> None:
            # A program that shuts down cancels all tasks, as `asyncio.run` does, and flushes the log only afterwards.
            self._pipeline_task = None
            if self._outbox.deadline() is not None:
                self._start_pipeline()

        self._pipeline_task = self._loop.create_task(self._run_pipeline())
        self._pipeline_task.add_done_callback(lambda _: self._loop.call_later(_RESUME_SECONDS, resume))

    async def _run_pipeline(self) -> None:
        while True:
            try:
                await self._pipeline.run()
            except Exception as error:
                # An answer that is not Synod's must not leave callers waiting for ever.
                logger.exception("Appends have failed unexpectedly")
                self._outbox.give_up(math.inf, UnavailableError(f"a response was not understood: {error!r}"))

    def _settle(self, tickets: list[Ticket]) -> None:
        # Tickets that are settled together share their instance or their error.
        outcome = tickets[-1].outcome if tickets else None
        for ticket in tickets:
            self._chars -= ticket.append.chars
            del self._open[ticket]
            if ticket.settled:
                ticket.settled.set()
        self._settled.set()
        if isinstance(outcome, SynodError):
            self._note_failure(tickets, outcome)

    def _note_failure(self, tickets: list[Ticket], error: SynodError) -> None:
        for ticket in tickets:
            if ticket.is_submitted and len(self._unseen) < _UNSEEN_FAILURES_MAX:
                self._unseen[ticket] = None
        # The next flush may be far off. A conflict is an answer that the holder of a receipt expects.
        is_expected = isinstance(error, ConflictError) and tickets[0].is_submitted
        if not is_expected and (count := sum(not one.is_awaited and one.append.count > 0 for one in tickets)):
            logger.warning("%d appends for which no call waits have failed: %r", count, error)

    def _fail(self, tickets: list[Ticket], error: SynodError) -> None:
        for ticket in tickets:
            ticket.outcome = error
        self._settle(tickets)
