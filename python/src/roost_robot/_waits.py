"""Wraps Python's own waits, so that the runner knows their length and can interrupt them."""

from __future__ import annotations

import math
import sys
import threading
import time
from collections.abc import Callable
from functools import partial
from types import FrameType
from typing import Any

from ._activity import is_in_block
from ._builtins import replace_builtin
from ._call import current_activity
from ._position import has_next_statement, is_program, outward, program_frames, transparent
from ._runner import Runner
from ._shared import POLL_S, TICK_S, Cancelled, now, plain_sleep


def wrap_waits(runner: Runner, *, is_background: bool) -> None:
    program_sleep, plain_wait, plain_join = time.sleep, threading.Event.wait, threading.Thread.join

    @transparent
    def timed(wait: Callable[[Any], Any], seconds: float | None, *, is_step: bool) -> Any:
        """The standard library's own waits, as in the start of a thread, are no steps."""
        # Position reads this variable.
        ends_at = math.inf if seconds is None else now() + seconds
        activity = current_activity()
        if is_step:
            activity.begin_wait()
            if motion := runner.canceled_motion_of_thread():
                motion.note_step()
        try:
            if not (is_background and threading.get_ident() == runner.thread):
                return wait(seconds)
            # No signal reaches a background thread, so the runner's calls examine themselves.
            while True:
                runner.examine(sys._getframe())
                result = wait(max(0, min(TICK_S, ends_at - now())))
                if result or now() >= ends_at:
                    return result
        finally:
            if is_step:
                activity.end_wait()

    @transparent
    def sleep_in_steps(seconds: float) -> None:
        """An exception from another thread arrives only between two steps."""
        end_at = now() + seconds
        while seconds > POLL_S and threading.get_ident() != runner.thread:
            motion = runner.interrupting_motion_of_thread()
            if motion and end_at >= motion.force_at and not is_in_block():
                raise Cancelled
            program_sleep(POLL_S)
            seconds = max(0, end_at - now())
        program_sleep(seconds)

    @transparent
    def sleep(seconds: float) -> None:
        timed(sleep_in_steps, seconds, is_step=is_program(sys._getframe(1).f_back))

    @transparent
    def wait(self: threading.Event, timeout: float | None = None) -> bool:
        is_step = is_program(sys._getframe().f_back)
        return bool(timed(partial(plain_wait, self), timeout, is_step=is_step))

    @transparent
    def join(self: threading.Thread, timeout: float | None = None) -> None:
        plain_join(self, timeout)
        runner.resume_tracing(sys._getframe())

    if is_background:
        threading.Thread.join = join  # type: ignore[method-assign]
    threading.Event.wait = wait  # type: ignore[method-assign]
    replace_builtin(program_sleep, sleep)


def sleep_in_thread(runner: Runner, seconds: float, caller: FrameType) -> None:
    """roost_robot.sleep() in one of the program's threads."""
    end_at, was_cancelled = now() + seconds, runner.interrupting_motion_of_thread() is not None
    activity = current_activity()
    activity.begin_wait()
    if motion := runner.canceled_motion_of_thread():
        motion.note_step()
    try:
        while True:
            if (motion := runner.interrupting_motion_of_thread()) and not is_in_block():
                # The sleep that the cancellation meets may time a valve.
                may_finish = not was_cancelled and end_at < motion.force_at
                if not (may_finish and has_next_statement(program_frames(outward(caller)))):
                    raise Cancelled
            if now() >= end_at:
                return
            plain_sleep(max(0, min(end_at - now(), POLL_S / 2)))
    finally:
        activity.end_wait()
