"""What the two drivers share: the lines that clients/DRIVERS.md describes."""

import base64
import json
import logging
import sys
import threading
from functools import reduce
from pathlib import Path
from typing import Any, Literal

import synod

Request = dict[str, Any]

_CODECS: dict[str, synod.Codec[Any]] = {
    "json": synod.JSON,
    "text": synod.TEXT,
    "bytes": synod.Codec(base64.b64decode, lambda data: base64.b64encode(data).decode()),
}
_output = threading.Lock()

# Anything on the standard error fails a test, but the client rightly warns when it outlasts an outage.
logging.getLogger("synod").setLevel(logging.ERROR)


def receive() -> Request | None:
    """Waits for the next request, and returns `None` at the end of the input."""
    line = sys.stdin.buffer.readline()
    return json.loads(line) if line else None


def tell(request: Request, **members: object) -> None:
    line = json.dumps({"id": request["id"], **members})
    with _output:
        print(line, flush=True)


def client_of(request: Request) -> tuple[object, ...]:
    """Returns what tells the client objects apart."""
    return request["url"], request.get("tokenFile"), request["timeoutMillis"], request["codec"]


def options_of(request: Request) -> dict[str, Any]:
    tokens = Path(request["tokenFile"]).read_text if "tokenFile" in request else None
    return {"codec": _CODECS[request["codec"]], "timeout": request["timeoutMillis"] / 1000, "tokens": tokens}


def view_of(log: Any, request: Request) -> Any:
    """Returns the streams of a request, in which a name that ends in `*` is a prefix."""
    views = [log.streams_with_prefix(one[:-1]) if one.endswith("*") else log.stream(one) for one in request["streams"]]
    return reduce(lambda both, view: both.and_(view), views) if views else log.stream()


def start_of(request: Request) -> synod.Position | None:
    return None if request["from"] is None else synod.Position.parse(request["from"])


def lease_of(request: Request) -> dict[str, float]:
    return {"lease": request["leaseMillis"] / 1000} if "leaseMillis" in request else {}


def target_of(request: Request) -> synod.Position | Literal["earliest", "latest"]:
    return request["to"] if request["to"] in ("earliest", "latest") else synod.Position.parse(request["to"])


def position_json(position: synod.Position | None) -> str | None:
    return None if position is None else str(position)


def up_to_of(request: Request) -> list[synod.Position]:
    return [] if request["upTo"] is None else [synod.Position.parse(request["upTo"])]


def values_of(append: Request) -> list[synod.Value[Any]]:
    return [synod.Value(value["value"], value["streams"], value["headers"]) for value in append["values"]]


def conditions_of(append: Request) -> dict[str, synod.Position]:
    return {stream: synod.Position.parse(since) for stream, since in append["unchanged"].items()}


def count(history: synod.History[Any]) -> synod.Append[Any]:
    # The count is that of the values that an erasure has left. Only retention is an error.
    _ = history.has_erased
    return synod.Append(str(len(history.values)))


def copy(request: Request, entry: synod.Entry[Any]) -> synod.Append[Any]:
    return synod.Append(entry.value, streams=request["to"])


def entry_json(entry: synod.Entry[Any]) -> dict[str, object]:
    content: dict[str, object] = {"erased": True} if entry.erased else {"value": entry.value}
    return {"position": str(entry.position), "streams": entry.streams, "headers": entry.headers, **content}


def page_json(page: synod.StreamPage) -> dict[str, object]:
    streams = [{"name": stream.name, "position": str(stream.position)} for stream in page.streams]
    return {"streams": streams, "next": page.next}


def erasure_json(erasure: synod.Erasure) -> dict[str, object]:
    state = {"isComplete": erasure.is_complete, "missing": erasure.missing, "found": erasure.found}
    return {"position": str(erasure.position), **state}


def history_json(history: synod.History[Any]) -> dict[str, object]:
    return {"entries": [entry_json(entry) for entry in history.entries], "next": str(history.next)}


def error_json(error: Exception) -> dict[str, object]:
    name = type(error).__name__.removesuffix("Error") if isinstance(error, synod.SynodError) else "Untyped"
    return {"error": name, "message": repr(error)}
