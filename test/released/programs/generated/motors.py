"""A simulated robot that runs faster than real time. Replace it with your hardware. No function may block."""
import time

SPEED = 1.5  # trips to the pad per second
at, goal, charge, since = 0.0, 0.0, 50.0, time.monotonic()  # at: 0 is away, 1 is the pad
move = "leaving"


def drive_to(pad):
    global move
    move = "approaching"
    _go(1.0)


def back_off():
    global move
    move = "leaving"
    _go(0.0)


def stop():
    _go(at)


def place():
    """Return "away" as soon as the robot no longer blocks the pad, which is reserved until then."""
    _go(goal)
    return "docked" if at == goal == 1.0 else "away" if at == goal == 0.0 else move


def battery():
    return round(charge)


def _go(where):
    global at, goal, charge, since
    now = time.monotonic()
    distance = SPEED * (now - since)
    charge += (20 if at == 1.0 else -2) * (now - since)
    charge = min(100.0, max(0.0, charge))
    at = min(goal, at + distance) if goal > at else max(goal, at - distance)
    goal, since = where, now
