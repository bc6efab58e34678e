"""The API for asyncio. Values, codecs, positions and errors are those of `synod`.

A function that you pass may be plain or `async`, except those that make, fold and copy states.
Cancelling a call does not withdraw an append that it has begun.
"""

import asyncio
import inspect
import sys
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Generator, Mapping
from contextlib import suppress
from types import EllipsisType, TracebackType
from typing import Any, Generic, Self, TypeVar, cast, overload

from ._append import Append, Conditions, Names, Value, encode, names_of
from ._cluster import ClosedError
from ._codec import JSON, Codec
from ._command import Command, Decision
from ._consume import Consuming
from ._consumer_calls import Target
from ._erasure import Erasure, await_erasure, erase, erasure
from ._errors import InvalidRequestError
from ._exit import is_ending
from ._fold import AggregateEvent, Fold, fold_of_values
from ._follow import Following
from ._history import Entry, History, StreamPage
from ._outbox import Ticket
from ._position import Position
from ._reader import Start
from ._selection import of_names, of_patterns, of_prefixes, union
from ._session import Session
from ._sessions import Sessions
from ._tokens import Supplier
from ._update import Updating
from ._writer import Writer

__all__ = ["Aggregate", "Consumer", "Follower", "Log", "Receipt", "Stream", "connect"]

T = TypeVar("T")
S = TypeVar("S")
R = TypeVar("R")


class _SameLoop:
    """The `Bridge` of a caller that is on the event loop already."""

    def __init__(self) -> None:
        self.loop = asyncio.get_running_loop()
        self._hook: AsyncIterator[None] | None = None

    def start(self, on_loop_end: Callable[[], Awaitable[None]]) -> None:
        # An event loop has no hook for its end, but it closes the suspended generators after it has ended all tasks.
        async def hook() -> AsyncIterator[None]:
            try:
                yield
            except GeneratorExit:
                self._hook = None
                # The loop would warn of each generator that websockets begins now. It resets the hooks when it stops.
                sys.set_asyncgen_hooks(firstiter=None)
                await on_loop_end()

        self._hook = hook()
        self._advance_hook()

    def stop(self) -> None:
        self._advance_hook()

    def _advance_hook(self) -> None:
        if self._hook:
            with suppress(StopIteration, StopAsyncIteration):
                next(anext(self._hook).__await__())

    async def run(self, work: Coroutine[Any, Any, R]) -> R:
        return await work

    async def resolve(self, result: R | Awaitable[R]) -> R:
        return cast(R, await result if inspect.isawaitable(result) else result)


@overload
def connect(connection: str, *, timeout: float = 30, tokens: Supplier | None = None) -> "Log[Any]": ...
@overload
def connect(connection: str, *, codec: Codec[T], timeout: float = 30, tokens: Supplier | None = None) -> "Log[T]": ...
def connect(
    connection: str, *, codec: Codec[Any] = JSON, timeout: float = 30, tokens: Supplier | None = None
) -> "Log[Any]":
    """Returns the log of the cluster at `synod://[TOKEN@]host[:port],host[:port]...[/prefix]`.

    `synods://` uses TLS, and `?ca=FILE` names a private authority. A malformed string raises `InvalidRequestError`.
    The hosts are not contacted before the first call. `timeout` says for how many seconds an append, or one request
    of a read, is tried. Each event loop that uses the log gets its own connections.

    `tokens` gives the token, in place of the connection string. It is asked at the first call, for a new WebSocket, and
    when a host refuses the token. It is `async` or runs in a thread, and has 10 s or half of `timeout` to answer.
    """
    return Log(connection, codec, timeout, tokens)


