"""The ways in which a process, a worker or a thread begins and ends."""

import gc
import os
import signal
import subprocess
import sys
import threading
from pathlib import Path
from typing import Any

import pytest
from hosts import MockHost, MockLog, eventually

import synod

PRELUDE = """
import asyncio, atexit, concurrent.futures, logging, multiprocessing, os, signal, sys, threading, time
url = sys.argv[1]
def fill(*_):
    for n in range(50):
        log.submit(n)
"""
CONNECT = "import synod; log = synod.connect(url)\n"
FORK = CONNECT + "log.stream().read(); fork = multiprocessing.get_context('fork')\n"
LATE = "threading.Thread(target=lambda: (threading.main_thread().join(), fill())).start()"
GEVENT = "import gevent.monkey; gevent.monkey.patch_all()\n"
AIO = """
import synod
async def main():
    log = synod.aio.connect(url)
    for n in range(50):
        await log.submit(n)
"""
KILL = "os.kill(os.getpid(), signal.SIGTERM)"
# At this level, websockets logs each frame on the thread that sends it.
LOGGER = (
    CONNECT
    + "logging.basicConfig(filename='log'); lock = logging.root.handlers[0].lock\n"
    + "logging.getLogger('synod.websockets').setLevel(logging.DEBUG)\n"
)
TERMINATED = {
    "plain": CONNECT + f"fill(); {KILL}; time.sleep(9)",
    "thread": CONNECT + f"threading.Thread(target=lambda: (fill(), {KILL})).start(); time.sleep(9)",
    "asyncio": AIO + f"    {KILL}; await asyncio.sleep(9)\nasyncio.run(main())",
    "asyncio that ends": AIO + f"    {KILL}\nasyncio.run(main())",
    "asyncio with keys": AIO.replace("submit(n)", "submit(n, key='k' if n == 49 else None)")
    + f"        if n == 48: await log.flush()\n    {KILL}\nasyncio.run(main())",
    "asyncio in a thread": CONNECT
    + AIO
    + f"    {KILL}; await asyncio.sleep(9)\nthreading.Thread(target=asyncio.run, args=[main()]).start(); time.sleep(9)",
    "asyncio that ends in a thread": CONNECT
    + AIO
    + f"    {KILL}; time.sleep(0.3)\nthreading.Thread(target=asyncio.run, args=[main()]).start(); time.sleep(9)",
    "thread that logs": LOGGER
    + "seen = threading.Event(); logging.root.handlers[0].addFilter(lambda _: seen.set() or True)\n"
    + "def work():\n with lock:\n"
    + f"  log.submit(0, key='k'); seen.wait(); log.submit(*range(1, 50)); {KILL}; time.sleep(0.3)\n"
    + "threading.Thread(target=work).start(); time.sleep(9)",
    "handler that is put back last": CONNECT
    + f"former = signal.signal(signal.SIGTERM, print); fill(); signal.signal(signal.SIGTERM, former); {KILL}",
    "earlier handler that is put back": "former = signal.signal(signal.SIGTERM, print)\n"
    + CONNECT
    + f"fill(); signal.signal(signal.SIGTERM, former); {KILL}",
    "handler that was put back": CONNECT
    + f"signal.signal(signal.SIGTERM, signal.signal(signal.SIGTERM, print)); fill(); {KILL}",
    "gevent": GEVENT + CONNECT + f"fill(); {KILL}; time.sleep(9)",
}
PROGRAMS = {
    "earlier handler": "signal.signal(signal.SIGTERM, fill)\n" + CONNECT + KILL,
    "signal given back": CONNECT
    + "fill(); log.close(); import _signal; assert type(_signal.signal) is type(print)\n"
    + "assert (type(_signal.getsignal(signal.SIGTERM)), signal.set_wakeup_fd(-1)) == (int, -1)",
    "child terminated at once": f"os.register_at_fork(after_in_child=lambda: {KILL})\n"
    + FORK
    + "if os.fork(): assert os.wait()[1] == signal.SIGTERM; time.sleep(0.3); fill()",
    "exit in with": CONNECT + "with log: fill(); sys.exit(0)",
    "never closed": CONNECT + "fill()",
    "thread after main": CONNECT + LATE,
    "earlier atexit": "atexit.register(fill)\n" + CONNECT,
    "closed by a finalizer": CONNECT + "class Owner:\n def __del__(self, log=log): log.close()\nit = Owner(); fill()",
    "fork": FORK + "if os.fork(): os.wait(); log.stream().read()\nelse: fill()",
    "process": FORK + "fork.Process(target=fill).start()",
    "thread of a process": FORK + f"worker = fork.Process(target=lambda: {LATE}); worker.start(); worker.join()",
    "pool": FORK + "with fork.Pool(1) as pool: pool.apply(fill)",
    "spawned pool": CONNECT
    + "if __name__ == '__main__':\n with multiprocessing.get_context('spawn').Pool(1) as pool: pool.apply(fill)",
    "worker in native code": FORK
    + "import hashlib; ready = fork.Event()\n"
    + "def work(): fill(); ready.set(); hashlib.pbkdf2_hmac('sha256', b'', b'', 200_000_000)\n"
    + "fork.Process(target=work, daemon=True).start(); ready.wait(); time.sleep(0.05)",
    "executor": FORK + "with concurrent.futures.ProcessPoolExecutor(1, fork) as pool: pool.submit(fill).result()",
    "asyncio.run": AIO + "asyncio.run(main())",
    "asyncio after main": AIO + "def fill(): asyncio.run(main())\n" + LATE,
    "gevent": GEVENT
    + CONNECT
    + "with synod.connect(url) as other:\n"
    + " first = gevent.spawn(next, other.stream().follow()); gevent.sleep(0.05); fill(); first.get()\n"
    + " asyncio.run(asyncio.sleep(0))",
    "gevent with one log after another": GEVENT
    + "import synod\nfor n in range(50):\n with synod.connect(url) as log: log.submit(n)",
    "gevent and fork": GEVENT + FORK + "if child := os.fork(): os.waitpid(child, 0); log.stream().read()\nelse: fill()",
    "gevent and a signal": GEVENT
    + CONNECT
    + "signal.signal(signal.SIGALRM, lambda *_: (fill(), log.close(), sys.exit()))\n"
    + "signal.setitimer(signal.ITIMER_REAL, 0.05); time.sleep(9)",
}


