"""The plugin for pytest. It is apart from `synod`, so that pytest does not import `ssl` before gevent can patch it."""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest


@pytest.fixture(scope="session")
def synod_url() -> Iterator[str]:
    """The connection string of a real replica, which the tests of one process share. Its log begins empty.

    The fixture runs the command that SYNOD_COMMAND names, or else `synod` on the PATH.
    """
    name = os.environ.get("SYNOD_COMMAND") or "synod"
    command = shutil.which(name)
    if command is None:
        pytest.fail(f"there is no command {name!r}; put synod on the PATH, or name it in SYNOD_COMMAND", pytrace=False)
    words = [sys.executable, "-I", str(Path(__file__).with_name("_keeper.py")), command]
    # In a session of its own, the keeper outlives a signal to the tests' process group.
    with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True) as keeper:
        try:
            assert keeper.stdout is not None
            answer = json.loads(keeper.stdout.readline() or "{}")
            if "url" not in answer:
                pytest.fail(f"{command} has not started a replica: {answer.get('error', 'see stderr')}", pytrace=False)
            yield answer["url"]
        finally:
            # Closing the pipe is not enough, because a forked process may have it open too.
            keeper.communicate(b"\n")
    if keeper.returncode:
        pytest.fail(f"{command} has not stopped the replica; see stderr", pytrace=False)
