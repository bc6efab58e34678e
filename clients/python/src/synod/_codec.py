"""How values become bytes, and bytes become values."""

import json
import logging
import re
from collections.abc import Callable
from dataclasses import dataclass
from decimal import Decimal
from functools import cache
from typing import Any, Generic, TypeVar

T = TypeVar("T")


@dataclass(frozen=True)
class Codec(Generic[T]):
    """A pair of functions that turn a value into bytes and back. They run in the caller's thread."""

    encode: Callable[[T], bytes]
    decode: Callable[[bytes], T]


# NaN is refused because readers in other languages could not parse it.
_to_json = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":")).encode
_CONVERTIBLE_KEY = re.compile(r'"(?:[-0-9][-+.e0-9]*|true|false|null)":')


@cache
def _warn_once(change: str) -> None:
    logging.getLogger("synod").warning("synod.JSON %s. A codec of your own can keep such values as they are.", change)


def _encode_json(value: object) -> bytes:
    text = _to_json(value)
    if _CONVERTIBLE_KEY.search(text):
        _check_keys(value)
    return text.encode()


def _check_keys(value: object) -> None:
    if isinstance(value, dict):
        for key in value:
            if not isinstance(key, str):
                if _to_json(key) in value:
                    raise ValueError("two keys of a dict are the same in JSON, as 1 and '1' are")
                _warn_once("writes a key that is no str, and readers will get it as a str")
        value = list(value.values())
    if isinstance(value, list | tuple):
        for item in value:
            _check_keys(item)


def _parse_float(text: str) -> float:
    number = float(text)
    may_be_rounded = len(text) > 16 or not 1e-300 < abs(number) < 1e300
    if may_be_rounded and repr(number) != text and Decimal(repr(number)) != Decimal(text):
        _warn_once("reads a number that a float cannot hold, and rounds it")
    return number


_from_json = json.JSONDecoder(parse_float=_parse_float).decode

JSON: Codec[Any] = Codec(_encode_json, lambda data: _from_json(data.decode()))
TEXT: Codec[str] = Codec(str.encode, bytes.decode)
BYTES: Codec[bytes] = Codec(lambda value: memoryview(value).tobytes(), bytes)
