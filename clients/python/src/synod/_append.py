"""What an append consists of, and its JSON."""

import base64
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, Generic, TypeAlias, TypeVar

from ._codec import Codec
from ._errors import InvalidRequestError, OtherLogError
from ._history import History, check_erasure_seen
from ._position import Position, place_of

T = TypeVar("T")
T_co = TypeVar("T_co", covariant=True)

Names: TypeAlias = str | Iterable[str]
Conditions: TypeAlias = History[Any] | Mapping[str, Position]

VALUES_MAX = 1_000
_NAME_BYTES_MAX = 255
_STREAMS_MAX = 8
_HEADER_BYTES_MAX = 4_096
_NAME = re.compile(r"[^\x00-\x1f\x7f-\x9f\ud800-\udfff]+")
_KEY = re.compile(r"[!-~]{1,64}")

_to_json = json.JSONEncoder(ensure_ascii=False, separators=(",", ":")).encode


@dataclass(frozen=True, slots=True)
class Value(Generic[T_co]):
    """One value of an append, with streams and headers in addition to those of the whole append."""

    value: T_co
    streams: Names = ()
    headers: Mapping[str, str] | None = None

    def __post_init__(self) -> None:
        if isinstance(self.streams, Iterator):
            # A second append of this value would find the iterator empty.
            object.__setattr__(self, "streams", tuple(self.streams))


class Append(Generic[T_co]):
    """An atomic write, as the functions of `update` and `process` return it. The arguments are those of `append`.

    In an update or a command, the call takes the `key`, and an `Append` with one is refused.
    """

    __slots__ = ("conditions", "headers", "key", "streams", "values")

    def __init__(
        self,
        *values: T_co | Value[T_co],
        streams: Names = (),
        headers: Mapping[str, str] | None = None,
        if_unchanged: Conditions | None = None,
        key: str | None = None,
    ) -> None:
        self.values = values
        self.streams = names_of(streams)
        self.headers = headers
        self.conditions = () if if_unchanged is None else conditions_of(if_unchanged)
        self.key = key


@dataclass(frozen=True, slots=True)
class Move:
    """Moves a consumer, which must be at `start`, or must not exist if that is `None`."""

    consumer: str
    start: Position | None
    to: Position
    epoch: int


@dataclass(slots=True)
class Encoded:
    """An append as pieces of JSON."""

    values: str
    """The elements of the array of values."""
    count: int
    rest: str
    """The members for conditions and moves, each after a comma."""
    key: str | None

    @property
    def chars(self) -> int:
        return len(self.values) + len(self.rest)

    @property
    def is_plain(self) -> bool:
        """Whether the append may share a batch, because it has no outcome and no key of its own."""
        return not self.rest and self.key is None


def append_json(values: str, rest: str) -> str:
    return f'{{"values":[{values}]{rest}}}'


def names_of(names: Names) -> tuple[str, ...]:
    return (names,) if isinstance(names, str) else tuple(names)


def check_name(kind: str, name: str) -> None:
    if not isinstance(name, str) or not _NAME.fullmatch(name) or len(name.encode()) > _NAME_BYTES_MAX:
        raise InvalidRequestError(
            f"the name of a {kind} must be text of 1 to {_NAME_BYTES_MAX} bytes without control characters,"
            f" and {name!r:.60} is not"
        )


def check_key(key: str) -> None:
    if not isinstance(key, str) or not _KEY.fullmatch(key):
        raise InvalidRequestError("a key has 1 to 64 characters of printable ASCII, without spaces")


def check_whole_streams(streams: Iterable[str]) -> None:
    for stream in streams:
        check_name("stream", stream)
        if stream.endswith("*"):
            raise InvalidRequestError(f"{stream!r} is a prefix, but this call needs the name of a stream")


def conditions_of(given: Conditions) -> tuple[tuple[str, Position], ...]:
    if not isinstance(given, History):
        return tuple(given.items())
    if not given.streams:
        raise InvalidRequestError("a condition needs named streams, but this history is of the whole log")
    check_erasure_seen(given, "read history.has_erased before you pass the history as if_unchanged")
    return tuple((stream, given.next) for stream in given.streams)


def streams_of(append: Append[T], value: T | Value[T]) -> tuple[str, ...]:
    return append.streams + names_of(value.streams) if isinstance(value, Value) else append.streams


