"""Winds the logs down at a SIGTERM that would kill the process. The application sees nothing of it."""

import importlib
import os
import signal
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress

from ._clock import POLL_SECONDS
from ._halt import halt_application
from ._native import OwnThread, has_greenlets, unpatched

try:
    from ctypes import pythonapi
except ImportError:
    _CAN_HALT = False
else:
    _CAN_HALT = os.name == "posix"

_raw_signal = importlib.import_module("_signal")
"""The module behind `signal`, which does not convert handlers to and from numbers."""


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
    """Only the main thread can set handlers, so `install` and `remove` do nothing in other threads.

    `wind_down` runs while the application is halted. The process ends when it returns.
    """

    def __init__(self, wind_down: Callable[[], None]) -> None:
        self._wind_down = wind_down
        self._ending = unpatched("_thread", "allocate_lock")()
        self._sockets: tuple[socket.socket, socket.socket] | None = None
        self._forking_threads: set[int] = set()
        if os.name == "posix":
            os.register_at_fork(before=self._block, after_in_parent=self._unblock, after_in_child=self._leave_child)

    def install(self) -> None:
        if _CAN_HALT and _raw_signal.getsignal(signal.SIGTERM) is _raw_signal.SIG_DFL and _would_kill():
            handler = _Handler()
            handler.end = self._end
            with suppress(ValueError):
                _raw_signal.signal(signal.SIGTERM, handler)
                self._start_stand_in()

    def remove(self) -> None:
        with suppress(ValueError):
            if _own_handler() is not None:
                signal.signal(signal.SIGTERM, signal.SIG_DFL)
            if sockets := self._sockets:
                if (present := signal.set_wakeup_fd(-1)) != sockets[1].fileno():
                    signal.set_wakeup_fd(present)
                self._sockets = None
                sockets[1].close()

    def _end(self) -> None:
        # Unlike `signal.signal`, this works in any thread. A second signal now ends the process at once.
        pythonapi.PyOS_setsig(signal.SIGTERM, None)
        # The handler and its stand-in may both get here. The first halts the main thread.
        if self._ending.acquire(blocking=False):
            try:
                halt_application()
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
            OwnThread(target=self._stand_in, args=[signals], name="synod-sigterm", daemon=True).start()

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
        if self._sockets:
            self._sockets[0].close()
        self.remove()
        self._unblock()
