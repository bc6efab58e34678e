"""Lets all commands of a client share the question whether the log has a new erasure (rule T18)."""

import asyncio
import itertools
from dataclasses import dataclass

from ._cluster import Cluster
from ._errors import SynodError
from ._history import Page
from ._reader import Reader

_WAIT_SECONDS_MAX = 2.0
"""It leaves time to pass one silent host."""

tick = itertools.count(1).__next__
"""Returns a number above all earlier ones. It orders calls and requests, which a coarse clock could not."""


@dataclass(frozen=True, slots=True)
class ErasureMark:
    """What a linearizable page has said about the erasures of its log."""

    log: str
    last_erasure: int | None
    """`None` if the host does not tell."""
    asked_at: int
    """The tick at which the request began."""

    @staticmethod
    def of(page: Page, asked_at: int) -> "ErasureMark":
        return ErasureMark(page.next.log, page.last_erasure, asked_at)

    def holds_at(self, later: "ErasureMark") -> bool:
        """Returns whether neither an erasure nor a restore has come between."""
        if self.last_erasure is None or later.last_erasure is None:
            return False
        return self.log == later.log and later.last_erasure <= self.last_erasure


class ErasureWatch:
    """Only the event loop uses it."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._mark: ErasureMark | None = None
        self._answered: asyncio.Event | None = None

    async def after(self, called_at: int, stream: str) -> ErasureMark | None:
        """Returns the answer to a question that began after a tick. `stream` is any that the caller may read.

        If no answer comes soon, it returns `None`. The caller then reads its stream, and so gets an error of its own.
        """
        while self._mark is None or self._mark.asked_at < called_at:
            before = self._mark
            await (self._answered.wait() if self._answered else self._ask(stream))
            if self._mark is before:
                return None
        return self._mark

    async def _ask(self, stream: str) -> None:
        answered = self._answered = asyncio.Event()
        try:
            # The commands that were called in one go share the question.
            await asyncio.sleep(0)
            asked_at, seconds = tick(), min(_WAIT_SECONDS_MAX, self._cluster.timeout / 4)
            page, _ = await Reader(self._cluster, (stream,)).first_page("latest", seconds)
            self._mark = ErasureMark.of(page, asked_at)
        except SynodError:
            return
        finally:
            self._answered = None
            answered.set()