def run(folder: Path, url: str, program: str) -> tuple[int, str]:
    """Returns a program's exit status, and what it prints as errors."""
    (folder / "program.py").write_text(PRELUDE + program)
    command = [sys.executable, "-W", "ignore::DeprecationWarning", "program.py", url.replace("127.0.0.1", "localhost")]
    environment = os.environ | {"PYTHONPATH": str(Path(synod.__file__).parent.parent)}
    ended = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=15)
    return ended.returncode, ended.stderr


@pytest.mark.parametrize("name", PROGRAMS)
def test_submitted_appends_are_written(tmp_path: Path, url: str, stored: MockLog, name: str) -> None:
    assert run(tmp_path, url, PROGRAMS[name]) == (0, "")
    assert stored.values() == list(range(50))


@pytest.mark.parametrize("name", TERMINATED)
def test_sigterm_waits_for_submitted_appends(tmp_path: Path, url: str, stored: MockLog, name: str) -> None:
    assert run(tmp_path, url, TERMINATED[name]) == (-signal.SIGTERM, "")
    assert stored.values() == list(range(50))


def test_sigterm_in_an_outage_says_what_is_left(tmp_path: Path, url: str, hosts: list[MockHost]) -> None:
    for host in hosts:
        host.hang()
    status, said = run(tmp_path, url, "import synod; synod._exit._GRACE_SECONDS = 0.2\n" + TERMINATED["plain"])
    assert status == -signal.SIGTERM
    assert "50 appends are left without an outcome" in said


def test_sigterm_in_a_logging_handler_says_what_is_left(tmp_path: Path, url: str) -> None:
    program = LOGGER + f"synod._exit._GRACE_SECONDS = 0.2\nwith lock: log.submit(1, key='k'); {KILL}"
    status, said = run(tmp_path, url, program)
    assert status == -signal.SIGTERM
    assert "1 appends are left without an outcome" in said


def test_a_submit_during_sigterm_waits_for_its_outcome(tmp_path: Path, url: str) -> None:
    program = f"""import socket; silent = socket.create_server(("127.0.0.1", 0))
stuck = synod.connect("synod://127.0.0.1:%d" % silent.getsockname()[1]); stuck.submit(1)
def work(): {KILL}; time.sleep(0.5); print(log.submit(1).done(), file=sys.stderr); {KILL}
threading.Thread(target=work).start(); time.sleep(9)"""
    assert run(tmp_path, url, CONNECT + program) == (-signal.SIGTERM, "True\n")


@pytest.mark.parametrize("event", ["call", "return"])
@pytest.mark.parametrize("function", ["_gather", "append_json", "_on_written", "_remove"])
def test_sigterm_amid_a_batch_writes_it_once(
    tmp_path: Path, url: str, stored: MockLog, function: str, event: str
) -> None:
    program = f"""import synod
async def main():
    log = synod.aio.connect(url)
    sys.setprofile(lambda frame, event, _: (frame.f_code.co_name, event) == {(function, event)} and {KILL})
    await asyncio.gather(*map(log.append, range(50)))
asyncio.run(main())"""
    assert run(tmp_path, url, program) == (-signal.SIGTERM, "")
    assert stored.values() == list(range(50))


