"""What both APIs share: a connection, writes and reads.

The coroutines here, and those of followers and consumers, run in the caller's thread, because they call the caller's
functions and codec. They wait only through a `Bridge`. Under asyncio the bridge simply awaits. In the plain API it
blocks on an event loop in another thread, so there these coroutines finish without ever being suspended.
"""

import asyncio
import math
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any, Generic, Protocol, TypeVar

from ._address import Address
from ._append import Append, Encoded, check_name, check_whole_streams
from ._claim import Claim
from ._cluster import Cluster
from ._codec import Codec
from ._errors import InvalidRequestError
from ._history import History, StreamPage, decode_history
from ._position import Position
from ._reader import Reader, Start, check_start
from ._tokens import Supplier
from ._turns import Queues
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
        self.queues: Queues = {}
        self.claims: set[Claim] = set()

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
            try:
                await asyncio.gather(*[claim.release() for claim in self.claims])
            finally:
                await self.cluster.close()

    async def write(self, append: Encoded) -> Position:
        async def on_loop() -> Position:
            return await self.writer.outcome(await self.writer.put(append, is_awaited=True))

        return await self.bridge.run(on_loop())

    async def read(self, streams: tuple[str, ...], start: Start) -> History[T]:
        check_start(start)
        return decode_history(self.codec, streams, await self.bridge.run(Reader(self.cluster, streams).read(start)))

    async def list_streams(self, prefix: str, after: str | None, limit: int) -> StreamPage:
        for name in filter(None, (prefix, after)):
            check_name("stream", name)
        return await self.bridge.run(Reader(self.cluster, ()).list_streams(prefix, after or "", limit))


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
