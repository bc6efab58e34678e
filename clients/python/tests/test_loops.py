"""Event loops that end, change or are blocked."""

import asyncio
import logging
import time
from typing import Any

import pytest
from hosts import MockHost, MockLog

import synod


def test_a_log_and_its_follower_serve_one_loop_after_another(url: str) -> None:
    log = synod.aio.connect(url)
    follower = log.stream().follow()
    with asyncio.Runner() as idle:
        runs: list[Any] = [idle.run, asyncio.run, asyncio.run, idle.run]
        for number, run in enumerate(runs):
            run(log.append(number))
            assert run(follower.__anext__()).value == number


def test_a_receipt_of_an_idle_loop_is_refused(url: str, hosts: list[MockHost]) -> None:
    hosts[0].hang()
    with asyncio.Runner() as idle:
        receipt = idle.run(synod.aio.connect(url).submit(1))
        with pytest.raises(synod.InvalidRequestError, match="another event loop"):
            asyncio.run(asyncio.wait_for(receipt, 5))
        hosts[0].heal()


@pytest.mark.parametrize("key", [None, "own"])
def test_the_end_of_the_loop_flushes(url: str, stored: MockLog, key: str | None) -> None:
    asyncio.run(synod.aio.connect(url).submit(1, key=key))
    assert stored.values() == [1]


def test_the_end_of_the_loop_stores_and_releases_a_consumer(url: str, stored: MockLog) -> None:
    async def main() -> object:
        log, seen = synod.aio.connect(url), asyncio.Event()
        await log.append(1)
        task = asyncio.create_task(log.consumer("c").for_each(lambda _: seen.set()))
        await seen.wait()
        return task

    asyncio.run(main())
    assert (stored.consumers, stored.owners.of["c"].owner) == ({"c": "2:1"}, None)


def test_the_failure_of_a_cancelled_append_is_logged(
    url: str, stored: MockLog, caplog: pytest.LogCaptureFixture
) -> None:
    async def main() -> None:
        async with synod.aio.connect(url) as log:
            task = asyncio.create_task(log.append(1))
            await asyncio.sleep(0)
            task.cancel()

    stored.value_chars_max = 0
    asyncio.run(main())
    assert "too-large" in caplog.text


def test_appends_go_out_while_a_source_blocks(url: str, stored: MockLog) -> None:
    async def main() -> None:
        async with synod.aio.connect(url) as log:
            for row in range(20):
                time.sleep(0.02)  # noqa: ASYNC251
                await log.submit(row)
            assert stored.values()

    asyncio.run(main())


def test_a_blocked_loop_uses_up_no_timeout(url: str, stored: MockLog) -> None:
    async def main() -> None:
        async with synod.aio.connect(url, timeout=1) as log:
            calls = asyncio.gather(log.append(1), log.append(2, key="k"), log.stream().read())
            await asyncio.sleep(0)
            time.sleep(1.1)  # noqa: ASYNC251
            await calls

    asyncio.run(main())
    assert sorted(stored.values()) == [1, 2]


def test_a_takeover_and_standing_by_are_logged(url: str, stored: MockLog, caplog: pytest.LogCaptureFixture) -> None:
    def block(_: object) -> None:
        time.sleep(1.05)
        stored.owners.answer("claim", {"name": "c", "owner": "other", "leaseMillis": 60_000})

    async def main() -> None:
        async with synod.aio.connect(url) as log, asyncio.timeout(10):
            await log.append(1)
            task = asyncio.create_task(log.consumer("c", lease=1).for_each(block))
            while stored.owners.calls.count("claim") < 5:  # noqa: ASYNC110
                await asyncio.sleep(0.01)
        await task

    caplog.set_level(logging.INFO, "synod")
    asyncio.run(main())
    assert [caplog.text.count(words) for words in ("lost its claim", "option lease", "stands by")] == [1, 1, 1]
