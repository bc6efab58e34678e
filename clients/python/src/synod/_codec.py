"""How values become bytes, and bytes become values."""

import json
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

T = TypeVar("T")


@dataclass(frozen=True)
class Codec(Generic[T]):
    """A pair of functions that turn a value into bytes and back. They run in the caller's thread."""

    encode: Callable[[T], bytes]
    decode: Callable[[bytes], T]


# NaN is refused because readers in other languages could not parse it.
_to_json = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":")).encode

JSON: Codec[Any] = Codec(lambda value: _to_json(value).encode(), lambda data: json.loads(data.decode()))
TEXT: Codec[str] = Codec(str.encode, bytes.decode)
BYTES: Codec[bytes] = Codec(lambda value: memoryview(value).tobytes(), bytes)
