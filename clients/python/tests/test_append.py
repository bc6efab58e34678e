import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Timer
from time import monotonic
from typing import Any

import pytest
from hosts import SECOND_LOG, Fault, MockHost, MockLog, eventually

import synod

with_and_without_key = pytest.mark.parametrize("key", [None, "own"])


def test_labels_apply_to_all_values_and_a_value_adds_its_own(log: synod.Log[Any]) -> None:
    position = log.append("a", synod.Value("b", "own", {"y": "2"}), streams="all", headers={"x": "1"})
    assert [(e.value, e.position, e.streams, e.headers) for e in log.stream().read().entries] == [
        ("a", position, ("all",), {"x": "1"}),
        ("b", position.next, ("all", "own"), {"x": "1", "y": "2"}),
    ]


def test_any_bytes_come_back_as_they_were(url: str) -> None:
    values = [b"", b"\xff\x00", 'é"\n'.encode(), bytes(500)]
    with synod.connect(url, codec=synod.BYTES) as log:
        log.append(*values)
        assert log.stream().read().values == values


def test_submitted_values_share_keys_and_keep_their_order(log: synod.Log[int], stored: MockLog) -> None:
    receipts = [log.submit(2 * i, 2 * i + 1) for i in range(2_500)]
    log.flush()
    assert stored.values() == list(range(5_000))
    places = [f"{stored.id}/{entry['instance']}:{entry['index']}" for entry in stored.entries[::2]]
    assert [str(receipt.result()) for receipt in receipts] == places
    assert len(stored.keys) < 250
    assert max(len(append["values"]) for append in stored.appends) <= 1_000


@with_and_without_key
@pytest.mark.parametrize("fault", ["lose-outcome", "no-index", "unknown", "overloaded"])
def test_an_append_is_written_once_through_a_fault(
    log: synod.Log[int], hosts: list[MockHost], stored: MockLog, fault: Fault, key: str | None
) -> None:
    hosts[0].faults = [fault]
    assert str(log.append(1, key=key)) == f"{stored.id}/2:0"
    assert (stored.values(), hosts[0].faults) == ([1], [])


@with_and_without_key
@pytest.mark.parametrize("fail", [MockHost.kill, MockHost.hang, MockHost.cut_off])
def test_a_failed_host_costs_little_and_breaks_no_order(
    log: synod.Log[int], hosts: list[MockHost], stored: MockLog, fail: Callable[[MockHost], None], key: str | None
) -> None:
    log.append(-1)
    fail(hosts[0])
    began = monotonic()
    count = 1 if key else 3_000
    for i in range(count):
        log.submit(i, key=key)
    log.flush()
    assert monotonic() - began < 4
    assert stored.values() == list(range(-1, count))


@with_and_without_key
def test_a_position_names_the_log_that_a_restore_has_begun(
    log: synod.Log[int], hosts: list[MockHost], stored: MockLog, key: str | None
) -> None:
    hosts[0].faults = ["restore"]
    assert log.append(1, key=key).log == SECOND_LOG
    assert stored.values() == [1]


@with_and_without_key
def test_a_position_names_the_log_of_its_outcome_however_quick_a_restore_is(
    log: synod.Log[int], stored: MockLog, key: str | None
) -> None:
    log.append(1, key=key)
    stored.restore(1)
    assert log.append(2, key=key).log == SECOND_LOG


@with_and_without_key
@pytest.mark.parametrize(
    ("first", "error"), [("overloaded", synod.NotSubmittedError), ("unknown", synod.UnknownOutcomeError)]
)
def test_an_append_is_not_submitted_only_if_every_attempt_was_refused(
    hosts: list[MockHost], first: Fault, error: type[Exception], key: str | None
) -> None:
    hosts[0].faults = [first]
    hosts[0].faults.extend("overloaded" for _ in range(100))
    with synod.connect(f"synod://{hosts[0].name}", timeout=0.5) as log, pytest.raises(error, match="overloaded"):
        log.append(1, key=key)


def test_only_what_was_sent_to_a_silent_host_is_unknown(hosts: list[MockHost]) -> None:
    hosts[0].cut_off()
    with synod.connect(f"synod://{hosts[0].name}", timeout=0.7) as log:
        sent = log.submit(1)
        eventually(lambda: hosts[0].frames)
        hosts[0].hang()
        with pytest.raises(synod.NotSubmittedError):
            log.append(2)
        with pytest.raises(synod.UnknownOutcomeError):
            sent.result()


def test_a_refused_batch_is_not_overtaken(log: synod.Log[int], hosts: list[MockHost], stored: MockLog) -> None:
    log.append(-1)
    hosts[0].hang()
    hosts[0].faults = ["overloaded"]
    for i in range(5_000):
        log.submit(i)
    hosts[0].heal()
    log.flush()
    assert stored.values() == list(range(-1, 5_000))


