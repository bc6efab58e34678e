from datetime import UTC, datetime, timedelta, timezone

import pytest
from hosts import MockLog

import synod

NOON = datetime(2026, 12, 24, 12, tzinfo=UTC)


def append_at(log: synod.Log[int], stored: MockLog, *minutes: int) -> None:
    """Appends each number so many minutes after noon."""
    for minute in minutes:
        stored.time = NOON + timedelta(minutes=minute)
        log.append(minute, streams="a")


def test_a_read_begins_at_a_time_of_any_zone(log: synod.Log[int], stored: MockLog) -> None:
    append_at(log, stored, -2, -1, 0, 1, 2, 3, 4)
    assert log.stream("a").read(NOON).values == [0, 1, 2, 3, 4]
    assert log.stream("a").read(NOON.astimezone(timezone(timedelta(hours=2)))).values == [0, 1, 2, 3, 4]
    assert next(log.stream("a").follow(NOON)).value == 0


def test_a_read_has_the_values_of_the_millisecond_in_which_it_begins(log: synod.Log[int], stored: MockLog) -> None:
    append_at(log, stored, 0)
    assert log.stream().read(NOON + timedelta(microseconds=999)).values == [0]
    assert log.stream().read(NOON + timedelta(microseconds=1_000)).values == []


def test_a_follower_waits_for_its_time_and_then_leaves_nothing_out(log: synod.Log[int], stored: MockLog) -> None:
    append_at(log, stored, -5)
    follower = log.stream("a").follow(NOON, on_current=lambda: append_at(log, stored, -4, -3, -2, -1, 0, -6, 1))
    assert [next(follower).value for _ in range(3)] == [0, -6, 1]


def test_a_time_that_retention_has_passed_is_an_error(log: synod.Log[int], stored: MockLog) -> None:
    append_at(log, stored, 0, 1, 2)
    stored.first = 3
    for call in (lambda: log.stream().read(NOON), lambda: next(log.stream().follow(NOON))):
        with pytest.raises(synod.LogGoneError, match="before instance 3"):
            call()
    assert log.stream().read(NOON + timedelta(minutes=2)).values == [2]


def test_a_time_without_a_zone_is_refused(log: synod.Log[int]) -> None:
    with pytest.raises(synod.InvalidRequestError, match="has no time zone"):
        log.stream().read(NOON.replace(tzinfo=None))
