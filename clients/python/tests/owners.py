"""The owners of a mock log's consumers, by the rules of docs/protocol/consumers.md."""

from collections import defaultdict
from dataclasses import asdict, dataclass
from time import monotonic
from typing import Any


@dataclass
class Ownership:
    epoch: int = 0
    generation: int = 0
    owner: str | None = None
    owners_epoch: int = 0
    lease: float = 0
    renewed_at: float = 0
    failure: list[str | None] | None = None
    """The position, the stream, and the error or `hung`."""


class MockOwners:
    def __init__(self, positions: dict[str, str]) -> None:
        self.of: dict[str, Ownership] = defaultdict(Ownership)
        self.calls: list[str] = []
        self.problems: dict[str, str] = {}
        """For each call that is to fail, its problem. `unknown` comes after the effect."""
        self.lapses = 0
        """How many renewals came after the end of their lease."""
        self._positions = positions

    def fences(self, name: str, epoch: int | None) -> bool:
        one = self.of[name]
        return epoch != (one.epoch if one.owner and one.owners_epoch == one.epoch else None)

    def answer(self, verb: str, call: dict[str, Any], last: int = 0) -> dict[str, Any]:
        self.calls.append(verb)
        problem = self.problems.get(verb)
        if verb != "state" and problem in (None, "unknown"):
            problem = self._apply(verb, call, last) or problem
        name = call["name"]
        return {"problem": problem} if problem else asdict(self.of[name]) | {"position": self._positions.get(name)}

    def _apply(self, verb: str, call: dict[str, Any], last: int) -> str | None:
        name, one, now = call["name"], self.of[call["name"]], monotonic()
        is_leased = one.owner and now < one.renewed_at + one.lease
        error = "hung" if call.get("hung") else call.get("error")
        failure = [call.get("position"), call.get("stream"), error] if error else None
        if verb == "claim":
            if is_leased and one.owner != call["owner"]:
                return "owned"
            one.epoch = one.owners_epoch = one.epoch + 1
            one.owner, one.lease, one.renewed_at = call["owner"], call["leaseMillis"] / 1_000, now
        elif verb == "renew":
            if self.fences(name, call["epoch"]):
                return "fenced"
            self.lapses += not is_leased
            one.renewed_at, one.failure = now, failure
        elif verb == "release":
            if one.owner == call["owner"]:
                one.owner, one.failure = None, failure
        else:
            if verb == "reset":
                self._positions[name] = call["from"].replace("earliest", "1:0").replace("latest", f"{last + 1}:0")
            elif not self._positions.pop(name, None) and not one.owner:
                return "not-found"
            one.epoch = one.generation = one.epoch + 1
        return None
