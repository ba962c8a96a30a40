"""The robot that each style drives: wheels on a line to the dock, and a board on a serial port."""

import os
import pty
import threading
import time
import tty

LEVEL = 60
TRIP_S = 0.15
ID = os.path.basename(os.environ["ROOST_DATA"])
MOTIONS = {"forward": -1, "backward": 1, "roam": 0, "halt": 0}

# The motion, its start, and the distance from the dock at that time, from 0 to 1.
state = ("halt", time.monotonic(), 1.0)
journal = open(f"{ID}.journal", "a", buffering=1)


def note(text):
    print(f"{text} {time.monotonic() * 1000}\n", end="", file=journal)


def distance():
    motion, since, start = state
    return min(1.0, max(0.0, start + MOTIONS[motion] * (time.monotonic() - since) / TRIP_S))


def drive(motion):
    global state
    before, state = state[0], (motion, time.monotonic(), distance())
    if motion != before:
        note(motion)


def answer(request):
    if request in MOTIONS:
        drive(request)
    return {"level": LEVEL, "distance": distance()}.get(request, 3)


def open_board():
    """Return a port that answers each line in order. A tag before the request is echoed."""
    far, near = pty.openpty()
    tty.setraw(near)

    def serve():
        for line in open(far):
            *tag, request = line.split()
            time.sleep(0.01)
            os.write(far, " ".join([*tag, f"{answer(request)}\n"]).encode())

    threading.Thread(target=serve, daemon=True).start()
    return open(near, "r+b", buffering=0)
