import asyncio
import copy
import json
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from hosts import MockHost, MockLog

import synod
from synod import Append, History, Log

Decide = Callable[[History[Any]], Append[Any] | None]


def count(history: History[Any]) -> Append[Any]:
    return Append(len(history.values))


def refuse(_: History[Any]) -> None:
    raise LookupError


def add(stored: MockLog, value: object, key: str = "") -> None:
    """Appends to the stream `s` as another client would."""
    stored.write({"values": [{"value": json.dumps(value), "streams": ["s"]}]}, key or f"other:{stored.last}")


def seen_by(log: Log[Any], *decisions: Decide, start: Any = None) -> list[Any]:
    """Updates the stream `s` with one function for each attempt, and returns the values of each history."""
    seen: list[Any] = []

    def decide(history: History[Any]) -> Append[Any] | None:
        _ = history.has_erased
        seen.append(copy.deepcopy(history.values))
        return decisions[len(seen) - 1](history)

    log.stream("s").update(decide, start)
    return seen


def test_an_update_reads_once_and_decides_once(log: Log[Any], hosts: list[MockHost], stored: MockLog) -> None:
    stored.offers_mark = False
    log.append(0, streams="s")
    assert seen_by(log, count) == [[0]]
    assert seen_by(log, lambda _: None) == [[0, 1]]
    with pytest.raises(LookupError):
        seen_by(log, refuse, count)
    assert hosts[0].reads == ["values earliest linearizable"] * 3


def test_no_decision_rests_on_what_another_client_erased_before_the_call(
    log: Log[Any], hosts: list[MockHost], stored: MockLog
) -> None:
    add(stored, "secret")
    log.stream("s").read()
    hosts[0].log = MockLog()
    add(hosts[0].log, "secret")
    hosts[0].cut_off()
    stored.erase({"stream": "s"})
    assert seen_by(log, lambda _: None, lambda _: None) == [[]]


def test_the_first_history_has_what_others_have_written(log: Log[Any], hosts: list[MockHost], stored: MockLog) -> None:
    log.stream("s").read()
    hosts[0].behind_at = stored.last
    add(stored, "new")
    assert seen_by(log, count, count) == [["new"]]


@pytest.mark.parametrize("is_aware", [True, False])
def test_a_cut_off_learner_of_a_former_log_decides_nothing(
    log: Log[Any], hosts: list[MockHost], stored: MockLog, is_aware: bool
) -> None:
    log.stream("s").read()
    stored.restore(1)
    add(stored, "new")
    if is_aware:
        log.stream("s").read()
    hosts[0].log = MockLog()
    add(hosts[0].log, "lost")
    hosts[0].cut_off()
    assert seen_by(log, lambda _: None, lambda _: None) == [["new"]]


def test_a_history_of_several_pages_is_whole_and_the_latest_is_empty(
    log: Log[Any], hosts: list[MockHost], stored: MockLog
) -> None:
    log.append(*range(5), streams="s")
    assert seen_by(log, count) == [[0, 1, 2, 3, 4]]
    hosts[0].behind_at = stored.last
    add(stored, 6)
    assert seen_by(log, count, start="latest") == [[]]


def test_a_retry_fetches_only_what_is_new_and_decodes_anew(
    log: Log[Any], hosts: list[MockHost], stored: MockLog
) -> None:
    def spoil(history: Any) -> Append[Any]:
        history.values[0].clear()
        history.entries[0].headers.clear()
        add(stored, 2)
        return Append(3)

    log.append([1], streams="s", headers={"by": "ann"})
    stored.erase({"stream": "other"})
    assert seen_by(log, spoil, lambda history: Append(history.entries[0].headers["by"])) == [[[1]], [[1], 2]]
    assert hosts[0].reads == ["values earliest linearizable", "values 4:0 linearizable"]


def test_a_retry_lacks_what_was_erased_meanwhile(log: Log[Any], stored: MockLog) -> None:
    def disturb(_: History[Any]) -> Append[Any]:
        stored.erase({"stream": "s"})
        add(stored, "new")
        return Append(0)

    log.append("secret", streams="s")
    assert seen_by(log, disturb, lambda history: Append(history.has_erased)) == [["secret"], ["new"]]
    assert stored.entries[-1]["value"] == "true"


def test_threads_take_turns_in_whichever_order_they_name_their_streams(
    log: Log[Any], hosts: list[MockHost], stored: MockLog
) -> None:
    with ThreadPoolExecutor(6) as pool:
        list(pool.map(lambda names: log.stream(*names).update(count), ["st", "ts"] * 3))
    assert (stored.values(), hosts[0].frames) == (list(range(6)), 6)


def test_an_update_inside_an_update_ends(log: Log[Any]) -> None:
    assert seen_by(log, lambda _: Append(str(log.stream("s").update(count))), count) == [[], [0]]


def test_tasks_take_turns_after_a_hung_function_and_a_cancelled_update(
    url: str, hosts: list[MockHost], stored: MockLog
) -> None:
    async def run() -> None:
        async with synod.aio.connect(url) as log:
            hung = asyncio.create_task(log.stream("s").update(lambda _: asyncio.sleep(60)))
            cancelled, *others = [asyncio.create_task(log.stream("s").update(count)) for _ in range(5)]
            await asyncio.sleep(0)
            cancelled.cancel()
            await asyncio.gather(*others)
            hung.cancel()

    asyncio.run(run())
    assert (stored.values(), hosts[0].frames) == (list(range(4)), 4)


def test_an_update_passes_one_whose_append_hangs(url: str, hosts: list[MockHost]) -> None:
    async def run() -> None:
        async with synod.aio.connect(url, timeout=4) as log:
            hung = asyncio.create_task(log.stream("s").update(count))
            await asyncio.sleep(0)
            assert await log.stream("s").update(lambda _: None) is None
            assert not hung.done()
            for host in hosts:
                host.faults.clear()
            await hung

    for host in hosts:
        host.faults = ["overloaded"] * 10_000
    asyncio.run(run())


def test_without_a_quorum_a_decision_that_appends_nothing_fails(url: str, hosts: list[MockHost]) -> None:
    with synod.connect(url, timeout=0.5) as log:
        log.append(0)
        for host in hosts:
            host.cut_off()
        with pytest.raises(synod.UnavailableError):
            seen_by(log, lambda _: None)
