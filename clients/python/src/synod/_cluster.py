"""The hosts of a cluster: how one is called, and how a call finds a host that serves it."""

import asyncio
import copy
import logging
import math
import ssl
from collections.abc import Awaitable, Callable, Iterable, Mapping
from contextlib import suppress
from typing import Any, Generic, Literal, TypeVar

import httpx
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import InvalidStatus, WebSocketException

from ._address import Address
from ._clock import POLL_SECONDS, Clock
from ._errors import (
    AuthError,
    HostError,
    LogGoneError,
    OtherLogError,
    SynodError,
    UnavailableError,
    wants_new_token,
)
from ._responses import accepted, handshake_refusal, refusal
from ._tokens import Supplier, Tokens
from ._transport import Transport, connect_to

R = TypeVar("R")
Role = Literal["reads", "appends"]

logger = logging.getLogger("synod")

HEDGE_SECONDS = 0.4
"""How long a host may be silent before the next host is asked too."""
_ATTEMPT_SECONDS = 15.0
_SECOND_OPINION_SECONDS = 1.0
_RENEWAL_PAUSES_SECONDS = (0.0, 0.1, 0.4, 1.0, 1.5)
"""The pauses before a call asks for another token. A supplier, or a host, may learn of a new token a little late."""
_OUTAGE_PAUSE_SECONDS = 0.25
"""In an outage of the provider, a call looks so often whether it may try again."""

# At the level DEBUG, websockets logs the headers of a handshake, and so the token.
_socket_logger = logging.getLogger("synod.websockets")
_socket_logger.setLevel(logging.INFO)


class ClosedError(SynodError):
    """The log, the follower or the consumer was closed."""

    def __init__(self, message: str = "the log is closed") -> None:
        super().__init__(message)


