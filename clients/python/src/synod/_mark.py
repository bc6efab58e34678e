"""How far a client has written or read the log."""

from ._position import Position


class HighWaterMark:
    """A page without a quorum behind it must reach this mark. Only the cluster's event loop uses it."""

    def __init__(self) -> None:
        self._instances: dict[str, int] = {}
        self.end: Position | None = None
        """A position after all that the client has written or read, if one is known."""

    def raise_to(self, log: str, instance: int) -> None:
        self._instances[log] = max(self._instances.get(log, 0), instance)
        # Ids of logs have no order. So after a late answer from a former log there is no mark, until the next answer.
        is_newest = log == next(reversed(self._instances))
        self.end = Position(log, self._instances[log] + 1, 0) if is_newest else None
