"""A decision that could go wrong is refused and writes nothing, and the right program next to it runs."""

import asyncio
from collections.abc import Callable
from typing import Any

import pytest
from hosts import MockLog
from test_update import add, refuse

import synod
from synod import Append, History, Log, Position, Value

Update = Callable[..., Position | None]


def aggregate_of(log: Any, form: str, if_erased: int | None = None) -> Any:
    """Returns an aggregate whose state is the sum of the values."""
    if form == "aggregate":
        return log.aggregate(0, lambda total, value: total + value, if_erased=... if if_erased is None else if_erased)
    erased = None if if_erased is None else lambda: if_erased
    return log.aggregate_from(int, lambda total, event: total + event.value, if_erased=erased)


every_aggregate = pytest.mark.parametrize("form", ["aggregate", "aggregate_from"])


@pytest.fixture(params=["aggregate", "aggregate_from", "stream"])
def update(log: Log[Any], request: pytest.FixtureRequest) -> Update:
    """Updates the stream `s`. The function gets the sum of its values."""
    if request.param == "stream":
        return lambda decide, key=None: log.stream("s").update(lambda history: decide(sum(history.values)), key=key)
    aggregate = aggregate_of(log, request.param)
    return lambda decide, key=None: aggregate.update("s", decide, key=key)


def pay(balance: int) -> Append[int] | None:
    return Append(-100, streams=["s", "payee"]) if balance >= 100 else None


@pytest.mark.parametrize("mark", [0, 1])
@pytest.mark.parametrize("then", [pay, lambda _: None, refuse], ids=["writes", "declines", "raises"])
def test_erasing_the_payee_does_not_refund_the_payer(
    log: Log[Any], update: Update, stored: MockLog, mark: int, then: Callable[[int], object]
) -> None:
    stored.mark = mark
    log.append(100, streams="s")
    assert update(pay)
    assert update(pay) is None
    log.erase("payee")
    for _ in range(2):
        with pytest.raises(synod.LogGoneError, match=r"'s' is erased.*(has|if)_erased"):
            update(then)
    assert len(stored.entries) == 2


def test_the_erasure_of_an_unrelated_stream_refuses_nothing(log: Log[Any], update: Update) -> None:
    log.append(Value(100, "s"), Value(1, "other"))
    log.erase("other")
    assert update(pay)


