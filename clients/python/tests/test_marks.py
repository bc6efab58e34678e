"""The erasure mark saves round trips, and no decision that counts rests on an outdated state (rules T16 to T18)."""

import asyncio
from collections.abc import Callable
from typing import Any

import pytest
from hosts import MockHost, MockLog
from test_aggregate import EMPTY, count, push
from test_states import aggregate_of
from test_update import add

import synod
from synod import Append, Log, Position, Value

AGGREGATES = ["copying", "in place"]
FORMS = [*AGGREGATES, "stream"]


class Caller:
    """Calls `update` in one of its forms. The function gets the list of the stream's values."""

    def __init__(self, log: Any, host: MockHost, form: str) -> None:
        self._log, self._host, self.form = log, host, form
        self.folded: list[Any] = []
        self.seen: list[list[Any]] = []
        self.aggregate = aggregate_of(log, form, list, self._evolve)

    def _evolve(self, state: list[Any], event: object) -> list[Any]:
        # The fold of `if_erased` gets -1.
        return state if event == -1 else push(state, push(self.folded, event)[-1])

    def update(self, function: Callable[[list[Any]], Any] = count, name: str = "s", key: str | None = None) -> Any:
        def decide(values: list[Any]) -> Any:
            self.seen.append([*values])
            return function(values)

        for record in (self._host.requests, self.folded, self.seen):
            record.clear()
        if self.form == "stream":
            return self._log.stream(name).update(lambda history: decide(history.values), "earliest", key=key)
        return self.aggregate.update(name, decide, key=key)

    def requests(self, *arguments: Any, **named: Any) -> list[str]:
        self.update(*arguments, **named)
        return self._host.requests

    def after_read(self, *requests: str) -> list[str]:
        """Only an aggregate keeps a state."""
        return ["page", *requests] if self.form == "stream" else [*requests]


@pytest.fixture(params=FORMS)
def form(request: pytest.FixtureRequest) -> Any:
    return request.param


@pytest.fixture
def caller(log: Log[Any], hosts: list[MockHost], stored: MockLog, form: str) -> Caller:
    """It has written 0 to the stream `s`, in a log that has a mark."""
    stored.mark = 1
    made = Caller(log, hosts[0], form)
    made.update()
    return made


@pytest.fixture(params=["erased", "longer"])
def truth(caller: Caller, hosts: list[MockHost], stored: MockLog, request: pytest.FixtureRequest) -> list[Any]:
    """The values of `s`, which neither the kept state nor a page without a quorum has."""
    hosts[0].outdated = stored.snapshot()
    if request.param == "erased":
        stored.erase({"stream": "s"})
        return []
    add(stored, "rival")
    return [0, "rival"]


def test_the_first_append_asks_for_a_mark(log: Log[Any], hosts: list[MockHost], form: str) -> None:
    caller = Caller(log, hosts[0], form)
    assert caller.requests() == ["linearizable", "append 0"]
    assert caller.requests() == ["linearizable", "append"]
    assert caller.requests() == caller.after_read("guarded")


def test_each_call_takes_the_requests_that_are_due(caller: Caller, stored: MockLog) -> None:
    for key in ("a", None):
        assert caller.requests(key=key) == caller.after_read("guarded")
    assert stored.values() == list(range(3))
    assert caller.requests(name="new") == ["page", "guarded"]
    assert caller.requests(lambda _: None) == caller.after_read("linearizable")
    assert len(caller.seen) == 1 + (caller.form == "in place")
    assert caller.requests() == caller.after_read("guarded")


def test_asyncio_takes_the_same_requests(url: str, hosts: list[MockHost], stored: MockLog, form: str) -> None:
    async def run() -> None:
        async with synod.aio.connect(url) as log:
            caller = Caller(log, hosts[0], form)
            await caller.update()
            for key in (None, "a", None):
                await caller.update(key=key)
                assert hosts[0].requests == caller.after_read("guarded")
            await caller.update(name="new")
            assert hosts[0].requests == ["page", "guarded"]
            hosts[0].requests.clear()
            assert await caller.aggregate.read("s") == [0, 1, 2, 3]
            assert hosts[0].requests[0] == "linearizable"

    stored.mark = 1
    asyncio.run(run())


def test_without_a_mark_a_call_reads_first(log: Log[Any], hosts: list[MockHost], stored: MockLog, form: str) -> None:
    stored.offers_mark = False
    caller = Caller(log, hosts[0], form)
    for key in (None, None, "a"):
        assert caller.requests(key=key) == ["linearizable", "append"]
    stored.erase({"stream": "s"})
    caller.update()
    assert caller.seen == [[]]


