import json
from datetime import UTC, datetime
from decimal import Decimal
from enum import StrEnum
from typing import Any

import pytest

import synod


def test_a_buffer_and_labels_may_change_after_submit(url: str) -> None:
    data: Any = bytearray(b"a")
    streams, headers = ["s"], {"h": "1"}
    with synod.connect(url, codec=synod.BYTES) as log:
        log.submit(data, streams=streams, headers=headers)
        data[0], streams[0], headers["h"] = 0, "t", "2"
        log.flush()
        assert [(one.value, one.headers) for one in log.stream("s").read().entries] == [(b"a", {"h": "1"})]


def test_a_value_keeps_the_streams_of_an_iterator(log: synod.Log[int]) -> None:
    value = synod.Value(1, iter(["s"]))
    log.append(value, value)
    assert log.stream("s").read().values == [1, 1]


@pytest.mark.parametrize(
    "value",
    [[{"a": ({1: 1},)}], {None: 1}, {True: 1}, {1e100: 1}, {1}, b"", float("inf"), float("nan"), Decimal(1), "\ud800"],
    ids=ascii,
)
def test_json_refuses_what_it_would_lose(log: synod.Log[Any], value: object) -> None:
    with pytest.raises(synod.InvalidRequestError, match="cannot encode"):
        log.submit(value)


def test_json_gives_back_what_it_was_given() -> None:
    key = StrEnum("key", {"TWO": "2"})
    exact = {"1": [2**70, 0.1 + 0.2, -0.0, 5e-324, 1.7976931348623157e308], key("2"): '"3":', "null": "\U0001f600"}
    assert synod.JSON.decode(synod.JSON.encode(exact)) == exact


@pytest.mark.parametrize("text", ["1e999", "1e-999", "9007199254740993.5", "1.000000000000000001", '{"a":1,"a":2}'])
def test_json_refuses_to_read_what_it_would_change(log: synod.Log[Any], url: str, text: str) -> None:
    with synod.connect(url, codec=synod.Codec(str.encode, lambda data: json.loads(data, parse_float=Decimal))) as other:
        position = other.append(text, streams="s")
        assert other.stream("s").read().values == [json.loads(text, parse_float=Decimal)]
    with pytest.raises(synod.DecodeError, match="use a codec") as refusal:
        log.stream("s").read()
    assert refusal.value.position == position


@pytest.mark.parametrize("text", ["19.99", "0.10000000000000001", "1.9999999999999998E23", "19.990000000000000000"])
def test_json_reads_a_float_however_it_is_printed(text: str) -> None:
    assert synod.JSON.decode(text.encode()) == float(text)


def test_text_refuses_what_is_no_unicode(url: str) -> None:
    with synod.connect(url, codec=synod.TEXT) as text, synod.connect(url, codec=synod.BYTES) as binary:
        with pytest.raises(synod.InvalidRequestError):
            text.append("\ud800")
        binary.append(b"\xff")
        with pytest.raises(synod.DecodeError):
            text.stream().read()


def test_only_the_header_of_an_import_replaces_the_time_of_the_log() -> None:
    time = datetime(2026, 1, 1, tzinfo=UTC)

    def at(text: str, header: str = "synod-time") -> datetime | None:
        return synod.Entry(1, synod.Position("0123456789abcdef", 1, 0), (), {header: text}, time).occurred_at

    assert at("2022-03-01T10:00:00.123456789Z") == datetime(2022, 3, 1, 10, 0, 0, 123456, UTC)
    assert at("unknown") is None
    assert at("2022-03-01") == at("2022-02-30T10:00:00Z") == at("2022-03-01T10:00:00Z", "other") == time
