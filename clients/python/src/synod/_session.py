"""What both APIs share: a connection, reads, and the loop of read, decide and append.

The coroutines here, and those of followers and consumers, run in the caller's thread, because they call the caller's
functions and codec. They wait only through a `Bridge`. Under asyncio the bridge simply awaits. In the plain API it
blocks on an event loop in another thread, so there these coroutines finish without ever being suspended.
"""

import asyncio
import math
import random
from collections.abc import Awaitable, Callable, Coroutine
from time import monotonic
from typing import Any, Generic, Protocol, TypeVar

from ._address import Address
from ._append import Append, Encoded, Value, check_name, check_whole_streams, conditions_of, encode, names_of
from ._cluster import Cluster
from ._codec import Codec
from ._errors import ConflictError, InvalidRequestError, OtherLogError
from ._history import History, Page, StreamPage, decode
from ._position import Position
from ._reader import Reader, Start, check_start
from ._tokens import Supplier
from ._writer import Writer

T = TypeVar("T")
R = TypeVar("R")


class Bridge(Protocol):
    """Connects the caller's thread to the event loop that does the I/O."""

    @property
    def loop(self) -> asyncio.AbstractEventLoop: ...

    async def run(self, work: Coroutine[Any, Any, R]) -> R:
        """Runs a coroutine on the event loop."""

    async def resolve(self, result: R | Awaitable[R]) -> R:
        """Takes what a function of the caller has returned."""


class Session(Generic[T]):
    """The connection behind a `Log`."""

    def __init__(
        self, connection: str, codec: Codec[T], timeout: float, tokens: Supplier | None, bridge: Callable[[], Bridge]
    ) -> None:
        if not 0 < timeout < math.inf:
            raise InvalidRequestError(f"timeout is {timeout}; it must be a positive number of seconds")
        self.codec = codec
        self.cluster = Cluster(Address.parse(connection), timeout, tokens)
        self.bridge = bridge()
        self.writer = Writer(self.cluster, self.bridge.loop)

    async def close(self, leaving: BaseException | None) -> None:
        """Runs on the event loop. `leaving` is the exception that ends the caller's `with` block."""
        self.writer.refuse_more()
        try:
            if leaving is None or isinstance(leaving, Exception):
                await self.writer.flush()
        except Exception as failure:
            if leaving is None:
                raise
            leaving.add_note(f"An append that was submitted earlier has failed too: {failure!r}")
        finally:
            await self.writer.close()
            await self.cluster.close()

    async def write(self, append: Encoded) -> Position:
        async def on_loop() -> Position:
            return await self.writer.outcome(await self.writer.put(append, is_awaited=True))

        return await self.bridge.run(on_loop())

    async def read(self, streams: tuple[str, ...], start: Start) -> History[T]:
        return self._history(streams, await self._pages(streams, start))

    async def list_streams(self, prefix: str, after: str | None, limit: int) -> StreamPage:
        for name in filter(None, (prefix, after)):
            check_name("stream", name)
        return await self.bridge.run(Reader(self.cluster, ()).list_streams(prefix, after or "", limit))

    async def _pages(self, streams: tuple[str, ...], start: Start) -> list[Page]:
        check_start(start)
        return await self.bridge.run(Reader(self.cluster, streams).read(start))

    def _history(self, streams: tuple[str, ...], pages: list[Page]) -> History[T]:
        entries = [decode(self.codec, page.next.log, raw) for page in pages for raw in page.values]
        is_complete, has_erased = all(page.is_complete for page in pages), any(page.has_erased for page in pages)
        return History(streams, entries, pages[-1].next, is_complete, has_erased)

    async def update(
        self,
        streams: tuple[str, ...],
        decide: Callable[[History[T]], Append[T] | Awaitable[Append[T] | None] | None],
        start: Start,
    ) -> Position | None:
        if not streams:
            raise InvalidRequestError("update needs named streams, and cannot guard the whole log")
        check_whole_streams(streams)
        deadline = monotonic() + self.cluster.timeout
        pause = 0.002
        pages: list[Page] = []
        while True:
            try:
                pages += await self._pages(streams, pages[-1].next if pages else start)
            except OtherLogError:
                if not pages:
                    raise
                pages = []
                continue
            # The values are decoded anew, because an earlier call of `decide` may have changed them.
            history = self._history(streams, pages)
            decided = checked(await self.bridge.resolve(decide(history)))
            if decided is None:
                return None
            try:
                return await self.write(encode(self.codec, _guarded(decided, history)))
            except OtherLogError:
                if monotonic() > deadline:
                    raise
            except ConflictError as error:
                if monotonic() > deadline or not any(conflict.name in streams for conflict in error.conflicts):
                    raise
            await self.bridge.run(asyncio.sleep(random.uniform(0, pause)))
            pause = min(2 * pause, 0.2)


def selection(names: tuple[str, ...]) -> tuple[str, ...]:
    """Checks the names and prefixes that a reader asks for."""
    for name in names:
        check_name("stream", name)
    return tuple(dict.fromkeys(names))


def exact_selection(names: tuple[str, ...]) -> tuple[str, ...]:
    """Checks the names of streams that a reader asks for, none of which may be a prefix."""
    if not names:
        raise InvalidRequestError("stream_named needs a name; stream() selects the whole log")
    check_whole_streams(names)
    return selection(names)


def checked(result: Append[T] | None) -> Append[T] | None:
    if result is not None and not isinstance(result, Append):
        raise InvalidRequestError(f"the function must return an Append or None, not {type(result).__name__}")
    return result


def _guarded(append: Append[T], history: History[T]) -> Append[T]:
    def placed(value: T | Value[T]) -> T | Value[T]:
        own = value if isinstance(value, Value) else Value(value)
        return Value(own.value, names_of(own.streams) or (() if append.streams else history.streams), own.headers)

    guarded = Append[T](*map(placed, append.values), streams=append.streams, headers=append.headers, key=append.key)
    guarded.conditions = conditions_of(history) + append.conditions
    return guarded
