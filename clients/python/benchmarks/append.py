"""Measures how many small values one process appends in a second, and checks that the log has each once, in order."""

import argparse
import asyncio
import time
import uuid
from typing import Any

import synod
import synod.aio


def value(number: int) -> dict[str, Any]:
    return {"number": number, "text": "a small value"}


def submit(connection: str, stream: str, count: int) -> None:
    with synod.connect(connection) as log:
        for number in range(count):
            log.submit(value(number), streams=stream)


def submit_in_asyncio(connection: str, stream: str, count: int) -> None:
    async def main() -> None:
        async with synod.aio.connect(connection) as log:
            for number in range(count):
                await log.submit(value(number), streams=stream)

    asyncio.run(main())


def append_one_by_one(connection: str, stream: str, count: int) -> None:
    with synod.connect(connection) as log:
        for number in range(count):
            log.append(value(number), streams=stream)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("connection", help="such as synod://127.0.0.1:8500,127.0.0.1:8501,127.0.0.1:8502")
    parser.add_argument("--values", type=int, default=100_000, help="how many values each pipelined run appends")
    options = parser.parse_args()
    runs = [(submit, options.values), (submit_in_asyncio, options.values), (append_one_by_one, options.values // 200)]
    print(f"{'':18} {'appends/s':>10} {'CPU µs each':>12} {'reads/s':>10}")
    for run, count in runs:
        stream = f"benchmark-{uuid.uuid4()}"
        with synod.connect(options.connection) as log:
            start = log.position()
            began, cpu_before = time.perf_counter(), time.process_time()
            run(options.connection, stream, count)
            written, cpu = time.perf_counter(), time.process_time() - cpu_before
            values = log.stream(stream).read(start).values
            read = time.perf_counter()
        if values != [value(number) for number in range(count)]:
            raise SystemExit(f"the stream {stream} does not have each value once and in order")
        appends, reads = count / (written - began), count / (read - written)
        print(f"{run.__name__:18} {appends:10,.0f} {cpu / count * 1e6:12.1f} {reads:10,.0f}")


if __name__ == "__main__":
    main()
