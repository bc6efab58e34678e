"""Erases streams, and asks how far the members have got. The coroutines run on the cluster's event loop."""

import asyncio
import json
from collections.abc import Mapping
from dataclasses import dataclass
from time import monotonic
from types import EllipsisType
from typing import Any

from ._append import check_name
from ._cluster import Cluster
from ._errors import HostError, InvalidRequestError, OtherLogError, UnavailableError, UnknownOutcomeError
from ._position import Position, instance_of, place_of
from ._reader import Reader

_LAST_INDEX = 999_999_999
"""No instance has so many values."""
_POLL_SECONDS = 0.25


@dataclass(frozen=True, slots=True)
class Erasure:
    """How far the members have got with an erasure and with all erasures before it."""

    position: Position
    """Where the erasure is in the log."""
    is_complete: bool
    """Whether every member has removed the bytes from its memory and its files."""
    missing: tuple[str, ...]
    """The members that have not said so yet, such as `acceptor 2`."""
    found: bool | None = None
    """From `erase`, false if the learner retains no value of the stream. `None` if that is not known."""


async def erase(cluster: Cluster, stream: str, up_to: Position | EllipsisType | None) -> Erasure:
    check_name("stream", stream)
    if stream.endswith("*"):
        raise InvalidRequestError(f"{stream!r} is a prefix, but an erasure needs the name of a stream")
    if up_to is None:
        raise InvalidRequestError("up_to is None; give a Position, or leave it out to erase the whole stream")
    if up_to is ...:
        # Every attempt names the same place. Otherwise a host that hangs with one would later erase newer values.
        end = await Reader(cluster, ()).end()
        up_to = Position(end.log, instance_of(end) - 1, _LAST_INDEX)
    _check_position("up_to", up_to)
    body = json.dumps({"stream": stream, "upTo": place_of(up_to), "logId": up_to.log})
    try:
        answer = await cluster.ask("reads", lambda host: cluster.post(host, "/api/erasures", body))
    except UnavailableError as error:
        if error.is_lasting:
            raise
        raise UnknownOutcomeError(f"the erasure may be in the log, or may still get there: {error}") from None
    return _erasure_of(answer)


async def erasure(cluster: Cluster, position: Position) -> Erasure:
    _check_position("position", position)

    async def attempt(host: str) -> Erasure:
        # A host that is cut off would call the others missing for ever.
        if (await Reader(cluster, ()).end_at(host)).log != position.log:
            raise OtherLogError(f"the erasure at {position} is not of the present log; erase again")
        # A balancer that takes turns may give the next request to that very host each time, so ask a second time.
        states = []
        for _ in range(2):
            answer = await cluster.get(host, f"/api/erasures/{instance_of(position)}")
            if answer["logId"] == position.log:
                states.append(_erasure_of(answer))
                if answer["complete"]:
                    break
        if not states:
            raise HostError("it is changing to another log")
        return min(states, key=lambda state: len(state.missing))

    return await cluster.ask("reads", attempt)


async def await_erasure(cluster: Cluster, position: Position, seconds: float | None) -> Erasure:
    if seconds is not None and not seconds >= 0:
        raise InvalidRequestError(f"seconds is {seconds}; it must be 0 or more")
    deadline = monotonic() + (cluster.timeout if seconds is None else seconds)
    while True:
        try:
            state = await erasure(cluster, position)
        except UnavailableError as error:
            if error.is_lasting or monotonic() >= deadline:
                raise
        else:
            if state.is_complete:
                return state
            if monotonic() >= deadline:
                raise UnavailableError(f"the erasure at {position} still waits for {', '.join(state.missing)}")
        await asyncio.sleep(_POLL_SECONDS)


def _check_position(name: str, given: object) -> None:
    if not isinstance(given, Position):
        raise InvalidRequestError(f"{name} is {given!r}; it must be a Position")


def _erasure_of(answer: Mapping[str, Any]) -> Erasure:
    position = Position(answer["logId"], answer["instance"], 0)
    return Erasure(position, answer["complete"], tuple(answer["missing"]), answer.get("found"))