def test_a_silent_host_is_left_even_if_the_timeout_is_shorter_than_the_wait_for_a_host(
    url: str, hosts: list[MockHost]
) -> None:
    hosts[0].cut_off()
    with synod.connect(url, timeout=0.7) as log:
        with pytest.raises(synod.UnknownOutcomeError):
            log.append(1)
        log.append(2)


def test_the_host_after_a_hung_one_gets_time_to_wait_for_that_host_too(
    log: synod.Log[int], hosts: list[MockHost]
) -> None:
    log.append(0)
    hosts[0].hang()
    hosts[1].cut_off()
    receipt = log.submit(1)
    eventually(lambda: hosts[1].frames)
    Timer(1.5, hosts[1].heal).start()
    receipt.result()
    assert hosts[1].frames == 1


def test_a_conflict_names_its_condition_and_spares_its_neighbours(log: synod.Log[int], stored: MockLog) -> None:
    history = log.stream("a").read()
    first, second, third = log.submit(1, streams="a"), log.submit(2, if_unchanged=history), log.submit(3)
    with pytest.raises(synod.ConflictError) as raised:
        second.result()
    assert raised.value.conflicts == (synod.Conflict("stream", "a", history.next, first.result()),)
    assert third.result() > first.result()
    assert stored.values() == [1, 3]


def test_a_failure_that_nobody_has_seen_is_raised_by_close(log: synod.Log[int]) -> None:
    log.append(1, key="k")
    log.submit(2, key="k")
    with pytest.raises(synod.InvalidRequestError) as raised:
        log.close()
    assert raised.value.problem == "key-of-another-value"


def test_values_fit_a_limit_that_their_batch_exceeds(log: synod.Log[Any], stored: MockLog) -> None:
    stored.value_chars_max = 50
    receipts = [log.submit(value) for value in [*range(100), "x" * 60]]
    with pytest.raises(synod.InvalidRequestError, match="value-bytes-max"):
        receipts[-1].result()
    log.flush()
    assert stored.values() == list(range(100))


def test_values_fit_a_limit_on_frames_that_their_batch_exceeds(
    log: synod.Log[Any], hosts: list[MockHost], stored: MockLog
) -> None:
    hosts[0].frame_bytes_max = 500
    receipts = [log.submit(value) for value in [*range(100), "x" * 600]]
    with pytest.raises(synod.InvalidRequestError, match="too long"):
        receipts[-1].result()
    log.flush()
    assert stored.values() == list(range(100))


def run_program(url: str, program: str) -> str:
    """Returns what a program prints as errors."""
    command = [sys.executable, "-c", f"import synod\nurl = {url!r}\n{program}"]
    source = Path(synod.__file__).parent.parent
    return subprocess.run(command, cwd=source, capture_output=True, text=True, timeout=20, check=True).stderr


def test_a_program_that_forgets_to_close_loses_nothing_silently(url: str, stored: MockLog) -> None:
    errors = run_program(url, "log = synod.connect(url); log.append(1, key='k'); log.submit(2, key='k'); log.submit(3)")
    assert stored.values() == [1, 3]
    assert "key-of-another-value" in errors


@pytest.mark.parametrize(("value", "room"), [(1, 16_384), ("x" * 1_000_000, 17)], ids=["many", "large"])
def test_submit_waits_while_too_much_has_no_outcome(
    log: synod.Log[Any], hosts: list[MockHost], stored: MockLog, value: object, room: int
) -> None:
    for host in hosts:
        host.hang()
    for _ in range(room):
        log.submit(value)
    with ThreadPoolExecutor() as pool:
        one_more = pool.submit(log.submit, value)
        with pytest.raises(TimeoutError):
            one_more.result(0.2)
        hosts[0].heal()
        one_more.result().result()
    assert len(stored.entries) == room + 1


@pytest.mark.parametrize(
    ("values", "options", "cause"),
    [
        ([], {}, "1 to 1000 values"),
        ([0] * 1_001, {}, "1 to 1000 values"),
        ([float("nan")], {}, "cannot encode"),
        ([object()], {}, "cannot encode"),
        (["\ud800"], {}, "cannot encode"),
        ([1], {"streams": "a*"}, "prefix"),
        ([1], {"streams": ""}, "name of a stream"),
        ([1], {"streams": "é" * 128}, "name of a stream"),
        ([1], {"streams": list("abcdefghi")}, "at most 8 streams"),
        ([1], {"headers": {"a\n": ""}}, "name of a header"),
        ([1], {"headers": {"a": 1}}, "no Unicode text"),
        ([1], {"headers": {"a": "x" * 4_096}}, "4096 bytes"),
        ([1], {"key": "a b"}, "printable ASCII"),
    ],
)
def test_a_wrong_append_is_refused_before_it_is_queued(
    log: synod.Log[Any], values: list[object], options: dict[str, Any], cause: str
) -> None:
    with pytest.raises(synod.InvalidRequestError, match=cause):
        log.submit(*values, **options)
