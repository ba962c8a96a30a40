"""Your robot's functions (docs/reference/python.md). They may block, print and raise.

Wait with roost.sleep(), which ends the function when Roost has another command.
"""

import threading
import time

import roost_robot as roost

SIMULATED = True  # Delete this line when the functions control real hardware.


def dock(pad: str) -> None:
    """Drive onto the pad, and return once the robot is on the contacts."""
    drive_to(pad)
    while place() != "docked":
        roost.sleep(0.02)


def undock() -> None:
    """Return once the next robot has room to dock. An interrupted dock() also leads here."""
    back_off()
    while place() != "away":
        roost.sleep(0.02)


def stop() -> None:
    """Switch the motors off."""
    _switch(0, RESTING)


def battery() -> float:
    """Return the level in percent. roost.percent_of_volts() converts a voltage."""
    _advance()
    return round(charge)


def work() -> None:
    """Optional: do the robot's job. It is called repeatedly while the robot may work."""
    _switch(0, ACTIVE)
    roost.sleep(1)


# The rest simulates a robot, faster than real time. Delete it once nothing above uses it.

SPEED = 2.0  # trips to the pad per second
ACTIVE, RESTING = 1.0, 0.02  # shares of the full power consumption
at, charge, since = 0.0, 50.0, time.monotonic()  # at: 0 is away, 1 is the pad
direction, load = 0, ACTIVE
lock = threading.RLock()  # battery() runs while the robot drives


def drive_to(pad: str) -> None:
    _switch(1, ACTIVE)


def back_off() -> None:
    _switch(-1, ACTIVE)


def place() -> str:
    _advance()
    if at == 1.0 and direction >= 0:
        return "docked"
    if at == 0.0 and direction <= 0:
        return "away"
    return "approaching" if direction > 0 else "leaving"


def _switch(new_direction: int, new_load: float) -> None:
    global direction, load
    with lock:
        _advance()
        direction, load = new_direction, new_load


def _advance() -> None:
    global at, charge, since
    with lock:
        now = time.monotonic()
        charge += (20 if at == 1.0 else -2 * load) * (now - since)
        charge = min(100.0, max(0.0, charge))
        at = min(1.0, max(0.0, at + direction * SPEED * (now - since)))
        since = now