@pytest.mark.parametrize("mark", ["absent", "zero"])
def test_a_page_that_has_lost_its_mark_is_not_decided_on(caller: Caller, stored: MockLog, mark: str) -> None:
    stored.offers_mark, stored.mark = mark != "absent", 0
    assert caller.requests(name="new") == ["page", "linearizable", "append" if mark == "absent" else "append 0"]


@pytest.mark.parametrize("key", [None, "k"])
def test_t18_no_write_rests_on_an_outdated_state(
    caller: Caller, truth: list[Any], hosts: list[MockHost], stored: MockLog, key: str | None
) -> None:
    caller.update(lambda values: Append([*values]), key=key)
    assert stored.entries[-1]["value"] == synod.JSON.encode(truth).decode()
    assert hosts[0].requests[:4] == caller.after_read("guarded", "page", "guarded", "linearizable")[:4]
    assert len(stored.entries) == 1 + max(1, len(truth))


def test_t18_no_decline_rests_on_an_outdated_state(caller: Caller, truth: list[Any]) -> None:
    assert caller.update(lambda values: Append(1) if values == truth else None)


def test_t18_no_exception_rests_on_an_outdated_state(caller: Caller, truth: list[Any]) -> None:
    def refuse(values: list[Any]) -> None:
        raise LookupError([*values])

    with pytest.raises(LookupError) as refusal:
        caller.update(refuse)
    assert refusal.value.args == (truth,)


def test_t18_no_refusal_rests_on_an_outdated_state(caller: Caller, truth: list[Any], stored: MockLog) -> None:
    stored.value_chars_max = 50
    assert caller.update(lambda values: Append(1 if values == truth else "x" * 60))
    with pytest.raises(synod.InvalidRequestError, match="too-large"):
        caller.update(lambda _: Append("x" * 60))


