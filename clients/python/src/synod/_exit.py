"""Writes the last appends and releases the consumers of logs that are open when their process ends."""

import asyncio
import atexit
import gc
import multiprocessing
import multiprocessing.util
import os
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from functools import cache
from typing import Any

from ._cluster import ClosedError
from ._native import has_greenlets, unpatched
from ._session import Session
from ._sigterm import SigtermGuard
from ._thread import LoopThread

_GRACE_SECONDS = 5.0
"""Half of the time that Docker gives a container to stop."""
_REPORT_SECONDS = 1.0

# A forked process keeps its parent's sessions here for good. Finalizing them would take the parent's sockets out of
# the epoll instance that both processes share.
_sessions: set[Session[Any]] = set()
_exiting_process: int | None = None
_terminated_process: int | None = None


def watch(session: Session[Any]) -> None:
    global _exiting_process
    for other in _own_sessions():
        if other.bridge.loop.is_closed():
            _sessions.discard(other)
            other.writer.report_abandoned()
    _sessions.add(session)
    session.on_closed = _forget
    _sigterm.install()
    _watch_worker(multiprocessing.current_process())
    if threading.get_ident() == threading.main_thread().ident and not threading.main_thread().is_alive():
        # The caller is a function of atexit. If it has only now imported this module, Python will not call our own.
        _exiting_process = os.getpid()


def _forget(session: Session[Any]) -> None:
    _sessions.discard(session)
    release_signal()


def release_signal() -> None:
    """Gives SIGTERM back if no log is open, and the caller is the main thread."""
    if not _own_sessions():
        _sigterm.remove()


def is_ending() -> bool:
    return _exiting_process == os.getpid()


def holds_consumer() -> bool:
    """Returns whether the process ends without waiting for the caller's thread."""
    return _terminated_process == os.getpid() or (is_ending() and threading.current_thread().daemon)


def promise_flush() -> bool:
    """Arranges that the appends so far are flushed when the process ends. Returns false if it is too late for that."""
    _watch_worker(multiprocessing.current_process())
    if threading.current_thread() is threading.main_thread():
        _sigterm.install()
    return not is_ending() and not multiprocessing.util.is_exiting()


def _own_sessions() -> list[Session[Any]]:
    return [session for session in _sessions.copy() if session.process == os.getpid()]


@atexit.register
def _wind_down(*, stops_consumers: bool = True) -> None:
    """Leaves the logs open, because other functions of atexit may still use them."""
    global _exiting_process
    _exiting_process = os.getpid()
    try:
        for session in _own_sessions():
            if isinstance(session.bridge, LoopThread):
                with suppress(ClosedError):
                    session.bridge.block_on(session.wind_down(stops_consumers=stops_consumers))
    finally:
        for session in _own_sessions():
            session.writer.report_abandoned()


@cache
def _watch_worker(_process: object) -> None:
    """A worker of multiprocessing skips atexit. It runs its finalizers, and only then waits for its other threads."""

    def finalize() -> None:
        _wind_down(stops_consumers=sum(not thread.daemon for thread in threading.enumerate()) <= 1)

    if multiprocessing.parent_process():
        multiprocessing.util.Finalize(None, finalize, exitpriority=100)


def _terminate() -> None:
    """Runs while the main thread stands still. Other threads run on, and each `submit` now waits for its outcome."""
    global _exiting_process, _terminated_process
    _exiting_process = _terminated_process = os.getpid()
    busy = [session for session in _own_sessions() if session.writer.pending or session.claims]
    seconds = _GRACE_SECONDS
    if multiprocessing.current_process().daemon:
        # SIGTERM is the ordinary end of such a worker, as after `with Pool()`, and no SIGKILL follows.
        seconds += max((session.cluster.timeout for session in busy), default=0)
    _wait([_begin_wind_down(session) for session in busy], seconds)
    if not _wait([_begin(session.writer.report_abandoned) for session in _own_sessions()], _REPORT_SECONDS):
        # The signal may have interrupted the main thread in a logging handler, whose lock it then keeps.
        count = sum(session.writer.pending for session in _own_sessions())
        loss = f"{count} appends are left without an outcome" if count else "submitted appends may have failed"
        _wait([_begin(lambda: os.write(2, f"synod: logging is blocked, and {loss}\n".encode()))], _REPORT_SECONDS)


def _begin_wind_down(session: Session[Any]) -> Callable[[], bool]:
    """Returns a function that says whether the work is over."""

    async def take_over() -> None:
        session.writer.take_over()
        await session.wind_down(stops_consumers=True)

    runs_on = session.caller is not threading.main_thread() and session.caller in threading.enumerate()
    stands_still = not runs_on or has_greenlets() or session.bridge.loop.is_closed()
    if stands_still and not isinstance(session.bridge, LoopThread):
        # This loop will never run again. The collector would run the `finally` blocks of its abandoned tasks.
        gc.disable()
        return _begin(lambda: asyncio.SelectorEventLoop().run_until_complete(take_over()))
    with suppress(RuntimeError):
        work = asyncio.run_coroutine_threadsafe(session.wind_down(stops_consumers=True), session.bridge.loop)
        # A loop that shuts down cancels the work, and then closes the session.
        return lambda: (work.done() and not work.cancelled()) or session not in _sessions
    return lambda: True


def _begin(work: Callable[[], object]) -> Callable[[], bool]:
    """Gives work a thread of its own, since it may need a lock that the main thread holds. So may `Thread.start`."""
    is_over = False

    def run() -> None:
        nonlocal is_over
        try:
            work()
        finally:
            is_over = True

    # Python starts no thread while it exits.
    with suppress(RuntimeError):
        unpatched("_thread", "start_new_thread")(run, ())
        return lambda: is_over
    return lambda: True


def _wait(works: list[Callable[[], bool]], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not all(is_over() for is_over in works) and time.monotonic() < deadline:
        unpatched("time", "sleep")(0.002)
    return all(is_over() for is_over in works)


_sigterm = SigtermGuard(_terminate)
