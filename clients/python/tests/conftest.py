from collections.abc import Iterator
from typing import Any

import pytest
from hosts import MockHost, MockLog

import synod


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
