import asyncio
import socket
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any

import pytest
from hosts import MockHost, MockLog

import synod
import synod.aio

Log = synod.aio.Log[Any]


def run(url: str, scenario: Callable[[Log], Awaitable[None]]) -> None:
    async def main() -> None:
        async with asyncio.timeout(20), synod.aio.connect(url) as log:
            await scenario(log)
        assert asyncio.all_tasks() == {asyncio.current_task()}

    asyncio.run(main())


def test_tasks_keep_their_order_while_they_wait_for_room(url: str, stored: MockLog) -> None:
    async def scenario(log: Log) -> None:
        positions = await asyncio.gather(*[log.append(i) for i in range(17_000)])
        assert positions == sorted(set(positions))

    run(url, scenario)
    assert stored.values() == list(range(17_000))


def test_leaving_the_log_waits_for_what_was_submitted(url: str, hosts: list[MockHost], stored: MockLog) -> None:
    async def scenario(log: Log) -> None:
        await (await log.submit(1))
        hosts[0].faults = ["lose-outcome"]
        await log.submit(2)

    run(url, scenario)
    assert stored.values() == [1, 2]


def test_a_cancelled_append_is_still_written_and_spares_the_others(url: str, stored: MockLog) -> None:
    async def scenario(log: Log) -> None:
        cancelled, other = asyncio.create_task(log.append(1)), asyncio.create_task(log.append(2))
        await asyncio.sleep(0)
        cancelled.cancel()
        await other

    run(url, scenario)
    assert stored.values() == [1, 2]


def test_a_cancelled_owner_waits_only_briefly_for_outcomes(
    url: str, hosts: list[MockHost], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("synod._session._INTERRUPTED_SECONDS", 0.05)

    async def main() -> None:
        with pytest.raises(TimeoutError):  # noqa: PT012
            async with asyncio.timeout(0.2), synod.aio.connect(url) as log:
                receipt = await log.submit(1)
                await receipt
        with pytest.raises(synod.NotSubmittedError, match="closed"):
            await receipt

    for host in hosts:
        host.hang()
    asyncio.run(main())


@pytest.mark.parametrize("scheme", ["synod", "synods"])
@pytest.mark.parametrize("call", [lambda log: log.stream().read(), lambda log: log.append(1)], ids=["http", "ws"])
def test_a_call_that_is_cancelled_at_any_step_of_connecting_leaves_no_socket(
    scheme: str, call: Callable[[Log], Coroutine[Any, Any, object]], sockets: list[socket.socket]
) -> None:
    async def use(url: str) -> None:
        async with synod.aio.connect(url) as log:
            await call(log)

    async def cancel_after(steps: int, url: str) -> None:
        task = asyncio.create_task(use(url))
        for _ in range(steps):
            await asyncio.sleep(0)
        task.cancel()
        await asyncio.wait([task])

    # The kernel completes each connection at once, and nobody answers, so the steps are the same in every run.
    with socket.create_server(("127.0.0.1", 0)) as silent:
        for steps in range(25):
            asyncio.run(cancel_after(steps, f"{scheme}://127.0.0.1:{silent.getsockname()[1]}"))
            assert [own for own in sockets if own.fileno() != -1] == [], f"after {steps} steps"
    assert len(sockets) > 15


def test_concurrent_updates_each_see_all_earlier_ones(url: str, stored: MockLog) -> None:
    async def count(history: synod.History[Any]) -> synod.Append[Any]:
        await asyncio.sleep(0)
        return synod.Append(len(history.values))

    async def scenario(log: Log) -> None:
        await asyncio.gather(*[log.stream("a").update(count) for _ in range(8)])

    run(url, scenario)
    assert stored.values() == list(range(8))


def test_a_follower_sees_the_results_of_a_consumer(url: str) -> None:
    async def double(entry: synod.Entry[Any]) -> synod.Append[Any]:
        return synod.Append(2 * entry.value, streams="out")

    async def scenario(log: Log) -> None:
        consumer = log.consumer("c", "in")
        running = asyncio.create_task(consumer.process(double))
        follower = log.stream("out").follow(on_current=lambda: log.append(1, 2, streams="in"))
        assert [(await anext(follower)).value, (await anext(follower)).value] == [2, 4]
        consumer.close()
        await running

    run(url, scenario)
