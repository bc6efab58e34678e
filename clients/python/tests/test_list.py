import asyncio
from collections.abc import Callable
from datetime import UTC, datetime

import pytest
from hosts import MockHost, MockLog

import synod


def test_a_list_comes_in_pages_with_the_last_position_and_time(log: synod.Log[int], stored: MockLog, url: str) -> None:
    log.append(1, streams=["a &+2", "a &+1", "b"])
    position = log.append(2, streams="a &+2")
    first = log.list_streams("a &+", limit=1)
    assert [stream.name for stream in first.streams] == ["a &+1"]
    last = synod.StreamSummary("a &+2", position, datetime(2026, 1, 2, 3, 4, 5, tzinfo=UTC))
    assert log.list_streams("a &+", after=first.next) == synod.StreamPage([last], None, is_complete=True)

    async def under_asyncio() -> synod.StreamPage:
        async with synod.aio.connect(url) as other:
            return await other.list_streams()

    stored.first = stored.last
    assert asyncio.run(under_asyncio()) == synod.StreamPage([last], None, is_complete=False)
    with pytest.raises(synod.InvalidRequestError):
        log.list_streams("\ud800")


def lag(host: MockHost) -> None:
    host.behind_at = 1
    host.ignores_linearizable = True


@pytest.mark.parametrize("fail", [MockHost.hang, MockHost.cut_off, lag])
def test_a_list_passes_a_failed_host(
    log: synod.Log[int], hosts: list[MockHost], stored: MockLog, fail: Callable[[MockHost], None]
) -> None:
    fail(hosts[0])
    stored.write({"values": [{"value": "1", "streams": ["new"]}]}, "k")
    assert [stream.name for stream in log.list_streams().streams] == ["new"]
