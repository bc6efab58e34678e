"""The event loop behind the plain API."""

import asyncio
import inspect
import os
import sys
from collections.abc import Awaitable, Callable, Coroutine
from contextlib import suppress
from typing import Any, TypeVar, cast

from ._clock import POLL_SECONDS
from ._cluster import ClosedError
from ._errors import InvalidRequestError, SynodError
from ._native import Latch, start_thread

R = TypeVar("R")

_JOIN_SECONDS = 5.0


class LoopThread:
    """A `Bridge` whose coroutines block the calling thread, and are never suspended.

    Callers hold no lock, so a signal handler may call while its thread is in the middle of another call.
    """

    loop: asyncio.AbstractEventLoop

    def __init__(self) -> None:
        if sys.is_finalizing():
            raise ClosedError("Python is shutting down")
        self._is_stopped = False
        self._process = os.getpid()
        self._failure: Exception | None = None
        started = Latch()
        self._thread = start_thread(lambda: self._serve(started))
        while not started.wait(POLL_SECONDS):
            pass
        if self._failure:
            raise self._failure

    def start(self, on_loop_end: Callable[[], Awaitable[None]]) -> None:
        """Does nothing, because nobody else can shut this loop down."""

    def _serve(self, started: Latch) -> None:
        try:
            # Under gevent a loop works only in the thread that has made it.
            self.loop = asyncio.new_event_loop()
        except Exception as failure:
            self._failure = failure
            return
        finally:
            started.open()
        try:
            self.loop.run_forever()
            # The calls of other threads notice by themselves that the log is closed.
            while tasks := asyncio.all_tasks(self.loop):
                self.loop.run_until_complete(asyncio.wait(tasks))
            self.loop.run_until_complete(self.loop.shutdown_asyncgens())
        finally:
            self.loop.close()

    def stop(self) -> None:
        if not self._is_stopped:
            self._is_stopped = True
            self.loop.stop()

    def join(self) -> None:
        """Waits for the end of the thread, if it was stopped."""
        if self._is_stopped and self._thread and not sys.is_finalizing():
            # The wait is bounded, because a signal handler may have interrupted another join that holds its lock.
            self._thread.join(_JOIN_SECONDS)

    def block_on(self, work: Coroutine[Any, Any, R]) -> R:
        if refusal := self._refusal():
            work.close()
            raise refusal
        tasks: list[asyncio.Task[R]] = []
        done = Latch()

        def begin() -> None:
            if not self._is_stopped:
                tasks.append(self.loop.create_task(work))
                tasks[0].add_done_callback(lambda _: done.open())

        try:
            self._call_soon(begin)
            while not done.wait(POLL_SECONDS) and not self.loop.is_closed() and os.getpid() == self._process:
                pass
        except BaseException:
            self._call_soon(lambda: tasks[0].cancel() if tasks else work.close())
            raise
        if not tasks:
            work.close()
        elif tasks[0].done():
            return tasks.pop().result()
        raise self._refusal() or ClosedError()

    def _refusal(self) -> SynodError | None:
        """Returns why the loop would never answer the caller."""
        if os.getpid() != self._process:
            return ClosedError("a forked process cannot wait for what its parent has begun")
        if self._is_stopped or sys.is_finalizing():
            return ClosedError()
        with suppress(RuntimeError):
            if asyncio.get_running_loop() is self.loop:
                return InvalidRequestError("a finalizer or a logging handler in the log's own thread can only submit")
        return None

    def _call_soon(self, step: Callable[[], object]) -> None:
        with suppress(RuntimeError):
            self.loop.call_soon_threadsafe(step)

    async def run(self, work: Coroutine[Any, Any, R]) -> R:
        return self.block_on(work)

    async def resolve(self, result: R | Awaitable[R]) -> R:
        if inspect.iscoroutine(result):
            result.close()
            raise InvalidRequestError("an async function needs the log of synod.aio")
        return cast(R, result)


def finish(steps: Coroutine[Any, Any, R]) -> R:
    """Runs a coroutine that waits only through a `LoopThread`."""
    try:
        steps.send(None)
    except StopIteration as end:
        return cast(R, end.value)
    raise AssertionError("a coroutine of the plain API was suspended")
