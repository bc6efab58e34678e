"""What reads return."""

import base64
from collections.abc import Mapping
from dataclasses import dataclass, fields, is_dataclass, replace
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from functools import cached_property
from typing import Any, Generic, TypeVar, cast
from uuid import UUID

from ._codec import Codec
from ._errors import DecodeError, erased_error
from ._position import Position, position_at

T = TypeVar("T")

_SCALARS = {type(None), bool, int, float, complex, str, bytes, Decimal, Fraction, UUID}
_SCALARS |= {date, datetime, time, timedelta, range}


@dataclass(frozen=True, slots=True)
class Entry(Generic[T]):
    """A value of the log, with its position and its labels."""

    _value: T | None
    position: Position
    streams: tuple[str, ...]
    headers: Mapping[str, str]
    time: datetime | None
    """The log's time at the value, in UTC, if the log has recorded one."""
    erased: bool = False
    """Only a reader of the whole log gets an erased value. It has no headers."""

    @property
    def value(self) -> T:
        """The decoded value. Raises `DecodeError` if the value is erased."""
        if self.erased:
            raise _undecodable(self.position, self.streams, "it is erased; check entry.erased first")
        return cast(T, self._value)

    @property
    def occurred_at(self) -> datetime | None:
        """When the event happened, if that is known: the original time of an imported value, and otherwise `time`.

        Unlike the log's time, it may go back between entries.
        """
        original = self.headers.get("synod-time", "")
        if original == "unknown":
            return None
        try:
            return datetime.fromisoformat(original) if original.endswith("Z") else self.time
        except ValueError:
            # An application may have written any text into this header.
            return self.time


@dataclass(init=False)
class History(Generic[T]):
    """The result of a read, oldest value first."""

    streams: tuple[str, ...]
    """The names that were read, and the prefixes, each with a `*` at its end."""
    entries: list[Entry[T]]
    next: Position
    """How far the log was read. A later read continues here, and a condition on the streams names this position."""
    is_complete: bool
    """False if retention may have dropped earlier values of these streams, which only the start "earliest" allows."""
    _has_erased: bool

    def __init__(
        self,
        streams: tuple[str, ...],
        entries: list[Entry[T]],
        next: Position,  # noqa: A002
        is_complete: bool = True,
        has_erased: bool = False,
    ) -> None:
        self.streams = streams
        self.entries = entries
        self.next = next
        self.is_complete = is_complete
        self._has_erased = has_erased
        self._was_asked = False

    @property
    def has_erased(self) -> bool:
        """Whether a value of these streams is erased, also by the erasure of another stream that had the value.

        If one is, `update` and `if_unchanged` raise `LogGoneError` unless this property has been read. So put it first
        in a condition.
        """
        self._was_asked = True
        return self._has_erased

    @cached_property
    def values(self) -> list[T]:
        """The values of the entries that are not erased."""
        return [entry.value for entry in self.entries if not entry.erased]


def check_erasure_seen(history: History[Any], remedy: str) -> None:
    if history._has_erased and not history._was_asked:
        raise erased_error(history.streams, remedy)


@dataclass(frozen=True, slots=True)
class StreamSummary:
    """A stream, with the position and the time of its last value."""

    name: str
    position: Position
    time: datetime | None
    """The log's time at that value, in UTC, if the log has recorded one."""


@dataclass(frozen=True, slots=True)
class StreamPage:
    """A page of the list of streams."""

    streams: list[StreamSummary]
    """In the order of the names' bytes in UTF-8."""
    next: str | None
    """The `after` of the next page. Only `None` ends the list, because a page may be short or empty."""
    is_complete: bool
    """False if retention has dropped values. A stream without a retained value is not listed."""


@dataclass(frozen=True, slots=True)
class Freshness:
    """Says whether what was read may be continued, and whether a decision on it counts (rules T16 to T18)."""

    log: str
    last_erasure: int
    """The values reflect the erasures up to this instance."""
    of_streams: float
    """No later erasure has taken a value of the streams that were read."""
    mark: int | None
    """An append that names a mark above 0 fails after any later erasure. 0 asks the cluster to make a mark."""
    confirmed_at: int
    """The values reflect all appends and erasures that were acknowledged anywhere before this tick."""

    def holds_at(self, later: "Freshness") -> bool:
        """Returns whether neither an erasure of these streams nor a restore has come between."""
        return self.log == later.log and later.of_streams <= self.last_erasure

    def mark_json(self, called_at: int) -> str:
        return f',"erasureMark":{self.mark}' if self.mark == 0 or self.confirmed_at < called_at else ""


