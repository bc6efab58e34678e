"""Does the jobs of the benchmark "interfaces", whose class JobProgram describes the input and the output."""

import os
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import islice

import synod

CALLERS = 32
LISTED_MAX = 1_000
EVENT = os.environ["EVENT"]

log = synod.connect(os.environ["SYNOD_URL"], codec=synod.TEXT)
callers = ThreadPoolExecutor(CALLERS)


def counter() -> synod.Aggregate[int, str]:
    return log.aggregate_from(int, lambda count, _: count + 1)


counts = counter()


def append(stream: str, items: int, *, has_keys: bool) -> int:
    receipts = [log.submit(EVENT, streams=stream, key=f"{stream}/{n}" if has_keys else None) for n in range(items)]
    log.flush()
    return len(receipts)


def follow(stream: str, items: int) -> int:
    return sum(1 for _ in islice(log.stream(stream).follow(), items))


def consume(stream: str, items: int) -> int:
    consumer = log.consumer("python", stream)
    got = 0

    def take(_: synod.Entry[str]) -> None:
        nonlocal got
        got += 1
        if got == items:
            consumer.close()

    consumer.for_each(take)
    log.consumer("python").delete()
    return got


def command(stream: str, items: int) -> int:
    def run(caller: int) -> int:
        own = f"{stream.rpartition('-')[0]}-{caller}"
        return sum(counts.update(own, lambda _: synod.Append(EVENT)) is not None for _ in range(caller, items, CALLERS))

    return run(0) if items == 1 else sum(callers.map(run, range(CALLERS)))


def list_streams(_: str, items: int) -> int:
    got, after = 0, None
    while True:
        page = log.list_streams("short-", after=after, limit=min(LISTED_MAX, items - got))
        got, after = got + len(page.streams), page.next
        if after is None or got == items:
            return got


JOBS: dict[str, Callable[[str, int], int]] = {
    "append": partial(append, has_keys=False),
    "keyed": partial(append, has_keys=True),
    "read": lambda stream, _: len(log.stream(stream).read().values),
    "follow": follow,
    "consume": consume,
    "command": command,
    "load": lambda stream, _: counter().read(stream),
    "streams": list_streams,
}

with log:
    print("takes orders", flush=True)
    for number, order in enumerate(sys.stdin, 1):
        name, prefix, calls, size = order.split()
        begun = time.monotonic_ns()
        handled = sum(JOBS[name](f"{prefix}{call}", int(size)) for call in range(int(calls)))
        print(f"{handled} {time.monotonic_ns() - begun} done {number};", flush=True)
