"""Puts off a SIGTERM that the application does not handle, until the logs are wound down."""

import os
import signal
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress

from ._clock import POLL_SECONDS
from ._native import has_greenlets


class SigtermGuard:
    """Only the main thread can set handlers, so `install` and `remove` do nothing in other threads.

    `wind_down` gets the function that ends the process. It may call that later, from any thread.
    """

    def __init__(self, wind_down: Callable[[Callable[[], None]], None]) -> None:
        self._wind_down = wind_down
        self._has_tried = False
        self._sockets: tuple[socket.socket, socket.socket] | None = None
        self._forking_threads: set[int] = set()
        if os.name == "posix":
            os.register_at_fork(before=self._block, after_in_parent=self._unblock, after_in_child=self._leave_child)

    def install(self) -> None:
        if self._has_tried or os.name != "posix":
            return
        with suppress(ValueError):
            if signal.getsignal(signal.SIGTERM) == signal.SIG_DFL:
                signal.signal(signal.SIGTERM, self._handle)
                self._start_stand_in()
            self._has_tried = True

    def remove(self) -> None:
        with suppress(ValueError):
            if self._is_in_charge():
                signal.signal(signal.SIGTERM, signal.SIG_DFL)
            if sockets := self._sockets:
                if (present := signal.set_wakeup_fd(-1)) != sockets[1].fileno():
                    signal.set_wakeup_fd(present)
                self._sockets = None
                sockets[1].close()
            self._has_tried = False

    def _is_in_charge(self) -> bool:
        return signal.getsignal(signal.SIGTERM) == self._handle

    def _handle(self, *_: object) -> None:
        # A later handler may call the one that it has replaced. The application then decides when to end.
        if self._is_in_charge():
            signal.signal(signal.SIGTERM, signal.SIG_DFL)
            self._wind_down(lambda: os.kill(os.getpid(), signal.SIGTERM))

    def _start_stand_in(self) -> None:
        if has_greenlets() or os.getpid() == 1:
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
                # A handler of the application may take the signal, and put ours back at once.
                was_in_charge = self._is_in_charge()
                with suppress(TimeoutError):
                    if not (numbers := signals.recv(64)):
                        return
                    if signal.SIGTERM in numbers and was_in_charge and self._is_in_charge():
                        time.sleep(POLL_SECONDS)
                        if self._is_in_charge():
                            self._wind_down(lambda: os._exit(128 + signal.SIGTERM))

    def _block(self) -> None:
        """A new child would forget an early signal, and pass it to its parent through the socket that they share."""
        if self._has_tried and signal.SIGTERM not in signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM]):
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