class Cluster:
    """Calls hosts. Its coroutines all run on one event loop."""

    def __init__(self, address: Address, timeout: float, supplier: Supplier | None) -> None:
        self.timeout = timeout
        self.is_closed = False
        self.erasure_mark: int | None = None
        """The mark of the latest page."""
        self.clock = Clock()
        self._tls = address.tls
        self._prefix = address.prefix
        self._tokens = Tokens(address.token, supplier, timeout)
        self._order: dict[Role, list[str]] = {"reads": list(address.hosts), "appends": list(address.hosts)}
        # Each request under way has a client of its own. Each follower keeps a request open, and the pool of one shared
        # client would search all its connections several times for each request.
        self._idle: dict[str, list[httpx.AsyncClient]] = {host: [] for host in address.hosts}

    async def close(self) -> None:
        """Closes the idle connections. A request under way closes its own, which may not even be open yet."""
        self.is_closed = True
        await cancel(filter(None, [self._tokens.pending]))
        for clients in self._idle.values():
            while clients:
                await clients.pop().aclose()

    def take_over(self) -> None:
        """Leaves behind what belongs to a halted event loop: the connections, and the supplier of tokens."""
        self._idle = {host: [] for host in self._idle}
        self._tokens = Tokens(self._tokens.token, None, self.timeout)

    def _take_client(self, host: str) -> httpx.AsyncClient:
        if self._idle[host]:
            return self._idle[host].pop()
        return httpx.AsyncClient(transport=Transport(self._tls), timeout=None, trust_env=False)

    async def get(self, host: str, path: str, query: Mapping[str, Any] | None = None) -> Any:
        return await self._call("GET", host, path, params=query)

    async def post(self, host: str, path: str, body: str) -> Any:
        return await self._call("POST", host, path, content=body, headers={"Content-Type": "application/json"})

    async def _call(self, method: str, host: str, path: str, **request: Any) -> Any:
        if self.is_closed:
            raise ClosedError
        client = self._take_client(host)
        client.headers.update(self._tokens.authorization())
        try:
            answer = await client.request(
                method, f"http{'s' if self._tls else ''}://{host}{self._prefix}{path}", **request
            )
        except (httpx.RequestError, OSError) as error:
            raise _unreachable(error) from None
        finally:
            if self.is_closed:
                await client.aclose()
            else:
                self._idle[host].append(client)
        if not answer.is_success:
            raise refusal(answer.status_code, answer.content)
        return accepted(path, answer.content)

    async def open(self, host: str, path: str) -> ClientConnection:
        if not self._tokens.is_fresh():
            # A WebSocket ends with its token, so it begins with a new one. If the supplier fails, the last token may
            # still be valid. If a host refuses that token, `ask` asks the supplier again, and reports its failure.
            with suppress(AuthError):
                await self._renew(self._tokens.number, lambda: self.is_closed)

        async def at(address: str) -> ClientConnection:
            return await connect(
                f"ws{'s' if self._tls else ''}://{host}{self._prefix}{path}",
                host=address,
                additional_headers=self._tokens.authorization(),
                ssl=self._tls.context() if self._tls else None,
                proxy=None,
                compression=None,
                open_timeout=None,
                ping_interval=None,
                close_timeout=0.2,
                max_size=None,
                logger=_socket_logger,
            )

        try:
            return await connect_to(host.rpartition(":")[0].strip("[]"), at)
        except InvalidStatus as error:
            raise handshake_refusal(error.response.status_code, bytes(error.response.body)) from None
        except (WebSocketException, OSError, ValueError) as error:
            # A redirection to another host raises the ValueError.
            raise _unreachable(error) from None

    def demote(self, role: Role, host: str) -> None:
        """Makes a host the last that is asked."""
        self._order[role].sort(key=lambda other: other == host)

    async def ask(
        self,
        role: Role,
        attempt: Callable[[str], Awaitable[R]],
        *,
        seconds: float | None = None,
        hedge_seconds: float = HEDGE_SECONDS,
        is_stopped: Callable[[], bool] = lambda: False,
        discard: Callable[[R], None] = lambda _: None,
    ) -> R:
        """Returns the first result that `attempt` gets from any host, or raises `UnavailableError`.

        The host that served last is asked first. The next host joins when one fails, or after `hedge_seconds`.
        `discard` gets the results that come too late. If a supplied token is refused, the hosts are asked again with
        a new token. An outage of the token's provider is waited out as one of the hosts is.
        """

        def has_ended() -> bool:
            return self.is_closed or is_stopped()

        deadline = self.clock.now() + (self.timeout if seconds is None else seconds)
        pauses = iter(_RENEWAL_PAUSES_SECONDS if self._tokens.is_supplied else ())
        tried = 0
        outage: UnavailableError | None = None
        while True:
            is_cut_short = deadline - self.clock.now() < HEDGE_SECONDS
            pause = next(pauses, math.inf)
            race = _Race(self._order[role], attempt, hedge_seconds, self.clock)
            try:
                await self._renew(tried, has_ended)
                tried = self._tokens.number
                host, result = await race.run(role, deadline, has_ended, will_renew=pause < math.inf)
                break
            except AuthError as error:
                if race.refuser is not None:
                    # The fault may be the host's, whose clock or tokens may differ from those of the others.
                    self.demote(role, race.refuser)
                outage = self._tokens.outage_of(error)
                if not outage and (not wants_new_token(error) or self.clock.now() + pause >= deadline):
                    raise
            except SynodError as error:
                if error.problem is not None:
                    # A consumer that stands by gets only refusals, which show a valid token too.
                    self._tokens.on_accepted()
                elif outage and is_cut_short and isinstance(error, UnavailableError):
                    # The hosts had too little time to answer, so the outage is still the known cause.
                    raise outage from None
                raise
            finally:
                race.end(discard)
            await self.clock.sleep(min(pause, _OUTAGE_PAUSE_SECONDS) if outage else pause)
            if outage and not await self._await_turn(tried, deadline, has_ended):
                raise outage
        self._tokens.on_accepted()
        for passed in race.hosts[: race.hosts.index(host)]:
            self.demote(role, passed)
        return result

    async def _await_turn(self, refused: int, deadline: float, has_ended: Callable[[], bool]) -> bool:
        """Waits until the supplier may be asked again, or another call has got a token. False at the deadline."""
        while (seconds := deadline - self.clock.now()) > 0:
            if has_ended() or not self._tokens.is_resting(refused):
                return True
            await self.clock.sleep(min(seconds, _OUTAGE_PAUSE_SECONDS))
        return False

    async def _renew(self, refused: int, has_ended: Callable[[], bool]) -> None:
        """Waits for a later token than the one of that number, if there is a supplier."""
        if has_ended():
            raise ClosedError
        if task := self._tokens.renew(refused):
            while not task.done():
                await asyncio.wait([task], timeout=POLL_SECONDS)
                # The supplier's time counts against the call's.
                self.clock.now()
                if has_ended():
                    raise ClosedError
            if error := task.result():
                # Calls share the error, whose traceback would grow with each raise.
                raise copy.copy(error)


