import asyncio
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from hosts import MockHost, MockLog, eventually

import synod
from synod import aio


class Instance:
    """Runs the consumer `c` in a thread until the log is closed, and notes each value as `VALUE@EPOCH`."""

    def __init__(self, log: synod.Log[int], handle: Callable[[int], object] = str, **options: float) -> None:
        def note(entry: synod.Entry[int]) -> None:
            self.seen.append(f"{entry.value}@{self.consumer.epoch}")
            handle(entry.value)

        self.seen: list[str] = []
        self.consumer = log.consumer("c", "in", **options)
        pool = ThreadPoolExecutor(1)
        self.run = pool.submit(self.consumer.for_each, note)
        pool.shutdown(wait=False)

    def stop(self) -> None:
        self.consumer.close()
        self.run.result(10)


def run_under_asyncio(url: str, last: int, handle: Callable[[int], object]) -> list[str]:
    """Appends the numbers up to `last`, consumes them with a lease of 1 s, and cancels the task."""
    seen = []

    async def scenario() -> None:
        def note(entry: synod.Entry[int]) -> None:
            seen.append(f"{entry.value}@{consumer.epoch}")
            handle(entry.value)
            if entry.value == last:
                task.cancel()

        async with aio.connect(url) as log, asyncio.timeout(10):
            await log.append(*range(last + 1))
            consumer = log.consumer("c", lease=1)
            task: asyncio.Task[None] = asyncio.create_task(consumer.for_each(note))
            await asyncio.wait([task])
            assert task.cancelled(), task.exception()

    asyncio.run(scenario())
    return seen


def test_a_standby_takes_over_and_closing_the_log_releases_after_the_handler(
    log: synod.Log[int], stored: MockLog
) -> None:
    def linger(_: int) -> None:
        time.sleep(0.2)
        assert stored.owners.of["c"].owner

    log.append(0, streams="in")
    first = Instance(log, lease=60)
    eventually(lambda: first.seen)
    second = Instance(log, linger)
    eventually(lambda: stored.owners.calls.count("claim") >= 3)
    first.stop()
    log.append(1, streams="in")
    eventually(lambda: second.seen)
    log.close()
    assert (first.seen, second.seen, stored.owners.of["c"].owner) == (["0@1"], ["1@2"], None)
    second.run.result(5)


def test_an_owner_that_was_replaced_in_a_pause_handles_no_more_of_its_page(url: str, stored: MockLog) -> None:
    def pause(value: int) -> None:
        if value == 0:
            time.sleep(1.05)
            stored.owners.answer("claim", {"name": "c", "owner": "other", "leaseMillis": 200})
            stored.consumers["c"] = "2:2"

    assert run_under_asyncio(url, 2, pause) == ["0@1", "2@3"]


def test_a_lone_owner_goes_on_after_blocking_the_loop_for_longer_than_the_lease(url: str, stored: MockLog) -> None:
    assert run_under_asyncio(url, 1, lambda value: time.sleep(0 if value else 1.05)) == ["0@1", "1@1"]
    assert stored.owners.lapses > 0
    assert stored.owners.of["c"].owner is None


def test_an_owner_renews_within_a_page_whose_handlers_never_yield(url: str, stored: MockLog) -> None:
    def work(value: int) -> None:
        assert value < 2 or "renew" in stored.owners.calls
        time.sleep(0.2)

    assert len(run_under_asyncio(url, 2, work)) == 3


def test_a_hung_learner_does_not_cost_the_lease(log: synod.Log[int], hosts: list[MockHost], stored: MockLog) -> None:
    def wait(_: int) -> None:
        hosts[0].hang()
        eventually(lambda: "renew" in stored.owners.calls)
        hosts[0].heal()

    log.append(0, streams="in")
    instance = Instance(log, wait, lease=1.5)
    eventually(lambda: instance.seen)
    instance.stop()
    assert stored.owners.lapses == 0


def test_a_reset_ends_the_run_with_a_conflict_before_a_newer_value(log: synod.Log[int], stored: MockLog) -> None:
    first = log.append(0, streams="in")
    instance = Instance(log)
    eventually(lambda: instance.seen)
    log.consumer("c").reset(first)
    log.append(1, streams="in")
    with pytest.raises(synod.ConflictError) as raised:
        instance.run.result(5)
    assert (instance.seen, raised.value.conflicts[0].actual, stored.owners.of["c"].owner) == (["0@1"], first, None)


