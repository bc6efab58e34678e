"""Lets Synod's system tests and its torture use the API for asyncio, as clients/DRIVERS.md describes."""

import asyncio
from functools import cache, partial
from typing import Any

import wire
from wire import Request

import synod
from synod import aio

logs: dict[object, aio.Log[Any]] = {}
cancellable: dict[int, aio.Follower[Any] | aio.Consumer[Any]] = {}


async def append(log: aio.Log[Any], one: Request) -> dict[str, object]:
    try:
        position = await log.append(*wire.values_of(one), if_unchanged=wire.conditions_of(one), key=one["key"])
    except Exception as error:
        return wire.error_json(error)
    return {"position": str(position)}


@cache
def counter(log: aio.Log[Any]) -> "aio.Aggregate[Any, Any]":
    return log.aggregate(0, lambda count, _: count + 1, if_erased=0)


async def make(request: Request) -> object:
    def give(entry: synod.Entry[Any], **members: object) -> None:
        wire.tell(request, event=wire.entry_json(entry) | members)

    client = wire.client_of(request)
    if client not in logs:
        logs[client] = aio.connect(request["url"], **wire.options_of(request))
    log = logs[client]
    match request["call"]:
        case "append":
            return await asyncio.gather(*(append(log, one) for one in request["appends"]))
        case "position":
            return str(await log.position())
        case "read":
            return wire.history_json(await wire.view_of(log, request).read(wire.start_of(request)))
        case "list":
            return wire.page_json(
                await log.list_streams(request["prefix"], after=request["after"], limit=request["limit"])
            )
        case "erase":
            return wire.erasure_json(await log.erase(request["stream"], *wire.up_to_of(request)))
        case "erasure":
            return wire.erasure_json(await log.erasure(synod.Position.parse(request["position"])))
        case "awaitErasure":
            return wire.erasure_json(await log.await_erasure(synod.Position.parse(request["position"])))
        case "count":
            return str(await log.stream(request["stream"]).update(wire.count))
        case "command":
            return str(await counter(log).update(request["stream"], lambda count: synod.Append(str(count))))
        case "follow":
            follower: aio.Follower[Any] = wire.view_of(log, request).follow(
                wire.start_of(request), on_current=lambda: wire.tell(request, event={"current": str(follower.next)})
            )
            cancellable[request["id"]] = follower
            async for entry in follower:
                give(entry)
        case "consumerPosition":
            return wire.position_json(await log.consumer(request["consumer"]).position())
        case "resetConsumer":
            await log.consumer(request["consumer"]).reset(wire.target_of(request))
        case "deleteConsumer":
            await log.consumer(request["consumer"]).delete()
        case "forEach":
            cancellable[request["id"]] = consumer = log.consumer(
                request["consumer"], request["stream"], **wire.lease_of(request)
            )
            await consumer.for_each(lambda entry: give(entry, epoch=consumer.epoch))
        case "process":
            cancellable[request["id"]] = consumer = log.consumer(
                request["consumer"], request["stream"], **wire.lease_of(request)
            )
            await consumer.process(partial(wire.copy, request))
        case unknown:
            raise ValueError(f"there is no call {unknown}")
    return None


async def answer(request: Request) -> None:
    try:
        wire.tell(request, result=await make(request))
    except Exception as error:
        wire.tell(request, **wire.error_json(error))
    cancellable.pop(request["id"], None)


async def main() -> None:
    async with asyncio.TaskGroup() as calls:
        while request := await asyncio.to_thread(wire.receive):
            if request["call"] != "cancel":
                calls.create_task(answer(request))
            elif request["id"] in cancellable:
                cancellable[request["id"]].close()
        # Closing a log must end its followers and consumers, or the group waits for ever.
        for log in logs.values():
            await log.close()


if __name__ == "__main__":
    asyncio.run(main())
