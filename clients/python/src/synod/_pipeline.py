"""Carries the outbox's frames over `/ws/submit`, and goes to another host when one fails or falls silent."""

import asyncio
import json
import math
import secrets

from websockets import CloseCode
from websockets.asyncio.client import ClientConnection
from websockets.exceptions import ConnectionClosed

from ._cluster import Cluster, cancel, logger
from ._errors import HostError, SynodError, UnavailableError, error_of
from ._outbox import Outbox

_TICK_SECONDS = 0.1
_SILENT_TICKS_MIN = 10
_SILENT_TICKS_MAX = 80


class Pipeline:
    """One connection at a time. All connections use the same keys, so a batch is written once."""

    def __init__(self, cluster: Cluster, outbox: Outbox) -> None:
        self._cluster = cluster
        self._clock = cluster.clock
        self._outbox = outbox
        self._path = f"/ws/submit?keys={secrets.token_hex(16)}"
        self._may_send = asyncio.Event()
        self._has_work = asyncio.Event()
        self._silent_ticks = 0
        self._failures = 0
        """How many connections have failed since the last outcome."""
        self._troubles: dict[str, None] = {}
        """Why they have failed, each reason once."""

    def wake(self) -> None:
        """Says that the outbox has new appends."""
        self._may_send.set()
        self._has_work.set()

    def take_over(self) -> None:
        """Lets another event loop call `run`, with the same keys."""
        self._may_send = asyncio.Event()
        self._has_work = asyncio.Event()

    async def run(self) -> None:
        while True:
            seconds = await self._await_work() - self._clock.now()
            try:
                host, socket = await self._cluster.ask(
                    "appends", self._open, seconds=seconds, discard=lambda link: link[1].transport.abort()
                )
            except SynodError as error:
                # An error before the deadline is one that waiting does not cure, such as a wrong token.
                is_late = (self._outbox.deadline() or 0) <= self._clock.now()
                if is_late and self._troubles:
                    error = UnavailableError(f"{error}; before that, {'; '.join(self._troubles)}")
                self._outbox.give_up(self._clock.now() if is_late else math.inf, error)
                continue
            try:
                await self._serve(socket)
            except (HostError, SynodError) as error:
                self._troubles[f"{host}: {error}"] = None
                logger.info("Appends leave %s: %s", host, error)
                self._cluster.demote("appends", host)
            else:
                continue
            finally:
                socket.transport.abort()
            await self._clock.sleep(min(0.05 * self._failures, 0.5))
            self._failures += 1
            self._outbox.give_up(self._clock.now(), UnavailableError(f"the time is up ({'; '.join(self._troubles)})"))

    async def _await_work(self) -> float:
        while (deadline := self._outbox.deadline()) is None:
            self._has_work.clear()
            await self._has_work.wait()
        return deadline

    async def _open(self, host: str) -> tuple[str, ClientConnection]:
        return host, await self._cluster.open(host, self._path)

    async def _serve(self, socket: ClientConnection) -> None:
        self._outbox.on_connected()
        self._silent_ticks = 0
        parts = [self._send(socket), self._receive(socket), self._watch()]
        tasks = [asyncio.create_task(part) for part in parts]
        try:
            done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            done.pop().result()
        finally:
            await cancel(tasks)

    async def _send(self, socket: ClientConnection) -> None:
        while True:
            self._may_send.clear()
            while (frame := self._outbox.next_frame()) is not None:
                try:
                    await socket.send(frame)
                except ConnectionClosed:
                    # The receiver ends the connection, after it has taken the outcomes that have come.
                    break
            await self._may_send.wait()

    async def _receive(self, socket: ClientConnection) -> None:
        while True:
            try:
                outcomes = json.loads(await socket.recv())["outcomes"]
            except ConnectionClosed as closed:
                if closed.rcvd and closed.rcvd.code in (CloseCode.INVALID_DATA, CloseCode.MESSAGE_TOO_BIG):
                    problem = "too-large" if closed.rcvd.code == CloseCode.MESSAGE_TOO_BIG else "bad-request"
                    self._outbox.on_frame_refused(error_of(problem, {"detail": closed.rcvd.reason}))
                    return
                raise HostError(f"the connection has ended: {closed}") from None
            self._silent_ticks = 0
            self._outbox.on_outcomes(outcomes)
            self._failures = 0
            self._troubles.clear()
            self._may_send.set()

    async def _watch(self) -> None:
        # Ticks are counted, and not seconds, so that a blocked event loop does not look like a silent host.
        # The timeout grows after every second failure, so that a cluster that is merely slow gets its time. It grows
        # after the first, because a next host of 0.7.0 may itself wait a second for the silent one.
        while True:
            await self._await_work()
            await asyncio.sleep(_TICK_SECONDS)
            self._silent_ticks = self._silent_ticks + 1 if self._outbox.in_flight else 0
            if self._silent_ticks > min(_SILENT_TICKS_MIN << min((self._failures + 1) // 2, 8), _SILENT_TICKS_MAX):
                raise HostError(f"no outcome for {self._silent_ticks * _TICK_SECONDS:.0f} s")
            if (self._outbox.deadline() or math.inf) <= self._clock.now():
                raise HostError("no outcome in time")
