"""An aggregate decides as a plain fold does, whatever its state is made of."""

import asyncio
import random
import threading
from collections import Counter, deque
from collections.abc import Callable
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import timedelta
from enum import Enum
from types import MappingProxyType, SimpleNamespace
from typing import Any, NamedTuple

import pytest
from hosts import MockHost, MockLog
from test_aggregate import count, push
from test_update import add

import synod
from synod import Append, Log, Position, Value

OPEN, CLOSED = {"label": "open"}, {"label": "closed"}


class Show:
    def __init__(self, *, is_closure: bool) -> None:
        self.sold: list[int] = []
        self.seats = (lambda: list(self.sold)) if is_closure else self.sold.copy


@dataclass
class Order:
    sold: list[int] = field(default_factory=list)

    @property
    def total(self) -> int:
        return sum(self.sold)


class Forgetful(Order):
    def __getstate__(self) -> object:
        return {"sold": []}


def sell(state: Any, seat: int) -> Any:
    state.sold.append(seat)
    return state


class Kind(NamedTuple):
    make: Callable[[], Any]
    evolve: Callable[[Any, int], Any]
    look: Callable[[Any], object] = repr
    is_copyable: bool = True
    """Whether `deepcopy` gives a state that acts like the original."""


KINDS = {
    "number": Kind(int, lambda total, n: (total + n) % 3),
    "optional": Kind(lambda: None, lambda _, n: n if n % 2 else None),
    "tuple": Kind(tuple, lambda old, n: (*old, n)),
    "list": Kind(list, push),
    "deque": Kind(lambda: deque(maxlen=3), push),
    "counter": Kind(Counter, lambda old, n: old.update([n]) or old),
    "aliases": Kind(lambda: [[]] * 2, lambda old, n: push(old[0], n) and old),
    "getter": Kind(Order, sell, lambda order: order.total),
    "function": Kind(lambda: int, lambda old, n: lambda: old() + n, lambda total: total()),
    "cycle": Kind(lambda: push(ring := list[Any](), ring), push),
    "sentinel": Kind(lambda: [object()], push, lambda old: old[1:]),
    "idle view": Kind(lambda: Show(is_closure=True), lambda old, _: old, lambda old: old.seats()),
    "constant": Kind(lambda: [OPEN], lambda _, n: [CLOSED if n % 2 else OPEN], lambda old: old[0] is OPEN, False),
    "closure": Kind(lambda: Show(is_closure=True), sell, lambda show: show.seats(), False),
    "method": Kind(lambda: Show(is_closure=False), sell, lambda show: show.seats(), False),
    "lossy": Kind(Forgetful, sell, is_copyable=False),
    "proxy": Kind(lambda: MappingProxyType({}), lambda old, n: MappingProxyType({**old, n: n}), is_copyable=False),
    "lock": Kind(lambda: SimpleNamespace(sold=[], lock=threading.Lock()), sell, lambda old: [*old.sold], False),
}


def aggregate_of(log: Any, form: str, make: Callable[[], Any], evolve: Callable[[Any, Any], Any]) -> Any:
    if form == "copying":
        return log.aggregate(make(), evolve, if_erased=evolve(make(), -1), copy=deepcopy)
    return log.aggregate_from(
        make, lambda state, event: evolve(state, event.value), if_erased=lambda: evolve(make(), -1)
    )


@pytest.mark.parametrize(
    ("form", "name"),
    [("in place", name) for name in KINDS] + [("copying", name) for name in KINDS if KINDS[name].is_copyable],
)
def test_an_aggregate_answers_as_a_plain_fold(log: Log[Any], stored: MockLog, form: str, name: str) -> None:
    kind, seeded = KINDS[name], random.Random(f"{form} {name}")
    events: list[int] = []
    firsts: dict[str | None, Position] = {}
    mishaps: list[str] = []

    def rival() -> None:
        events.append(seeded.randrange(9))
        add(stored, events[-1])

    def evolve(state: object, event: int) -> object:
        after = kind.evolve(state, event)
        if "fold raises" in mishaps:
            raise ArithmeticError
        return after

    def plain() -> object:
        state = kind.make()
        for event in events:
            state = kind.evolve(state, event)
        return kind.look(state)

    def command(state: object) -> tuple[object, Append[int] | None]:
        if act == "raise":
            raise LookupError(kind.look(state))
        if "conflict" in mishaps:
            mishaps.clear()
            rival()
        return kind.look(state), None if act == "decline" else Append(*own)

    aggregate = aggregate_of(log, form, kind.make, evolve)
    acts = ["write", "write", "conflict", "decline", "raise", "rival", "fold raises", "read"] * 2
    for act in seeded.sample(acts, len(acts)):
        key, own = seeded.choice([None, None, "a", "b", "c"]), seeded.sample(range(9), seeded.randint(1, 2))
        mishaps[:] = [act]
        if act == "rival":
            rival()
        elif act == "read":
            state = aggregate.read("s")
            assert kind.look(state) == plain()
            kind.evolve(state, 99)
        elif act == "fold raises":
            rival()
            with pytest.raises(ArithmeticError):
                aggregate.read("s")
        elif key and key in firsts:
            with pytest.raises(synod.RepeatedCommandError) as repeat:
                aggregate.decide("s", command, key=key)
            assert repeat.value.position == firsts[key]
        elif act == "raise":
            with pytest.raises(LookupError) as refusal:
                aggregate.decide("s", command, key=key)
            assert refusal.value.args == (plain(),)
        else:
            assert aggregate.decide("s", command, key=key) == plain()
            if act != "decline":
                events += own
                firsts[key] = Position(stored.id, stored.last, 0)
    assert stored.values() == events


