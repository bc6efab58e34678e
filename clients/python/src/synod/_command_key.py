"""Recognizes the repeat of a command by the key of its call, which a header of the command's first event names."""

import asyncio
import secrets
from collections.abc import Awaitable, Callable
from dataclasses import replace
from typing import Any, TypeVar

from ._append import Append, Encoded, Value, check_key, conditions_json, streams_of
from ._errors import FORBIDDEN, ConflictError, LogGoneError, RepeatedCommandError, SynodError
from ._position import Position
from ._reader import Reader
from ._session import Session
from ._used_keys import HEADER, UsedKeys

T = TypeVar("T")

_REFUSALS_MAX = 10


class _KeyTakenError(Exception):
    """Wraps the refusal of a call's key, to tell it from an error of the function. Users never see it."""


class CommandKey:
    """The key of one call."""

    def __init__(self, session: Session[Any], text: str, streams: tuple[str, ...]) -> None:
        check_key(text)
        self._session = session
        self.text = text
        self._streams = streams
        self._nonce = secrets.token_hex(8)
        """Makes the log refuse every other call with this key, so that a success is this call's own write."""
        self._is_partial = False
        """Whether the last decision has lacked some events of its streams, which may have named the key."""

    def find(self, keys: UsedKeys, *, is_partial: bool) -> Position | None:
        """Returns the first position, if the events that the call is about to decide on name its key."""
        self._is_partial = is_partial
        return keys.position_of(self.text)

    def stamp(self, placed: Append[T]) -> None:
        """Adds the key and the header to the copy that `as_decision` has made."""
        for offset, value in enumerate(placed.values):
            if isinstance(value, Value) and not set(self._streams).isdisjoint(streams_of(placed, value)):
                headers = {**(value.headers or {}), HEADER: f"{self.text} {offset} {self._nonce}"}
                placed.values = (*placed.values[:offset], replace(value, headers=headers), *placed.values[offset + 1 :])
                placed.key = self.text
                return

    async def run(self, call: Callable[[], Awaitable[T]]) -> T:
        """Makes the call anew while another call has the key, since that call's append may still be under way."""
        refusals = 0
        while True:
            try:
                return await call()
            except _KeyTakenError as taken:
                refusals += 1
                if refusals == _REFUSALS_MAX:
                    raise (repeated(self.text, None) if self._is_partial else taken.args[0]) from None
            if refusals > 1:
                await self._session.bridge.run(asyncio.sleep(min(0.001 * 2**refusals, 0.2)))

    def check_refusal(self, error: BaseException) -> None:
        if isinstance(error, SynodError) and error.problem == "key-of-another-value":
            raise _KeyTakenError(error)

    async def check_unused(self, log: str) -> None:
        """Asks the log, which judges a key before a condition, and leaves it unused if that fails (rules T3 and T4)."""
        never_written = conditions_json(tuple((stream, Position(log, 1, 0)) for stream in self._streams), None)
        try:
            if self._is_partial and await self._session.bridge.run(self._was_written()):
                await self._session.write(Encoded("", 0, never_written, self.text))
        except SynodError as error:
            self.check_refusal(error)
            if not isinstance(error, ConflictError | LogGoneError) and error.problem != FORBIDDEN:
                raise

    async def _was_written(self) -> bool:
        """On streams that never had a value, the question's condition would hold, which would use the key up."""
        reader = Reader(self._session.cluster, self._streams)
        if (await reader.read_last(1))[1]:
            return True
        page = await reader.read("earliest")
        return page.has_erased or not page.is_complete


def repeated(key: str, position: Position | None) -> RepeatedCommandError:
    error = RepeatedCommandError(
        f"a command with the key {key!r} was written before, at {position or 'an unknown place'}"
    )
    error.position = position
    return error
