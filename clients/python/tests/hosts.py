"""Hosts on the loopback interface that speak Synod's API over one log in memory, and fail as a test tells them to."""

import copy
import json
import socket
import threading
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from time import monotonic
from typing import Any, Literal
from urllib.parse import parse_qs, urlsplit

from owners import MockOwners
from websockets.frames import Frame, Opcode
from websockets.protocol import Protocol, Side
from websockets.utils import accept_key

Json = dict[str, Any]
Place = tuple[int, int]
Fault = Literal["lose-outcome", "no-index", "unknown", "overloaded", "restore"]

FIRST_LOG = "1" * 16
SECOND_LOG = "2" * 16
_STATUS = {"conflict": 409, "other-log": 409, "gone": 410, "wrong-token": 401, "not-found": 404, "unknown": 504}


def eventually(holds: Callable[[], object], seconds: float = 10) -> None:
    deadline = monotonic() + seconds
    while not holds():
        assert monotonic() < deadline, "the condition has not come true"
        threading.Event().wait(0.005)


def _place(text: str) -> Place:
    instance, index = text.split(":")
    return int(instance), int(index)


class MockLog:
    """The log. Each append is an instance, and the first instance is empty, as in a real log."""

    def __init__(self) -> None:
        self.changed = threading.Condition()
        self.id = FIRST_LOG
        self.first = 1
        self.read_refusals: list[Json] = []
        self.offers_mark = True
        """A log with very many consumers has no room for an erasure mark."""
        self.mark = 0
        self.last = 1
        self.last_erasure = 0
        self._stream_erasures: dict[str, int] = {}
        self.value_chars_max = 1 << 20
        self.time = datetime(2026, 1, 1, tzinfo=UTC)
        """The time that the next appends get."""
        self._times: dict[int, datetime] = {}
        self.entries: list[Json] = []
        self.appends: list[Json] = []
        self.keys: dict[str, tuple[int, Json]] = {}
        self.consumers: dict[str, str] = {}
        self.owners = MockOwners(self.consumers)
        self.missing: list[str] = []
        """The members that have not finished the erasures."""
        self._kept = 0

    def values(self) -> list[Any]:
        return [json.loads(entry["value"]) for entry in self.entries]

    def snapshot(self) -> "MockLog":
        with self.changed:
            return copy.deepcopy(self, {id(self.changed): threading.Condition(), id(self.owners): self.owners})

    def restore(self, last: int) -> None:
        """Begins another log, which keeps the instances up to `last`."""
        with self.changed:
            self.id, self.last, self._kept = SECOND_LOG, last, last
            self.entries = [entry for entry in self.entries if entry["instance"] <= last]
            self.keys = {key: use for key, use in self.keys.items() if use[0] <= last}

    def streams(self, query: dict[str, list[str]], frozen_at: int | None) -> Json:
        last, limit = frozen_at or self.last, int(query["limit"][0])
        ends = {
            name: {"name": name, "position": f"{entry['instance']}:{entry['index']}", "time": "2026-01-02T03:04:05Z"}
            for entry in self.entries
            for name in entry.get("streams", ())
            if self.first <= entry["instance"] <= last
        }
        names = sorted(name for name in ends if name.startswith(query["prefix"][0]) and name > query["after"][0])
        return {
            "streams": [ends[name] for name in names[:limit]],
            "next": names[limit - 1] if len(names) > limit else None,
            "logId": self.id,
            "lastInstance": last,
            "complete": self.first == 1,
        }

    def erase(self, request: Json) -> Json:
        with self.changed:
            self.last += 1
            self.last_erasure = self.last
            self.mark = self.mark and self.last
            entries = self._select([request["stream"]], (0, 0))
            for entry in entries:
                if (entry["instance"], entry["index"]) <= _place(request.get("upTo", f"{self.last}:0")):
                    entry.pop("headers", None)
                    entry.update(erased=True, value="")
                    self._stream_erasures |= dict.fromkeys(entry["streams"], self.last)
            return self.erasure(self.last) | {"found": bool(entries)}

    def erasure(self, instance: int) -> Json:
        return {"instance": instance, "logId": self.id, "complete": not self.missing, "missing": self.missing}

    def _is_other(self, log: str, place: Place) -> bool:
        return log != self.id and (log != FIRST_LOG or place > (self._kept + 1, 0))

    def write(self, append: Json, key: str) -> Json:
        with self.changed:
            if "erasureMark" in append and (not append.get("if") or "moves" in append):
                return {"problem": "bad-request", "detail": "erasureMark needs conditions, and no moves"}
            if sum(len(value["value"]) for value in append["values"]) > self.value_chars_max:
                return {"problem": "too-large", "detail": "more than paxos.limits.value-bytes-max"}
            if any(self._is_other(append["log"], _place(one["unchangedSince"])) for one in append.get("if", [])):
                return {"problem": "other-log"}
            if key in self.keys:
                instance, earlier = self.keys[key]
                is_same = all(earlier.get(name) == append.get(name) for name in ("values", "erasureMark"))
                return {"instance": instance, "index": 0} if is_same else {"problem": "key-of-another-value"}
            if conflicts := self._conflicts(append):
                fenced = any(self.owners.fences(one["consumer"], one.get("epoch")) for one in append.get("moves", []))
                return {"problem": "conflict", "logId": self.id, "conflicts": conflicts, "fenced": fenced}
            self.last += 1
            if append.get("erasureMark") == 0:
                self.mark = self.mark or self.last
            self.keys[key] = self.last, append
            self.appends.append(append)
            self._times[self.last] = self.time
            stamp = {"instance": self.last, "time": self.time.isoformat()}
            self.entries += [{**one, **stamp, "index": i} for i, one in enumerate(append["values"])]
            for move in append.get("moves", []):
                self.consumers[move["consumer"]] = move["to"]
            self.changed.notify_all()
            return {"instance": self.last, "index": 0}

    def _conflicts(self, append: Json) -> list[Json]:
        if append.get("erasureMark", 0) not in (0, self.mark):
            return [{**condition, "actual": None} for condition in append["if"]]
        conflicts = []
        for condition in append.get("if", []):
            for entry in self._select([condition["stream"]], _place(condition["unchangedSince"]))[:1]:
                conflicts.append({**condition, "actual": f"{entry['instance']}:{entry['index']}"})
        for move in append.get("moves", []):
            actual = self.consumers.get(move["consumer"])
            if actual != move["from"] or self.owners.fences(move["consumer"], move.get("epoch")):
                conflicts.append({**move, "actual": actual})
        return conflicts

    def _select(self, names: list[str], start: Place) -> list[Json]:
        def matches(stream: str) -> bool:
            return any(stream.startswith(name[:-1]) if name.endswith("*") else stream == name for name in names)

        later = [entry for entry in self.entries if (entry["instance"], entry["index"]) >= start]
        return [entry for entry in later if not names or any(map(matches, entry.get("streams", [])))]

    def page(self, query: dict[str, list[str]], frozen_at: int | None) -> Json:
        """A page has three values at most, so that a short read has several."""
        with self.changed:
            if self.read_refusals:
                return self.read_refusals.pop()
            start, is_complete = self._start(query["from"][0].replace("latest", f"{(frozen_at or self.last) + 1}:0"))
            if self._is_other(query.get("log", [self.id])[0], start):
                return {"problem": "other-log"}
            if start[0] < self.first:
                return {"problem": "gone"}
            if query.get("order") == ["newest"]:
                return self._page_before(start, query, frozen_at or self.last)

            def found() -> list[Json]:
                selected = self._select(query.get("stream", []), start)
                selected = [entry for entry in selected if "stream" not in query or "erased" not in entry]
                return [entry for entry in selected if frozen_at is None or entry["instance"] <= frozen_at]

            values = self.changed.wait_for(found, int(query["wait"][0]) / 1_000)
            if "consumer" in query and self.owners.fences(query["consumer"][0], int(query["epoch"][0])):
                return {"problem": "fenced"}
            last = frozen_at or self.last
            after = (values[3]["instance"], values[3]["index"]) if len(values) > 3 else max(start, (last + 1, 0))
            ends = {"next": f"{after[0]}:{after[1]}", "firstInstance": self.first, "lastInstance": last}
            page = {"logId": self.id, "values": values[:3], "complete": is_complete, **ends}
            if "stream" in query:
                selected = self._select(query["stream"], (0, 0))
                page["complete"] = is_complete or all(entry["instance"] >= self.first for entry in selected)
                page["lastErasure"] = self.last_erasure
                page["erased"] = any("erased" in entry for entry in self._select(query["stream"], start))
                page["lastStreamErasure"] = max(self._stream_erasures.get(name, 0) for name in query["stream"])
                if self.offers_mark:
                    page["erasureMark"] = self.mark
            return page

    def _page_before(self, end: Place, query: dict[str, list[str]], last: int) -> Json:
        retained = self._select(query.get("stream", []), (self.first, 0))
        older = [one for one in reversed(retained) if (one["instance"], one["index"]) < min(end, (last + 1, 0))]
        values = older[: min(3, int(query["limit"][0]))]
        before = f"{values[-1]['instance']}:{values[-1]['index']}" if values else f"{self.first}:0"
        return {"logId": self.id, "values": values, "next": before, "firstInstance": self.first, "lastInstance": last}

    def _start(self, text: str) -> tuple[Place, bool]:
        """Returns where a page begins, and whether all that was asked for is retained."""
        if text == "earliest":
            return (self.first, 0), self.first == 1
        if "T" not in text:
            return _place(text), True
        since = datetime.fromisoformat(text)
        instance = min((one for one, time in self._times.items() if time >= since), default=self.last + 1)
        return (max(instance, self.first), 0), instance >= self.first