@pytest.mark.parametrize("start", ["{}", "threading.Thread(target=lambda: {}).start(); time.sleep(9)"])
@pytest.mark.parametrize(
    "call", ["log.consumer('c').for_each(handle)", "asyncio.run(synod.aio.connect(url).consumer('c').for_each(handle))"]
)
def test_sigterm_releases_a_waiting_consumer(tmp_path: Path, url: str, stored: MockLog, start: str, call: str) -> None:
    program = f"log.append(1)\ndef handle(_): threading.Timer(0.2, lambda: {KILL}).start()\n"
    assert run(tmp_path, url, CONNECT + program + start.format(call)) == (-signal.SIGTERM, "")
    assert ("c" in stored.consumers, stored.owners.of["c"].owner) == (True, None)


def test_a_loop_that_is_not_shut_down_leaves_an_error(tmp_path: Path, url: str) -> None:
    assert "without an outcome" in run(tmp_path, url, AIO + "asyncio.new_event_loop().run_until_complete(main())")[1]


def test_an_exit_releases_the_consumer_of_a_daemon_thread(tmp_path: Path, url: str, stored: MockLog) -> None:
    program = """log.append(1); seen = threading.Event()
threading.Thread(target=log.consumer('c').for_each, args=[lambda _: seen.set()], daemon=True).start(); seen.wait()"""
    assert run(tmp_path, url, CONNECT + program) == (0, "")
    assert (stored.consumers, stored.owners.of["c"].owner) == ({"c": "2:1"}, None)


@pytest.mark.parametrize("ending", [KeyboardInterrupt(), SystemExit(3), GeneratorExit(), KeyError()], ids=repr)
def test_any_exception_flushes(log: synod.Log[int], stored: MockLog, ending: BaseException) -> None:
    with pytest.raises(type(ending)), log:  # noqa: PT012
        log.submit(1)
        raise ending
    assert stored.values() == [1]


def test_a_failed_append_spoils_a_successful_exit(log: synod.Log[int], stored: MockLog) -> None:
    stored.value_chars_max = 0
    with pytest.raises(synod.InvalidRequestError), log:  # noqa: PT012
        log.submit(1)
        sys.exit(0)


def test_ctrl_c_in_an_outage_says_what_is_given_up(
    log: synod.Log[int], hosts: list[MockHost], monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr("synod._session._INTERRUPTED_SECONDS", 0.05)
    for host in hosts:
        host.hang()
    with pytest.raises(KeyboardInterrupt), log:  # noqa: PT012
        log.submit(1)
        raise KeyboardInterrupt
    assert "1 submitted appends have failed" in caplog.text


@pytest.mark.parametrize("call", ["submit", "append"])
def test_a_signal_handler_may_close_the_log_at_any_line(
    url: str, stored: MockLog, call: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("synod._thread.POLL_SECONDS", 0.02)

    def is_interrupted_at(line: int) -> bool:
        log, lines = synod.connect(url), 0

        def trace(frame: Any, *_: object) -> Any:
            nonlocal lines
            if frame.f_globals["__name__"] in ("synod._writer", "synod._thread"):
                lines += 1
                if lines == line:
                    log.close()
            return trace

        former = sys.gettrace()
        sys.settrace(trace)
        try:
            getattr(log, call)(line)
            taken.append(line)
        except synod.SynodError:
            pass
        finally:
            sys.settrace(former)
            log.close()
        return lines >= line

    taken: list[int] = []
    assert next(line for line in range(1, 200) if not is_interrupted_at(line)) > 10
    assert stored.values() == taken


def test_a_log_that_is_garbage_writes_its_appends_and_ends_its_thread(url: str, stored: MockLog) -> None:
    stream = synod.connect(url).stream()
    synod.connect(url).submit(1)
    gc.collect()
    eventually(stored.values)
    assert stream.read().values == [1]
    del stream
    eventually(lambda: "synod" not in [thread.name for thread in threading.enumerate()])


@pytest.mark.parametrize("closes", [False, True])
def test_an_interrupted_consumer_stores_its_position(log: synod.Log[int], stored: MockLog, closes: bool) -> None:
    def handle(entry: synod.Entry[int]) -> None:
        if entry.value == 2:
            if closes:
                log.close()
            raise KeyboardInterrupt

    log.append(0, 1, 2)
    with pytest.raises(KeyboardInterrupt):
        log.consumer("c").for_each(handle)
    assert stored.consumers == {"c": "2:2"}
    assert bool(stored.owners.of["c"].owner) == closes