def test_a_hung_handler_is_reported_and_the_run_goes_on_after_a_skip(log: synod.Log[int], stored: MockLog) -> None:
    log.append(0, streams="in")
    state = stored.owners.of["c"]
    instance = Instance(log, lambda _: eventually(lambda: state.epoch > 1), hung_after=0.05)
    eventually(lambda: state.failure == ["2:0", "in", "hung"])
    stored.consumers["c"] = "2:1"
    state.epoch += 1
    log.append(1, streams="in")
    eventually(lambda: instance.seen == ["0@1", "1@3"])


def test_a_failure_and_the_recovery_from_it_are_reported(log: synod.Log[int], stored: MockLog) -> None:
    log.append(1, 0, streams="in")
    state = stored.owners.of["c"]
    with pytest.raises(ZeroDivisionError):
        Instance(log, lambda value: 1 / value).run.result(5)
    assert (state.failure, state.owner) == (["2:1", "in", "ZeroDivisionError"], None)
    Instance(log, lease=60)
    eventually(lambda: state.failure is None)


def test_an_interrupt_releases_without_a_failure(log: synod.Log[int], stored: MockLog) -> None:
    def interrupt(_: object) -> None:
        raise KeyboardInterrupt

    log.append(0)
    with pytest.raises(KeyboardInterrupt):
        log.consumer("c").for_each(interrupt)
    assert (stored.owners.of["c"].owner, stored.owners.of["c"].failure) == (None, None)


def test_an_unanswered_claim_is_released_and_a_reset_is_not_repeated(log: synod.Log[int], stored: MockLog) -> None:
    stored.owners.problems = {"claim": "unknown", "reset": "unknown"}
    instance = Instance(log)
    eventually(lambda: stored.owners.of["c"].owner)
    stored.owners.problems["claim"] = "no-quorum"
    instance.stop()
    with pytest.raises(synod.UnknownOutcomeError):
        instance.consumer.reset("latest")
    assert (stored.owners.of["c"].owner, stored.owners.calls.count("reset")) == (None, 1)


@pytest.mark.parametrize("verb", ["claim", "renew"])
def test_a_forbidden_call_ends_the_run(log: synod.Log[int], stored: MockLog, verb: str) -> None:
    stored.owners.problems[verb] = "role-too-small"
    with pytest.raises(synod.AuthError):
        Instance(log, lease=1).run.result(5)


@pytest.mark.parametrize("wrong", [None, 0, "1", float("nan")])
def test_wrong_arguments_are_refused(log: synod.Log[int], wrong: Any) -> None:
    for option in ("lease", "hung_after"):
        with pytest.raises(synod.InvalidRequestError, match=option):
            log.consumer("c", **{option: wrong})
    with pytest.raises(synod.InvalidRequestError, match="Position"):
        log.consumer("c").reset(wrong)


def test_a_consumer_is_set_and_deleted(log: synod.Log[int], stored: MockLog) -> None:
    first = log.append(0, streams="in")
    consumer = log.consumer("c")
    targets: dict[Any, str] = {"latest": f"{stored.last + 1}:0", "earliest": "1:0", first: "2:0"}
    for to, place in targets.items():
        consumer.reset(to)
        assert str(consumer.position()) == f"{stored.id}/{place}"
    consumer.delete()
    consumer.delete()
    assert consumer.position() is None


def test_a_claim_waits_while_the_log_is_raised_and_fails_if_it_needs_an_upgrade(
    log: synod.Log[int], stored: MockLog
) -> None:
    log.append(0, streams="in")
    stored.owners.problems = {"claim": "not-upgraded", "reset": "not-upgraded"}
    refused = Instance(log)
    with pytest.raises(synod.InvalidRequestError, match="not-upgraded"):
        refused.run.result(5)
    with pytest.raises(synod.InvalidRequestError, match="not-upgraded"):
        refused.consumer.reset("latest")
    stored.owners.problems = {"claim": "unavailable"}
    instance = Instance(log)
    eventually(lambda: stored.owners.calls.count("claim") > 2)
    stored.owners.problems = {}
    eventually(lambda: instance.seen)
    instance.stop()
    assert refused.seen == []
    assert instance.consumer.epoch > 0
