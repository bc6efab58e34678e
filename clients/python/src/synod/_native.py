"""Threads and waits that also work in a signal handler, under gevent, and while Python exits."""

import asyncio
import concurrent.futures
import os
import sys
import threading
from collections.abc import Callable
from typing import Any, TypeVar

R = TypeVar("R")

_idle_threads: dict[int, list[Any]] = {}
"""For each process under gevent, the job queues of the threads that serve no log."""


def _gevent() -> Any:
    """Returns the module `gevent` if it has patched the standard library, and otherwise `None`."""
    monkey = sys.modules.get("gevent.monkey")
    return sys.modules["gevent"] if monkey and monkey.is_anything_patched() else None


def has_greenlets() -> bool:
    return _gevent() is not None


def unpatched(module: str, name: str) -> Any:
    """Returns a member of the standard library as it is without gevent."""
    gevent = _gevent()
    return gevent.monkey.get_original(module, name) if gevent else getattr(sys.modules[module], name)


def start_thread(serve: Callable[[], None]) -> threading.Thread | None:
    """Starts a daemon thread of the operating system. Under gevent there is no object for it.

    A greenlet would not do, because asyncio takes a running loop for that of all greenlets of the thread.
    """
    gevent = _gevent()
    if gevent is None:
        thread = threading.Thread(target=serve, name="synod", daemon=True)
        thread.start()
        return thread

    idle = _idle_threads.setdefault(os.getpid(), [])

    def serve_for_ever() -> None:
        # The thread is kept for the next log. Its hub would leak, and destroying that after a name lookup corrupts
        # the heap (gevent 26.4).
        while True:
            jobs.get()()
            idle.append(jobs)

    try:
        jobs = idle.pop()
    except IndexError:
        jobs = gevent.monkey.get_original("queue", "SimpleQueue")()
        gevent.monkey.get_original("_thread", "start_new_thread")(serve_for_ever, ())
    jobs.put(serve)
    return None


class Latch:
    """Its maker waits, and another thread opens it once. Unlike with an `Event`, the waiter never blocks the opener."""

    open: Callable[[], object]
    wait: Callable[[float], bool]
    """Returns false if that many seconds pass first."""

    def __init__(self) -> None:
        gevent = _gevent()
        # A signal handler may run in the hub, which cannot yield to other greenlets.
        if gevent and gevent.getcurrent() is not (hub := gevent.get_hub()):
            from gevent.event import Event

            event = Event()
            self.open = lambda: hub.loop.run_callback_threadsafe(event.set)
            self.wait = event.wait
        else:
            lock = unpatched("_thread", "allocate_lock")()
            lock.acquire()
            self.open = lock.release
            self.wait = lambda seconds: lock.acquire(timeout=seconds)


async def in_thread(name: str, work: Callable[[], R]) -> R:
    """Calls a function that may block.

    The loop's executor refuses work once the main thread has ended, and keeps Python from exiting if a call hangs.
    """
    answer: concurrent.futures.Future[R] = concurrent.futures.Future()
    answer.set_running_or_notify_cancel()

    def call() -> None:
        try:
            answer.set_result(work())
        except StopIteration:
            # A future of asyncio cannot carry this exception.
            answer.set_exception(RuntimeError())
        except Exception as error:
            answer.set_exception(error)

    try:
        threading.Thread(target=call, name=name, daemon=True).start()
    except RuntimeError:
        # Python starts no thread while it exits, which is when a log that was left open writes its last appends.
        call()
    return await asyncio.wrap_future(answer)
