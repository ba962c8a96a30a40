"""The clock, the queue and the constants that the other files share."""

from __future__ import annotations

import importlib
import queue
import sys
import threading
import time
from collections.abc import Callable
from contextvars import Context
from typing import Any

POLL_S = 0.1
# How often a call is examined while it must return or yield.
TICK_S = 0.01
# A short turn on another thread, and the time until stop() overtakes a function.
WAIT_S, UNWIND_S = 0.06, 0.14
# Counted from a cancellation: the time to end, and the time for code that has asked for more.
GRACE_S, FORCE_S = 0.5, 3.0
REPEAT_FORCE_S = 0.25
# A longer wait is not part of an exchange with a device, so other calls may use its bus.
TURN_S = 0.5
# A call that gets no turn runs on another thread.
OVERDUE_S = 2.0
# A shorter failure of a sensor, the contacts or the disk is a glitch.
GLITCH_S = 2.0

MANUAL = "see docs/reference/python.md"

now, plain_sleep = time.monotonic, time.sleep
# What the supervisor does next. Unlike a lock, this queue is safe in a signal handler.
events: queue.SimpleQueue[Callable[[], object]] = queue.SimpleQueue()


class Cancelled(BaseException):
    """Ends dock(), undock() or work(). `except Exception` does not catch it."""


def spawn(name: str, function: Callable[[], object]) -> None:
    """The empty context keeps the thread out of the calling function's scope."""
    Context().run(threading.Thread(target=function, name=name, daemon=True).start)


def load_asyncio() -> Any:
    """Imported on demand, because that is slow on a small board."""
    return importlib.import_module("asyncio")


def running_loop() -> Any:
    return load_asyncio()._get_running_loop() if "asyncio" in sys.modules else None
