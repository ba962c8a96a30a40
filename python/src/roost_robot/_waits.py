"""Wraps Python's own waits, so that the runner knows their length and can interrupt them."""

from __future__ import annotations

import math
import sys
import threading
import time
from collections.abc import Callable
from functools import partial
from typing import Any

from ._call import current_call
from ._runner import Runner
from ._shared import TICK_S, now


class _Sleep:
    """Replaces time.sleep. Like that, it does not bind as a method, and is pickled by name."""

    __module__ = "time"

    def __init__(self, wait: Callable[[float], object]) -> None:
        self.wait = wait
        self.__name__ = self.__qualname__ = "sleep"

    def __reduce__(self) -> str:
        return self.__name__

    def __call__(self, seconds: float) -> None:
        wakes_at = now() + seconds  # noqa: F841 (Position reads it from this frame)
        if call := current_call():
            call.note_step()
        self.wait(seconds)


def wrap_waits(runner: Runner, *, is_background: bool) -> None:
    plain_sleep, plain_wait = time.sleep, threading.Event.wait

    def wait_in_steps(wait: Callable[[Any], Any], depth: int, seconds: float | None) -> Any:
        """No signal reaches a background thread, so the runner's calls examine themselves."""
        if threading.get_ident() != runner.thread:
            return wait(seconds)
        end_at = math.inf if seconds is None else now() + seconds
        while True:
            runner.examine(sys._getframe(depth))
            result = wait(max(0, min(TICK_S, end_at - now())))
            if result or now() >= end_at:
                return result

    def stepped_wait(self: threading.Event, timeout: float | None = None) -> bool:
        return bool(wait_in_steps(partial(plain_wait, self), 2, timeout))

    if is_background:
        threading.Event.wait = stepped_wait  # type: ignore[method-assign]
    sleep = _Sleep(partial(wait_in_steps, plain_sleep, 1) if is_background else plain_sleep)
    # This includes `time` itself, and each module that has run `from time import sleep`.
    for module in list(sys.modules.values()):
        if type(module) is type(time):
            names = [name for name, value in vars(module).copy().items() if value is plain_sleep]
            vars(module).update(dict.fromkeys(names, sleep))
