"""Winds the logs down at a SIGTERM that would kill the process."""

import importlib
import os
import signal
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from ._clock import POLL_SECONDS
from ._native import has_greenlets, unpatched

try:
    from ctypes import pythonapi
except ImportError:
    _CAN_GUARD = False
else:
    _CAN_GUARD = os.name == "posix"

_raw_signal: Any = importlib.import_module("_signal")
"""The module behind `signal`, which does not convert handlers to and from numbers."""
_set_handler = _raw_signal.signal


class _Handler(int):
    """Equals 0, so `signal` reports it as `SIG_DFL`.

    Applications look at the present handler to decide whether they set their own, and whether theirs ends the process.
    """

    end: Callable[[], None]

    def __call__(self, *_: object) -> None:
        self.end()


def _own_handler() -> _Handler | None:
    present = _raw_signal.getsignal(signal.SIGTERM)
    return present if isinstance(present, _Handler) else None


def _would_kill() -> bool:
    # SIGTERM does not end the first process of a container. Python does not know of handlers that native code has set.
    return os.getpid() != 1 and not pythonapi.PyOS_getsig(signal.SIGTERM)


class SigtermGuard:
    """Only the main thread can set handlers, so `install` and `remove` change none in other threads.

    `wind_down` runs while the main thread stands still. The process ends when it returns.
    """

    def __init__(self, wind_down: Callable[[], None]) -> None:
        self._wind_down = wind_down
        self._ending = unpatched("_thread", "allocate_lock")()
        self._sockets: tuple[socket.socket, socket.socket] | None = None
        self._forking_threads: set[int] = set()
        if os.name == "posix":
            os.register_at_fork(before=self._block, after_in_parent=self._unblock, after_in_child=self._leave_child)

    def install(self) -> None:
        if _CAN_GUARD and _raw_signal.signal is _set_handler:
            _raw_signal.signal = self._set_and_install
        if _CAN_GUARD and _raw_signal.getsignal(signal.SIGTERM) is _raw_signal.SIG_DFL and _would_kill():
            handler = _Handler()
            handler.end = self._end
            with suppress(ValueError):
                _set_handler(signal.SIGTERM, handler)
                self._start_stand_in()

    def _set_and_install(self, number: int, handler: object) -> object:
        """Whoever puts our handler back sets `SIG_DFL`, and may raise the signal at once, as uvicorn does."""
        former = _set_handler(number, handler)
        if number == signal.SIGTERM:
            self.install()
        return former

    def remove(self) -> None:
        if _raw_signal.signal == self._set_and_install:
            _raw_signal.signal = _set_handler
        with suppress(ValueError):
            if _own_handler() is not None:
                _set_handler(signal.SIGTERM, _raw_signal.SIG_DFL)
            if sockets := self._sockets:
                if (present := signal.set_wakeup_fd(-1)) != sockets[1].fileno():
                    signal.set_wakeup_fd(present)
                self._sockets = None
                sockets[1].close()

    def _end(self) -> None:
        # Unlike `signal.signal`, this works in any thread. A second signal now ends the process at once.
        pythonapi.PyOS_setsig(signal.SIGTERM, None)
        # The handler of another signal could raise, and so cut the wait short.
        with suppress(ValueError):
            for number in signal.valid_signals():
                if callable(signal.getsignal(number)):
                    _set_handler(number, lambda *_: None)
        # The handler and its stand-in may both get here. The second waits, so the main thread never goes on.
        with self._ending:
            try:
                self._wind_down()
            finally:
                os.kill(os.getpid(), signal.SIGTERM)

    def _start_stand_in(self) -> None:
        if self._sockets or has_greenlets():
            return
        signals, wakeup = self._sockets = socket.socketpair()
        signals.settimeout(POLL_SECONDS)
        wakeup.setblocking(False)
        if (former := signal.set_wakeup_fd(wakeup.fileno(), warn_on_full_buffer=False)) != -1:
            signal.set_wakeup_fd(former)
        # Python starts no thread while it exits.
        with suppress(RuntimeError):
            threading.Thread(target=self._stand_in, args=[signals], name="synod-sigterm", daemon=True).start()

    def _stand_in(self, signals: socket.socket) -> None:
        """Python runs no handler while the main thread is in native code, and the process must end all the same."""
        with signals:
            while True:
                # A handler of the application may take the signal, and a new one of ours may follow it at once.
                handler = _own_handler()
                with suppress(TimeoutError):
                    if not (numbers := signals.recv(64)):
                        return
                    if signal.SIGTERM in numbers and handler is not None:
                        time.sleep(POLL_SECONDS)
                        if _own_handler() is handler:
                            self._end()

    def _block(self) -> None:
        """A new child would forget an early signal, and pass it to its parent through the socket that they share."""
        is_involved = self._sockets or _own_handler() is not None
        if is_involved and signal.SIGTERM not in signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM]):
            self._forking_threads.add(threading.get_ident())

    def _unblock(self) -> None:
        if threading.get_ident() in self._forking_threads:
            self._forking_threads.remove(threading.get_ident())
            signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGTERM])

    def _leave_child(self) -> None:
        self._ending = unpatched("_thread", "allocate_lock")()
        if self._sockets:
            self._sockets[0].close()
        self.remove()
        self._unblock()
