import asyncio
import threading
import traceback
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from itertools import islice
from queue import SimpleQueue
from time import monotonic
from typing import Any

import pytest
from hosts import MockHost, MockLog

import synod
from synod._address import Address
from synod._cluster import HEDGE_SECONDS, Cluster
from synod._errors import token_error


class Issuer:
    """Makes the hosts take one token at a time."""

    def __init__(self, hosts: list[MockHost]) -> None:
        self._hosts = hosts
        self._number = 0
        self.asked = 0
        self.expire()

    def expire(self) -> None:
        self._number += 1
        for host in self._hosts:
            host.token, host.on_written = f"secret-{self._number}", None

    def expire_in_flight(self) -> None:
        """The next append is written, but its token expires before its outcome is sent."""
        for host in self._hosts:
            host.on_written = self.expire

    def token(self) -> str:
        self.asked += 1
        return f"\ufeffsecret-{self._number}\r\n"


@pytest.fixture(autouse=True)
def issuer(hosts: list[MockHost]) -> Issuer:
    return Issuer(hosts)


def test_appends_a_follower_and_a_consumer_go_on_when_tokens_expire(url: str, stored: MockLog, issuer: Issuer) -> None:
    with ThreadPoolExecutor() as pool, synod.connect(url, tokens=issuer.token) as log:
        copies = pool.submit(lambda: [entry.value for entry in islice(log.stream("out").follow(), 20)])
        consuming = pool.submit(log.consumer("c", "in").process, lambda entry: synod.Append(entry.value, streams="out"))
        for first in range(0, 20, 5):
            issuer.expire_in_flight()
            for value in range(first, first + 5):
                log.submit(value, streams="in")
            log.flush()
        assert copies.result(20) == list(range(20))
    consuming.result()
    assert len(stored.values()) == 40


def test_calls_that_are_refused_together_share_one_token_of_an_async_supplier(url: str, issuer: Issuer) -> None:
    async def token() -> str:
        return issuer.token()

    async def main() -> None:
        async with synod.aio.connect(url, tokens=token) as log:
            await log.stream().read()
            issuer.expire()
            await asyncio.gather(*[log.append(value, key=f"k{value}") for value in range(20)])

    asyncio.run(main())
    assert issuer.asked == 2


def test_a_supplier_may_fail_once_and_may_be_late_with_the_new_token(url: str) -> None:
    numbers = iter(["0", "no number", "1"])
    with synod.connect(url, tokens=lambda: f"secret-{int(next(numbers))}") as log:
        log.append(1)