class MockHost(ThreadingHTTPServer):
    """A replica, unless a test takes a role away."""

    request_queue_size = 128

    def __init__(self, log: MockLog) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.log = log
        self.name = f"127.0.0.1:{self.server_port}"
        self.prefix = ""
        self.proxy_answers: list[tuple[int, bytes]] = []
        """What a proxy answers to the next requests."""
        self.takes_appends = True
        self.serves_reads = True
        self.token: str | None = None
        self.granted_stream: str | None = None
        """If present, the token may append only to this stream."""
        self.refusals = 0
        self.on_written: Callable[[], None] | None = None
        self.faults: list[Fault] = []
        """What happens to the next appends."""
        self.frame_bytes_max = 4 << 20
        self.frames = 0
        self.erasure_refusal: Json | None = None
        """If present, every erasure is refused with this problem."""
        self.held_erasures: list[Json] | None = None
        """If present, it takes the erasures that arrive, and their outcome is unknown."""
        self.running = threading.Event()
        self.running.set()
        self.has_quorum = threading.Event()
        self.has_quorum.set()
        self.frozen_at: int | None = None
        self.behind_at: int | None = None
        """Makes the pages that are not linearizable end at this instance, as behind a balancer with a slow learner."""
        self.outdated: MockLog | None = None
        """If present, it serves the pages that are not linearizable, so they also lack later erasures."""
        self.ignores_linearizable = False
        """Makes the host answer a linearizable request with a page that no quorum has confirmed."""
        self.reads: list[str] = []
        """The reads that have arrived, such as `values 3:0 linearizable`."""
        self.requests: list[str] = []
        """The reads and the appends, such as `page`, `linearizable`, `append`, `append 0` or `guarded`."""
        self.connections: list[socket.socket] = []
        threading.Thread(target=self.serve_forever, args=[0.01], daemon=True).start()

    def hang(self) -> None:
        self.running.clear()

    def cut_off(self) -> None:
        """The host goes on serving old pages as if they were current, and gets nothing decided."""
        self.frozen_at = self.log.last
        self.has_quorum.clear()

    def heal(self) -> None:
        self.frozen_at = None
        self.running.set()
        self.has_quorum.set()

    def kill(self) -> None:
        self.shutdown()
        self.server_close()
        for connection in self.connections:
            with suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)

    def read(self, kind: str, query: dict[str, list[str]]) -> Json:
        is_asked = query.get("linearizable") != ["false"]
        self.reads.append(" ".join([kind, *query.get("from", ()), *(["linearizable"] if is_asked else [])]))
        page = self.log.page if kind == "values" else self.log.streams
        self.requests.append("linearizable" if is_asked else "page")
        if self.outdated and not is_asked:
            return self.outdated.page(query, None)
        if not is_asked or self.ignores_linearizable:
            return page(query, self.behind_at or self.frozen_at)
        self.has_quorum.wait()
        return {"readIndex": self.log.last} | page(query, None)

    def write(self, append: Json, key: str) -> Json:
        self.requests.append({None: "append", 0: "append 0"}.get(append.get("erasureMark"), "guarded"))
        self.running.wait()
        self.has_quorum.wait()
        if self.granted_stream and any(value["streams"] != [self.granted_stream] for value in append["values"]):
            self.refusals += 1
            return {"problem": "role-too-small"}
        fault = self.faults.pop(0) if self.faults else None
        if fault == "overloaded":
            return {"problem": fault}
        if fault == "restore":
            self.log.restore(1)
        outcome = self.log.write(append, key)
        if on_written := self.on_written:
            on_written()
        outcome["logId"] = self.log.id
        if fault == "lose-outcome":
            raise ConnectionResetError
        return {"problem": fault} if fault == "unknown" else outcome | ({"index": None} if fault == "no-index" else {})


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: MockHost

    def handle(self) -> None:
        self.server.connections.append(self.connection)
        with suppress(OSError):
            super().handle()

    def log_message(self, *_: Any) -> None:
        pass

    def do_POST(self) -> None:
        self.do_GET()

    def do_GET(self) -> None:
        host, log, url = self.server, self.server.log, urlsplit(self.path[len(self.server.prefix) :])
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        host.running.wait()
        if host.proxy_answers:
            self._send(*host.proxy_answers.pop(0))
        elif self._has_wrong_token():
            self._answer({"problem": "wrong-token"})
        elif url.path == "/ws/submit" and host.takes_appends:
            self._take_frames(parse_qs(url.query)["keys"][0])
        elif url.path == "/api/position" and host.serves_reads:
            host.reads.append("position")
            host.has_quorum.wait()
            self._answer({"log": log.id, "instance": log.last})
        elif url.path in ("/api/values", "/api/streams") and host.serves_reads:
            self._answer(host.read(url.path.removeprefix("/api/"), parse_qs(url.query, keep_blank_values=True)))
        elif url.path == "/api/erasures" and host.held_erasures is not None:
            host.held_erasures.append(json.loads(body))
            self._answer({"problem": "unknown"})
        elif url.path == "/api/erasures":
            self._answer(host.erasure_refusal or log.erase(json.loads(body)))
        elif url.path.startswith("/api/erasures/"):
            self._answer(log.erasure(int(url.path.rpartition("/")[2])))
        elif url.path.startswith("/api/consumers/") and host.serves_reads:
            host.has_quorum.wait()
            call = json.loads(body) if body else {"name": parse_qs(url.query)["name"][0]}
            with log.changed:
                answer = log.owners.answer(url.path.rpartition("/")[2], call, log.last)
            self._answer({"logId": log.id} | answer)
        else:
            self._answer({"problem": "not-found"})

    def _has_wrong_token(self) -> bool:
        return bool(self.server.token) and self.headers["Authorization"] != f"Bearer {self.server.token}"

    def _answer(self, members: Json) -> None:
        self.server.running.wait()
        problem = members.get("problem")
        body = json.dumps(members | {"type": f"urn:synod:problem:{problem}"} if problem else members).encode()
        self._send(_STATUS.get(problem, 422) if problem else 200, body)

    def _send(self, status: int, body: bytes) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def _take_frames(self, keys: str) -> None:
        self.send_response(101)
        self.send_header("Upgrade", "websocket")
        self.send_header("Connection", "Upgrade")
        self.send_header("Sec-WebSocket-Accept", accept_key(self.headers["Sec-WebSocket-Key"]))
        self.end_headers()
        self.close_connection = True
        protocol = Protocol(Side.SERVER, max_size=None)
        while data := self.connection.recv(1 << 16):
            protocol.receive_data(data)
            for event in protocol.events_received():
                if isinstance(event, Frame) and event.opcode is Opcode.TEXT:
                    self.server.frames += 1
                    if len(event.data) > self.server.frame_bytes_max:
                        protocol.send_close(1009, "the frame is too long")
                        self.wfile.write(b"".join(protocol.data_to_send()))
                        return
                    frame = json.loads(bytes(event.data))
                    outcome = self.server.write(frame["append"], frame.get("key", f"{keys}:{frame['number']}"))
                    if self._has_wrong_token():
                        protocol.send_close(4401, "the token is no longer valid")
                        self.wfile.write(b"".join(protocol.data_to_send()))
                        return
                    outcomes = [{"number": frame["number"], "count": 1, **outcome}]
                    protocol.send_text(json.dumps({"outcomes": outcomes}).encode())
                    self.wfile.write(b"".join(protocol.data_to_send()))