@dataclass(frozen=True, slots=True)
class Page:
    """A page of the API. Its values are still as JSON has them."""

    values: list[dict[str, Any]]
    next: Position
    last_instance: int
    is_complete: bool
    has_erased: bool
    freshness: Freshness


def joined(pages: list[Page]) -> Page:
    """Returns consecutive pages as one."""
    values = [raw for page in pages for raw in page.values]
    is_complete, has_erased = all(page.is_complete for page in pages), any(page.has_erased for page in pages)
    fresh = replace(pages[0].freshness, of_streams=max(page.freshness.of_streams for page in pages))
    return Page(values, pages[-1].next, pages[-1].last_instance, is_complete, has_erased, fresh)


def decode_history(codec: Codec[T], streams: tuple[str, ...], page: Page) -> History[T]:
    entries = [decode(codec, page.next.log, raw) for raw in page.values]
    return History(streams, entries, page.next, page.is_complete, page.has_erased)


class Decoder(Generic[T]):
    """Decodes the histories of one update. It reuses only those values that the function cannot have changed."""

    def __init__(self, codec: Codec[T], streams: tuple[str, ...]) -> None:
        self._codec = codec
        self._streams = streams
        self._raw: list[dict[str, Any]] = []
        self._entries: list[Entry[T]] = []

    def history(self, page: Page) -> History[T]:
        entries = [self._entry(page.next.log, index, raw) for index, raw in enumerate(page.values)]
        self._raw, self._entries = page.values, entries.copy()
        return History(self._streams, entries, page.next, page.is_complete, page.has_erased)

    def _entry(self, log: str, index: int, raw: dict[str, Any]) -> Entry[T]:
        if index < len(self._raw) and self._raw[index] is raw and is_immutable((old := self._entries[index])._value):
            return Entry(old._value, old.position, old.streams, dict(raw.get("headers", ())), old.time, old.erased)
        return decode(self._codec, log, raw)


def is_immutable(value: object) -> bool:
    return changeable_part(value) is None


def changeable_part(value: object) -> type | None:
    """Returns the type of a part that is no scalar, enum, tuple, frozenset or frozen dataclass, if there is one."""
    parts, seen = [value], set()
    while parts:
        part = parts.pop()
        kind = type(part)
        if kind in _SCALARS or isinstance(part, Enum) or id(part) in seen:
            continue
        seen.add(id(part))
        if isinstance(part, tuple | frozenset) and not hasattr(part, "__dict__"):
            parts += part
        elif is_dataclass(part) and getattr(vars(kind).get("__dataclass_params__"), "frozen", False):
            parts += [getattr(part, field.name, None) for field in fields(part)]
            parts += getattr(part, "__dict__", {}).values()
        else:
            return kind
    return None


def as_read(written: dict[str, Any], at: Position) -> dict[str, Any]:
    return written | {"instance": at._instance, "index": at._index, "streams": [*dict.fromkeys(written["streams"])]}


def data_of(raw: Mapping[str, Any]) -> bytes:
    return base64.b64decode(raw["value"]) if "encoding" in raw else str.encode(raw["value"])


def decode(codec: Codec[T], log: str, raw: Mapping[str, Any]) -> Entry[T]:
    position = Position(log, raw["instance"], raw["index"])
    if raw.get("erased"):
        return Entry(None, position, tuple(raw["streams"]), {}, time_of(raw), erased=True)
    value = decode_value(codec, log, raw)
    return Entry(value, position, tuple(raw.get("streams", ())), dict(raw.get("headers", ())), time_of(raw))


def decode_value(codec: Codec[T], log: str, raw: Mapping[str, Any]) -> T:
    data = data_of(raw)
    try:
        return codec.decode(data)
    except Exception as cause:
        position = Position(log, raw["instance"], raw["index"])
        raise _undecodable(position, tuple(raw.get("streams", ())), cause) from cause


def _undecodable(position: Position, streams: tuple[str, ...], why: object) -> DecodeError:
    where = f" in {', '.join(map(repr, streams))}" if streams else ""
    error = DecodeError(f"the value at {position}{where} cannot be decoded: {why}")
    error.position, error.streams = position, streams
    return error


def decode_streams(page: Mapping[str, Any]) -> StreamPage:
    log = page["logId"]
    streams = [StreamSummary(raw["name"], position_at(log, raw["position"]), time_of(raw)) for raw in page["streams"]]
    return StreamPage(streams, page["next"], page["complete"])


def time_of(raw: Mapping[str, Any]) -> datetime | None:
    return datetime.fromisoformat(raw["time"]) if "time" in raw else None