def test_a_repeat_is_recognized_on_a_stream_that_is_refused(
    log: Log[Any], update: Update, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("synod._command_key._REFUSALS_MAX", 2)
    opened = update(lambda _: Append(100), "open")
    update(pay, "pay")
    log.erase("payee")
    assert update(refuse, "open") == opened
    with pytest.raises(synod.RepeatedCommandError):
        update(pay, "pay")
    with pytest.raises(synod.LogGoneError):
        update(pay, "new")


def test_an_update_decides_on_the_rest_if_it_has_asked_or_begins_at_the_earliest(log: Log[Any]) -> None:
    log.append(1, Value(2, "guest"), streams="s")
    log.erase("guest")
    seat = log.stream("s")
    assert seat.update(lambda history: None if history.has_erased or history.values else Append(3)) is None
    with pytest.raises(synod.LogGoneError):
        seat.update(lambda history: None if history.values or history.has_erased else Append(3))
    with pytest.raises(synod.LogGoneError):
        seat.update(lambda history: Append(repr(history)))
    assert seat.update(lambda history: Append(sum(history.values)), "earliest")
    assert seat.read().values == [1, 1]


def test_each_run_of_a_function_must_ask_for_itself(log: Log[Any], stored: MockLog) -> None:
    def decide(history: History[Any]) -> Append[Any]:
        if not history.values:
            add(stored, history.has_erased)
        return Append(0)

    log.append(1, streams="s")
    log.erase("s")
    with pytest.raises(synod.LogGoneError):
        log.stream("s").update(decide)


@pytest.mark.parametrize("start", [None, "earliest"])
def test_a_condition_needs_a_history_whose_erasure_was_seen(log: Log[Any], start: Any) -> None:
    log.append(1, streams=["s", "guest"])
    log.erase("guest")
    history = log.stream("s").read(start)
    with pytest.raises(synod.LogGoneError, match="has_erased"):
        log.append(2, streams="s", if_unchanged=history)
    assert history.has_erased
    log.append(3, streams="s", if_unchanged=history)
    assert log.stream("s").read().values == [3]


def test_a_condition_takes_a_cut_history_that_was_read_from_the_earliest(log: Log[Any], stored: MockLog) -> None:
    log.append(1, streams="s")
    stored.first = stored.last + 1
    log.append(2, streams="s", if_unchanged=log.stream("s").read("earliest"))


@every_aggregate
def test_an_aggregate_reads_an_erased_stream_only_with_a_state_for_it(log: Log[Any], url: str, form: str) -> None:
    async def under_asyncio() -> None:
        async with synod.aio.connect(url) as other:
            await aggregate_of(other, form).read("s")

    log.append(1, 2, 3, 4, Value(5, "guest"), 6, streams="s")
    log.erase("guest")
    with pytest.raises(synod.LogGoneError, match="if_erased"):
        asyncio.run(under_asyncio())
    assert aggregate_of(log, form, if_erased=100).read("s") == 116


def test_a_fold_gets_no_events_after_a_gap(log: Log[Any]) -> None:
    log.append(Value("opened", "owner"), "paid", streams="s")
    log.erase("owner")
    with pytest.raises(synod.LogGoneError):
        log.aggregate("new", lambda state, event: {("new", "opened"): "open"}[state, event]).read("s")


def test_a_slow_decision_does_not_outlast_an_erasure_that_leaves_the_same_state(log: Log[Any]) -> None:
    def slow(_: int) -> Append[int]:
        log.append(1, streams=["s", "guest"])
        log.erase("guest")
        with pytest.raises(synod.LogGoneError):
            seats.read("s")
        return Append(1)

    seats = aggregate_of(log, "aggregate")
    with pytest.raises(synod.LogGoneError):
        seats.update("s", slow)


def test_a_decision_must_write_to_a_stream_that_it_has_read(log: Log[Any], update: Update) -> None:
    for stray in (Append(1, streams="guest"), Append[int](Value(1, "guest"))):
        with pytest.raises(synod.InvalidRequestError, match="read 's' but writes only to other streams"):
            update(lambda _, append=stray: append)
    update(lambda _: Append(Value(2, "guest"), 3))
    update(lambda _: Append[int](Value(4, "guest"), streams="s"))
    assert [log.stream(name).read().values for name in ("s", "guest")] == [[3, 4], [2, 4]]


def test_an_update_of_several_streams_may_write_to_one_of_them(log: Log[Any]) -> None:
    assert log.stream("seat", "row").update(lambda _: Append(1, streams="row"))


def test_a_key_belongs_to_the_call_and_not_to_the_decision(log: Log[Any], update: Update, stored: MockLog) -> None:
    log.append(100, streams="s")
    with pytest.raises(synod.InvalidRequestError, match="give the key to the call"):
        update(lambda _: Append(-100, key="k"))
    assert stored.values() == [100]
    assert update(pay, "k") == update(pay, "k") is not None


def test_an_append_has_streams_for_all_values_or_for_none(log: Log[Any], stored: MockLog) -> None:
    mixed = (1, Value(2, "s"))
    for write in (log.append, log.submit):
        with pytest.raises(synod.InvalidRequestError, match="others have none"):
            write(*mixed)
    log.append(*mixed, streams="t")
    with pytest.raises(synod.InvalidRequestError, match="others have none"):
        log.consumer("c", "t").process(lambda _: Append(*mixed))
    log.append(3, Value(4, headers={"by": "ann"}))
    assert stored.values() == [1, 2, 3, 4]
