"""The warning of updates that write to none of the streams that they have read."""

import logging
from time import monotonic

from ._append import Append, Value, names_of

_PAUSE_SECONDS = 60.0


class StrayUpdateWarning:
    """Warns once a minute. Such an update is right if it only needs its streams unchanged, so it is not refused."""

    def __init__(self) -> None:
        self._due = monotonic()

    def check(self, read: tuple[str, ...], placed: Append[object]) -> None:
        written = {name for value in placed.values if isinstance(value, Value) for name in names_of(value.streams)}
        if written.union(placed.streams).isdisjoint(read) and monotonic() >= self._due:
            self._due = monotonic() + _PAUSE_SECONDS
            logging.getLogger("synod").warning(
                "An update of %r writes only to other streams, so the next update will not see it, and may decide the"
                " same again. Name the stream that was read in `streams` as well.",
                list(read),
            )
