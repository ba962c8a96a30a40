"""The robot of examples/drive.py in a world that outlasts its program: it stands where it stood, and the program has forgotten it."""

import os
import time

WORLD = os.environ["WORLD"]
ROBOT = os.environ["ROBOT"]
PAD = os.path.join(WORLD, "pad")
SPEED = 2.0
CLEAR = 0.2  # from here on it touches nothing
LOW, FULL, STEP_S = (
    30,
    90,
    0.5,
)  # the battery takes one step after each arrival, as in stepped-robot.ts
at, goal, charge, since = 0.0, 0.0, LOW, time.monotonic()
moved = since
PID = os.path.join(WORLD, ROBOT + ".pid")
with open(PID + ".new", "w") as file:
    file.write(str(os.getpid()))
os.replace(PID + ".new", PID)  # the test must never read an empty file


def drive_to(pad):
    _go(1.0)


def back_off():
    global at
    if _stands():
        at = 1.0
    _go(0.0)


def stop():
    _go(at)


def place():
    _go(goal)
    if at == goal:
        return "docked" if at == 1.0 else "away" if at == 0.0 else "approaching"
    return "approaching" if goal > at else "leaving"


def battery():
    return charge


def _stands():
    return os.path.exists(PAD) and open(PAD).read() == ROBOT


def _go(where):
    global at, goal, charge, since, moved
    now = time.monotonic()
    way = SPEED * (now - since)
    before = at
    at = min(goal, at + way) if goal > at else max(goal, at - way)
    if at != before:
        moved = now
    if now - moved >= STEP_S:
        charge = FULL if at == 1.0 else LOW
    if at == 1.0 and before < 1.0:
        _dock()
    if at < CLEAR <= before and _stands():
        os.remove(PAD)
    goal, since = where, now


def _dock():
    try:
        with open(PAD, "x") as file:
            file.write(ROBOT)
    except FileExistsError:
        with open(os.path.join(WORLD, "crashes"), "a") as file:
            file.write(ROBOT + " drives into " + open(PAD).read() + "\n")
