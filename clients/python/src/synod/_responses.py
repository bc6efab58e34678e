"""Tells Synod's responses from those of a proxy, which say nothing about the log."""

import json
import re
from typing import Any

from ._errors import AuthError, HostError, SynodError, error_of, token_error

_PROBLEM = "urn:synod:problem:"


def _members(body: bytes) -> dict[str, Any]:
    try:
        members = json.loads(body)
    except ValueError:
        return {}
    return members if isinstance(members, dict) else {}


def accepted(path: str, body: bytes) -> dict[str, Any]:
    """Reads the body of a success. Each one that the client asks for names a log or an instance."""
    members = _members(body)
    if members.keys().isdisjoint(("logId", "log", "instance")):
        raise HostError(f"the response to {path} is not Synod's")
    return members


def refusal(status: int, body: bytes) -> SynodError | HostError:
    problem = _members(body)
    if not str(problem.get("type")).startswith(_PROBLEM):
        return _foreign_refusal(status, body)
    if status in (404, 405):
        detail = f": {problem['detail']}" if "detail" in problem else ""
        absent = HostError(f"it is not that kind of service (status {status}){detail}", is_lasting=True)
        absent.is_absent = True
        return absent
    return error_of(problem["type"].removeprefix(_PROBLEM), problem)


def _foreign_refusal(status: int, body: bytes) -> SynodError | HostError:
    if status in (401, 403):
        return (token_error if status == 401 else AuthError)(f"the call is refused with status {status}")
    if status == 413:
        return error_of("too-large", {"detail": "a proxy refuses a request of this size with status 413"})
    if status == 400 and re.search(rb"\b(TLS|SSL|HTTPS)\b", body):
        return HostError("status 400 without a problem document; it may expect synods://", is_lasting=True)
    return HostError(f"status {status} without a problem document, as from a proxy")


def handshake_refusal(status: int, body: bytes) -> SynodError | HostError:
    if status in (426, 501) or (status == 400 and b"websocket" in body.lower()):
        return HostError(
            f"a proxy does not pass WebSockets on (status {status}); it must forward Upgrade and Connection",
            is_lasting=True,
        )
    error = refusal(status, body)
    if isinstance(error, HostError) and not error.is_lasting:
        return HostError(f"the WebSocket is refused: {error}")
    return error
