"""The event loop behind the plain API."""

import asyncio
import inspect
import os
import threading
from collections.abc import Awaitable, Coroutine
from typing import Any, TypeVar, cast

from ._cluster import ClosedError
from ._errors import InvalidRequestError

R = TypeVar("R")


class LoopThread:
    """A `Bridge` whose coroutines block the calling thread, and are never suspended."""

    def __init__(self) -> None:
        self.loop = asyncio.new_event_loop()
        self._lock = threading.Lock()
        self._is_stopped = False
        self._process = os.getpid()
        self._thread = threading.Thread(target=self._serve, name="synod", daemon=True)
        self._thread.start()

    def _serve(self) -> None:
        self.loop.run_forever()
        # The calls of other threads notice by themselves that the log is closed.
        while tasks := asyncio.all_tasks(self.loop):
            self.loop.run_until_complete(asyncio.wait(tasks))
        self.loop.run_until_complete(self.loop.shutdown_asyncgens())
        self.loop.close()

    def is_forked(self) -> bool:
        """Returns whether this process has inherited the loop without its thread, so that a call would never end."""
        return os.getpid() != self._process

    def require_own_process(self) -> None:
        if self.is_forked():
            raise InvalidRequestError("a forked process cannot use its parent's log, and must connect by itself")

    def stop(self) -> None:
        with self._lock:
            if not self._is_stopped:
                self._is_stopped = True
                self.loop.call_soon_threadsafe(self.loop.stop)
        self._thread.join()

    def block_on(self, work: Coroutine[Any, Any, R]) -> R:
        if self.is_forked():
            work.close()
            self.require_own_process()
        with self._lock:
            if self._is_stopped:
                work.close()
                raise ClosedError
            future = asyncio.run_coroutine_threadsafe(work, self.loop)
        try:
            return future.result()
        finally:
            # This ends the work after a KeyboardInterrupt.
            future.cancel()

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