def test_t20_a_repeat_counts_only_on_a_confirmed_state(
    caller: Caller, hosts: list[MockHost], stored: MockLog, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("synod._command_key._REFUSALS_MAX", 2)
    first = caller.update(key="k")
    assert (caller.update(key="k"), caller.seen) == (first, [])
    hosts[0].outdated = stored.snapshot()
    stored.erase({"stream": "s"})
    with pytest.raises(synod.RepeatedCommandError):
        caller.update(key="k")


def test_t20_a_host_that_lags_hides_no_repeat(caller: Caller, hosts: list[MockHost], url: str, stored: MockLog) -> None:
    hosts[0].outdated = stored.snapshot()
    with synod.connect(url) as other:
        first = other.stream("s").update(lambda _: Append(1), key="k")
    assert caller.update(key="k") == first


@pytest.mark.parametrize("poison", ["not JSON", '"poison"'])
def test_an_erased_event_that_cannot_be_read_fails_nothing(
    caller: Caller, hosts: list[MockHost], stored: MockLog, poison: str
) -> None:
    stored.write({"values": [{"value": poison, "streams": ["t"]}]}, "k")
    hosts[0].outdated = stored.snapshot()
    stored.erase({"stream": "t"})
    assert caller.update(name="t")
    assert stored.entries[-1]["value"] == "0"


def test_a_host_that_is_left_in_a_former_log_fails_nothing(
    caller: Caller, hosts: list[MockHost], stored: MockLog
) -> None:
    hosts[0].outdated = stored.snapshot()
    stored.restore(1)
    for expected in range(3):
        caller.update()
        assert stored.values()[-1] == expected


@pytest.mark.parametrize("key", [None, "k"])
@pytest.mark.parametrize("then", ["erasure", "refusal"])
def test_an_append_with_an_unknown_outcome_is_not_decided_again(
    caller: Caller, hosts: list[MockHost], stored: MockLog, key: str | None, then: str
) -> None:
    def disturb() -> None:
        hosts[0].on_written = None
        if then == "erasure":
            stored.erase({"stream": "other"})
        else:
            stored.value_chars_max = 0

    hosts[0].faults, hosts[0].on_written = ["unknown"], disturb
    if then == "erasure":
        assert caller.update(key=key) == Position(stored.id, 3, 0)
    else:
        with pytest.raises(synod.UnknownOutcomeError):
            caller.update(key=key)
    assert (stored.values(), caller.seen) == ([0, 1], [[0]])


def test_an_append_that_fits_only_without_the_mark_is_written(
    log: Log[Any], hosts: list[MockHost], stored: MockLog, form: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    write = stored.write
    monkeypatch.setattr(
        stored, "write", lambda *one: {"problem": "too-large"} if "erasureMark" in one[0] else write(*one)
    )
    assert Caller(log, hosts[0], form).update()


@pytest.mark.parametrize("form", AGGREGATES)
def test_an_unrelated_erasure_folds_nothing_again_and_refuses_one_append(caller: Caller, stored: MockLog) -> None:
    caller.update(name="t")
    for name in "st":
        caller.update(lambda _: None, name)
    stored.write({"values": [{"value": "0", "streams": ["other"]}]}, "k")
    stored.erase({"stream": "other"})
    assert caller.requests(lambda _: Append("new")) == ["guarded", "page", "guarded"]
    assert 0 not in caller.folded
    assert caller.requests(lambda _: Append("new"), "t") == ["page", "guarded"]
    assert 0 not in caller.folded
    assert caller.requests() == ["guarded"]


@pytest.mark.parametrize("form", ["stream"])
def test_an_update_reads_nothing_again_after_an_unrelated_erasure(
    caller: Caller, hosts: list[MockHost], stored: MockLog
) -> None:
    caller.update(lambda _: Append(len(caller.seen) == 1 and stored.erase({"stream": "other"})))
    assert hosts[0].requests == ["page", "guarded"] * 2


def test_an_erasure_through_another_stream_is_noticed(caller: Caller, stored: MockLog) -> None:
    caller.update(lambda _: Append(Value("secret", ["s", "user"])))
    stored.erase({"stream": "user"})
    caller.update()
    assert caller.seen[-1] == [0]


@pytest.mark.parametrize("form", AGGREGATES)
def test_commands_read_first_where_others_write(caller: Caller, stored: MockLog) -> None:
    add(stored, "rival")
    assert caller.requests() == ["guarded", "page", "guarded"]
    assert [[*caller.requests()] for _ in range(17)] == [["page", "guarded"]] * 16 + [["guarded"]]


def test_own_events_are_folded_in_place_as_a_read_gives_them(
    log: Log[Any], hosts: list[MockHost], stored: MockLog
) -> None:
    stored.mark = 1
    kept = log.aggregate_from(list[Any], push)
    for _ in range(3):
        kept.update("s", lambda _: Append[Any](Value(1, "t"), Value((2, 3), ["u", "s"], {"by": "ann"}), 4))
    assert hosts[0].requests == ["linearizable", "append", "guarded", "guarded"]
    assert kept.read("s") == log.aggregate_from(list[Any], push).read("s")


@pytest.mark.parametrize("form", ["in place"])
def test_an_own_event_that_cannot_be_folded_counts_unless_it_is_erased(caller: Caller, stored: MockLog) -> None:
    for name in "st":
        assert caller.update(lambda _: Append("poison"), name)
    stored.erase({"stream": "t"})
    assert caller.update(name="t")
    with pytest.raises(LookupError):
        caller.update()


def test_a_shared_append_is_guarded_if_one_of_its_commands_needs_it(
    url: str, hosts: list[MockHost], stored: MockLog
) -> None:
    async def run() -> None:
        async def erase_and_call() -> None:
            stored.erase({"stream": "user"})
            late.append(asyncio.create_task(lists.update("s", lambda state: Append("secret" in state))))
            await asyncio.sleep(0)

        async def last(state: list[Any]) -> Append[Any]:
            if not late:
                await erase_and_call()
            return count(state)

        late: list[asyncio.Task[Any]] = []
        async with synod.aio.connect(url) as log:
            await log.append("secret", streams=["s", "user"])
            lists = log.aggregate(EMPTY, push, if_erased=EMPTY, copy=list)
            await asyncio.gather(lists.update("s", count), lists.update("s", last))
            await late[0]

    stored.mark = 1
    asyncio.run(run())
    assert hosts[0].requests[:4] == ["append", "linearizable", "append", "guarded"]
    assert [entry["value"] for entry in stored.entries if entry["value"] in ("true", "false")] == ["false"]


@pytest.mark.parametrize("form", AGGREGATES)
def test_t18_an_append_without_a_guard_confirms_no_later_call(url: str, stored: MockLog, form: str) -> None:
    async def run() -> object:
        async def erase_and_call(_: object) -> Append[Any]:
            stored.erase({"stream": "user"})
            late.append(asyncio.create_task(lists.decide("s", lambda state: ("secret" in state, None))))
            await asyncio.sleep(0)
            return Append(1)

        late: list[asyncio.Task[Any]] = []
        async with synod.aio.connect(url) as log:
            await log.append("secret", streams=["s", "user"])
            lists = aggregate_of(log, form, list, push)
            await lists.update("s", erase_and_call)
            return await late[0]

    stored.mark = 1
    assert asyncio.run(run()) is False
