"""Reads pages of the log from whichever learner has them. The coroutines run on the cluster's event loop."""

import math
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any, Literal, TypeAlias

from ._clock import tick
from ._cluster import HEDGE_SECONDS, Cluster
from ._errors import HostError, InvalidRequestError, LogGoneError, OtherLogError
from ._history import Freshness, Page, StreamPage, decode_streams, joined
from ._position import Position, instance_of, place_of, position_at

Start: TypeAlias = Position | datetime | Literal["earliest", "latest"] | None

_PAGE_VALUES = 2_000
_POSITION_QUERY = {"wait": 3_000}


def check_start(start: Start) -> None:
    if isinstance(start, datetime):
        if start.utcoffset() is None:
            raise InvalidRequestError(f"start is {start}, which has no time zone; astimezone() gives it the local one")
    elif not isinstance(start, Position) and start not in (None, "earliest", "latest"):
        raise InvalidRequestError(
            f"start is {start!r}; it must be a Position, a datetime, 'earliest', 'latest' or None"
        )


def _log_time(time: datetime) -> datetime:
    """Rounds down to the millisecond, as the log does, so that no value that was appended after `time` is missed."""
    utc = time.astimezone(UTC)
    return utc.replace(microsecond=utc.microsecond // 1_000 * 1_000)


class TimeGate:
    """Leaves out the values before a starting time that had not come yet, since a position does not remember the time.

    After that time it leaves out nothing, so that a clock that is set back makes no hole.
    """

    def __init__(self, start: Start) -> None:
        self._awaited = _log_time(start) if isinstance(start, datetime) else None

    def admit(self, page: Page) -> Page:
        return page if self._awaited is None else replace(page, values=list(filter(self._admits, page.values)))

    def _admits(self, raw: dict[str, Any]) -> bool:
        if self._awaited is not None and "time" in raw:
            if datetime.fromisoformat(raw["time"]) < self._awaited:
                return False
            self._awaited = None
        return True


class Reader:
    """Reads the given streams, or the whole log if there are none."""

    def __init__(
        self,
        cluster: Cluster,
        streams: tuple[str, ...],
        is_stopped: Callable[[], bool] = lambda: False,
        fence: dict[str, object] | None = None,
    ) -> None:
        self._cluster = cluster
        self._streams = streams
        self._is_stopped = is_stopped
        self._fence = fence or {}
        """A consumer and its epoch. Pages raise `FencedError` once the consumer has a higher one."""

    async def end(self) -> Position:
        """Returns a position after all that was written before the call. Only a learner with a quorum answers."""
        return await self._cluster.ask("reads", self.end_at, is_stopped=self._is_stopped)

    async def end_at(self, host: str) -> Position:
        point = await self._cluster.get(host, "/api/position", _POSITION_QUERY)
        return self._end_after(point["log"], point["instance"])

    def _end_after(self, log: str, read_index: int) -> Position:
        if read_index == 0:
            raise HostError("the log has not begun yet")
        return Position(log, read_index + 1, 0)

    async def _get_local(self, host: str, query: dict[str, Any]) -> Any:
        """Returns a page of what a host has delivered, which needs no quorum."""
        return await self._cluster.get(host, "/api/values", query | {"linearizable": "false"})

    async def _get_confirmed(self, host: str, path: str, query: dict[str, Any]) -> tuple[Any, Position]:
        """Returns a page, and the `end` that its host had reached."""
        page = await self._cluster.get(host, path, query | {"linearizable": "true"})
        if "readIndex" not in page:
            raise HostError("no quorum has confirmed the page")
        return page, self._end_after(page["logId"], page["readIndex"])

    async def list_streams(self, prefix: str, after: str, limit: int) -> StreamPage:
        """Returns a page of streams that covers all that was written before the call."""

        async def attempt(host: str) -> StreamPage:
            query = {"prefix": prefix, "after": after, "limit": limit}
            page, _ = await self._get_confirmed(host, "/api/streams", query)
            return decode_streams(page)

        return await self._cluster.ask("reads", attempt, is_stopped=self._is_stopped)

    async def page(self, start: Start, end: Position, wait_seconds: float = 0) -> Page:
        """Returns the page that begins at `start`, from a learner that has reached `end`."""
        query = self._query(start, wait_seconds)

        async def attempt(host: str) -> Page:
            page = await self._get_local(host, query)
            if wait_seconds and not page["values"] and (why := page.get("stopped") or page.get("paused")):
                raise HostError(why)
            if page["logId"] != end.log:
                # Either the cluster has changed to another log since `end`, or this learner is left in a former one.
                if (await self.end_at(host)).log != page["logId"]:
                    raise HostError("it is changing to another log")
            elif page["lastInstance"] + 1 < instance_of(end):
                raise HostError("it is behind")
            return self._take(start, page, 0)

        return await self._cluster.ask(
            "reads",
            attempt,
            seconds=wait_seconds + self._cluster.timeout,
            hedge_seconds=wait_seconds + HEDGE_SECONDS,
            is_stopped=self._is_stopped,
        )

    def _query(self, start: Start, wait_seconds: float = 0) -> dict[str, Any]:
        query: dict[str, Any] = {"stream": self._streams, "limit": _PAGE_VALUES, "wait": int(wait_seconds * 1_000)}
        query |= self._fence
        if isinstance(start, Position):
            return query | {"from": place_of(start), "log": start.log}
        return query | {"from": _log_time(start).isoformat() if isinstance(start, datetime) else start or "earliest"}

    def _take(self, start: Start, page: Any, asked_at: int) -> Page:
        if start != "earliest" and not page["complete"]:
            error = LogGoneError(
                f"retention has dropped the log before instance {page['firstInstance']}, so values"
                f"{f' since {start}' if start else ''} may be missing; the start 'earliest' reads what is left"
            )
            error.problem = "gone"
            raise error
        has_erased = page["erased"] if self._streams else any(raw.get("erased") for raw in page["values"])
        # Only a read of streams is ever continued, and only its pages say when those streams last lost a value.
        last_erasure, of_streams = page.get("lastErasure", 0), page.get("lastStreamErasure", math.inf)
        fresh = Freshness(page["logId"], last_erasure, of_streams, page.get("erasureMark"), asked_at)
        if self._streams:
            self._cluster.erasure_mark = fresh.mark
        following = position_at(page["logId"], page["next"])
        return Page(page["values"], following, page["lastInstance"], page["complete"], has_erased, fresh)

    async def read(self, start: Start, first_seconds: float | None = None, *, may_lag: bool = False) -> Page:
        """Returns all from `start` to the present as one page. `first_seconds` is the timeout of the first request."""
        pages, fetched = Pages(self, start, first_seconds, may_lag), []
        while not pages.has_ended:
            fetched.append(await pages.fetch())
        return TimeGate(start).admit(joined(fetched))

    async def first_page(self, start: Start, seconds: float | None, *, may_lag: bool) -> tuple[Page, Position]:
        """Returns a page, and the `end` up to which its read must go on. It is linearizable unless it has a mark."""

        async def attempt(host: str) -> tuple[Page, Position]:
            if may_lag:
                page = await self._get_local(host, self._query(start))
                if page.get("erasureMark") and (not isinstance(start, Position) or _has_reached(page, start)):
                    return self._take(start, page, 0), self._end_after(page["logId"], page["lastInstance"])
            asked_at = tick()
            page, end = await self._get_confirmed(host, "/api/values", self._query(start))
            return self._take(start, page, asked_at), end

        return await self._cluster.ask("reads", attempt, seconds=seconds, is_stopped=self._is_stopped)

    async def read_last(self, count: int) -> tuple[str, list[dict[str, Any]]]:
        """Returns the log's id, and its newest values, newest first."""
        values: list[dict[str, Any]] = []

        def query(before: str) -> dict[str, Any]:
            limit = min(count - len(values), _PAGE_VALUES)
            return {"stream": self._streams, "order": "newest", "from": before, "limit": limit}

        async def older(host: str) -> Any:
            answer = await self._get_local(host, query(page["next"]) | {"log": end.log})
            if answer["logId"] != end.log:
                raise OtherLogError("the log was restored during the read; read again")
            if answer["lastInstance"] < page["lastInstance"]:
                raise HostError("it is behind")
            return answer

        page, end = await self._cluster.ask(
            "reads", lambda host: self._get_confirmed(host, "/api/values", query("latest"))
        )
        while True:
            values += page["values"]
            if len(values) >= count or position_at(end.log, page["next"]) <= Position(
                end.log, page["firstInstance"], 0
            ):
                return end.log, values
            page = await self._cluster.ask("reads", older)


class Pages:
    """One read, page by page. It is linearizable unless it `may_lag`. `first_seconds` limits the first request."""

    def __init__(self, reader: Reader, start: Start, first_seconds: float | None, may_lag: bool) -> None:
        self._reader = reader
        self._next = start
        self._first_seconds = first_seconds
        self.may_lag = may_lag
        self._end: Position | None = None
        self.has_ended = False

    async def fetch(self) -> Page:
        if self._end is None:
            page, self._end = await self._reader.first_page(self._next, self._first_seconds, may_lag=self.may_lag)
        else:
            page = await self._reader.page(self._next, self._end)
        self._next = page.next
        if page.next.log == self._end.log:
            self.has_ended = page.next >= self._end
        elif self.may_lag:
            raise OtherLogError("the mark of the first page is that of a former log")
        else:
            self._end = await self._reader.end()
        return page


def _has_reached(page: dict[str, Any], end: Position) -> bool:
    return bool(page["logId"] == end.log and page["lastInstance"] + 1 >= instance_of(end))
