"""The robot of examples/drive.py in a world that outlasts its program: it stands where it stood, and the program has forgotten it."""

import os
import time
from pathlib import Path

WORLD = Path(os.environ["WORLD"])
ROBOT = os.environ["ROBOT"]
PAD = WORLD / "pad"
DRIVE_S = 0.5
CLEAR_S = 0.1  # in this last part of the way back, it touches nothing
# The battery takes one step after each docking or departure, as in stepped-robot.ts.
LOW, FULL, STEP_S = 30, 90, 0.5
charge, was_docked, since = LOW, False, time.monotonic()
draft = WORLD / f"{ROBOT}.pid.new"
draft.write_text(str(os.getpid()))
draft.replace(WORLD / f"{ROBOT}.pid")  # the test must never read an empty file


def dock(pad):
    time.sleep(DRIVE_S)
    try:
        with PAD.open("x") as file:
            file.write(ROBOT)
    except FileExistsError:
        with (WORLD / "crashes").open("a") as file:
            file.write(f"{ROBOT} drives into {_who_stands()}\n")


def undock():
    time.sleep(DRIVE_S - CLEAR_S)
    if _who_stands() == ROBOT:
        PAD.unlink()
    time.sleep(CLEAR_S)


def stop():
    pass


def battery():
    global charge, was_docked, since
    is_docked = _who_stands() == ROBOT
    if is_docked != was_docked:
        was_docked, since = is_docked, time.monotonic()
    if time.monotonic() - since >= STEP_S:
        charge = FULL if is_docked else LOW
    return charge


def _who_stands():
    try:
        return PAD.read_text()
    except FileNotFoundError:
        return None