@pytest.mark.parametrize("name", [name for name in KINDS if name not in ("number", "optional", "tuple")])
def test_a_changeable_state_is_refused_at_the_call(log: Log[Any], name: str) -> None:
    kind = KINDS[name]
    for initial, if_erased in [(kind.make(), None), (None, kind.make())]:
        with pytest.raises(synod.InvalidRequestError, match=r"aggregate_from.*`copy`"):
            log.aggregate(initial, kind.evolve, if_erased=if_erased)


def test_a_state_that_turns_changeable_is_refused_before_anything_is_written(log: Log[Any], stored: MockLog) -> None:
    carts: synod.Aggregate[Any, Any] = log.aggregate(None, lambda cart, item: push(cart or [], item))
    with pytest.raises(synod.InvalidRequestError, match="holds a list"):
        carts.update("s", lambda _: Append(1))
    assert stored.values() == []
    add(stored, 1)
    with pytest.raises(synod.InvalidRequestError, match="holds a list"):
        carts.read("s")


def test_an_immutable_state_is_never_copied(log: Log[Any]) -> None:
    class Status(Enum):
        OPEN = 1
        CLOSED = 2

    @dataclass(frozen=True)
    class Account:
        status: Status
        term: timedelta = timedelta(days=1)
        before: "Account | None" = None

    opened = Account(Status.OPEN)
    accounts = log.aggregate(opened, lambda account, _: Account(Status.CLOSED, before=account))
    assert accounts.read("s") is opened
    log.append(*range(20), streams="s")
    assert accounts.update("s", lambda account: Append(-1) if account.status is Status.OPEN else None) is None


def test_the_fold_sees_each_entry_once_despite_conflicts_and_refusals(log: Log[Any], stored: MockLog) -> None:
    def transfer(state: list[Any]) -> Append[Any]:
        if len(state) == 1:
            add(stored, "rival")
        return Append(Value("fee", "bank"), Value(5, ["t", "s"], {"by": "ann"}))

    seen: list[Any] = []
    lists = log.aggregate_from(list[Any], lambda state, event: push(state, push(seen, event)[-1]))
    for _ in range(2):
        lists.update("s", transfer)
        with pytest.raises(IndexError):
            lists.update("s", lambda state: state[9])
    entries = log.stream("s").read().entries
    assert seen == [synod.AggregateEvent("s", one.position, one.streams, one.headers, one.value) for one in entries]


def test_no_other_command_changes_a_state_that_a_caller_has(log: Log[Any], stored: MockLog) -> None:
    def slow(state: list[Any]) -> tuple[list[Any], Append[Any]]:
        if len(state) == 1:
            lists.update("s", count)
            lists.update("s", count)
            assert state == [0]
        return state, count(state)

    lists = aggregate_of(log, "in place", list, push)
    lists.update("s", count)
    given = lists.decide("s", slow)
    lists.update("s", count)
    assert (given, stored.values()) == ([0, 1, 2], [0, 1, 2, 3, 4])


@pytest.mark.parametrize("form", ["copying", "in place"])
@pytest.mark.parametrize("erasure", ["none", "before", "between"])
def test_a_load_that_outlasts_each_request_ends(url: str, stored: MockLog, form: str, erasure: str) -> None:
    async def run() -> object:
        def evolve(state: list[int], event: int) -> list[int]:
            if timeouts:
                timeouts.pop().reschedule(0)
            return push(state, event)

        timeouts: list[asyncio.Timeout] = []
        async with synod.aio.connect(url) as log:
            await log.append(Value(0, "private"), *range(1, 12), streams="s")
            lists = aggregate_of(log, form, list, evolve)
            for request in range(6):
                if (erasure, request) in [("before", 0), ("between", 2)]:
                    stored.erase({"stream": "private"})
                with suppress(TimeoutError):
                    async with asyncio.timeout(None) as timeout:
                        timeouts[:] = [timeout]
                        return await lists.read("s")
        return None

    assert asyncio.run(run()) == [0 if erasure == "none" else -1, *range(1, 12)]


@pytest.mark.parametrize("form", ["copying", "in place"])
def test_an_interrupted_load_is_continued(hosts: list[MockHost], form: str) -> None:
    def decode(data: bytes) -> int:
        if len(hosts[0].reads) == 2:
            raise KeyboardInterrupt
        return int(data)

    with synod.connect(f"synod://{hosts[0].name}", codec=synod.Codec(synod.JSON.encode, decode)) as log:
        log.append(*range(6), streams="s")
        lists = aggregate_of(log, form, list, push)
        with pytest.raises(KeyboardInterrupt):
            lists.read("s")
        assert lists.read("s") == list(range(6))
    assert hosts[0].reads[2:] == ["values 2:3 linearizable"]
