"""Wraps Python's own waits, for the runner."""

from __future__ import annotations

import math
import sys
import threading
import time
from collections.abc import Callable
from functools import partial
from typing import Any

from ._runner import Runner
from ._shared import TICK_S, now


def make_waits_interruptible(runner: Runner) -> None:
    """No signal reaches a background thread, so the runner's calls wait in short steps instead."""
    plain_sleep, plain_wait = time.sleep, threading.Event.wait

    def wait_in_steps(wait: Callable[[Any], Any], seconds: float | None) -> Any:
        if threading.get_ident() != runner.thread:
            return wait(seconds)
        end_at = math.inf if seconds is None else now() + seconds
        while True:
            runner.examine(sys._getframe(2))
            result = wait(max(0, min(TICK_S, end_at - now())))
            if result or now() >= end_at:
                return result

    def stepped_sleep(seconds: float) -> None:
        wait_in_steps(plain_sleep, seconds)

    def stepped_wait(self: threading.Event, timeout: float | None = None) -> bool:
        return bool(wait_in_steps(partial(plain_wait, self), timeout))

    threading.Event.wait = stepped_wait  # type: ignore[method-assign]
    # This includes `time` itself, and each module that has run `from time import sleep`.
    for module in list(sys.modules.values()):
        if type(module) is type(time) and vars(module).get("sleep") is plain_sleep:
            vars(module)["sleep"] = stepped_sleep
