"""A command's answer is true, also when its request is repeated."""

import asyncio
from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from hosts import MockHost, MockLog

import synod
from synod import Append, Log, Position, Value

Sums = synod.Aggregate[int, Any]
Update = Callable[..., Position | None]


def sums_of(log: Any, form: str) -> Any:
    if form == "copying":
        return log.aggregate(0, lambda total, amount: total + amount, if_erased=0)
    return log.aggregate_from(int, lambda total, event: total + event.value, if_erased=int)


@pytest.fixture(params=["copying", "in place"])
def sums(log: Log[Any], request: pytest.FixtureRequest) -> Any:
    return sums_of(log, request.param)


@pytest.fixture(params=["copying", "in place", "stream"])
def update(log: Log[Any], request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Update:
    monkeypatch.setattr("synod._command_key._REFUSALS_MAX", 3)
    if request.param == "stream":
        return lambda name, decide, key: log.stream(name).update(
            lambda history: decide(sum(history.values)), "earliest", key=key
        )
    aggregate: Sums = sums_of(log, request.param)
    return aggregate.update


def refuse(_: int) -> None:
    raise LookupError


REPEATS: list[Callable[[int], Append[int] | None]] = [lambda _: Append(7), lambda _: Append(8), lambda _: None, refuse]


def test_a_repeat_gets_the_first_position_whatever_its_function_does(log: Log[Any], update: Update) -> None:
    first = update("s", lambda _: Append(Value(1, "other"), 7), key="k")
    assert first == log.stream("other").read().entries[0].position
    assert [update("s", again, key="k") for again in REPEATS] == [first] * 4
    assert log.stream("s").read().values == [7]


def test_a_repeated_payment_is_not_refused(log: Log[Any], sums: Sums) -> None:
    def pay(cents: int) -> tuple[str, Append[int] | None]:
        return ("refused", None) if cents < 700 else ("paid", Append(-700))

    assert sums.decide("s", pay, key="k") == "refused"
    log.append(1000, streams="s")
    assert sums.decide("s", pay, key="k") == "paid"
    with pytest.raises(synod.RepeatedCommandError) as repeat:
        sums.decide("s", pay, key="k")
    assert (repeat.value.position, sums.read("s")) == (log.stream("s").read().entries[1].position, 300)


def test_a_twin_that_writes_during_the_decision_wins(log: Log[Any], update: Update) -> None:
    firsts = []

    def overtaken(_: int) -> Append[int]:
        firsts.append(log.stream("s").update(lambda _: Append(7), key="k"))
        return Append(7)

    assert [update("s", overtaken, key="k")] == firsts
    assert log.stream("s").read().values == [7]


@pytest.mark.parametrize("form", ["copying", "in place"])
def test_only_one_of_concurrent_twins_gets_a_result(url: str, form: str) -> None:
    async def run() -> list[Any]:
        both_decide = asyncio.Barrier(2)

        async def book(_: int) -> tuple[str, Append[int]]:
            await both_decide.wait()
            return "booked", Append(1)

        async with synod.aio.connect(url) as one, synod.aio.connect(url) as other, asyncio.timeout(10):
            twins = [sums_of(log, form).decide("s", book, key="k") for log in (one, other)]
            return await asyncio.gather(*twins, return_exceptions=True)

    assert {type(end) for end in asyncio.run(run())} == {str, synod.RepeatedCommandError}


def test_a_repeat_is_recognized_after_an_erasure(log: Log[Any], update: Update) -> None:
    update("s", REPEATS[0], key="k")
    log.erase("s")
    for again in REPEATS:
        with pytest.raises(synod.RepeatedCommandError) as repeat:
            update("s", again, key="k")
        assert repeat.value.position is None
    assert update("s", lambda _: None, key="new") is None
    with pytest.raises(LookupError):
        update("s", refuse, key="new")
    assert update("s", REPEATS[1], key="new") == log.stream("s").read().entries[0].position


def test_a_partial_history_neither_uses_a_key_up_nor_hides_a_repeat(log: Log[Any]) -> None:
    assert log.stream("s").update(lambda _: None, "latest", key="k") is None
    assert log.stream("s").update(lambda _: Append(1), "latest", key="k")
    with pytest.raises(synod.RepeatedCommandError):
        log.stream("s").update(lambda _: None, "latest", key="k")


def test_a_misused_key_is_refused(update: Update) -> None:
    update("other", REPEATS[0], key="taken")
    for key, append, reason in [
        ("a b", None, "ASCII"),
        ("k", Append(1, key="own"), "give the key to the call"),
        ("k", Append(1, streams="other"), "only to other streams"),
        ("taken", Append(1), "key-of-another-value"),
    ]:
        with pytest.raises(synod.InvalidRequestError, match=reason):
            update("s", lambda _, append=append: append, key=key)


def test_a_repeat_settles_an_unknown_outcome(update: Update, hosts: list[MockHost], stored: MockLog) -> None:
    def deny() -> None:
        hosts[0].granted_stream = hosts[1].granted_stream = "other"

    hosts[0].faults, hosts[0].on_written = ["unknown"], deny
    with pytest.raises(synod.UnknownOutcomeError):
        update("s", REPEATS[0], key="k")
    assert update("s", refuse, key="k") == Position(stored.id, 2, 0)


def test_a_key_is_forgotten_after_a_day(log: Log[Any], update: Update, stored: MockLog) -> None:
    firsts = []
    for key in "abc":
        firsts.append(log.stream("s").update(lambda _: Append(7), key=key))
        stored.time += timedelta(hours=13)
    assert [update("s", lambda _: None, key=key) for key in "abc"] == [None, *firsts[1:]]


def test_a_key_that_was_never_read_is_forgotten_after_a_day_too(
    sums: Sums, stored: MockLog, monkeypatch: pytest.MonkeyPatch
) -> None:
    stored.mark, firsts = 1, []
    for day, key in zip((0, 0, 0.6, 1.2), "abcd", strict=True):
        monkeypatch.setattr("synod._used_keys.monotonic", lambda day=day: day * 86_400)
        firsts.append(sums.update("s", REPEATS[0], key=key))
        assert sums.update("s", refuse, key=key) == firsts[-1]
    assert [sums.update("s", lambda _: None, key=key) for key in "abcd"] == [None, None, *firsts[2:]]
