"""Stops the application's threads for good, as a fatal signal would, while the client's own threads go on."""

import gc
import signal
import threading
import time
from contextlib import suppress
from typing import NoReturn

from ._native import OwnThread, has_greenlets


def _halt() -> NoReturn:
    signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals() - {signal.SIGTERM})
    while True:
        time.sleep(3_600)


class _Halt(BaseException):
    """Python makes an exception before it runs any `except` or `finally`, so this one stops a thread where it is."""

    def __init__(self) -> None:
        _halt()


def halt_application() -> None:
    """The caller must end the process, and must not wait without a bound, because a halted thread keeps its locks."""
    import ctypes

    # The collector would run finalizers, and the `finally` blocks of abandoned tasks.
    gc.disable()
    for thread in [] if has_greenlets() else threading.enumerate():
        if thread.ident != threading.get_ident() and not isinstance(thread, OwnThread):
            # A thread that is only just starting has no number yet.
            vars(thread)["run"] = _halt
            if thread.ident:
                ctypes.pythonapi.PyThreadState_SetAsyncExc(ctypes.c_ulong(thread.ident), ctypes.py_object(_Halt))
    # Only the main thread runs handlers, and only it can replace them.
    with suppress(ValueError):
        for number in signal.valid_signals():
            if callable(signal.getsignal(number)):
                signal.signal(number, lambda *_: None)
