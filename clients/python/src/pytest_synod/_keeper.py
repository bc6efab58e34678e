"""A program that starts a replica, and removes it when its input ends, as it does if the tests' process is killed."""

import json
import os
import random
import re
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

_ATTEMPTS = 5
_PORT_OFFSETS = range(2_000, 22_000)
"""These keep the ports below those that the system gives to outgoing connections."""
_SETTINGS = ("PAXOS_", "SERVER_", "SPRING_", "SYNOD_CLUSTER", "SYNOD_CONF", "SYNOD_TOKEN_FILE", "SYNOD_URL")
"""The variables that may describe another cluster."""


def _run(*words: str) -> str | None:
    """Returns what a command has printed, if it fails."""
    environment = {name: text for name, text in os.environ.items() if not name.startswith(_SETTINGS)}
    ended = subprocess.run(words, env=environment, stdin=subprocess.DEVNULL, capture_output=True, errors="replace")
    return f"{ended.stdout}{ended.stderr}(exit status {ended.returncode})" if ended.returncode else None


def _keep(command: str) -> str | None:
    """Returns why the replica has not started, or `None` after it has served."""
    with tempfile.TemporaryDirectory(prefix="synod-") as data:
        try:
            offset = random.choice(_PORT_OFFSETS)
            if error := _run(command, "up", f"--data={data}", "--replicas=1", f"--port-offset={offset}"):
                return error
            print(json.dumps({"url": Path(data, "url").read_text(encoding="utf-8").strip()}), flush=True)
            sys.stdin.readline()
        finally:
            error = _run(command, "stop", f"--data={data}")
        if error:
            sys.exit(error)
        return None


def main(command: str) -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    for _ in range(_ATTEMPTS):
        error = _keep(command)
        if error is None:
            return
        if not re.search(r"\bports?\b", error, re.IGNORECASE):
            break
    print(json.dumps({"error": error}), flush=True)


if __name__ == "__main__":
    main(sys.argv[1])
