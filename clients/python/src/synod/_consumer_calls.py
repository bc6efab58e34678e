"""The calls about one consumer."""

import asyncio
import json
from dataclasses import dataclass
from typing import Any, Literal, TypeAlias

from ._cluster import Cluster
from ._errors import HostError, UnknownOutcomeError
from ._position import Position, place_of, position_at
from ._writer import Writer

Target: TypeAlias = Position | Literal["earliest", "latest"]


@dataclass(frozen=True, slots=True)
class State:
    """A consumer as a learner describes it."""

    log: str
    position: Position | None
    epoch: int
    generation: int
    has_failure: bool


def _state_of(answer: dict[str, Any]) -> State:
    position = position_at(answer["logId"], answer["position"]) if answer.get("position") else None
    return State(answer["logId"], position, answer["epoch"], answer["generation"], bool(answer.get("failure")))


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
        return _state_of(await self.cluster.get(host, "/api/consumers/state", {"name": self.name}))

    async def as_owner(
        self,
        verb: Literal["claim", "renew", "release"],
        members: dict[str, object],
        *,
        hedge_seconds: float,
        seconds: float | None = None,
    ) -> State:
        """Makes a call of an owner."""
        return await self.cluster.ask(
            "reads", lambda host: self._post(host, verb, members), seconds=seconds, hedge_seconds=hedge_seconds
        )

    async def reset(self, to: Target | None) -> None:
        """Sets the position whoever owns the consumer, or deletes the consumer if there is no target.

        The call goes to a learner that has just answered, and only once, since a late copy would undo later progress.
        """

        async def attempt(host: str) -> str:
            await self._state_at(host)
            return host

        host = await self.cluster.ask("reads", attempt)
        try:
            async with asyncio.timeout(self.cluster.timeout):
                if to is None:
                    await self._post(host, "delete", {})
                elif isinstance(to, Position):
                    await self._post(host, "reset", {"from": place_of(to), "log": to.log})
                else:
                    await self._post(host, "reset", {"from": to})
        except (HostError, TimeoutError) as error:
            # What is absent may be the consumer, or the call: a balancer may have chosen a client-service this time.
            is_absent = isinstance(error, HostError) and error.is_absent
            if to is None and is_absent and (await self.state()).position is None:
                return
            why = str(error) or "no answer"
            raise UnknownOutcomeError(f"the consumer may be changed, or may yet be: {why}") from None

    async def _post(self, host: str, verb: str, members: dict[str, object]) -> State:
        body = json.dumps({"name": self.name, **members})
        return _state_of(await self.cluster.post(host, f"/api/consumers/{verb}", body))
