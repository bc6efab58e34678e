"""The token that requests carry. It is fixed, or comes from a supplier."""

import asyncio
import inspect
import logging
import math
import re
from collections.abc import Awaitable, Callable
from time import monotonic
from typing import TypeAlias

from ._errors import AuthError, InvalidRequestError, UnavailableError, token_error, wants_new_token
from ._native import in_thread

Supplier: TypeAlias = Callable[[], str | Awaitable[str]]

_SUPPLY_SECONDS_MAX = 10.0
_FRESH_SECONDS = 1.0
"""New connections share an answer of this age."""
_REST_SECONDS_MIN = 0.25
_REST_SECONDS_MAX = 5.0
"""In an outage of the provider, the rest between two questions to the supplier doubles up to this limit."""
_QUIET_SECONDS = 1.0
"""A supplier may be a little late with its next token, so only a longer rest is worth a warning."""
_WARNING_SECONDS = 60.0
_JWT = re.compile(r"eyJ[\w=-]+\.[\w=-]+\.[\w=-]+")


def check_supplier(fixed: str | None, supplier: Supplier | None) -> None:
    if supplier is not None and not callable(supplier):
        raise InvalidRequestError("tokens must be a function; a fixed token belongs in the connection string")
    if supplier is not None and fixed is not None:
        raise InvalidRequestError("the connection string has a token, and tokens supplies others; give only one")


class Tokens:
    """All calls that wait for a token share one answer of the supplier. The coroutines run on one event loop."""

    def __init__(self, fixed: str | None, supplier: Supplier | None, timeout: float) -> None:
        self.is_supplied = supplier is not None
        self._supplier = supplier
        # The supplier gets less time than a call, so that its silence is not blamed on the hosts.
        self._supply_seconds = min(_SUPPLY_SECONDS_MAX, timeout / 2)
        self.token = fixed
        self._asked_at = -math.inf
        self.number = 0
        """How many tokens the supplier has given."""
        self.pending: asyncio.Task[AuthError | None] | None = None
        """The latest question to the supplier."""
        self._failure: AuthError | None = None
        """Why the last question brought no token."""
        self._was_accepted = False
        self._rest_seconds = 0.0
        """0 if a host has accepted a token since the last question."""
        self._warned_at = -math.inf

    def authorization(self) -> dict[str, str]:
        return {} if self.token is None else {"Authorization": f"Bearer {self.token}"}

    def is_fresh(self) -> bool:
        # While no host serves, one question is enough. Providers limit and bill their tokens.
        return self._rest_seconds > 0 or monotonic() - self._asked_at < _FRESH_SECONDS

    def on_accepted(self) -> None:
        self._was_accepted = True
        self._rest_seconds = 0.0

    def outage_of(self, error: AuthError) -> UnavailableError | None:
        """Returns the outage that an error stands for, and warns of it; `None` if it is none.

        A supplier that has worked shows an outage by failing or by a stale JWT. Any other token is refused because an
        operator has withdrawn it.
        """
        is_stale = wants_new_token(error) and _JWT.fullmatch(self.token or "")
        has_failed = self._failure is not None and (error.args == self._failure.args or wants_new_token(error))
        if not (self.is_supplied and self._was_accepted and (is_stale or has_failed)):
            return None
        outage = UnavailableError(f"there is no valid token: {self._failure or error}")
        if (has_failed or self._rest_seconds > _QUIET_SECONDS) and monotonic() - self._warned_at >= _WARNING_SECONDS:
            self._warned_at = monotonic()
            logging.getLogger("synod").warning("The client keeps trying, since %s", outage)
        return outage

    def is_resting(self, refused: int) -> bool:
        """Returns whether a call must wait in an outage before it calls `renew` with the same argument."""
        return self.number <= refused and monotonic() - self._asked_at < self._rest_seconds

    def renew(self, refused: int) -> asyncio.Task[AuthError | None] | None:
        """Returns the task that gets a later token than the one of that number, or `None` if no task is needed."""
        if self._supplier is None or self.number > refused:
            return None
        if self.pending is None or self.pending.done():
            self.pending = asyncio.create_task(self._ask(self._supplier))
        return self.pending

    async def _ask(self, supplier: Supplier) -> AuthError | None:
        self._failure = await self._take_token(supplier)
        self._rest_seconds = min(_REST_SECONDS_MAX, max(_REST_SECONDS_MIN, 2 * self._rest_seconds))
        return self._failure

    async def _take_token(self, supplier: Supplier) -> AuthError | None:
        # The error is returned, because raising it here would attach the supplier's exception as its context.
        limit = asyncio.timeout(self._supply_seconds)
        try:
            async with limit:
                is_async = inspect.iscoroutinefunction(supplier)
                given: object = supplier() if is_async else await in_thread("synod-tokens", supplier)
                if inspect.isawaitable(given):
                    given = await given
        except Exception as error:
            if limit.expired():
                return AuthError(f"the supplier of tokens has not answered within {self._supply_seconds:g} s")
            return token_error(
                f"the supplier of tokens has raised {type(error).__name__};"
                " its message is left out, since it may quote a secret"
            )
        finally:
            self._asked_at = monotonic()
        if not isinstance(given, str):
            return token_error(f"the supplier of tokens must return a str, not {type(given).__name__}")
        token = given.removeprefix("\ufeff").strip()
        if not re.fullmatch(r"[!-~]+", token):
            return token_error(
                "the supplier of tokens must return printable ASCII without blanks, and without 'Bearer'"
            )
        self.token = token
        self.number += 1
        return None
