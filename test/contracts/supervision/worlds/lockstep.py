"""Runs roost_robot in virtual time: one tick for each line from python.ts, and one thread at a time."""

from __future__ import annotations

import json
import queue
import sys
import threading
from pathlib import Path
from typing import Any

import roost_robot as roost
from roost_robot import _api, _scope
from roost_robot._call import current_call
from roost_robot._link import claim_stdio
from roost_robot._robot import Robot
from roost_robot._runner import Runner
from roost_robot._shared import events

world: dict[str, Any] = {"nowMs": 0}
actions: list[list[object]] = []
paused: list[queue.SimpleQueue[None]] = []
yielded: queue.SimpleQueue[None] = queue.SimpleQueue()


class LockstepRunner(Runner):
    """Starts each call immediately. threads.test.ts covers the real runner."""

    def submit(self, call):
        # Most calls are readings that return immediately, and a thread for each would be slow.
        if call.is_sensor and call.name not in world["mishaps"]:
            call.run()
        else:
            threading.Thread(target=self.run_call, args=[call], daemon=True).start()
            yielded.get()

    def run_call(self, call):
        call.run()
        yielded.put(None)

    def wake(self):
        pass


def next_tick():
    resumed: queue.SimpleQueue[None] = queue.SimpleQueue()
    paused.append(resumed)
    yielded.put(None)
    resumed.get()


def misbehave(name):
    print(name, '{"place": "away"}')
    if world["mishaps"].get(name) == "raises":
        raise OSError(121, "Remote I/O error")
    if world["mishaps"].get(name) == "hangs":
        call = current_call()
        # The end of a motion that has overrun stands for the restart of the program.
        while not (call and (call.worker.scope.overrun if call.worker else call.is_stuck)):
            next_tick()
        raise roost.Cancelled


def move(name, *arguments):
    actions.append([name, *arguments])
    while True:
        misbehave(name)
        next_tick()
        roost.sleep(0)
        if name != "work" and not world["isDriving"]:
            return world["place"]


def sensor(name):
    def read():
        misbehave(name)
        return world["readings"].get(name)

    return read


def attempt(name, goal, *arguments):
    futile = world.get("futile", {}).get(name)
    if futile is None:
        return move(name, *arguments) == goal
    return pretend(name, futile)


def pretend(name, futile):
    actions.append(["futile", name])
    end_ms = world["nowMs"] + futile["forMs"]
    while world["nowMs"] < end_ms:
        next_tick()
        roost.sleep(0)
    return futile["succeeds"]


def dock(pad):
    return attempt("dock", "docked", pad)


def undock():
    return attempt("undock", "away")


def work():
    move("work")


def make_way(pad):
    script = world["futile"]["makeWay"]
    goal = "line up" if script.get("linesUp") and roost.is_next() else "aside"
    if has_arrived := pretend(f"{goal} {pad}", script):
        actions.append(["futile", "arrived"])
    return has_arrived


del globals()["work" if "make-way" in sys.argv else "make_way"]


def stop():
    misbehave("stop")
    actions.append(["stop"])


battery, charging, status = sensor("battery"), sensor("charging"), sensor("status")
docked, docked_at = sensor("docked"), sensor("docked_at")
if "in-lane" in sys.argv:
    in_lane = sensor("in_lane")

for module in [each for name, each in sys.modules.items() if name.startswith("roost_robot.")]:
    vars(module).update(spawn=lambda _, function: function(), now=lambda: world["nowMs"] / 1000)
# A function that hangs does so in C code, which no exception reaches.
vars(_scope).update(interrupt=lambda *_, **__: None)
robot = _api._robot = Robot(sys.modules[__name__], Path(sys.argv[1]), LockstepRunner())
ticks, replies = claim_stdio()
output = open(replies, "w")
for line in open(ticks):
    world = json.loads(line)
    for command in world["commands"]:
        robot.hear(command)
    waiting, paused = paused, []
    for thread in waiting:
        thread.put(None)
        yielded.get()
    # The contract's deadlines count from the instant of a change.
    for each in robot.all_sensors:
        each.due_at = 0
    robot.step()
    while not events.empty():
        events.get()()
        robot.step()
    assert robot.exit_code is None
    reply = {"report": robot.report(), "actions": actions, "ready": roost.ready()}
    print(json.dumps(reply), file=output, flush=True)
    actions.clear()
