from concurrent.futures import ThreadPoolExecutor

import pytest
from hosts import MockHost, MockLog, eventually

import synod
from synod._consume import Pace


def test_a_run_continues_after_the_last_handled_value(log: synod.Log[int]) -> None:
    log.append(*range(5), streams="in")
    seen = []

    def handle(entry: synod.Entry[int]) -> None:
        seen.append(entry.value)
        if seen == [0, 1, 2]:
            raise KeyError
        if entry.value == 4:
            consumer.close()

    consumer = log.consumer("c", "in")
    assert consumer.position() is None
    with pytest.raises(KeyError):
        consumer.for_each(handle)
    consumer.for_each(handle)
    assert seen == [0, 1, 2, 2, 3, 4]
    assert log.stream("in").read(consumer.position()).values == []


def test_a_run_that_begins_in_an_outage_outlasts_it(
    hosts: list[MockHost], log: synod.Log[int], caplog: pytest.LogCaptureFixture
) -> None:
    position = log.append(1)
    with ThreadPoolExecutor() as pool, synod.connect(f"synod://{hosts[0].name}", timeout=0.5) as hasty:
        hosts[0].hang()
        consumer, closed = hasty.consumer("c"), hasty.consumer("closed")
        handled: set[synod.Position] = set()
        run = pool.submit(consumer.for_each, lambda entry: handled.add(entry.position))
        closed_run = pool.submit(closed.for_each, print)
        eventually(lambda: "'c' cannot read" in caplog.text or run.done())
        closed.close()
        closed_run.result(5)
        hosts[0].heal()
        # The host may grant a claim that has timed out after its repeat. The run then claims and handles once more.
        eventually(lambda: log.consumer("c").position() or run.done())
        consumer.close()
        run.result(5)
    assert handled == {position}
    assert (log.consumer("c").position() or position) > position


def test_moves_do_not_feed_themselves(log: synod.Log[int], stored: MockLog) -> None:
    log.append(1)
    consumer = log.consumer("c")
    with ThreadPoolExecutor() as pool:
        run = pool.submit(consumer.for_each, lambda _: None)
        eventually(lambda: stored.consumers)
        with pytest.raises(TimeoutError):
            run.result(2.5)
        consumer.close()
        run.result(5)
    assert len(stored.appends) == 2


def test_an_idle_consumer_moves_sooner_the_more_it_lags() -> None:
    def first_due(pace: Pace, lag: int) -> int | None:
        return next((now for now in range(4_000) if pace.is_due(now, is_idle=True, lag_instances=lag)), None)

    pace = Pace(0)
    assert [first_due(pace, lag) for lag in (0, 64, 65)] == [None, 3_600, 1]
    for _ in range(10):
        pace.on_moved(0, is_idle=True)
    assert [first_due(pace, lag) for lag in (8_192, 8_193)] == [60, 1]


def test_process_writes_each_result_once_although_a_move_timed_out(hosts: list[MockHost], stored: MockLog) -> None:
    stored.write({"values": [{"value": value, "streams": ["in"]} for value in "12"]}, "k")
    with synod.connect(f"synod://{hosts[0].name}", timeout=0.5) as log:
        consumer = log.consumer("c", "in")
        hosts[0].faults.extend("unknown" for _ in range(7))

        def step(entry: synod.Entry[int]) -> synod.Append[int]:
            if entry.value == 2:
                consumer.close()
            return synod.Append(-entry.value, streams="out")

        consumer.process(step)
    assert stored.values() == [1, 2, -1, -2]


def test_process_calls_the_step_again_when_its_condition_fails(log: synod.Log[int]) -> None:
    log.append(1, streams="in")
    consumer = log.consumer("c", "in")

    def step(_: synod.Entry[int]) -> synod.Append[int]:
        history = log.stream("out").read()
        if history.values:
            consumer.close()
        else:
            log.append(0, streams="out")
        return synod.Append(len(history.values), streams="out", if_unchanged=history)

    consumer.process(step)
    assert log.stream("out").read().values == [0, 1]


def test_a_consumer_does_not_pass_an_undecodable_value(log: synod.Log[int], stored: MockLog) -> None:
    stored.write({"values": [{"value": "1"}, {"value": "{", "streams": ["in"]}]}, "k")
    consumer = log.consumer("c")
    with pytest.raises(synod.DecodeError) as raised:
        consumer.for_each(lambda _: None)
    assert consumer.position() == raised.value.position
    assert "/2:1 in 'in'" in str(raised.value)
    assert stored.owners.of["c"].failure == ["2:1", "in", "DecodeError"]


def test_an_async_handler_is_refused_and_not_skipped(log: synod.Log[int], stored: MockLog) -> None:
    async def handle(_: synod.Entry[int]) -> None:
        pass

    log.append(1)
    with pytest.raises(synod.InvalidRequestError, match=r"synod\.aio"):
        log.consumer("c").for_each(handle)
    assert stored.consumers == {}
