"""Follows the log, by asking for one page after the other. A learner holds an empty page back until a value comes."""

from collections import deque
from collections.abc import Callable
from time import monotonic
from typing import Any, Generic, TypeVar

from ._cluster import ClosedError, logger
from ._errors import UnavailableError
from ._history import Entry, Page, decode
from ._position import Position, instance_of
from ._reader import Reader, Start, TimeGate, check_start
from ._sessions import Sessions

T = TypeVar("T")

_WAIT_SECONDS = 1.0
_DOUBT_SECONDS = 1.5
"""After so long without progress a follower asks for the end of the log, which a cut-off learner cannot tell."""
_STALE_SECONDS = 5.0
"""Longer than a failover takes."""


class Following(Generic[T]):
    """A reader's place in the log. It reads only while it is asked for a value, so it holds at most one page."""

    def __init__(
        self,
        sessions: Sessions[T],
        streams: tuple[str, ...],
        start: Start,
        on_current: Callable[[], object] | None,
        reader: Reader | None = None,
    ) -> None:
        check_start(start)
        self.is_closed = False
        self.next = start if isinstance(start, Position) else None
        self._sessions = sessions
        self._streams = streams
        self._reader = reader
        self._on_current = on_current
        self._start = start
        self._gate = TimeGate(start)
        self._end: Position | None = None
        self._values: deque[dict[str, Any]] = deque()
        self._page: Page | None = None
        self._progress_at = 0.0
        self._page_at = 0.0
        self._has_caught_up = False

    @property
    def is_current(self) -> bool:
        return monotonic() - self._page_at < _STALE_SECONDS and (self._has_caught_up or self._has_reached_end())

    def _has_reached_end(self) -> bool:
        end, page = self._end, self._page
        return (
            not self._values and page is not None and end is not None and page.next.log == end.log and page.next >= end
        )

    @property
    def lacks_start(self) -> bool:
        return self._start == "latest"

    async def begin(self) -> None:
        """Turns the start "latest" into a position. It raises in an outage, since a later end would skip values."""
        if self.lacks_start:
            session = self._sessions.current()
            reader = Reader(session.cluster, self._streams, lambda: self.is_closed)
            self._start = self.next = await session.bridge.run(reader.end())

    async def take(self) -> Entry[T] | None:
        """Waits for the next value. Returns `None` once the follower or its log is closed."""
        while not self.has_ended():
            if entry := await self.poll():
                return entry
        return None

    def has_ended(self) -> bool:
        return self.is_closed or self._sessions.is_closed or self._sessions.current().cluster.is_closed

    async def poll(self) -> Entry[T] | None:
        """Returns the next value, or `None` if a request has brought none."""
        if not self._values:
            await self._tell_if_current()
            await self._fetch()
        if not self._values or self._page is None:
            return None
        raw, after = self._values.popleft(), self._page.next
        self.next = Position(after.log, raw["instance"], raw["index"] + 1) if self._values else after
        return decode(self._sessions.codec, after.log, raw)

    async def _tell_if_current(self) -> None:
        if not self._has_caught_up and self._has_reached_end():
            self._has_caught_up = True
            if self._on_current:
                await self._sessions.current().bridge.resolve(self._on_current())

    async def _fetch(self) -> None:
        try:
            session = self._sessions.current()
            reader = self._reader or Reader(session.cluster, self._streams, lambda: self.is_closed)
            page = self._gate.admit(await session.bridge.run(self._next_page(reader)))
        except ClosedError:
            return
        except UnavailableError as error:
            self._has_caught_up = False
            self._end = self._page = None
            if error.is_lasting:
                raise
            logger.warning("A follower cannot read, and keeps trying: %s", error)
            return
        if self._has_caught_up and self._has_fallen_behind(page):
            self._has_caught_up = False
            self._end = Position(page.next.log, page.last_instance + 1, 0)
        self._page, self._page_at = page, monotonic()
        self._start = page.next
        self._values.extend(page.values)
        if not page.values:
            self.next = page.next

    def _has_fallen_behind(self, page: Page) -> bool:
        # A busy log grows while a page is made, so even a fast reader reaches only the end that the page before saw.
        is_short = self._page is not None and instance_of(page.next) <= self._page.last_instance
        return is_short or not self.is_current

    async def _next_page(self, reader: Reader) -> Page:
        if self._end is None or monotonic() - self._progress_at > _DOUBT_SECONDS:
            self._end = await reader.end()
            self._progress_at = monotonic()
        page = await reader.page(self._start, self._end, _WAIT_SECONDS if self._has_caught_up else 0)
        if page.next.log != self._end.log:
            self._end = None
        if page.next != self._start:
            self._progress_at = monotonic()
        return page