class Log(Generic[T]):
    """A cluster's log, from `connect`. Tasks and event loops may share it. Close it, or use `async with`."""

    def __init__(self, connection: str, codec: Codec[T], timeout: float, tokens: Supplier | None = None) -> None:
        self._sessions = Sessions(connection, codec, timeout, tokens, _SameLoop, asyncio.get_running_loop)

    @property
    def _session(self) -> Session[T]:
        return self._sessions.current()

    async def append(
        self,
        *values: T | Value[T],
        streams: Names = (),
        headers: Mapping[str, str] | None = None,
        if_unchanged: Conditions | None = None,
        key: str | None = None,
    ) -> Position:
        """Writes 1 to 1,000 values atomically and exactly once, and returns the position of the first.

        `streams` and `headers` apply to every value. `if_unchanged` is a `History`, or a mapping from streams to
        positions. If one of those streams has got a value since, the call raises `ConflictError`. `key` is an
        idempotency key of your own, under which any process may repeat the append.

        Either all values have a stream, or none. A history with an erased value raises `LogGoneError`, unless its
        `has_erased` has been read.

        After the log's timeout, the call raises `NotSubmittedError` or `UnknownOutcomeError`.
        """
        append: Append[T] = Append(*values, streams=streams, headers=headers, if_unchanged=if_unchanged, key=key)
        return await self._session.write(encode(self._sessions.codec, append))

    async def submit(
        self,
        *values: T | Value[T],
        streams: Names = (),
        headers: Mapping[str, str] | None = None,
        if_unchanged: Conditions | None = None,
        key: str | None = None,
    ) -> "Receipt":
        """Like `append`, but does not wait for the outcome. It waits only while too many appends have none."""
        append: Append[T] = Append(*values, streams=streams, headers=headers, if_unchanged=if_unchanged, key=key)
        writer = self._session.writer
        ticket = await writer.submit(encode(self._sessions.codec, append))
        if is_ending():
            await writer.drain()
        return Receipt(writer, ticket)

    async def flush(self) -> None:
        """Waits for the earlier appends of this event loop, and raises the first failure that no receipt has raised."""
        with suppress(ClosedError):
            await self._session.writer.flush()

    async def position(self) -> Position:
        """Returns the end of the log: a position after every append that had its outcome before the call."""
        return await self._session.position()

    def stream(self, *names: str) -> "Stream[T]":
        """Selects up to 16 streams by their exact names. No name at all selects the whole log.

        No stream's name ends in `*`, so such a name raises `InvalidRequestError`.
        """
        return Stream(self._sessions, of_names(names))

    def streams_with_prefix(self, *prefixes: str) -> "Stream[T]":
        """Selects the streams whose names begin with one of 1 to 16 prefixes, which have no `*` at their end."""
        return Stream(self._sessions, of_prefixes(prefixes))

    def stream_named(self, *names: str) -> "Stream[T]":
        """Deprecated: use `stream`, which takes exact names too. This call needs at least one name."""
        if not names:
            raise InvalidRequestError("stream_named needs a name; stream() selects the whole log")
        return self.stream(*names)

    def aggregate_from(
        self,
        initial: Callable[[], S],
        evolve: Callable[[S, AggregateEvent[T]], S],
        *,
        if_erased: Callable[[], S] | None = None,
    ) -> "Aggregate[S, T]":
        """Returns an aggregate, which keeps the states of streams, so that a command reads only what is new.

        `initial` makes a new state at each call, and so does `if_erased`, for a stream with an erased event. `evolve`
        returns the state after an event, and may change it in place. Nothing is copied, so a command must not change
        its state, nor keep or return a changeable part of it.

        Without `if_erased`, a command or a read of a stream with an erased event raises `LogGoneError`.
        """
        return Aggregate(self._sessions, Fold(self._sessions.codec, evolve, initial, if_erased))

    def aggregate(
        self,
        initial: S,
        evolve: Callable[[S, T], S],
        *,
        if_erased: S | EllipsisType = ...,
        copy: Callable[[S], S] | None = None,
    ) -> "Aggregate[S, T]":
        """Like `aggregate_from`, which you should prefer, but it takes states, and `evolve` gets only values.

        The states must be immutable: scalars, enums, and tuples, frozensets and frozen dataclasses of such values. Any
        other state raises `InvalidRequestError`, unless you give a function `copy`, whose copies commands and `evolve`
        may change. Commands that wait for one stream share an append, unless they have a key or a condition. An event
        that cannot be folded is refused.
        """
        return Aggregate(self._sessions, fold_of_values(self._sessions.codec, evolve, initial, if_erased, copy))

    async def list_streams(self, prefix: str = "", *, after: str | None = None, limit: int = 100) -> StreamPage:
        """Returns a page of up to `limit` (1 to 1,000) streams that begin with `prefix` and have a retained value.

        `after` is the `next` of the page before. The page covers every append that had its outcome before the call.
        """
        return await self._session.list_streams(prefix, after, limit)

    async def erase(self, stream: str, up_to: Position | EllipsisType | None = ...) -> Erasure:
        """Erases the values of a stream for good, in all their streams. It needs an operator's token.

        `up_to` is the last value to erase; the default is all that had its outcome before the call. The call returns
        once the erasure is in the log, and the members remove the bytes afterwards. After `UnknownOutcomeError`,
        repeating it with the same `up_to` does no harm. `None` raises `InvalidRequestError`, so that a variable without
        a value does not erase the whole stream.
        """
        return await self._session.bridge.run(erase(self._session.cluster, stream, up_to))

    async def erasure(self, position: Position) -> Erasure:
        """Returns how far the members have got with the erasure at a position.

        Raises `OtherLogError` after a restore or a recovery, which may have lost the erasure.
        """
        return await self._session.bridge.run(erasure(self._session.cluster, position))

    async def await_erasure(self, position: Position, *, seconds: float | None = None) -> Erasure:
        """Like `erasure`, but returns only once the erasure is complete.

        After `seconds`, by default the log's timeout, it raises an `UnavailableError` that names the missing members.
        """
        return await self._session.bridge.run(await_erasure(self._session.cluster, position, seconds))

    def consumer(self, name: str, streams: Names = (), *, lease: float = 10, hung_after: float = 60) -> "Consumer[T]":
        """Returns a reader of the given streams, or of the whole log, whose position the log stores under `name`.

        A stream that ends in `*` is a prefix. Standbys wait `lease` seconds (1 to 3,600) for a silent owner. A function
        that has had one value for `hung_after` seconds is reported as hung.
        """
        return Consumer(Consuming(self._sessions, name, of_patterns(names_of(streams)), lease, hung_after))

    async def close(self) -> None:
        """Does what `flush` does, and then ends the connections, the followers and the consumers.

        A consumer stores its position. It is released if its function returns within 1 s.
        """
        await self.__aexit__(None, None, None)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: object, error: BaseException | None, traceback: TracebackType | None) -> None:
        if session := self._sessions.close():
            await session.close(error)


