"""How values become bytes, and bytes become values."""

import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from decimal import Decimal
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


def _encode_json(value: object) -> bytes:
    text = _to_json(value)
    if _CONVERTIBLE_KEY.search(text):
        _check_keys(value)
    return text.encode()


def _check_keys(value: object) -> None:
    if isinstance(value, dict):
        for key in value:
            if not isinstance(key, str):
                raise ValueError(f"a key of type {type(key).__name__} would be read back as a str; use str(key)")
        value = list(value.values())
    if isinstance(value, list | tuple):
        for item in value:
            _check_keys(item)


def _parse_float(text: str) -> float:
    number = float(text)
    may_be_rounded = len(text) > 16 or not 1e-300 < abs(number) < 1e300
    if may_be_rounded and repr(number) != text and not _has_all_digits(number, Decimal(text)):
        raise ValueError(
            "it has a number that a float would round; use a codec with json.loads(data, parse_float=Decimal)"
        )
    return number


def _has_all_digits(number: float, written: Decimal) -> bool:
    """Other languages may print a float with more digits than it needs, such as 0.10000000000000001 for 0.1."""
    return written in (Decimal(repr(number)), Decimal(f"{number:.{len(written.as_tuple().digits) - 1}e}"))


def _parse_object(members: list[tuple[str, Any]]) -> dict[str, Any]:
    parsed = dict(members)
    if len(parsed) < len(members):
        raise ValueError("an object has a key twice, and a dict would lose one; use a codec with an object_pairs_hook")
    return parsed


_from_json = json.JSONDecoder(parse_float=_parse_float, object_pairs_hook=_parse_object).decode

JSON: Codec[Any] = Codec(_encode_json, lambda data: _from_json(data.decode()))
TEXT: Codec[str] = Codec(str.encode, bytes.decode)
BYTES: Codec[bytes] = Codec(lambda value: memoryview(value).tobytes(), bytes)
