import itertools
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from time import monotonic
from typing import Any

import pytest
from hosts import SECOND_LOG, MockHost, MockLog, eventually

import synod

every_failure = pytest.mark.parametrize("fail", [MockHost.kill, MockHost.hang, MockHost.cut_off])


def test_a_read_has_all_pages_and_continues_at_next(log: synod.Log[int]) -> None:
    log.append(*range(10), streams="a-1")
    log.append(-1, streams="b")
    history = log.streams_with_prefix("a-").read()
    log.append(10, streams="a-2")
    assert history.values == list(range(10))
    assert log.streams_with_prefix("a-").read(history.next).values == [10]
    assert log.streams_with_prefix("a-").read("latest").values == []


@every_failure
def test_a_read_passes_a_failed_host(
    log: synod.Log[int], hosts: list[MockHost], stored: MockLog, fail: Callable[[MockHost], None]
) -> None:
    log.stream().read()
    fail(hosts[0])
    stored.write({"values": [{"value": "1"}]}, "k")
    began = monotonic()
    assert log.stream().read().values == [1]
    assert monotonic() - began < 2


def test_a_read_takes_no_page_from_a_learner_that_is_behind(log: synod.Log[int], hosts: list[MockHost]) -> None:
    hosts[0].frozen_at = 1
    log.append(1)
    assert log.stream().read().values == [1]


def test_a_read_without_a_host_names_each_cause(url: str, hosts: list[MockHost]) -> None:
    hosts[0].kill()
    hosts[1].hang()
    with synod.connect(url, timeout=1.5) as log, pytest.raises(synod.UnavailableError) as raised:
        log.stream().read()
    assert f"{hosts[1].name}: no answer" in str(raised.value)
    assert f"{hosts[0].name}: no answer" not in str(raised.value)


def test_what_retention_has_cut_is_an_error_unless_the_rest_is_asked_for(log: synod.Log[int], stored: MockLog) -> None:
    dropped = log.append(1)
    log.append(2)
    stored.first = 3
    stream = log.stream()
    for call in (stream.read, lambda: stream.read(dropped), lambda: next(stream.follow())):
        with pytest.raises(synod.LogGoneError):
            call()
    assert stream.read("earliest").values == [2]


def test_a_read_outlasts_learners_that_lack_a_part_and_names_a_lost_part(log: synod.Log[int], stored: MockLog) -> None:
    log.append(1)
    stored.read_refusals = [{"problem": problem, "elsewhere": True} for problem in ["damaged", *["gone"] * 4]]
    assert log.stream().read().values == [1]
    stored.read_refusals = [{"problem": "damaged", "lost": True, "detail": "4 to 6"}] * 4
    with pytest.raises(synod.LogGoneError, match="4 to 6"):
        next(log.stream().follow())


def test_a_read_says_what_its_own_streams_have_lost(log: synod.Log[int], stored: MockLog) -> None:
    log.append(1, streams="old")
    log.append(2, streams=["user", "seat"])
    stored.first = stored.last
    log.append(3, streams="new")
    log.erase("user")

    def losses(name: str) -> tuple[bool, bool]:
        history = log.stream(name).read("earliest")
        return history.is_complete, history.has_erased

    assert [losses(name) for name in ("old", "seat", "new")] == [(False, False), (True, True), (True, False)]
    assert log.stream("new").update(lambda _: synod.Append(4))
    with pytest.raises(synod.LogGoneError):
        log.stream("old").update(lambda _: synod.Append(4))


def test_a_position_outlives_a_restore_only_if_it_was_kept(log: synod.Log[int], stored: MockLog) -> None:
    kept, _, lost = log.append(1), log.append(2), log.append(3)
    stored.restore(2)
    history = log.stream().read(kept)
    assert (history.values, history.next.log) == ([1], SECOND_LOG)
    with pytest.raises(synod.OtherLogError):
        log.stream().read(lost)


def test_a_follower_reports_an_undecodable_value_and_can_go_on(log: synod.Log[int], stored: MockLog) -> None:
    stored.write({"values": [{"value": "{"}, {"value": "1"}]}, "k")
    follower = log.stream().follow()
    with pytest.raises(synod.DecodeError) as raised:
        next(follower)
    assert raised.value.position.next == follower.next == next(follower).position


def test_a_follower_says_when_it_is_current(log: synod.Log[int]) -> None:
    log.append(*range(5))
    seen: list[object] = []

    def on_current() -> None:
        seen.append("current")
        log.append(5)

    follower = log.stream().follow(on_current=on_current)
    for entry in itertools.islice(follower, 6):
        seen += [(entry.value, follower.is_current)]
    assert seen == [(0, False), (1, False), (2, False), (3, False), (4, True), "current", (5, True)]


def test_a_follower_that_falls_behind_is_not_current_until_it_has_caught_up_again(log: synod.Log[int]) -> None:
    calls = []

    def on_current() -> None:
        calls.append(follower.next)
        log.append(*range(12))

    follower = log.stream().follow(on_current=on_current)
    states = [follower.is_current for _ in itertools.islice(follower, 12)]
    assert (states[6], states[11], len(calls)) == (False, True, 1)
    log.append(12)
    next(follower)
    assert len(calls) == 2


def test_a_follower_is_not_current_after_five_silent_seconds(
    log: synod.Log[int], monkeypatch: pytest.MonkeyPatch
) -> None:
    log.append(1)
    follower = log.stream().follow()
    next(follower)
    assert follower.is_current
    monkeypatch.setattr("synod._follow.monotonic", lambda: monotonic() + 5)
    assert not follower.is_current


