"""Writes the last appends and releases the consumers of logs that are open when their process ends."""

import asyncio
import atexit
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
from ._native import Latch
from ._session import Session
from ._sigterm import SigtermGuard
from ._thread import LoopThread

_GRACE_SECONDS = 5.0
"""Half of the time that Docker gives a container to stop."""

# A forked process keeps its parent's sessions here for good. Finalizing them would take the parent's sockets out of
# the epoll instance that both processes share.
_sessions: set[Session[Any]] = set()
_exiting_process: int | None = None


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


def _terminate(end: Callable[[], None]) -> None:
    global _exiting_process
    _exiting_process = os.getpid()
    if os.getpid() == 1:
        # SIGTERM does not end the first process of a container. Until SIGKILL comes, each submit waits for its outcome.
        return
    busy = [one for one in _own_sessions() if (one.writer.pending or one.claims) and one.bridge.loop.is_running()]

    def finish() -> None:
        try:
            _await_wind_down(busy)
            for session in _own_sessions():
                session.writer.report_abandoned()
        finally:
            end()

    with suppress(RuntimeError):
        if asyncio.get_running_loop() in [session.bridge.loop for session in busy]:
            # The signal has interrupted the loop that has to do the work.
            threading.Thread(target=finish, name="synod-exit").start()
            return
    finish()


def _await_wind_down(sessions: list[Session[Any]]) -> None:
    tasks: dict[Session[Any], asyncio.Task[None]] = {}

    def begin(session: Session[Any]) -> None:
        tasks[session] = asyncio.create_task(session.wind_down(stops_consumers=True))

    def is_over(session: Session[Any]) -> bool:
        # A loop that shuts down cancels the task, and then closes the session.
        task = tasks.get(session)
        return session not in _sessions or (task is not None and task.done() and not task.cancelled())

    for session in sessions:
        with suppress(RuntimeError):
            session.bridge.loop.call_soon_threadsafe(begin, session)
    seconds = _GRACE_SECONDS
    if multiprocessing.current_process().daemon:
        # SIGTERM is the ordinary end of such a worker, as after `with Pool()`, and no SIGKILL follows.
        seconds += max((session.cluster.timeout for session in sessions), default=0)
    deadline = time.monotonic() + seconds
    while not all(map(is_over, sessions)) and time.monotonic() < deadline:
        Latch().wait(0.01)


_sigterm = SigtermGuard(_terminate)
