"""Lets Synod's system tests and its torture use the plain API, as clients/DRIVERS.md describes."""

import threading
from collections.abc import Callable
from functools import cache, partial
from typing import Any

import wire
from wire import Request

import synod

Work = Callable[[], object]


def append(log: synod.Log[Any], request: Request) -> list[dict[str, object]]:
    def begin(one: Request) -> synod.Receipt | Exception:
        try:
            return log.submit(*wire.values_of(one), if_unchanged=wire.conditions_of(one), key=one["key"])
        except Exception as error:
            return error

    def outcome(begun: synod.Receipt | Exception) -> dict[str, object]:
        try:
            return wire.error_json(begun) if isinstance(begun, Exception) else {"position": str(begun.result())}
        except Exception as error:
            return wire.error_json(error)

    receipts = [begin(one) for one in request["appends"]]
    return [outcome(receipt) for receipt in receipts]


@cache
def counter(log: synod.Log[Any]) -> "synod.Aggregate[Any, Any]":
    return log.aggregate(0, lambda count, _: count + 1, if_erased=0)


def prepare(log: synod.Log[Any], request: Request) -> tuple[Work, Work | None]:
    """Returns what makes a call, and what cancels it."""

    def give(entry: synod.Entry[Any], **members: object) -> None:
        wire.tell(request, event=wire.entry_json(entry) | members)

    match request["call"]:
        case "append":
            return partial(append, log, request), None
        case "position":
            return lambda: str(log.position()), None
        case "read":
            return lambda: wire.history_json(wire.view_of(log, request).read(wire.start_of(request))), None
        case "list":
            return lambda: wire.page_json(
                log.list_streams(request["prefix"], after=request["after"], limit=request["limit"])
            ), None
        case "erase":
            return lambda: wire.erasure_json(log.erase(request["stream"], *wire.up_to_of(request))), None
        case "erasure":
            return lambda: wire.erasure_json(log.erasure(synod.Position.parse(request["position"]))), None
        case "awaitErasure":
            return lambda: wire.erasure_json(log.await_erasure(synod.Position.parse(request["position"]))), None
        case "count":
            return lambda: str(log.stream(request["stream"]).update(wire.count)), None
        case "command":
            aggregate = counter(log)
            return lambda: str(aggregate.update(request["stream"], lambda count: synod.Append(str(count)))), None
        case "follow":
            follower: synod.Follower[Any] = wire.view_of(log, request).follow(
                wire.start_of(request), on_current=lambda: wire.tell(request, event={"current": str(follower.next)})
            )

            def follow() -> None:
                for entry in follower:
                    give(entry)

            return follow, follower.close
        case "consumerPosition":
            return lambda: wire.position_json(log.consumer(request["consumer"]).position()), None
        case "resetConsumer":
            return lambda: log.consumer(request["consumer"]).reset(wire.target_of(request)), None
        case "deleteConsumer":
            return lambda: log.consumer(request["consumer"]).delete(), None
        case "forEach":
            consumer = log.consumer(request["consumer"], request["stream"], **wire.lease_of(request))
            return partial(consumer.for_each, lambda entry: give(entry, epoch=consumer.epoch)), consumer.close
        case "process":
            consumer = log.consumer(request["consumer"], request["stream"], **wire.lease_of(request))
            return partial(consumer.process, partial(wire.copy, request)), consumer.close
    raise ValueError(f"there is no call {request['call']}")


def main() -> None:
    logs: dict[object, synod.Log[Any]] = {}
    cancels: dict[int, Work | None] = {}

    def answer(request: Request, work: Work) -> None:
        try:
            wire.tell(request, result=work())
        except Exception as error:
            wire.tell(request, **wire.error_json(error))
        del cancels[request["id"]]

    while request := wire.receive():
        if request["call"] == "cancel":
            if cancel := cancels.get(request["id"]):
                cancel()
            continue
        try:
            client = wire.client_of(request)
            if client not in logs:
                logs[client] = synod.connect(request["url"], **wire.options_of(request))
            work, cancels[request["id"]] = prepare(logs[client], request)
        except Exception as error:
            wire.tell(request, **wire.error_json(error))
            continue
        threading.Thread(target=answer, args=(request, work)).start()
    # Closing a log must end its followers and consumers, or their threads keep the process alive.
    for log in logs.values():
        log.close()


if __name__ == "__main__":
    main()
