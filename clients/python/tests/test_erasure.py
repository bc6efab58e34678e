import asyncio
from typing import Any, cast

import pytest
from hosts import MockHost, MockLog

import synod


def test_a_reader_of_the_whole_log_gets_an_erased_value_as_an_entry_without_a_value(log: synod.Log[int]) -> None:
    up_to = log.append(1, streams=["s", "t"], headers={"name": "Ann"})
    log.append(2, streams="s")
    assert log.erase("s", up_to).found
    history = log.stream().read()
    erased = history.entries[0]
    assert history.values == [2]
    assert (erased.erased, erased.position, erased.streams, erased.headers) == (True, up_to, ("s", "t"), {})
    with pytest.raises(synod.DecodeError, match="erased"):
        _ = erased.value
    assert next(log.stream().follow()) == erased
    consumer = log.consumer("c")
    consumed: list[bool] = []

    def handle(entry: synod.Entry[int]) -> None:
        consumed.append(entry.erased)
        if len(consumed) == 2:
            consumer.close()

    consumer.for_each(handle)
    assert consumed == [True, False]


def test_an_erased_stream_is_empty_and_can_be_updated(log: synod.Log[int]) -> None:
    log.append(7, streams="s")
    log.erase("s")
    log.stream("s").update(lambda history: synod.Append(len(history.values)), "earliest")
    assert log.stream("s").read().values == [0]


def test_a_host_that_hangs_with_an_erasure_erases_no_newer_value_when_it_wakes(
    log: synod.Log[int], hosts: list[MockHost], stored: MockLog
) -> None:
    log.append(1, streams="s")
    held: list[dict[str, Any]] = []
    hosts[0].held_erasures = held
    log.erase("s")
    log.append(2, streams="s")
    stored.erase(held[0])
    assert log.stream("s").read().values == [2]


def test_an_erasure_without_an_answer_has_an_unknown_outcome_and_a_wrong_one_is_refused(
    url: str, hosts: list[MockHost]
) -> None:
    hosts[0].held_erasures = hosts[1].held_erasures = []
    with synod.connect(url, timeout=0.5) as log:
        with pytest.raises(synod.UnknownOutcomeError):
            log.erase("s", synod.Position.parse("1111111111111111/1:0"))
        with pytest.raises(synod.InvalidRequestError):
            log.erase("s*")
        with pytest.raises(synod.InvalidRequestError):
            log.erase("s", cast(Any, "5:0"))


@pytest.mark.parametrize("bound", [None, ""])
def test_a_bound_without_a_value_erases_nothing(log: synod.Log[int], url: str, bound: str | None) -> None:
    async def under_asyncio() -> None:
        async with synod.aio.connect(url) as other:
            await other.erase("s", up_to=cast(Any, bound))

    log.append(1, streams=["s"])
    with pytest.raises(synod.InvalidRequestError, match="up_to is"):
        log.erase("s", cast(Any, bound))
    with pytest.raises(synod.InvalidRequestError, match="up_to is"):
        asyncio.run(under_asyncio())
    assert log.stream("s").read().values == [1]


def test_an_erasure_is_awaited_until_no_member_is_missing_but_not_through_a_restore(
    log: synod.Log[int], stored: MockLog, url: str
) -> None:
    async def under_asyncio() -> synod.Position:
        async with synod.aio.connect(url) as other:
            made = await other.erase("unknown")
            assert made == synod.Erasure(made.position, is_complete=False, missing=("learner 2",), found=False)
            awaited = asyncio.create_task(other.await_erasure(made.position))
            with pytest.raises(synod.UnavailableError, match="waits for learner 2"):
                await other.await_erasure(made.position, seconds=0)
            assert not (await other.erasure(made.position)).is_complete
            stored.missing = []
            assert (await awaited).is_complete
            return made.position

    stored.missing = ["learner 2"]
    position = asyncio.run(under_asyncio())
    assert log.erasure(position) == synod.Erasure(position, is_complete=True, missing=())
    stored.restore(1)
    with pytest.raises(synod.OtherLogError):
        log.await_erasure(position)


@pytest.mark.parametrize("problem", ["not-found", "no-store"])
def test_an_erasure_passes_a_host_that_cannot_erase_and_names_the_cause_if_none_can(
    log: synod.Log[int], hosts: list[MockHost], problem: str
) -> None:
    for host in hosts:
        host.erasure_refusal = {"problem": problem, "detail": "the cause"}
    with pytest.raises(synod.UnavailableError, match="the cause"):
        log.erase("s")
    hosts[-1].erasure_refusal = None
    assert log.erase("s").found is False


def test_a_balancer_may_ask_a_host_that_is_cut_off(
    log: synod.Log[int], stored: MockLog, monkeypatch: pytest.MonkeyPatch
) -> None:
    stale = {"complete": False, "missing": ["learner 0"]}
    position, current, changes = log.erase("s").position, stored.erasure, [stale]
    monkeypatch.setattr(stored, "erasure", lambda instance: current(instance) | (changes.pop() if changes else {}))
    assert log.erasure(position).is_complete
