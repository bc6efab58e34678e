"""What both APIs share: a connection, writes and reads.

The coroutines here, and those of followers and consumers, run in the caller's thread, because they call the caller's
functions and codec. They wait only through a `Bridge`. Under asyncio the bridge simply awaits. In the plain API it
blocks on an event loop in another thread, so there these coroutines finish without ever being suspended.
"""

import asyncio
import os
import threading
from collections.abc import Awaitable, Callable, Coroutine
from contextlib import AsyncExitStack, suppress
from typing import Any, Generic, Protocol, TypeVar
from weakref import WeakKeyDictionary

from ._append import Append, Encoded, check_name
from ._claim import Claim
from ._cluster import Cluster
from ._codec import Codec
from ._errors import InvalidRequestError, SynodError
from ._history import Entry, History, StreamPage, decode, decode_history
from ._kept import StateCache
from ._position import Position
from ._reader import Reader, Start, check_start
from ._update_queue import Queues
from ._writer import Writer

T = TypeVar("T")
R = TypeVar("R")

_INTERRUPTED_SECONDS = 2.0
"""How long submitted appends may hold up a caller after Ctrl-C or a cancellation."""


class Bridge(Protocol):
    """Connects the caller's thread to the event loop that does the I/O."""

    @property
    def loop(self) -> asyncio.AbstractEventLoop: ...

    async def run(self, work: Coroutine[Any, Any, R]) -> R:
        """Runs a coroutine on the event loop."""

    async def resolve(self, result: R | Awaitable[R]) -> R:
        """Takes what a function of the caller has returned."""

    def start(self, on_loop_end: Callable[[], Awaitable[None]]) -> None:
        """Begins to serve. `on_loop_end` runs if the loop's owner shuts it down before `stop`."""

    def stop(self) -> None:
        """Says, on the event loop, that the session is closed."""


class Session(Generic[T]):
    """The connections of a `Log` in one process and on one event loop."""

    def __init__(self, codec: Codec[T], cluster: Cluster, bridge: Bridge) -> None:
        self.codec = codec
        self.cluster = cluster
        self.bridge = bridge
        self.process = os.getpid()
        self.caller = threading.current_thread()
        """The thread of the last call. Under asyncio, that thread runs the event loop."""
        self.writer = Writer(cluster, bridge.loop)
        self.queues: Queues = {}
        self.caches: WeakKeyDictionary[object, StateCache[Any]] = WeakKeyDictionary()
        """The states of each aggregate, under its fold."""
        self.claims: set[Claim] = set()
        self.is_ending = False
        """Whether consumers have to stop."""
        self.on_closed: Callable[[Session[T]], None] = lambda _: None
        self._retiring: asyncio.Task[None] | None = None
        bridge.start(self._close_unattended)

    async def close(self, leaving: BaseException | None) -> None:
        """Runs on the event loop. `leaving` is the exception that ends the caller's `with` block."""
        self._refuse_more()
        try:
            if leaving is None or (isinstance(leaving, SystemExit) and leaving.code in (None, 0)):
                await self.writer.flush()
            elif isinstance(leaving, Exception):
                try:
                    await self.writer.flush()
                except SynodError as failure:
                    leaving.add_note(f"An append that was submitted earlier has failed too: {failure!r}")
            elif not isinstance(leaving, KeyboardInterrupt | asyncio.CancelledError):
                await self.writer.drain()
        finally:
            await self._end()

    def _refuse_more(self) -> None:
        self.is_ending = True
        self.writer.refuse_more()

    async def _end(self) -> None:
        async with AsyncExitStack() as last:
            last.callback(self.bridge.stop)
            last.callback(self.on_closed, self)
            last.push_async_callback(self.cluster.close)
            last.push_async_callback(self.writer.close)
            with suppress(TimeoutError):
                async with asyncio.timeout(_INTERRUPTED_SECONDS):
                    await self.writer.drain(only_submitted=True)
            await self._release()

    async def _release(self) -> None:
        await asyncio.gather(*[claim.release() for claim in self.claims])

    async def _close_unattended(self) -> None:
        # If the end of the loop cancels this wait, the bridge calls the method again.
        self._refuse_more()
        await self.writer.drain()
        await self._end()

    def retire(self) -> None:
        """Lets the session close by itself. It does not wait, so any thread and the garbage collector may call it."""

        def begin() -> None:
            if not self.writer.is_closing:
                self._retiring = asyncio.create_task(self._close_unattended())

        with suppress(RuntimeError):
            self.bridge.loop.call_soon_threadsafe(begin)

    async def wind_down(self, *, stops_consumers: bool) -> None:
        """Runs on the event loop, before the process ends."""
        self.is_ending |= stops_consumers
        await self.writer.drain()
        if stops_consumers:
            await self._release()

    async def write(self, append: Encoded) -> Position:
        return await self.bridge.run(self.writer.write(append))

    async def position(self) -> Position:
        return await self.bridge.run(Reader(self.cluster, ()).end())

    async def read_last(self, streams: tuple[str, ...], count: int) -> list[Entry[T]]:
        if not isinstance(count, int) or count < 1:
            raise InvalidRequestError(f"count is {count!r}; it must be a whole number, 1 or more")
        log, values = await self.bridge.run(Reader(self.cluster, streams).read_last(count))
        return [decode(self.codec, log, raw) for raw in values]

    async def read(self, streams: tuple[str, ...], start: Start) -> History[T]:
        check_start(start)
        return decode_history(self.codec, streams, await self.bridge.run(Reader(self.cluster, streams).read(start)))

    async def list_streams(self, prefix: str, after: str | None, limit: int) -> StreamPage:
        for name in filter(None, (prefix, after)):
            check_name("stream", name)
        return await self.bridge.run(Reader(self.cluster, ()).list_streams(prefix, after or "", limit))


def checked(result: Append[T] | None) -> Append[T] | None:
    if result is not None and not isinstance(result, Append):
        raise InvalidRequestError(f"the function must return an Append or None, not {type(result).__name__}")
    return result
