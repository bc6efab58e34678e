"""Gives each process, and under asyncio each event loop, its own connections to a log."""

import asyncio
import math
import os
import threading
import weakref
from collections.abc import Callable
from typing import Any, Generic, TypeAlias, TypeVar

from . import _exit
from ._address import Address
from ._cluster import ClosedError, Cluster
from ._codec import Codec
from ._errors import InvalidRequestError
from ._session import Bridge, Session
from ._tokens import Supplier, check_supplier

T = TypeVar("T")
_Place: TypeAlias = tuple[int, asyncio.AbstractEventLoop | None]


class Sessions(Generic[T]):
    """What a `Log` shares with its streams, followers and consumers. The sessions end when all those are garbage."""

    def __init__(
        self,
        connection: str,
        codec: Codec[T],
        timeout: float,
        tokens: Supplier | None,
        bridge: Callable[[], Bridge],
        callers_loop: Callable[[], asyncio.AbstractEventLoop | None],
    ) -> None:
        if not 0 < timeout < math.inf:
            raise InvalidRequestError(f"timeout is {timeout}; it must be a positive number of seconds")
        address = Address.parse(connection)
        check_supplier(address.token, tokens)
        self.codec = codec
        self.is_closed = False
        self._open: Callable[[], Session[T]] = lambda: Session(codec, Cluster(address, timeout, tokens), bridge())
        self._callers_loop = callers_loop
        self._sessions: dict[_Place, Session[T]] = {}
        finalizer: Any = weakref.finalize(self, _retire, self._sessions, None)
        finalizer.atexit = False

    def current(self) -> Session[T]:
        """Returns the caller's session, and opens it at the first call."""
        place = os.getpid(), self._callers_loop()
        if session := self._sessions.get(place):
            session.caller = threading.current_thread()
            return session
        if self.is_closed:
            raise ClosedError
        for other, session in self._sessions.copy().items():
            if session.bridge.loop.is_closed():
                self._sessions.pop(other, None)
        opened = self._open()
        _exit.watch(opened)
        # Threads may race here. A lock could be inherited by a fork, or be held when a signal handler needs it.
        session = self._sessions.setdefault(place, opened)
        if session is not opened or self.is_closed:
            opened.retire()
        return session

    def close(self) -> Session[T] | None:
        """Lets the sessions of other event loops end, and returns the one that the caller has to close."""
        self.is_closed = True
        own = self._sessions.get((os.getpid(), self._callers_loop()))
        _retire(self._sessions, own)
        return own


def _retire(sessions: dict[_Place, Session[Any]], spared: Session[Any] | None) -> None:
    for session in sessions.copy().values():
        if session is not spared and session.process == os.getpid():
            session.retire()