class Receipt:
    """The coming outcome of `Log.submit`. Await it to get the position."""

    __slots__ = ("_ticket", "_writer")

    def __init__(self, writer: Writer, ticket: Ticket) -> None:
        self._writer = writer
        self._ticket = ticket

    def done(self) -> bool:
        """Returns whether the append has its outcome."""
        return self._ticket.outcome is not None

    def __await__(self) -> Generator[Any, None, Position]:
        """Waits for the outcome, and returns or raises what `append` would."""
        return self._writer.outcome(self._ticket).__await__()


class Stream(Generic[T]):
    """Some streams of a log, from `Log.stream` or `Log.streams_with_prefix`.

    `start` is a position, a `datetime` with a time zone, `"earliest"` for the oldest value that is retained, or
    `"latest"` for the end of the log at the call. Without it a read begins with the log, and raises
    `LogGoneError` if retention may have dropped values of these streams.
    """

    def __init__(self, sessions: Sessions[T], names: tuple[str, ...]) -> None:
        self._sessions = sessions
        self._names = names

    def and_(self, other: "Stream[T]") -> "Stream[T]":
        """Selects these streams and those of `other`, of the same log: up to 16 names and prefixes together."""
        if not isinstance(other, Stream) or other._sessions is not self._sessions:
            raise InvalidRequestError("and_ needs the result of stream or streams_with_prefix of the same log")
        return Stream(self._sessions, union(self._names, other._names))

    async def read(self, start: Start = None) -> History[T]:
        """Reads up to the present. The result has every value whose append had returned, in any process."""
        return await self._sessions.current().read(self._names, start)

    async def read_last(self, count: int) -> list[Entry[T]]:
        """Reads the newest `count` (1 or more) values that are retained, newest first. It is as current as `read`.

        An atomic append is never split, so the result may have more values.
        """
        return await self._sessions.current().read_last(self._names, count)

    def follow(self, start: Start = None, *, on_current: Callable[[], object] | None = None) -> "Follower[T]":
        """Iterates over the values, and waits for more at the end. `on_current` is called when it has caught up.

        With the start `"latest"`, iterate before you await anything else, or the iteration raises
        `InvalidRequestError`. Its first step asks for the end of the log, and raises `UnavailableError` if no host
        tells. To iterate later or in another task, call `follow(await log.position())`.
        """
        return Follower(Following(self._sessions, self._names, start, on_current))

    async def update(
        self,
        decide: Callable[[History[T]], Append[T] | Awaitable[Append[T] | None] | None],
        start: Start = None,
        *,
        key: str | None = None,
    ) -> Position | None:
        """Reads the streams, and writes what `decide` returns on the condition that they are unchanged.

        After a conflict, `decide` is called again with the longer history, until the log's timeout has passed. A value
        that names no stream goes into all these streams. Returns `None` if `decide` does. An `Append` that has a key,
        or no value in one of these streams, raises `InvalidRequestError`.

        If a value of these streams is erased, the call raises `LogGoneError` unless `decide` has read `has_erased` of
        its history. With the start `"earliest"` it decides on what an erasure or retention has left.

        The decision that counts rests on every value that was acknowledged to any client before this call, and on no
        value whose erasure was. An earlier attempt may see an outdated history. Updates of one stream take turns.

        `key` is the idempotency key of the request. If a call with that key has written, this one returns the first
        position, or raises `RepeatedCommandError` if those events are erased or precede `start`. A call that writes
        nothing leaves its key unused.
        """
        return await Updating(self._sessions.current(), self._names, decide, start, key).run()


