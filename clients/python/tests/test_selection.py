"""Which values a reader gets: names stay text, and "latest" is the moment of the call."""

import asyncio
from typing import Any

import pytest
from hosts import MockHost

import synod
from synod import Log


def test_a_star_as_an_id_reads_no_other_customer(log: Log[Any]) -> None:
    for name in ("customer-1", "customer-*1", "rates", "other"):
        log.append(name, streams=name)
    with pytest.raises(synod.InvalidRequestError, match=r"streams_with_prefix\('customer-'\)"):
        log.stream("rates", "customer-" + "*")
    assert log.stream("customer-*1").read().values == ["customer-*1"]
    customers = log.streams_with_prefix("customer-")
    assert customers.read().values == ["customer-1", "customer-*1"]
    assert log.stream("rates").and_(customers).read().values == ["customer-1", "customer-*1", "rates"]
    assert len(customers.and_(log.stream()).read().values) == 4


@pytest.mark.parametrize("prefixes", [(), ("a*",), ("a\n",), (None,)])
def test_a_wrong_prefix_is_refused(log: Log[Any], prefixes: tuple[Any, ...]) -> None:
    with pytest.raises(synod.InvalidRequestError):
        log.streams_with_prefix(*prefixes)


def test_streams_of_two_logs_are_not_joined(log: Log[Any], url: str) -> None:
    with synod.connect(url) as other, pytest.raises(synod.InvalidRequestError, match="same log"):
        log.stream("a").and_(other.stream("b"))


def test_the_deprecated_call_takes_exact_names(log: Log[Any]) -> None:
    log.append(1, streams="a")
    assert log.stream_named("a").read().values == [1]
    for names in [(), ("a*",)]:
        with pytest.raises(synod.InvalidRequestError):
            log.stream_named(*names)


def test_a_follower_of_the_latest_begins_at_the_call(log: Log[Any]) -> None:
    log.append("old")
    follower = log.stream().follow("latest")
    assert follower.next == log.position()
    log.append("new")
    assert next(follower).value == "new"


def test_a_follower_of_the_latest_fails_in_an_outage(url: str, hosts: list[MockHost]) -> None:
    async def under_asyncio() -> None:
        async with synod.aio.connect(url, timeout=0.2) as log, asyncio.timeout(5):
            await anext(log.stream().follow("latest"))

    for host in hosts:
        host.cut_off()
    with synod.connect(url, timeout=0.2) as log, pytest.raises(synod.UnavailableError):
        log.stream().follow("latest")
    with pytest.raises(synod.UnavailableError):
        asyncio.run(under_asyncio())


def test_under_asyncio_a_follower_of_the_latest_must_begin_at_once(url: str) -> None:
    async def run() -> None:
        async with synod.aio.connect(url) as log, asyncio.timeout(5):
            stream = log.stream("s").and_(log.streams_with_prefix("t"))
            late, placed = stream.follow("latest"), stream.follow(await log.position())
            await log.append("first", streams="s")
            with pytest.raises(synod.InvalidRequestError, match=r"log\.position"):
                await anext(late)
            assert (await anext(placed)).value == "first"
            prompt = stream.follow("latest", on_current=lambda: log.append("second", streams="t1"))
            assert (await anext(prompt)).value == "second"

    asyncio.run(run())
