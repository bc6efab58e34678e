import logging
import threading
import traceback
from time import monotonic

import pytest
from hosts import MockHost

import synod
from synod._address import Address


def test_a_connection_string_has_hosts_a_token_and_the_port_of_a_replica() -> None:
    address = Address.parse("synod://a/b+c%3F=@one,two:1,[::1]:2,one:8500")
    assert (address.hosts, address.token, address.tls) == (("one:8500", "two:1", "[::1]:2"), "a/b+c?=", None)
    assert "a/b" not in repr(address)
    assert Address.parse("synods://one").tls is not None


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        ("http://s3cret@one", "must begin with"),
        ("synod://s3cret@", "number 1"),
        ("synod://s3cret@one,,two", "number 2"),
        ("synod://s3cret@one:65536", "number 1"),
        ("synod://s3cret:one", "number 1"),
        ("synod://s3cret@one/path,two", "has a path"),
        ("synod://s3cret@one/a/../b", "has a path"),
        ("synod://s3cret%0A@one", "has a token"),
        ("synod://x?s3cret@one", "no other parameter"),
        ("synod://one?token=s3cret", "no other parameter"),
        ("synod://s3cret@one?ca=ca.pem", "synods://"),
        ("synods://s3cret@one?ca=missing.pem", "No such file"),
    ],
)
def test_a_malformed_string_is_refused_without_showing_the_token(text: str, cause: str) -> None:
    with pytest.raises(synod.InvalidRequestError, match=cause) as raised:
        synod.connect(text)
    assert "s3cret" not in "".join(traceback.format_exception(raised.value))


def test_the_token_is_sent_and_never_logged(hosts: list[MockHost], caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG)
    hosts[0].token = "s3cret"
    with synod.connect(f"synod://s3cret@{hosts[0].name}") as log:
        log.append(1)
        log.append(2, key="two")
        assert log.stream().read().values == [1, 2]
    assert "s3cret" not in caplog.text


def test_a_wrong_token_fails_every_call_at_once(hosts: list[MockHost], log: synod.Log[int]) -> None:
    hosts[0].token = hosts[1].token = "s3cret"
    began = monotonic()
    stream = log.stream()
    for call in (lambda: log.append(1), lambda: log.append(1, key="k"), stream.read, lambda: next(stream.follow())):
        with pytest.raises(synod.AuthError):
            call()
    assert monotonic() - began < 3


def test_the_client_finds_out_which_host_does_what(hosts: list[MockHost], log: synod.Log[int]) -> None:
    hosts[0].takes_appends = hosts[1].serves_reads = False
    log.append(1)
    assert log.stream().read().values == [1]


def test_a_role_that_no_host_has_is_an_error_at_once(hosts: list[MockHost], log: synod.Log[int]) -> None:
    for host in hosts:
        host.takes_appends = host.serves_reads = False
    began = monotonic()
    with pytest.raises(synod.NotSubmittedError, match="no host serves appends"):
        log.append(1)
    with pytest.raises(synod.UnavailableError, match="no host serves reads"):
        next(log.stream().follow())
    assert monotonic() - began < 3


def test_a_closed_log_refuses_calls_and_leaves_no_thread(log: synod.Log[int]) -> None:
    log.append(1)
    log.close()
    for call in (lambda: log.append(1), log.stream().read):
        with pytest.raises(synod.SynodError, match="closed"):
            call()
    assert "synod" not in [thread.name for thread in threading.enumerate()]


def test_positions_print_parse_and_compare_within_their_log() -> None:
    position = synod.Position.parse("b55c36c3d7794ecc/111:0")
    assert str(position.next) == "b55c36c3d7794ecc/111:1"
    assert synod.Position.parse("b55c36c3d7794ecc/99:7") < position <= position < position.next
    other = synod.Position.parse("0000000000000001/111:0")
    assert len({position, other, synod.Position.parse(str(position))}) == 2
    with pytest.raises(ValueError, match="two different logs"):
        sorted([position, other])
    for text in ("111:0", "b55c36c3d7794ecc/0:0", "b55c36c3d7794ecc/1:0\n"):
        with pytest.raises(ValueError, match="no position"):
            synod.Position.parse(text)
