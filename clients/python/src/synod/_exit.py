"""Writes the last appends and releases the consumers of logs that are open when their process ends."""

import atexit
import multiprocessing
import multiprocessing.util
import os
import signal
import socket
import threading
import time
from contextlib import suppress
from functools import cache
from typing import Any

from ._cluster import ClosedError
from ._session import Session
from ._thread import LoopThread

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
    session.on_closed = _sessions.discard
    _watch_worker(multiprocessing.current_process())
    if threading.get_ident() == threading.main_thread().ident and not threading.main_thread().is_alive():
        # The caller is a function of atexit. If it has only now imported this module, Python will not call our own.
        _exiting_process = os.getpid()


def promise_flush() -> bool:
    """Arranges that the appends so far are flushed when the process ends. Returns false if it is too late for that."""
    process = multiprocessing.current_process()
    _watch_worker(process)
    if process.daemon and threading.current_thread() is threading.main_thread():
        _watch_termination(process)
    return _exiting_process != os.getpid() and not multiprocessing.util.is_exiting()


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


@cache
def _watch_termination(_process: object) -> None:
    """SIGTERM is the ordinary end of a daemonic worker, as after `with Pool()`, and nobody sees its exit status."""
    if os.name != "posix" or signal.getsignal(signal.SIGTERM) != signal.SIG_DFL:
        return
    signal.signal(signal.SIGTERM, _terminate)
    signals, wakeup = socket.socketpair()
    wakeup.setblocking(False)
    if (former := signal.set_wakeup_fd(wakeup.fileno())) != -1:
        signal.set_wakeup_fd(former)
    os.register_at_fork(after_in_child=lambda: signal.set_wakeup_fd(former))

    def stand_in() -> None:
        # Python runs no handler while the main thread is in native code, and the worker must end all the same.
        with signals, wakeup:
            while signal.SIGTERM not in signals.recv(64) or signal.getsignal(signal.SIGTERM) is not _terminate:
                pass
            _wind_down()
            time.sleep(0.2)
            os._exit(128 + signal.SIGTERM)

    threading.Thread(target=stand_in, name="synod-sigterm", daemon=True).start()


def _terminate(*_: object) -> None:
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    try:
        _wind_down()
    finally:
        signal.raise_signal(signal.SIGTERM)
