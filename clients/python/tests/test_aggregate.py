import asyncio
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any

import pytest
from hosts import MockHost, MockLog, eventually
from test_update import add

import synod
from synod import Append, Log, Value

Lists = synod.Aggregate[list[Any], Any]
EMPTY: list[Any] = []


def count(state: list[Any]) -> Append[Any]:
    return Append(len(state))


def push(state: list[Any], event: object) -> list[Any]:
    state.append(event)
    if event == "poison":
        raise LookupError
    return state


@pytest.fixture
def lists(log: Log[Any]) -> Lists:
    aggregate = log.aggregate(EMPTY, push, if_erased=["erased"], copy=list)
    aggregate.update("s", count)
    return aggregate


def together(url: str, *commands: Callable[[list[Any]], Any]) -> list[Any]:
    """Runs commands on the stream `s` at once, and returns their outcomes."""

    async def run() -> list[Any]:
        async with synod.aio.connect(url) as log:
            lists = log.aggregate(EMPTY, push, copy=list)
            await lists.update("s", count)
            return await asyncio.gather(*[lists.update("s", one) for one in commands], return_exceptions=True)

    return asyncio.run(run())


def test_a_command_reads_only_what_is_new_after_a_conflict(
    lists: Lists, hosts: list[MockHost], stored: MockLog
) -> None:
    add(stored, "rival")
    lists.update("s", count)
    assert stored.values() == [0, "rival", 2]
    assert hosts[0].reads[1:] == ["values 2:1 linearizable"]


def test_a_load_folds_each_page_before_it_fetches_the_next(log: Log[Any], hosts: list[MockHost]) -> None:
    log.append(*range(7), streams="s")
    assert log.aggregate("", lambda state, _: f"{state}{len(hosts[0].reads)}").read("s") == "1112223"


def test_t18_a_refusal_counts_only_on_a_confirmed_state(lists: Lists, stored: MockLog) -> None:
    add(stored, "rival")
    assert lists.decide("s", lambda state: (state[1], None)) == "rival"
    with pytest.raises(IndexError):
        lists.decide("s", lambda state: (state[2], None))


@pytest.mark.parametrize("reads_first", [True, False])
def test_t18_without_a_mark_no_command_gets_what_was_erased(lists: Lists, stored: MockLog, reads_first: bool) -> None:
    stored.offers_mark = False
    if reads_first:
        lists.read("s")
    seen: list[Any] = []
    for _ in range(2):
        stored.erase({"stream": "s"})
        lists.update("s", lambda state: count(push(seen, state)))
    assert seen == [["erased"], ["erased"]]


def test_t18_waiting_commands_share_a_read_without_a_mark(url: str, hosts: list[MockHost], stored: MockLog) -> None:
    stored.offers_mark = False
    together(url, *[count] * 5)
    assert hosts[0].reads[1:] == ["values 2:1 linearizable"]


def test_t18_an_append_from_before_a_call_confirms_no_read(
    lists: Lists, hosts: list[MockHost], stored: MockLog
) -> None:
    hosts[0].on_written = hosts[1].on_written = lambda: eventually(lambda: seen)
    seen: list[Any] = []
    with ThreadPoolExecutor(1) as pool:
        pool.submit(lists.update, "s", count)
        eventually(lambda: len(stored.entries) == 2)
        add(stored, "rival")
        assert lists.decide("s", lambda state: (push(seen, state)[-1], None)) == [0, 1, "rival"]


def test_a_state_outlasts_no_restore(lists: Lists, hosts: list[MockHost]) -> None:
    hosts[0].faults = ["restore"]
    assert lists.decide("s", lambda state: (state, Append(1))) == []


def test_the_state_is_what_a_read_would_give_whatever_the_functions_do(lists: Lists) -> None:
    lists.update("s", lambda state: Append[Any]((1, 2), Value(state.pop(), "other")))
    with pytest.raises(LookupError):
        lists.update("s", lambda _: Append("two", "poison"))
    lists.read("s").clear()
    assert lists.read("s") == [0, [1, 2]]


def test_a_fold_without_a_result_is_refused(log: Log[Any]) -> None:
    forgetful: Any = list.append
    with pytest.raises(synod.InvalidRequestError, match="must return the state"):
        log.aggregate(EMPTY, forgetful, copy=list).update("s", count)