def as_decision(append: Append[T], read: tuple[str, ...]) -> Append[T]:
    """Checks what a decision has returned. In the copy, values that name no stream go into the streams read."""
    if append.key is not None:
        raise InvalidRequestError(
            "the Append of a decision cannot have a key, because a repeat would be decided anew, and might be denied"
            " although it is written; give the key to the call, as in update(..., key=key)"
        )

    def place(value: T | Value[T]) -> T | Value[T]:
        own = value if isinstance(value, Value) else Value(value)
        return own if streams_of(append, own) else Value(own.value, read, own.headers)

    placed = Append[T](*map(place, append.values), streams=append.streams, headers=append.headers)
    placed.conditions = append.conditions
    if placed.values and all(set(read).isdisjoint(streams_of(placed, value)) for value in placed.values):
        raise InvalidRequestError(
            f"the decision has read {' and '.join(map(repr, read))} but writes only to other streams, so the next one"
            " would not see it; name a stream that was read in `streams` as well, or use append(..., if_unchanged=...)"
        )
    return placed


def encode(codec: Codec[T], append: Append[T], move: Move | None = None) -> Encoded:
    """Checks all that could make a service refuse the values, because they may share a frame with those of others."""
    count = len(append.values)
    if count > VALUES_MAX or (count == 0 and move is None):
        raise InvalidRequestError(f"an append has 1 to {VALUES_MAX} values, and this one has {count}")
    if append.key is not None:
        check_key(append.key)
    if count > 1 and not append.streams and len({not streams_of(append, value) for value in append.values}) > 1:
        raise InvalidRequestError(
            "some values of the append have a stream and others have none, so no reader of a stream would get those;"
            " give each value a stream, or give `streams` to the whole append"
        )
    values = ",".join([_value_json(codec, value, append) for value in append.values])
    rest = conditions_json(append.conditions, move) if append.conditions or move else ""
    return Encoded(values, count, rest, append.key)


def _value_json(codec: Codec[T], value: T | Value[T], append: Append[T]) -> str:
    streams, headers = append.streams, append.headers
    if isinstance(value, Value):
        streams += names_of(value.streams)
        headers = {**(headers or {}), **(value.headers or {})}
        value = value.value
    labels = _labels_json(streams, tuple(headers.items()) if headers else ())
    try:
        data = codec.encode(value)
    except Exception as error:
        raise InvalidRequestError(f"the codec cannot encode a value: {error}") from error
    try:
        text = _to_json(data.decode())
        # Escapes can make a text six times as long, and a frame has room for only twice the largest value.
        if len(text) <= len(data) * 4 // 3 + 64:
            return f'{{"value":{text}{labels}}}'
    except UnicodeDecodeError:
        pass
    return f'{{"value":"{base64.b64encode(data).decode()}","encoding":"base64"{labels}}}'


@lru_cache(maxsize=1_024)
def _labels_json(streams: tuple[str, ...], headers: tuple[tuple[str, str], ...]) -> str:
    check_whole_streams(streams)
    if len(set(streams)) > _STREAMS_MAX:
        raise InvalidRequestError(f"a value has at most {_STREAMS_MAX} streams, and this one has {len(set(streams))}")
    size = 0
    for name, text in headers:
        check_name("header", name)
        try:
            size += len(name.encode()) + len(str.encode(text))
        except (TypeError, UnicodeEncodeError):
            raise InvalidRequestError(f"the header {name!r} is no Unicode text") from None
    if size > _HEADER_BYTES_MAX:
        raise InvalidRequestError(f"a value has at most {_HEADER_BYTES_MAX} bytes of headers, and this one has {size}")
    members = f',"streams":{_to_json(streams)}' if streams else ""
    return f'{members},"headers":{_to_json(dict(headers))}' if headers else members


def conditions_json(conditions: tuple[tuple[str, Position], ...], move: Move | None) -> str:
    check_whole_streams(stream for stream, _ in conditions)
    # The start of a move is only compared with the consumer's position, so it may be of the log before a restore.
    moved = (move.to or move.start) if move else None
    logs = {since.log for _, since in conditions} | ({moved.log} if moved else set())
    if len(logs) > 1:
        raise OtherLogError(f"the positions of one append belong to different logs: {', '.join(sorted(logs))}")
    members: dict[str, object] = {"log": logs.pop()}
    if conditions:
        members["if"] = [{"stream": stream, "unchangedSince": place_of(since)} for stream, since in conditions]
    if move:
        start = move.start and place_of(move.start)
        members["moves"] = [{"consumer": move.consumer, "from": start, "to": place_of(move.to), "epoch": move.epoch}]
    return "," + _to_json(members)[1:-1]
