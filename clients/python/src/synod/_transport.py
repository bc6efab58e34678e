"""Connections for httpx that leave no socket open when a request is cancelled, as the loser of each race is.

The default transport of httpx leaks in two places. `anyio.connect_tcp` (4.15) drops a connected socket if the
cancellation comes before its task group has ended, and `start_tls` of httpcore (1.0) closes the socket only after an
`Exception`, which a cancellation is not. `httpx.AsyncHTTPTransport` accepts no other network backend.
"""

import asyncio
import ipaddress
import socket
import ssl
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any, TypeVar

import httpcore
import httpx

from ._native import in_thread
from ._trust import Trust

R = TypeVar("R")


async def connect_to(name: str, connect: Callable[[str], Awaitable[R]]) -> R:
    """Tries each address of a host. The resolver of asyncio fails once the main thread has ended."""
    *others, last = await _addresses(name)
    for address in others:
        try:
            return await connect(address)
        except OSError as error:
            if isinstance(error, ssl.SSLError):
                raise
    return await connect(last)


async def _addresses(name: str) -> list[str]:
    with suppress(ValueError):
        return [str(ipaddress.ip_address(name))]
    found = await in_thread("synod-resolver", lambda: socket.getaddrinfo(name, None, type=socket.SOCK_STREAM))
    # A link-local address of IPv6 needs its scope.
    return [f"{one[0]}%{one[3]}" if len(one) == 4 and one[3] else str(one[0]) for *_, one in found]


class Transport(httpx.AsyncBaseTransport):
    """Serves one request at a time. It has no timeouts, because its callers cancel what takes too long."""

    def __init__(self, tls: Trust | None) -> None:
        context = tls.context() if tls else None
        self._pool = httpcore.AsyncConnectionPool(context, keepalive_expiry=5, network_backend=_Backend(tls))

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        try:
            answer = await self._pool.request(
                request.method, str(request.url), headers=request.headers.raw, content=request.content
            )
        except BaseException as error:
            # After a cancellation the pool may keep a connection that it never uses again.
            await self._pool.aclose()
            if isinstance(error, httpcore.ConnectError):
                raise httpx.ConnectError(str(error)) from error
            if isinstance(error, httpcore.ProtocolError):
                raise httpx.ProtocolError(str(error)) from error
            raise
        return httpx.Response(answer.status, headers=answer.headers, content=answer.content)

    async def aclose(self) -> None:
        await self._pool.aclose()


class _Backend(httpcore.AsyncNetworkBackend):
    def __init__(self, tls: Trust | None) -> None:
        self._tls = tls

    async def connect_tcp(self, host: str, port: int, *_: Any, **__: Any) -> httpcore.AsyncNetworkStream:
        try:
            return _Stream(self._tls, *await connect_to(host, lambda address: asyncio.open_connection(address, port)))
        except OSError as error:
            raise httpcore.ConnectError(error) from error


class _Stream(httpcore.AsyncNetworkStream):
    def __init__(self, tls: Trust | None, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._tls = tls
        self._reader = reader
        self._writer = writer

    async def start_tls(
        self, ssl_context: ssl.SSLContext, server_hostname: str | None = None, *_: Any, **__: Any
    ) -> httpcore.AsyncNetworkStream:
        try:
            # The pool knows only the context with which it was made.
            newest = self._tls.context() if self._tls else ssl_context
            await self._writer.start_tls(newest, server_hostname=server_hostname)
        except BaseException as error:
            await self.aclose()
            if isinstance(error, OSError):
                raise httpcore.ConnectError(error) from error
            raise
        return self

    async def read(self, max_bytes: int, *_: Any, **__: Any) -> bytes:
        return await self._reader.read(max_bytes)

    async def write(self, buffer: bytes, *_: Any, **__: Any) -> None:
        # This does not wait until the bytes are sent, so that the answer of a host that refuses a long body is read.
        if not self._writer.is_closing():
            self._writer.write(buffer)

    async def aclose(self) -> None:
        # This is never suspended, so no cancellation interrupts it.
        self._writer.transport.abort()

    def get_extra_info(self, info: str) -> Any:
        if info == "is_readable":
            # This is how the pool asks whether the host has closed an idle connection.
            return self._reader.at_eof() or self._writer.is_closing()
        return self._writer.get_extra_info(info)
