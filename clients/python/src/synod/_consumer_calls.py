"""The calls about one consumer, with their substitutes at hosts of 0.4.0 and below protocol level 5."""

import asyncio
import json
from dataclasses import dataclass
from time import monotonic
from typing import Any, Literal, TypeAlias

from ._append import Append, Move, encode
from ._cluster import Cluster
from ._codec import JSON
from ._errors import FORBIDDEN, ConflictError, HostError, SynodError, UnknownOutcomeError
from ._position import Position, place_of, position_at
from ._reader import Reader
from ._writer import Writer

Target: TypeAlias = Position | Literal["earliest", "latest"]


@dataclass(frozen=True, slots=True)
class State:
    """A consumer as a learner describes it. A host of 0.4.0 has neither epochs nor generations."""

    log: str
    position: Position | None
    epoch: int | None = None
    generation: int | None = None
    has_failure: bool = False


def _state_of(answer: dict[str, Any]) -> State:
    position = position_at(answer["logId"], answer["position"]) if answer.get("position") else None
    return State(answer["logId"], position, answer["epoch"], answer["generation"], bool(answer.get("failure")))


def _problem_of(error: Exception) -> str | None:
    if isinstance(error, HostError) and error.is_absent:
        return "not-found"
    return error.problem if isinstance(error, SynodError) else None


class ConsumerCalls:
    """The coroutines run on the cluster's event loop."""

    def __init__(self, cluster: Cluster, writer: Writer, name: str, streams: tuple[str, ...]) -> None:
        self.cluster = cluster
        self.name = name
        self.streams = streams
        self.writer = writer

    async def state(self) -> State:
        return await self.cluster.ask("reads", self._state_at)

    async def _state_at(self, host: str) -> State:
        try:
            return _state_of(await self.cluster.get(host, "/api/consumers/state", {"name": self.name}))
        except HostError as error:
            if not error.is_absent:
                raise
        await Reader(self.cluster, ()).end_at(host)
        answer = await self.cluster.get(host, "/api/consumers")
        places = (one["position"] for one in answer["consumers"] if one["name"] == self.name)
        return State(answer["logId"], next((position_at(answer["logId"], place) for place in places), None))

    async def as_owner(
        self,
        verb: Literal["claim", "renew", "release"],
        members: dict[str, object],
        *,
        hedge_seconds: float,
        seconds: float | None = None,
    ) -> State:
        """Makes a call of an owner. The answer to a claim has no epoch if the cluster has no owners."""

        async def attempt(host: str) -> State:
            try:
                return await self._post(host, verb, members)
            except (HostError, SynodError) as error:
                # A host demands an operator's token for any POST that it does not know.
                if (problem := _problem_of(error)) in ("not-found", FORBIDDEN, "not-upgraded"):
                    state = await self._state_at(host)
                    if verb == "claim" and (state.epoch is None or problem == "not-upgraded"):
                        return State(state.log, state.position)
                    if problem == "not-found":
                        raise HostError("a host of 0.4.0 has answered, and a balancer may choose another") from None
                raise

        return await self.cluster.ask("reads", attempt, seconds=seconds, hedge_seconds=hedge_seconds)

    async def reset(self, to: Target | None) -> None:
        """Sets the position whoever owns the consumer, or deletes the consumer if there is no target."""

        async def attempt(host: str) -> tuple[str, State]:
            return host, await self._state_at(host)

        deadline = monotonic() + self.cluster.timeout
        host, state = await self.cluster.ask("reads", attempt)
        if state.epoch is not None and await self._reset_at(host, to):
            return
        if isinstance(to, str):
            reader = Reader(self.cluster, self.streams)
            to = await (reader.beginning() if to == "earliest" else reader.end())
        start = state.position
        while start or to:
            try:
                append = encode(JSON, Append(), Move(self.name, start, to))
                await self.writer.write(append)
                return
            except ConflictError as error:
                if monotonic() >= deadline:
                    raise
                start = error.conflicts[0].actual

    async def _reset_at(self, host: str, to: Target | None) -> bool:
        """Sends a reset only once, since a late copy would undo later progress. Returns false below level 5."""
        try:
            async with asyncio.timeout(self.cluster.timeout):
                if to is None:
                    await self._post(host, "delete", {})
                elif isinstance(to, Position):
                    await self._post(host, "reset", {"from": place_of(to), "log": to.log})
                else:
                    await self._post(host, "reset", {"from": to})
        except SynodError as error:
            if error.problem != "not-upgraded":
                raise
            return False
        except (HostError, TimeoutError) as error:
            if to is not None or _problem_of(error) != "not-found":
                why = str(error) or "no answer"
                raise UnknownOutcomeError(f"the consumer may be changed, or may yet be: {why}") from None
            # Either the consumer does not exist, or a balancer has passed the call to a host of 0.4.0.
            return (await self.state()).position is None
        return True

    async def _post(self, host: str, verb: str, members: dict[str, object]) -> State:
        body = json.dumps({"name": self.name, **members})
        return _state_of(await self.cluster.post(host, f"/api/consumers/{verb}", body))