def test_t19_waiting_commands_share_an_append_and_each_gets_its_position(
    url: str, log: Log[Any], stored: MockLog
) -> None:
    assert together(url, *[count] * 30) == [entry.position for entry in log.stream("s").read().entries[1:]]
    assert stored.values() == list(range(31))
    assert len(stored.appends) < 25


def test_t19_threads_of_two_aggregates_lose_no_event(log: Log[Any], lists: Lists, stored: MockLog) -> None:
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda one: one.update("s", count), [lists, log.aggregate(EMPTY, push, copy=list)] * 20))
    assert stored.values() == list(range(41))


def test_t19_a_refused_command_fails_alone(url: str, hosts: list[MockHost], stored: MockLog) -> None:
    stored.value_chars_max = 50
    hosts[0].on_written = lambda: time.sleep(0.02)
    ends = together(url, count, count, lambda _: Append("x" * 60), count)
    assert isinstance(ends[2], synod.InvalidRequestError)
    assert stored.values() == list(range(4))


def test_t19_a_condition_fails_only_its_own_command(url: str, log: Log[Any], stored: MockLog) -> None:
    since = log.append("t", streams="t")
    ends = together(url, count, count, lambda _: Append("no", if_unchanged={"t": since}), count)
    assert isinstance(ends[2], synod.ConflictError)
    assert stored.values() == ["t", *range(4)]


def test_t19_no_command_tries_again_after_an_unknown_outcome(url: str, hosts: list[MockHost], stored: MockLog) -> None:
    def on_written() -> None:
        if len(stored.appends) == 2:
            time.sleep(0.2)
            hosts[0].faults = ["unknown"]
        elif len(stored.appends) == 3:
            hosts[0].granted_stream = hosts[1].granted_stream = "other"

    hosts[0].on_written = on_written
    assert [type(end) for end in together(url, count, count, count)[1:]] == [synod.UnknownOutcomeError] * 2
    assert stored.values() == list(range(4))


def test_a_cancellation_withdraws_an_unsent_command(url: str, hosts: list[MockHost]) -> None:
    async def run() -> list[Any]:
        def cancelled(_: object) -> Append[Any]:
            tasks[0].cancel()
            tasks[1].cancel()
            return Append("withdrawn")

        async with synod.aio.connect(url) as log:
            lists = log.aggregate(EMPTY, push, copy=list)
            await lists.update("s", count)
            tasks: list[asyncio.Task[Any]] = [
                asyncio.create_task(lists.update("s", one)) for one in (count, cancelled, count)
            ]
            await asyncio.wait(tasks)
            return await lists.read("s")

    hosts[0].on_written = lambda: time.sleep(0.1)
    assert asyncio.run(run()) == [0, 1, 2]


def test_a_command_inside_a_command_ends(lists: Lists, stored: MockLog) -> None:
    lists.decide("s", lambda state: (len(state) == 1 and lists.update("s", count), count(state)))
    assert stored.values() == [0, 1, 2]


def test_the_cache_drops_the_stream_that_was_used_longest_ago(
    lists: Lists, hosts: list[MockHost], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("synod._kept._STREAMS_MAX", 2)
    for name in "tsust":
        lists.update(name, count)
    assert ["earliest" in read for read in hosts[0].reads[1:]] == [True, False, True, True]


def test_the_update_of_a_stream_decodes_only_what_is_new_or_changeable(url: str, stored: MockLog) -> None:
    @dataclass(frozen=True)
    class Event:
        content: object

    def decide(history: synod.History[Any]) -> Append[Any]:
        if len(history.values) == 2:
            add(stored, "new")
        return Append([event.content for event in history.values])

    decoded: list[Any] = []
    codec = synod.Codec[Any](synod.JSON.encode, lambda data: Event(push(decoded, synod.JSON.decode(data))[-1]))
    with synod.connect(url, codec=codec) as log:
        log.append("old", [], streams="s")
        log.stream("s").update(decide)
    assert (decoded, stored.values()[3]) == (["old", [], [], "new"], ["old", [], "new"])


def test_t19_a_refusal_that_an_outdated_state_has_caused_does_not_count(lists: Lists, stored: MockLog) -> None:
    stored.value_chars_max = 50
    add(stored, "rival")
    assert lists.update("s", lambda state: None if "rival" in state else Append("x" * 60)) is None


def test_a_read_that_finds_nothing_leaves_no_slow_decision_outdated(lists: Lists, stored: MockLog) -> None:
    seen: list[Any] = []
    lists.update("s", lambda _: None if seen else count(push(seen, lists.read("s"))))
    assert stored.values() == [0, 1]
