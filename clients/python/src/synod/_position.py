"""Places in a log."""

import re
from dataclasses import dataclass
from functools import total_ordering

_TEXT = re.compile(r"([0-9a-f]{16})/(\d{1,18}):(\d{1,9})", re.ASCII)


@total_ordering
@dataclass(frozen=True, slots=True, repr=False)
class Position:
    """A place in a log, as appends and reads return it. Store it as `str(position)`, and get it back with `parse`.

    Positions of one log are ordered. Ordering positions of two logs raises `ValueError`.
    """

    log: str
    """The id of the log. A restore or a recovery begins a log with a new id."""
    _instance: int
    _index: int

    @staticmethod
    def parse(text: str) -> "Position":
        """Reads a text such as `b55c36c3d7794ecc/111:0`, and raises `ValueError` if it is no position."""
        match = _TEXT.fullmatch(text)
        if match is None or int(match[2]) < 1:
            raise ValueError(f"{text!r} is no position, such as 0a0b0c0d0e0f1011/42:7")
        return Position(match[1], int(match[2]), int(match[3]))

    @property
    def next(self) -> "Position":
        """Where a reader continues after it has handled the value at this position."""
        return Position(self.log, self._instance, self._index + 1)

    def __lt__(self, other: "Position") -> bool:
        if not isinstance(other, Position):
            return NotImplemented
        if self.log != other.log:
            raise ValueError(f"{self} and {other} are positions of two different logs")
        return (self._instance, self._index) < (other._instance, other._index)

    def __str__(self) -> str:
        return f"{self.log}/{place_of(self)}"

    def __repr__(self) -> str:
        return f"Position.parse('{self}')"


def place_of(position: Position) -> str:
    """Returns a position as the API writes it, which is without the log."""
    return f"{position._instance}:{position._index}"


def position_at(log: str, place: str) -> Position:
    instance, _, index = place.partition(":")
    return Position(log, int(instance), int(index))


def further(position: Position, values: int) -> Position:
    return Position(position.log, position._instance, position._index + values)


def instance_of(position: Position) -> int:
    return position._instance