def test_a_new_websocket_takes_the_last_token_while_the_supplier_fails_until_a_host_refuses_it(
    url: str, issuer: Issuer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("synod._tokens._FRESH_SECONDS", 0)
    with synod.connect(url, tokens=["secret-1"].pop, timeout=1.5) as log:
        log.stream().read()
        log.append(1)
        issuer.expire()
        with pytest.raises(synod.SynodError, match="has raised IndexError"):
            log.append(2)


@pytest.mark.parametrize(
    ("in_outage", "message"),
    [
        (lambda: int("down"), "has raised ValueError"),
        (threading.Event().wait, "has not answered"),
        (lambda: "eyJh.first.signed", "wrong-token"),
    ],
)
def test_followers_and_a_consumer_outlast_an_outage_of_the_provider_and_ask_seldom(
    url: str, hosts: list[MockHost], caplog: pytest.LogCaptureFixture, in_outage: Callable[[], Any], message: str
) -> None:
    is_down, asked = False, 0
    seen: SimpleQueue[int] = SimpleQueue()

    def token() -> Any:
        nonlocal asked
        asked += is_down
        return in_outage() if is_down else hosts[0].token

    def follow() -> None:
        for entry in log.stream("in").follow():
            seen.put(entry.value)

    for host in hosts:
        host.token = "eyJh.first.signed"
    with ThreadPoolExecutor(5) as pool, synod.connect(url, tokens=token, timeout=1.4) as log:
        runs = [pool.submit(follow) for _ in range(4)]
        runs.append(pool.submit(log.consumer("c", "in").for_each, lambda entry: seen.put(entry.value)))
        with synod.connect(url, tokens=token) as other:
            other.append(1, streams="in")
        assert [seen.get(timeout=20) for _ in runs] == [1] * 5
        is_down = True
        for host in hosts:
            host.token = "eyJh.next.signed"
        with pytest.raises(synod.UnavailableError, match=message):
            log.stream().read()
        with pytest.raises(synod.NotSubmittedError, match=message):
            log.append(0, key="k")
        is_down = False
        with synod.connect(url, tokens=token) as other:
            other.append(2, streams="in")
        assert [seen.get(timeout=20) for _ in runs] == [2] * 5
    assert [run.exception() for run in runs] == [None] * 5
    assert asked <= 10
    assert "there is no valid token" in caplog.text


def test_a_last_try_that_the_deadline_cuts_short_does_not_blame_the_hosts_for_an_outage(url: str) -> None:
    refusals = [token_error("wrong-token")]

    async def refuse_and_then_wait(_: str) -> None:
        if refusals:
            raise refusals.pop()
        await asyncio.Event().wait()

    async def call() -> None:
        cluster = Cluster(Address.parse(url), 10, lambda: "eyJh.first.signed")
        await cluster.ask("reads", lambda _: asyncio.sleep(0))
        with pytest.raises(synod.UnavailableError, match="wrong-token"):
            await cluster.ask("reads", refuse_and_then_wait, seconds=HEDGE_SECONDS)
        await cluster.close()

    asyncio.run(call())


def test_a_host_that_refuses_every_token_is_passed_over(url: str, hosts: list[MockHost], issuer: Issuer) -> None:
    hosts[0].token = "outdated"
    with synod.connect(url, tokens=issuer.token) as log:
        log.stream().read()
    assert issuer.asked <= 2


def test_another_host_is_asked_if_one_finds_the_role_too_small(url: str, hosts: list[MockHost]) -> None:
    hosts[0].erasure_refusal = {"problem": "role-too-small"}
    with synod.connect(url.replace("//", "//secret-1@")) as log:
        assert not log.erase("own").found


@pytest.mark.parametrize("is_fixed", [True, False])
def test_a_withdrawn_token_leaves_the_append_in_flight_unknown_and_refuses_later_calls(
    url: str, stored: MockLog, issuer: Issuer, is_fixed: bool
) -> None:
    fixed = url.replace("//", "//secret-1@")
    began = monotonic()
    with synod.connect(fixed) if is_fixed else synod.connect(url, tokens=lambda: "secret-1", timeout=1.4) as log:
        issuer.expire_in_flight()
        with pytest.raises(synod.UnknownOutcomeError, match="wrong-token"):
            log.append(1)
        with pytest.raises(synod.AuthError):
            log.append(2)
        with pytest.raises(synod.AuthError):
            log.consumer("c").for_each(print)
    assert stored.values() == [1]
    assert monotonic() - began < 10


@pytest.mark.parametrize(
    ("supplier", "message"),
    [
        (lambda: int("secret-1"), "has raised ValueError"),
        (threading.Event().wait, "has not answered within 0.2 s"),
        (lambda: b"secret-1", "a str, not bytes"),
        (lambda: "Bearer secret-1", "without 'Bearer'"),
        (lambda: "", "printable ASCII"),
    ],
)
def test_a_supplier_that_fails_is_named_but_not_quoted(url: str, supplier: Callable[[], Any], message: str) -> None:
    with synod.connect(url, tokens=supplier, timeout=0.4) as log:
        calls: list[Callable[[], object]] = [log.stream().read, lambda: log.append(1), lambda: log.append(1, key="k")]
        for call in calls:
            with pytest.raises(synod.AuthError, match=message) as raised:
                call()
            assert raised.type is synod.AuthError
            assert "secret-" not in "".join(traceback.format_exception(raised.value))


def test_closing_ends_the_wait_for_the_supplier(url: str) -> None:
    asked = threading.Event()

    def hang() -> Any:
        asked.set()
        threading.Event().wait()

    with ThreadPoolExecutor() as pool:
        with synod.connect(url, tokens=hang) as log:
            entries = pool.submit(lambda: list(log.stream().follow()))
            assert asked.wait(10)
        assert entries.result(5) == []


def test_connect_refuses_what_is_no_supplier_and_a_second_token(url: str) -> None:
    wrong: list[tuple[str, Any]] = [(url, "secret-1"), (url, asyncio.sleep), (url.replace("//", "//secret-1@"), str)]
    for connection, tokens in wrong:
        with pytest.raises(synod.InvalidRequestError):
            synod.connect(connection, tokens=tokens)


@pytest.mark.parametrize("key", [None, "k"])
def test_an_append_beyond_the_prefixes_is_refused_and_does_not_fail_its_neighbours(
    url: str, hosts: list[MockHost], stored: MockLog, issuer: Issuer, key: str | None
) -> None:
    async def main() -> None:
        async with synod.aio.connect(url, tokens=issuer.token) as log:
            with pytest.raises(synod.AuthError):
                await log.append(0, streams="other", key=key)
            assert sum(host.refusals for host in hosts) == 1
            appends = [log.append(value, streams="other" if value == 2 else "own") for value in range(5)]
            assert isinstance((await asyncio.gather(*appends, return_exceptions=True))[2], synod.AuthError)

    for host in hosts:
        host.granted_stream = "own"
    asyncio.run(main())
    assert stored.values() == [0, 1, 3, 4]
