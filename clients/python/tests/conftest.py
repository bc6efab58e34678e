import gc
import socket
from collections.abc import Iterator
from typing import Any

import pytest
from hosts import MockHost, MockLog

import synod


@pytest.fixture(autouse=True)
def sockets(monkeypatch: pytest.MonkeyPatch) -> Iterator[list[socket.socket]]:
    """The sockets that the client has connected. A test fails if it leaves one of them open."""
    connected: list[socket.socket] = []
    connect = socket.socket.connect

    def record(own: socket.socket, address: Any) -> None:
        connected.append(own)
        connect(own, address)

    monkeypatch.setattr(socket.socket, "connect", record)
    # The collector passes over frozen objects, so the collection below takes only as long as this test's garbage needs.
    gc.freeze()
    yield connected
    left_open = [repr(own) for own in connected if own.fileno() != -1]
    connected.clear()
    # Whatever else was leaked warns now, and not in a later test.
    gc.collect()
    gc.unfreeze()
    assert left_open == []


@pytest.fixture
def stored() -> MockLog:
    return MockLog()


@pytest.fixture
def hosts(stored: MockLog) -> Iterator[list[MockHost]]:
    both = [MockHost(stored), MockHost(stored)]
    yield both
    for host in both:
        host.kill()
        host.heal()


@pytest.fixture
def url(hosts: list[MockHost]) -> str:
    return "synod://" + ",".join(host.name for host in hosts)


@pytest.fixture
def log(url: str) -> Iterator[synod.Log[Any]]:
    with synod.connect(url, timeout=10) as connected:
        yield connected
