"""A key-value store as a state machine of one's own. Each run is a new copy. It needs the package websockets.

python3 state_machine.py http://127.0.0.1:8800 put KEY VALUE | get KEY | compact
"""

import json
import sys
import uuid
from http import HTTPStatus
from typing import Any
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

NAME = "kv"  # of the stream, and of the checkpoints
WAIT_SECONDS = 60


class Copy:
    """The state after all instances up to `applied`."""

    def __init__(self, api: str) -> None:
        self.api = api
        self.state: dict[str, str] = {}
        self.applied = 0
        self.log = self.call("GET", "/api/position")["log"]
        try:
            with urlopen(f"{api}/api/checkpoints/latest?name={NAME}", timeout=WAIT_SECONDS) as checkpoint:
                self.state = json.load(checkpoint)
                self.applied = int(checkpoint.headers["Synod-Instance"])
        except HTTPError as error:
            if error.code != HTTPStatus.NOT_FOUND:
                raise
        # An instance, unlike "earliest", makes the learner refuse a copy that would miss dropped values.
        query = f"stream={NAME}&from={self.applied + 1}&log={self.log}&progress=true"
        self.socket = connect(f"ws{api.removeprefix('http')}/ws/values?{query}")

    def call(self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> Any:
        data = None if body is None else json.dumps(body).encode()
        request = Request(self.api + path, data, {"Content-Type": "application/json", **(headers or {})}, method=method)
        with urlopen(request, timeout=WAIT_SECONDS) as response:
            return json.load(response)

    def put(self, key: str, value: str) -> None:
        """Submits a command. Only the log changes the state, so that all copies agree."""
        self.call("POST", f"/api/values?stream={NAME}", [key, value], {"Idempotency-Key": str(uuid.uuid4())})

    def catch_up(self) -> None:
        """Applies every command that was acknowledged before this call."""
        present = self.call("GET", "/api/position")["instance"]
        while self.applied < present:
            frame = json.loads(self.socket.recv(WAIT_SECONDS))
            if "next" in frame:  # Only a frame of progress says that an instance is complete.
                self.applied = frame["next"] - 1
            else:
                key, value = json.loads(frame["value"])
                self.state[key] = value

    def get(self, key: str) -> str | None:
        self.catch_up()
        return self.state.get(key)

    def compact(self) -> None:
        """Stores the state, and drops the log up to it, with the values of all other streams."""
        self.catch_up()
        self.call("PUT", f"/api/checkpoints/{self.applied}?name={NAME}", self.state, {"Synod-Log": self.log})
        self.call("POST", "/api/retention", {"before": self.applied + 1, "confirm": True})


def main(api: str, command: list[str]) -> None:
    copy = Copy(api)
    with copy.socket:
        match command:
            case ["put", key, value]:
                copy.put(key, value)
            case ["get", key]:
                print(copy.get(key))
            case ["compact"]:
                copy.compact()
                print(f"the log begins with instance {copy.applied + 1}")
            case _:
                sys.exit(__doc__)


if __name__ == "__main__":
    if not sys.argv[2:]:
        sys.exit(__doc__)
    try:
        main(sys.argv[1], sys.argv[2:])
    except HTTPError as refusal:
        sys.exit(json.load(refusal)["detail"])
    except (OSError, ConnectionClosed) as failure:
        sys.exit(str(failure))