class Aggregate(Generic[S, T]):
    """Runs commands on the states of streams of one kind, from `Log.aggregate_from`. Tasks may share it.

    Keep it for as long as the log, since it holds the states of the 10,000 streams that were used last.
    """

    def __init__(self, sessions: Sessions[T], fold: Fold[S, T]) -> None:
        self._sessions = sessions
        self._fold = fold

    async def update(
        self,
        stream: str,
        command: Callable[[S], Append[T] | Awaitable[Append[T] | None] | None],
        *,
        key: str | None = None,
    ) -> Position | None:
        """Writes what `command` decides on a stream's state, with the key, guarantees and errors of `Stream.update`.

        The function should have no effects: it may first get a state that turns out to be outdated, and then runs
        again. What it returns or raises counts only once its state is confirmed. An event that cannot be decoded is
        not written; the call raises that failure.
        """
        return await Command(self._sessions.current(), self._fold, stream, key).update(command)

    async def decide(
        self, stream: str, command: Callable[[S], Decision[R, T] | Awaitable[Decision[R, T]]], *, key: str | None = None
    ) -> R:
        """Like `update`, but `command` returns `(result, append)`. Returns the result of the decision that counts.

        The log has no results, so a repeat under `key` raises `RepeatedCommandError`, which has the first position.
        """
        return await Command(self._sessions.current(), self._fold, stream, key).decide(command)

    async def read(self, stream: str) -> S:
        """Returns a stream's state, with every event that was acknowledged to any client before the call.

        The state is yours. So after a changeable state, `aggregate_from` loads the stream again; `decide` avoids that.
        """
        return await Command(self._sessions.current(), self._fold, stream, None).read()


class Follower(AsyncIterator[Entry[T]]):
    """An endless iterator, for one task. It outlasts failures of hosts, and neither skips nor repeats a value."""

    def __init__(self, following: Following[T]) -> None:
        self._following = following
        self._is_prompt = False
        """Whether the event loop has run nothing else since the call of `follow`."""
        with suppress(RuntimeError):
            asyncio.get_running_loop().call_soon(setattr, self, "_is_prompt", False)
            self._is_prompt = True

    @property
    def is_current(self) -> bool:
        """Whether the follower has caught up. It turns false when it falls behind, or has no answer for 5 s."""
        return self._following.is_current

    @property
    def next(self) -> Position | None:
        """Where a new follower would continue, or `None` if that is not known yet."""
        return self._following.next

    def close(self) -> None:
        """Ends the iteration."""
        self._following.is_closed = True

    async def __anext__(self) -> Entry[T]:
        if self._following.lacks_start and not self._following.has_ended():
            if not self._is_prompt:
                raise InvalidRequestError(
                    "other code has run since follow('latest'), so the follower may have missed values;"
                    " iterate at once, or call follow(await log.position())"
                )
            with suppress(ClosedError):
                await self._following.begin()
        entry = await self._following.take()
        if entry is None:
            raise StopAsyncIteration
        return entry


class Consumer(Generic[T]):
    """A reader whose position is stored in the log, from `Log.consumer`. A new one begins at the earliest value.

    One run at a time owns the name. All others stand by, and so does a run whose consumer was taken over.

    The owner raises `ConflictError` if the consumer is reset or deleted, and `LogGoneError` if retention has
    overtaken it. If your function raises, the position is stored, so that the next run begins with the same value.
    """

    def __init__(self, consuming: Consuming[T]) -> None:
        self._consuming = consuming

    @property
    def epoch(self) -> int:
        """The epoch of the last claim. Every later owner has a higher one, so a handler can use it as a fencing number.

        It is 0 before the first claim.
        """
        return self._consuming.epoch

    async def reset(self, to: Target) -> None:
        """Creates the consumer or sets it to a position, `"earliest"` or `"latest"`, whoever owns it.

        Raises `UnknownOutcomeError` if the change may be in the log.
        """
        await self._consuming.reset(to)

    async def delete(self) -> None:
        """Like `reset`, but deletes the consumer, if it exists."""
        await self._consuming.delete()

    async def position(self) -> Position | None:
        """Returns where the consumer continues, or `None` if it does not exist."""
        return await self._consuming.position()

    async def for_each(self, handle: Callable[[Entry[T]], object]) -> None:
        """Calls `handle` for each value, until `close`. After a crash, the values of the last second come again."""
        await self._consuming.for_each(handle)

    async def process(self, step: Callable[[Entry[T]], Append[T] | Awaitable[Append[T] | None] | None]) -> None:
        """Like `for_each`, but writes what `step` returns exactly once, in one append with the consumer's move.

        If a condition of that append fails, `step` is called again with the same value.
        """
        await self._consuming.process(step)

    def close(self) -> None:
        """Makes the run store its position, release and return, after the present value."""
        self._consuming.close()
