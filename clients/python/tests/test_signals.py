"""With and without Synod, a signal runs the same code of the application, and gives the same exit status."""

import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

import synod

PRELUDE = """
import asyncio, atexit, faulthandler, hashlib, os, signal, sys, threading, time
from signal import SIG_DFL, SIG_IGN, SIGINT, SIGTERM
signal.signal(SIGINT, signal.default_int_handler)
def say(word): os.write(1, f"{word} ".encode())
def kill(number=SIGTERM): say("signal"); os.kill(os.getpid(), number)
def later(*number): threading.Timer(0.1, kill, number).start()
def step(): time.sleep(0.3); say("step")
def job(handle):
    try: log.consumer("c").for_each(handle); say("complete")
    finally: say("finally")
atexit.register(lambda: (say("atexit"), step()))
"""
# Nothing answers at the port of `stuck`, so its appends use up the time that SIGTERM gives them.
WITH_SYNOD = """
import socket, synod
synod._exit._GRACE_SECONDS = 0.6
silent = socket.create_server(("127.0.0.1", 0))
log, aio = synod.connect(sys.argv[1]), synod.aio.connect(sys.argv[1])
def stuck(api=synod): return api.connect(f"synod://127.0.0.1:{silent.getsockname()[1]}", timeout=2).submit(1)
def aio_stuck(): return stuck(synod.aio)
"""
WITHOUT_SYNOD = """
class log:
    def submit(_): pass
    def consumer(_): return log
    def for_each(handle): handle(0); time.sleep(9)
class aio:
    def consumer(_): return aio
    async def for_each(handle): handle(0); await asyncio.sleep(9)
def stuck(): pass
async def aio_stuck(): pass
"""
HANDLERS = {
    "no handler": "",
    "ignored": "signal.signal(SIGTERM, SIG_IGN)",
    "goes on": "signal.signal(SIGTERM, lambda *_: say('handler'))",
    "exits": "signal.signal(SIGTERM, lambda *_: sys.exit(7))",
    "raises again": "old = signal.signal(SIGTERM, lambda *_: (signal.signal(SIGTERM, old), kill()))",
    "chains": "old = signal.signal(SIGTERM, lambda *given: old(*given) if callable(old) else sys.exit(8))",
    "only if there is none": "if signal.getsignal(SIGTERM) is SIG_DFL: signal.signal(SIGTERM, lambda *_: sys.exit(9))",
    "native": "faulthandler.register(SIGTERM)",
}
SUBMIT = "log.submit(1); kill(); step()"
AIO = "async def main():\n try: {}; say('complete')\n finally: say('finally')\nasyncio.run(main())"
THREAD = "threading.Thread(target=job, args=[lambda _: later({})], daemon=True).start(); time.sleep(9)"
# Each row has what comes before the connection, and what comes after it.
TABLE = {
    **{f"{name}, set before": (handler, SUBMIT) for name, handler in HANDLERS.items() if handler},
    **{f"{name}, set after": ("", f"{handler}\n{SUBMIT}") for name, handler in HANDLERS.items()},
    **{
        f"{number} to a consumer {name}": ("", program.format(number))
        for number in ("SIGTERM", "SIGINT")
        for name, program in {
            "in the main thread": "job(lambda _: later({}))",
            "in another thread": THREAD,
            "under asyncio": AIO.format("await aio.consumer('c').for_each(lambda _: later({}))"),
        }.items()
    },
    "a consumer while appends wait": ("", "stuck(); " + THREAD.format("")),
    "a consumer in a thread that is no daemon": ("", "stuck(); " + THREAD.format("").replace("True", "False")),
    "a consumer in the event loop of a thread": (
        "",
        AIO.format("stuck(); await aio.consumer('c').for_each(lambda _: later())").replace(
            "asyncio.run(main())", "threading.Thread(target=asyncio.run, args=[main()]).start(); time.sleep(9)"
        ),
    ),
    "a task": ("", AIO.format("await aio_stuck(); kill()")),
    "a greenlet": ("import gevent.monkey; gevent.monkey.patch_all()", "stuck(); gevent.spawn(step); kill()"),
    "another signal": (
        "signal.signal(signal.SIGALRM, lambda *_: say('alarm'))",
        "stuck(); signal.setitimer(signal.ITIMER_REAL, 0.3); kill()",
    ),
    "native code that returns": ("", "stuck(); later(); os.system('sleep 0.6'); say('returned')"),
    "native code": ("", "log.submit(1); later(); hashlib.pbkdf2_hmac('sha256', b'', b'', 200_000_000)"),
}


@pytest.mark.parametrize("name", TABLE)
def test_a_signal_acts_as_without_synod(url: str, log: synod.Log[int], name: str) -> None:
    def ending(library: str) -> tuple[int, str]:
        command = [sys.executable, "-c", PRELUDE + library.join(TABLE[name]), url]
        environment = os.environ | {"PYTHONPATH": str(Path(synod.__file__).parent.parent)}
        ended = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=15)
        assert ended.stdout.startswith("signal"), ended.stderr
        return ended.returncode, ended.stdout

    log.append(0)
    with ThreadPoolExecutor() as pool:
        actual, expected = pool.map(ending, [WITH_SYNOD, WITHOUT_SYNOD])
    assert actual == expected
