from datetime import UTC, datetime
from typing import Any

import pytest

import synod
from synod._codec import _warn_once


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


@pytest.mark.parametrize("value", [[{"a": {1: 1, "1": 2}}], {None: 1, "null": 2}, {1}, b"", float("inf")], ids=repr)
def test_json_refuses_what_it_would_lose(log: synod.Log[Any], value: object) -> None:
    with pytest.raises(synod.InvalidRequestError, match="cannot encode"):
        log.submit(value)


@pytest.mark.parametrize("number", [b"1e999", b"1e-999", b"9007199254740993.5"])
def test_json_warns_once_of_each_conversion(caplog: pytest.LogCaptureFixture, number: bytes) -> None:
    _warn_once.cache_clear()
    exact = {"1": [2**70, 0.1 + 0.2, 0.0]}
    assert synod.JSON.decode(synod.JSON.encode(exact)) == exact
    assert not caplog.records
    for _ in range(2):
        assert synod.JSON.encode({1: 2}) == b'{"1":2}'
        assert synod.JSON.decode(number) == float(number)
    assert len(caplog.records) == 2


def test_only_the_header_of_an_import_replaces_the_time_of_the_log() -> None:
    time = datetime(2026, 1, 1, tzinfo=UTC)

    def at(text: str, header: str = "synod-time") -> datetime | None:
        return synod.Entry(1, synod.Position("0123456789abcdef", 1, 0), (), {header: text}, time).occurred_at

    assert at("2022-03-01T10:00:00.123456789Z") == datetime(2022, 3, 1, 10, 0, 0, 123456, UTC)
    assert at("unknown") is None
    assert at("2022-03-01") == at("2022-02-30T10:00:00Z") == at("2022-03-01T10:00:00Z", "other") == time
