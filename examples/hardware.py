"""Your robot's motors and sensors. This sample simulates them, faster than real time.

Replace each function with your own. In `roost test`, hardware_floor.py replaces this file.
"""

import os
import threading
import time
from pathlib import Path

SIMULATED = True  # Set this to False when the functions control real hardware.


def drive_to(pad: str) -> None:
    """Start driving onto the pad."""
    _switch(1, ACTIVE)


def drive_home() -> None:
    """Start driving to this robot's resting place."""
    _switch(-1, ACTIVE)


def start_job() -> None:
    _switch(0, ACTIVE)


def stop() -> None:
    """Switch the motors off."""
    _switch(0, RESTING)


def is_on_contacts() -> bool:
    """Read a switch, or the dock's voltage."""
    if not SIMULATED:
        # The simulated contacts would contradict the real robot, which then could not charge.
        raise NotImplementedError("is_on_contacts() is still the sample; read your contacts in it")
    _advance()
    return at == 1.0


def is_clear_of_docks() -> bool:
    """Return whether the next robot has room to dock."""
    return is_home()


def is_home() -> bool:
    _advance()
    return at == 0.0


def battery() -> float:
    """Return the level in percent. roost_robot.percent_of_volts() converts a voltage."""
    _advance()
    return round(charge)


# The rest simulates a robot. Delete it once nothing above uses it.

SPEED = 2.0  # trips to the pad per second
ACTIVE, RESTING = 1.0, 0.02  # shares of the full power consumption
at, charge, since = 0.0, 50.0, time.monotonic()  # at: 0 is away, 1 is the pad
direction, load = 0, ACTIVE
lock = threading.RLock()  # an overdue call is overtaken on another thread
# Like a real robot, this one is still on the pad after its program restarts.
on_pad = Path(os.environ["ROOST_DATA"], "on-pad") if "ROOST_DATA" in os.environ else None
if on_pad and on_pad.exists():
    at = 1.0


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
        if on_pad and on_pad.exists() != (at == 1.0):
            (on_pad.touch if at == 1.0 else on_pad.unlink)()
