"""The licence, and the plugin for pytest with a mock of the command. The system tests use the real command."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from hosts import eventually

ROOT = Path(__file__).parent.parent
COMMAND = """#!/bin/sh
echo "$1$SYNOD_CLUSTER" >> calls
[ -e tried ] || { touch tried; echo "a port is taken"; exit 1; }
echo synod://node > "${2#--data=}/url"
"""


def run_pytest(folder: Path, body: str) -> str:
    (folder / "test_it.py").write_text(f"import os\ndef test_it(synod_url): {body}")
    environment = os.environ | {
        "PYTHONPATH": str(ROOT / "src"),
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "SYNOD_CLUSTER": "another.yml",
        "SYNOD_COMMAND": str(folder / "command"),
        "TMPDIR": str(folder),
    }
    words = [sys.executable, "-m", "pytest", "-p", "pytest_synod"]
    return subprocess.run(words, cwd=folder, env=environment, capture_output=True, text=True, timeout=20).stdout


@pytest.mark.parametrize("is_killed", [False, True])
def test_the_fixture_finds_free_ports_and_leaves_nothing(tmp_path: Path, is_killed: bool) -> None:
    (tmp_path / "command").write_text(COMMAND)
    (tmp_path / "command").chmod(0o700)
    output = run_pytest(tmp_path, "os.kill(os.getpid(), 9)" if is_killed else "assert synod_url == 'synod://node'")
    assert ("1 passed" in output) != is_killed
    eventually(lambda: not list(tmp_path.glob("synod-*")))
    assert (tmp_path / "calls").read_text().split() == ["up", "stop", "up", "stop"]


def test_the_fixture_says_how_to_name_a_missing_command(tmp_path: Path) -> None:
    assert "name it in SYNOD_COMMAND" in run_pytest(tmp_path, "pass")


def test_the_licence_is_that_of_the_project() -> None:
    assert (ROOT / "LICENSE").read_bytes() == (ROOT.parent.parent / "LICENSE").read_bytes()
