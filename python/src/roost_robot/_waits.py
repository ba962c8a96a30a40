"""The waits, in which a cancellation arrives and the sensors get a turn."""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial, wraps
from typing import Any

from ._builtins import replace_builtin
from ._call import current_call
from ._runner import Runner
from ._scope import current_worker
from ._shared import TICK_S, TURN_S, Cancelled, now, plain_sleep
from ._threads import transparent


def pause(runner: Runner, seconds: float, wait: Callable[[float], object] | None = None) -> bool:
    """roost_robot.sleep(), or one of Python's waits in steps. Return whether `wait` ended it."""
    call, worker, began_at = current_call(), current_worker(), now()
    end_at, is_first = began_at + seconds, not (worker and worker.has_waited)
    own = call if call and runner.is_running(call) else None
    has_waited = False
    while True:
        if worker:
            worker.check_wait(end_at, is_first=is_first, is_roost_sleep=wait is None)
        elif call and now() >= call.force_at:
            raise Cancelled
        left_s = max(0, end_at - now())
        if has_waited and left_s == 0:
            return False
        # A short wait may be part of an exchange with a device.
        is_long = (now() - began_at if seconds == math.inf else seconds) >= TURN_S
        if own and runner.lend(own, is_invited=wait is None or is_long):
            left_s = 0
        has_waited = True
        if (wait or (runner.idle if own else plain_sleep))(min(left_s, 2 * TICK_S)):
            return True


def is_supervised() -> bool:
    return bool(current_call() or current_worker())


def wrap_waits(runner: Runner) -> None:
    program_sleep, plain_wait = time.sleep, threading.Condition.wait

    @transparent
    def sleep(seconds: float) -> None:
        if is_supervised() and seconds >= 0:
            pause(runner, seconds, program_sleep)
        else:
            program_sleep(seconds)

    @wraps(plain_wait)
    @transparent
    def wait(self: Any, timeout: float | None = None) -> bool:
        """Events, queues, semaphores and futures all wait here."""
        if not (is_supervised() and self._is_owned()):
            return plain_wait(self, timeout)
        return _await_notification(runner, self, math.inf if timeout is None else timeout)

    threading.Condition.wait = wait  # type: ignore[method-assign]
    replace_builtin(program_sleep, sleep)


def _await_notification(runner: Runner, condition: Any, seconds: float) -> bool:
    """A series of short Condition.wait() calls could miss a notification between two of them."""
    bell = threading.Lock()
    bell.acquire()
    condition._waiters.append(bell)
    lock_state = condition._release_save()
    try:
        return pause(runner, seconds, partial(bell.acquire, True))
    finally:
        condition._acquire_restore(lock_state)
        with suppress(ValueError):  # notify() has removed it
            condition._waiters.remove(bell)
