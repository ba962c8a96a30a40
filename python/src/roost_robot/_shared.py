"""The clock, the queue and the constants that the other files share."""

from __future__ import annotations

import importlib
import os
import queue
import sys
import threading
import time
from collections.abc import Callable
from typing import Any

POLL_S = 0.1
# How often a call is examined while it must return or yield.
TICK_S = 0.01
# Counted from a cancellation: it ends a loop, it ends a wait, and stop() overtakes the function.
LOOP_S, WAIT_S, UNWIND_S = 0.02, 0.06, 0.14
# Later, it ends the function anywhere, it is a fault, and the program exits.
FORCE_S, STUCK_S, RESTART_S = 3.0, 3.5, 20.0
REPEAT_FORCE_S = 0.25
# How long a name may spare a loop. With UNWIND_S, the motors are off within half a second.
GUESS_S = 0.3
# A longer wait is not part of an exchange with a device, so other calls may use its bus.
TURN_S = 0.5
# A call that gets no turn runs on another thread: usually, and if that is likely to fail.
OVERDUE_S, LAST_RESORT_S = 2.0, 30.0
# A reading that takes longer would disturb the steering.
SLOW_SENSOR_S = 0.25
SENSOR_TIMEOUT_S = 5.0
# A shorter failure of a sensor, the contacts or the disk is a glitch.
GLITCH_S = 2.0
FIRST_RETRY_S, MAX_RETRY_S = 5.0, 60.0

MOVES = ("dock", "undock", "drive_to", "back_off")
MANUAL = "see docs/reference/python.md"
OWN_FOLDER = os.path.dirname(__file__) + os.sep
STANDARD_LIBRARY = os.path.dirname(threading.__file__)

now, plain_sleep = time.monotonic, time.sleep
# What the supervisor does next. Unlike a lock, this queue is safe in a signal handler.
events: queue.SimpleQueue[Callable[[], object]] = queue.SimpleQueue()


class Cancelled(BaseException):
    """Ends dock(), undock() or work(). `except Exception` does not catch it."""


def spawn(name: str, function: Callable[[], object]) -> None:
    threading.Thread(target=function, name=name, daemon=True).start()


def load_asyncio() -> Any:
    """Imported on demand, because that is slow on a small board."""
    return importlib.import_module("asyncio")


def running_loop() -> Any:
    return load_asyncio()._get_running_loop() if "asyncio" in sys.modules else None
