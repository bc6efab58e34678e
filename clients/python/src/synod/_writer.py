"""Takes appends from any thread, bounds their memory, and hands their outcomes back."""

import asyncio
import copy
import math
import threading
from collections.abc import Callable, Coroutine
from time import monotonic
from typing import Any

from ._append import Encoded, append_json
from ._cluster import ClosedError, Cluster, cancel, logger
from ._errors import ConflictError, HostError, SynodError, UnavailableError, UnknownOutcomeError, placed
from ._outbox import Outbox, Ticket, final_error
from ._pipeline import Pipeline
from ._position import Position, instance_of

_APPENDS_MAX = 16_384
_CHARS_MAX = 16 << 20
_POSTS_MAX = 32
_POST_HEDGE_SECONDS = 1.0
_UNSEEN_FAILURES_MAX = 1_024


class Writer:
    """The coroutines run on the given loop. The other public methods are for any thread."""

    def __init__(self, cluster: Cluster, loop: asyncio.AbstractEventLoop) -> None:
        self._cluster = cluster
        self._loop = loop
        self._outbox = Outbox(self._settle)
        self._pipeline = Pipeline(cluster, self._outbox)
        self._pipeline_task: asyncio.Task[None] | None = None
        self._posts: set[asyncio.Task[None]] = set()
        self._post_turns = asyncio.Semaphore(_POSTS_MAX)
        self._room_turn = asyncio.Lock()
        self._settled = asyncio.Event()
        # This guards the fields below, and tells threads of outcomes.
        self._changed = threading.Condition()
        self._open: dict[Ticket, bool] = {}
        """The appends without an outcome, each with whether `flush` reports its failure."""
        self._chars = 0
        self._unseen: dict[Ticket, None] = {}
        self._is_wake_due = False
        self.is_closing = False

    def _offer(self, append: Encoded, *, is_awaited: bool) -> Ticket | None:
        """Takes an append, or returns `None` if there is no room."""
        with self._changed:
            if self.is_closing:
                raise ClosedError
            if not self._has_room():
                return None
            ticket = Ticket(append, monotonic() + self._cluster.timeout)
            self._open[ticket] = not is_awaited
            self._chars += len(append.values) + len(append.rest)
            if append.key is not None:
                self._loop.call_soon_threadsafe(self._start_post, ticket, append.key)
                return ticket
            self._outbox.waiting.append(ticket)
            if not self._is_wake_due:
                self._is_wake_due = True
                self._loop.call_soon_threadsafe(self._wake)
            return ticket

    def _has_room(self) -> bool:
        return len(self._open) < _APPENDS_MAX and self._chars < _CHARS_MAX

    def put_blocking(self, append: Encoded, *, is_awaited: bool) -> Ticket:
        while (ticket := self._offer(append, is_awaited=is_awaited)) is None:
            self._block_until(self._has_room)
        return ticket

    async def put(self, append: Encoded, *, is_awaited: bool) -> Ticket:
        # Tasks that wait for room keep their order, and no later task overtakes them.
        async with self._room_turn:
            while (ticket := self._offer(append, is_awaited=is_awaited)) is None:
                await self._next_outcomes()
            return ticket

    def _block_until(self, holds: Callable[[], bool]) -> None:
        with self._changed:
            self._changed.wait_for(holds)

    async def _next_outcomes(self) -> None:
        self._settled.clear()
        await self._settled.wait()

    async def outcome(self, ticket: Ticket) -> Position:
        if ticket.outcome is None:
            ticket.settled = ticket.settled or asyncio.Event()
            await ticket.settled.wait()
        return self._result(ticket)

    def outcome_blocking(self, ticket: Ticket) -> Position:
        self._block_until(lambda: ticket not in self._open)
        return self._result(ticket)

    def _result(self, ticket: Ticket) -> Position:
        if isinstance(ticket.outcome, Position):
            return ticket.outcome
        assert ticket.outcome is not None
        with self._changed:
            self._unseen.pop(ticket, None)
        # Tickets share an error, whose traceback would grow with each raise.
        raise copy.copy(ticket.outcome)

    async def flush(self) -> None:
        """Waits for the outcomes of all earlier appends, and raises the first failure that nobody has seen."""
        with self._changed:
            earlier = list(self._open)
        for ticket in earlier:
            while ticket.outcome is None:
                await self._next_outcomes()
        with self._changed:
            failed, self._unseen = self._unseen, {}
        for ticket in failed:
            self._result(ticket)

    def refuse_more(self) -> None:
        with self._changed:
            self.is_closing = True

    async def close(self) -> None:
        """Gives up what has no outcome yet."""
        self.refuse_more()
        # Appends that were offered a moment ago get their tasks first.
        await asyncio.sleep(0)
        await cancel([*self._posts, *filter(None, [self._pipeline_task])])
        self._outbox.give_up(math.inf, UnavailableError("the log was closed"))
        self._fail(list(self._open), UnknownOutcomeError("the log was closed before the append had an outcome"))

    def _wake(self) -> None:
        with self._changed:
            self._is_wake_due = False
        if self._pipeline_task is None:
            self._pipeline_task = self._start(self._run_pipeline())
        self._pipeline.wake()

    def _start(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        task = self._loop.create_task(work)
        task.add_done_callback(self._report_if_abandoned)
        return task

    def _report_if_abandoned(self, task: asyncio.Task[None]) -> None:
        # Apart from `close`, only the end of the event loop cancels these tasks.
        if task.cancelled() and not self.is_closing:
            self.refuse_more()
            if self._open:
                logger.error("The log was not closed, and %d appends are left without an outcome", len(self._open))

    async def _run_pipeline(self) -> None:
        while True:
            try:
                await self._pipeline.run()
            except Exception as error:
                # An answer that is not Synod's must not leave callers waiting for ever.
                logger.exception("Appends have failed unexpectedly")
                self._outbox.give_up(math.inf, UnavailableError(f"an answer was not understood: {error!r}"))

    def _settle(self, tickets: list[Ticket]) -> None:
        # Tickets that are settled together share their instance or their error.
        outcome = tickets[-1].outcome if tickets else None
        for seen in [one.actual for one in outcome.conflicts] if isinstance(outcome, ConflictError) else [outcome]:
            if isinstance(seen, Position):
                self._cluster.mark.raise_to(seen.log, instance_of(seen))
        with self._changed:
            for ticket in tickets:
                self._chars -= len(ticket.append.values) + len(ticket.append.rest)
                is_reported = self._open.pop(ticket) and isinstance(ticket.outcome, SynodError)
                if is_reported and len(self._unseen) < _UNSEEN_FAILURES_MAX:
                    self._unseen[ticket] = None
                if ticket.settled:
                    ticket.settled.set()
            self._changed.notify_all()
        self._settled.set()

    def _fail(self, tickets: list[Ticket], error: SynodError) -> None:
        for ticket in tickets:
            ticket.outcome = error
        self._settle(tickets)

    def _start_post(self, ticket: Ticket, key: str) -> None:
        task = self._start(self._post(ticket, key))
        self._posts.add(task)
        task.add_done_callback(self._posts.discard)

    async def _post(self, ticket: Ticket, key: str) -> None:
        """Writes an append under the caller's own key, for which a frame of `/ws/submit` has no place."""
        body = append_json(ticket.append.values, ticket.append.rest)
        open_attempts = 0

        async def attempt(host: str) -> Position:
            nonlocal open_attempts
            open_attempts += 1
            try:
                place = await self._cluster.post(host, "/api/appends", body, key)
            except (HostError, SynodError) as error:
                open_attempts -= isinstance(error, SynodError) or error.is_refusal
                raise
            return Position(*placed(place))

        try:
            async with self._post_turns:
                seconds = ticket.deadline - monotonic()
                ticket.outcome = await self._cluster.ask(
                    "appends", attempt, seconds=seconds, hedge_seconds=_POST_HEDGE_SECONDS
                )
        except SynodError as error:
            ticket.outcome = final_error(error, open_attempts > 0)
        except Exception as error:
            ticket.outcome = final_error(
                UnavailableError(f"an answer was not understood: {error!r}"), open_attempts > 0
            )
        self._settle([ticket])