class _Race(Generic[R]):
    """One call. Each host that has joined is tried again and again, so that no host waits for another."""

    def __init__(
        self, hosts: list[str], attempt: Callable[[str], Awaitable[R]], hedge_seconds: float, clock: Clock
    ) -> None:
        self.clock = clock
        self.hosts = list(hosts)
        self.refuser: str | None = None
        """The host that has ended the race by refusing the token."""
        self._attempt = attempt
        self._hedge_seconds = hedge_seconds
        self._tasks: dict[asyncio.Task[R], str] = {}
        self._reasons: dict[str, str] = {}
        self._changed = asyncio.Event()
        self._join_at = 0.0

    async def run(
        self, role: Role, deadline: float, is_stopped: Callable[[], bool], *, will_renew: bool
    ) -> tuple[str, R]:
        unasked = list(self.hosts)
        objection: SynodError | None = None
        while (self._tasks or unasked) and self.clock.now() < deadline:
            if is_stopped():
                raise ClosedError
            if unasked and self.clock.now() >= self._join_at:
                self._join(unasked.pop(0))
            await self._wait(min(deadline, self._join_at if unasked else math.inf))
            for task in [task for task in self._tasks if task.done()]:
                host = self._tasks.pop(task)
                try:
                    return host, task.result()
                except HostError:
                    pass
                except (AuthError, LogGoneError, OtherLogError) as error:
                    if will_renew and wants_new_token(error):
                        self.refuser = host
                        raise
                    # Hosts may differ in their tokens, in what they retain, and for a while in their log.
                    objection = objection or error
                    deadline = min(deadline, self.clock.now() + _SECOND_OPINION_SECONDS)
                self._join_at = 0
        reasons = "; ".join(f"{host}: {self._reasons.get(host, 'no answer')}" for host in self.hosts)
        unavailable = UnavailableError(f"no host serves {role} ({reasons})")
        unavailable.is_lasting = not self._tasks and not unasked
        raise objection or unavailable

    def _join(self, host: str) -> None:
        task = asyncio.create_task(self._persist(host))
        task.add_done_callback(lambda _: self._changed.set())
        self._tasks[task] = host
        self._join_at = self.clock.now() + self._hedge_seconds
        self._hedge_seconds = min(self._hedge_seconds, HEDGE_SECONDS)

    async def _wait(self, until: float) -> None:
        seconds = min(until - self.clock.now(), POLL_SECONDS)
        timer = asyncio.get_running_loop().call_later(seconds, self._changed.set)
        try:
            await self._changed.wait()
        finally:
            timer.cancel()
            self._changed.clear()

    async def _persist(self, host: str) -> R:
        pause = 0.05
        while True:
            try:
                async with asyncio.timeout(_ATTEMPT_SECONDS):
                    return await self._attempt(host)
            except TimeoutError:
                self._reasons[host] = "no answer"
            except HostError as error:
                self._reasons[host] = str(error)
                if error.is_lasting:
                    raise
            if host not in self._tasks.values():
                # The race has ended, and a library has turned the cancellation into an error.
                raise ClosedError
            self._join_at = 0
            self._changed.set()
            await asyncio.sleep(pause)
            pause = min(2 * pause, 0.5)

    def end(self, discard: Callable[[R], None]) -> None:
        def drop(task: asyncio.Task[R]) -> None:
            if not task.cancelled() and task.exception() is None:
                discard(task.result())

        for task in self._tasks:
            task.cancel()
            task.add_done_callback(drop)
        self._tasks.clear()


async def cancel(tasks: Iterable[asyncio.Task[Any]]) -> None:
    """Cancels tasks, and waits until they have ended. Those of another loop were halted by SIGTERM."""
    own = [task for task in tasks if task.get_loop() is asyncio.get_running_loop()]
    await asyncio.gather(*[task for task in own if task.cancel() or task.done()], return_exceptions=True)


def _unreachable(error: Exception) -> HostError:
    cause: BaseException = error
    while not isinstance(cause, ssl.SSLError) and (deeper := cause.__cause__ or cause.__context__):
        cause = deeper
    is_wrong_tls = isinstance(cause, ssl.SSLCertVerificationError) or "WRONG_VERSION_NUMBER" in str(cause)
    reason = str(cause if isinstance(cause, OSError) else error) or type(error).__name__
    return HostError(reason, is_lasting=is_wrong_tls, is_refusal=isinstance(error, httpx.ConnectError))