def test_a_new_follower_continues_at_next(log: synod.Log[int]) -> None:
    log.append(*range(7))
    start, values = None, []
    for _ in range(7):
        follower = log.stream().follow(start)
        values.append(next(follower).value)
        start = follower.next
    assert values == list(range(7))


@every_failure
def test_a_follower_leaves_a_failed_host(
    log: synod.Log[int], hosts: list[MockHost], stored: MockLog, fail: Callable[[MockHost], None]
) -> None:
    log.append(1)
    follower = log.stream().follow()
    assert next(follower).value == 1
    fail(hosts[0])
    stored.write({"values": [{"value": "2"}]}, "k")
    began = monotonic()
    assert next(follower).value == 2
    assert monotonic() - began < 5


def test_a_follower_outlasts_an_outage_and_is_not_current_meanwhile(hosts: list[MockHost], stored: MockLog) -> None:
    with ThreadPoolExecutor() as pool, synod.connect(f"synod://{hosts[0].name}", timeout=0.3) as log:
        follower = log.stream().follow()
        entry = pool.submit(next, follower)
        eventually(lambda: follower.is_current)
        hosts[0].hang()
        eventually(lambda: not follower.is_current)
        stored.write({"values": [{"value": "1"}]}, "k")
        hosts[0].heal()
        assert entry.result(10).value == 1


def test_a_short_timeout_does_not_disturb_an_idle_follower(
    url: str, stored: MockLog, caplog: pytest.LogCaptureFixture
) -> None:
    with ThreadPoolExecutor() as pool, synod.connect(url, timeout=0.5) as log:
        entry = pool.submit(next, log.stream().follow())
        with pytest.raises(TimeoutError):
            entry.result(0.9)
        stored.write({"values": [{"value": "1"}]}, "k")
        assert entry.result(10).value == 1
    assert "cannot read" not in caplog.text


@pytest.mark.parametrize("closes_log", [False, True])
def test_closing_ends_a_follower_that_waits(log: synod.Log[int], closes_log: bool) -> None:
    follower = log.stream().follow()
    with ThreadPoolExecutor() as pool:
        entries = pool.submit(lambda: list(follower))
        eventually(lambda: follower.is_current)
        (log if closes_log else follower).close()
        assert entries.result(5) == []


def test_update_decides_again_when_any_of_its_streams_has_changed(log: synod.Log[Any]) -> None:
    seen = []

    def decide(history: synod.History[Any]) -> synod.Append[Any]:
        seen.append(list(history.values))
        if len(seen) < 3:
            log.append("rival", streams="ab"[len(seen) - 1])
        return synod.Append("both", synod.Value("one", "c"))

    position = log.stream("a", "b").update(decide)
    assert seen == [[], ["rival"], ["rival", "rival"]]
    assert [entry.streams for entry in log.stream().read(position).entries] == [("a", "b"), ("c",)]


def test_update_starts_over_after_a_restore(log: synod.Log[int], stored: MockLog) -> None:
    log.append(0, streams="a")
    log.append(1, streams="a")

    def decide(history: synod.History[int]) -> synod.Append[int]:
        if stored.id != SECOND_LOG:
            stored.restore(2)
        return synod.Append(len(history.values))

    log.stream("a").update(decide)
    assert stored.values() == [0, 1]


def test_update_writes_nothing_for_none_and_refuses_what_it_cannot_guard(log: synod.Log[int], stored: MockLog) -> None:
    assert log.stream("a").update(lambda _: None) is None
    for stream in (log.stream(), log.streams_with_prefix("a")):
        with pytest.raises(synod.InvalidRequestError):
            stream.update(lambda _: synod.Append(1))
    assert stored.appends == []


def test_many_followers_keep_their_connections(hosts: list[MockHost], stored: MockLog) -> None:
    # With a second host, each slow answer would start a race, whose loser gives up its connection.
    with ThreadPoolExecutor(40) as pool, synod.connect(f"synod://{hosts[0].name}") as log:
        followers = [log.stream().follow() for _ in range(40)]
        for value in range(8):
            entries = pool.map(next, followers)
            eventually(lambda: all(follower.is_current for follower in followers))
            stored.write({"values": [{"value": str(value)}]}, str(value))
            assert {entry.value for entry in entries} == {value}
    assert len(hosts[0].connections) <= len(followers)


def test_a_read_and_a_list_take_one_request_each(log: synod.Log[int], hosts: list[MockHost]) -> None:
    hosts[0].behind_at = 1
    log.append(1, streams="s")
    assert (log.stream("s").read().values, len(log.list_streams().streams)) == ([1], 1)
    assert hosts[0].reads == ["values earliest linearizable", "streams linearizable"]


def test_the_last_values_come_newest_first_over_several_pages(log: synod.Log[int], hosts: list[MockHost]) -> None:
    for number in range(14):
        log.append(number, streams="ab"[number % 2])
    hosts[0].behind_at = 2
    assert [entry.value for entry in log.stream("a").read_last(5)] == [12, 10, 8, 6, 4]
    assert (len(log.stream().read_last(99)), log.stream("c").read_last(1)) == (14, [])
    with pytest.raises(synod.InvalidRequestError, match="count"):
        log.stream().read_last(0)
