import pytest
from hosts import MockHost, MockLog

import synod


def test_a_prefix_applies_to_all_hosts(url: str, hosts: list[MockHost]) -> None:
    hosts[0].prefix = hosts[1].prefix = "/a/b"
    hosts[0].serves_reads = hosts[1].takes_appends = False
    with synod.connect(f"{url}/a/b/", timeout=5) as log:
        log.append(1)
        assert log.stream().read().values == [1]


@pytest.mark.parametrize(
    "answer",
    [(404, b"no route"), (404, b'{"type":"about:blank"}'), (400, b""), (409, b'{"type":"conflict"}'), (200, b"{}")],
    ids=str,
)
def test_a_proxys_answer_is_an_outage(hosts: list[MockHost], stored: MockLog, answer: tuple[int, bytes]) -> None:
    with synod.connect(f"synod://{hosts[0].name}") as log:
        consumer = log.consumer("c")
        for call in (
            lambda: log.append(1),
            lambda: log.append(2, key="k"),
            lambda: next(log.stream().follow()),
            lambda: consumer.for_each(lambda _: consumer.close()),
        ):
            hosts[0].proxy_answers = [answer, answer]
            call()
    assert (stored.values(), consumer.epoch) == ([1, 2], 1)


def test_a_proxy_without_websockets_is_named_at_once(hosts: list[MockHost]) -> None:
    hosts[0].proxy_answers = [(400, b'{"type":"urn:synod:problem:bad-request","detail":"must be websocket"}')]
    with synod.connect(f"synod://{hosts[0].name}") as log, pytest.raises(synod.NotSubmittedError, match="WebSocket"):
        log.append(1)


def test_a_413_is_final(log: synod.Log[int], hosts: list[MockHost]) -> None:
    hosts[0].proxy_answers = [(413, b"<html>")]
    with pytest.raises(synod.InvalidRequestError, match="413"):
        log.append(1, key="k")


def test_a_deletion_that_reaches_no_learner_is_not_taken_for_done(log: synod.Log[int], stored: MockLog) -> None:
    consumer = log.consumer("c")
    consumer.reset("earliest")
    stored.owners.problems["delete"] = "not-found"
    with pytest.raises(synod.UnknownOutcomeError):
        consumer.delete()
