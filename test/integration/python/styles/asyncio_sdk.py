"""Like irobot-edu-sdk: it keeps the import's loop, polls for tagged replies, and gives 0 without one."""

from __future__ import annotations

import asyncio
import itertools
import time

import rig
import roost_robot as roost

port, tags = rig.open_board(), itertools.count()
replies: dict[int, float] = {}


def on_data():
    tag, value = port.readline().split()
    replies[int(tag)] = float(value)


loop = asyncio.new_event_loop()
asyncio.set_event_loop(loop)
loop.add_reader(port, on_data)


async def ask(request):
    tag, end = next(tags), time.monotonic() + 3
    port.write(f"{tag} {request}\n".encode())
    while tag not in replies and time.monotonic() < end:
        await asyncio.sleep(0)
    return replies.pop(tag, 0)


async def move(motion, goal):
    await ask(motion)
    while await ask("distance") != goal:
        await asyncio.sleep(0.05)


async def dock(pad):
    await move("forward", 0)


async def undock():
    await move("backward", 1)


async def work():
    await move("roam", None)


async def stop():
    await ask("halt")


async def battery():
    return await ask("level")


roost.run()
