"""The program behind stepped-robot.ts, whose options are its argument."""

import json
import os
import select
import sys
import time

OPTIONS = json.loads(sys.argv[1])
commands = open(0, "rb", buffering=0)  # select() cannot see lines in a buffer
DOCKED_FILE = OPTIONS.get("dockedFile", "")
place = "docked" if os.path.exists(DOCKED_FILE) else "away"
battery = OPTIONS["battery"]


def report():
    print(json.dumps({"place": place, "battery": battery}), flush=True)


def save_place():
    if DOCKED_FILE and place == "docked":
        open(DOCKED_FILE, "w").close()
    elif os.path.exists(DOCKED_FILE):
        os.remove(DOCKED_FILE)


def plan():
    """The steps of the battery at the current place, as (time, level)."""
    now = time.monotonic()
    if place == "away":
        return [(now + OPTIONS["workMs"] / 1000, min(battery, OPTIONS["low"]))]
    return [
        (now + n * OPTIONS["chargeMs"] / 1000, level)
        for n, level in enumerate(OPTIONS["charged"], 1)
    ]


steps = plan()
while True:
    report()
    timeout = max(0, steps[0][0] - time.monotonic()) if steps else None
    if not select.select([commands], [], [], timeout)[0]:
        if place == "docked" and os.path.exists(OPTIONS.get("holdFile", "")):
            steps = plan()
        else:
            _, battery = steps.pop(0)
        continue
    line = commands.readline()
    if not line:
        break
    move = {"approach": ("approaching", "docked"), "leave": ("leaving", "away")}.get(
        json.loads(line)["do"]
    )
    if move:
        place = move[0]
        report()
        place = move[1]
        save_place()
        steps = plan()
