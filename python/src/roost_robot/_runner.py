"""Calls the robot's functions on one thread, and cancels them."""

from __future__ import annotations

import math
import queue
import signal
import threading
import warnings
from collections.abc import Callable, Iterator
from contextlib import suppress
from types import FrameType
from typing import TYPE_CHECKING

from ._call import Call
from ._ports import discard_unread_replies, serial_ports
from ._scope import are_sensors_excluded
from ._shared import (
    OVERDUE_S,
    POLL_S,
    TICK_S,
    TURN_S,
    WAIT_S,
    events,
    load_asyncio,
    now,
    running_loop,
    spawn,
)
from ._threads import INTERRUPT, author_of, find_running, frames_above

if TYPE_CHECKING:
    import asyncio

# A longer reading would disturb the steering, and a much longer one counts as a hang.
SLOW_SENSOR_S, SENSOR_TIMEOUT_S = 0.25, 5.0
# A reading waits this long for its turn if another thread is likely to make it fail.
LAST_RESORT_S = 30.0
# A slow reading gets this long to finish its exchange.
_FORCE_SENSOR_S = 1.0
# The reply to an interrupted request may arrive this late.
_LATE_REPLY_S = 5.0


def _is_late(call: Call, current: Call) -> bool:
    return min(call.waited_s, current.age_s) >= call.patience_s


class Runner:
    """Runs the calls on one thread. While a motion waits, the sensors and stop() get a turn."""

    def __init__(self) -> None:
        self.thread = 0
        self.waiting: list[Call] = []
        # A call, and perhaps another one that runs while the first one waits.
        self.stack: tuple[Call, ...] = ()
        # The calls that have their own threads.
        self.overtaking: list[Call] = []
        # The readings that have been claimed, on any thread.
        self.readings: set[Call] = set()
        self.wakeups: queue.SimpleQueue[None] = queue.SimpleQueue()
        self.loop: asyncio.AbstractEventLoop | None = None
        self.program_loop = running_loop()
        self.is_running_loop = False
        self.quiet_until = self.discard_until = self.offered_at = -math.inf
        self.is_closed = False

    def submit(self, call: Call) -> None:
        self.waiting.append(call)
        self.wake()

    def claim(self, call: Call) -> bool:
        """Both threads may want the call, and only one can remove it."""
        try:
            self.waiting.remove(call)
        except ValueError:
            return False
        # A reading and a block both register before they check, so one of them sees the other.
        if call.is_sensor:
            self.readings.add(call)
        if is_excluded := self.is_excluded(call):
            self.readings.discard(call)
            self.waiting.append(call)
        return not is_excluded

    def is_excluded(self, call: Call) -> bool:
        return call.is_sensor and are_sensors_excluded() and call.waited_s < LAST_RESORT_S

    def offer_turn(self, call: Call | None) -> Iterator[None]:
        """Blocks that follow each other would starve the sensors. Yields in order to pause."""
        for _ in self.waiting.copy():
            if call and self.is_running(call) and self.is_starving():
                self.lend(call, is_invited=True)
        if now() - self.offered_at >= SLOW_SENSOR_S and self.is_starving():
            self.offered_at = now()
            while now() - self.offered_at < TICK_S and self.is_starving():
                self.wake()
                events.put(lambda: None)
                yield

    def is_starving(self) -> bool:
        return any(each.is_sensor and each.waited_s >= POLL_S for each in self.waiting.copy())

    def is_reading_elsewhere(self, *, blocks_loop: bool) -> bool:
        """Whether a reading is running that can end while the caller waits for it."""
        readings = (each for each in self.readings.copy() if not (each.task and blocks_loop))
        return any(not each.is_done and each.age_s < OVERDUE_S for each in readings)

    def wake(self) -> None:
        self.wakeups.put(None)
        if self.loop and self.is_running_loop:
            self.loop.call_soon_threadsafe(self.leave_loop)

    def close(self) -> None:
        self.is_closed = True
        self.wake()

    def detach(self) -> None:
        self.thread, self.waiting, self.readings = 0, [], set()

    def is_running(self, call: Call) -> bool:
        return threading.get_ident() == self.thread and self.stack[-1:] == (call,)

    def must_wait(self, call: Call) -> bool:
        stack = self.stack
        return call in stack[:-1] and stack[-1].age_s < TURN_S

    def event_loop(self) -> asyncio.AbstractEventLoop:
        """The loop that the program has used during its import, or else a new one."""
        if self.loop is None or self.loop.is_closed():
            loop, self.program_loop = self.program_loop, None
            with suppress(RuntimeError), warnings.catch_warnings():
                warnings.simplefilter("ignore", DeprecationWarning)
                loop = loop or load_asyncio().get_event_loop()
            self.loop = loop if loop and not loop.is_closed() else load_asyncio().new_event_loop()
            self.wake()
        return self.loop

    # In the runner's thread

    def serve(self) -> None:
        self.thread = threading.get_ident()
        while not self.is_closed:
            if not any(map(self.run, self.ready_calls()[:1])):
                self.idle(TICK_S if self.waiting else TURN_S)

    def idle(self, seconds: float) -> None:
        """Run the event loop, if there is one, until the time is over or wake() is called."""
        loop = self.loop
        if loop is None or loop.is_closed() or loop.is_running() or running_loop():
            with suppress(queue.Empty):
                self.wakeups.get(timeout=seconds)
        else:
            self.is_running_loop = True
            timer = loop.call_later(seconds if self.wakeups.empty() else 0, self.leave_loop)
            try:
                loop.run_forever()
            finally:
                self.is_running_loop = False
                timer.cancel()
        while not self.wakeups.empty():
            self.wakeups.get()

    def leave_loop(self) -> None:
        if self.loop and self.is_running_loop:
            self.loop.stop()

    def ready_calls(self) -> list[Call]:
        """The calls that may start on this thread, the most urgent first."""
        # work() waits in line, because its repeated calls would leave the sensors no turn.
        calls = sorted(self.waiting, key=lambda each: each.is_sensor or each.name == "work")
        return [each for each in calls if self.is_ready(each) and self.is_bus_free(each)]

    def is_ready(self, call: Call) -> bool:
        if call.is_sensor and (self.is_excluded(call) or any(c.is_cancelled for c in self.stack)):
            return False
        return call.patience_s > 0 and (call.name == "stop" or now() >= self.quiet_until)

    def is_bus_free(self, call: Call) -> bool:
        turn_s = TURN_S if call.is_sensor else WAIT_S
        return all(other.is_done or other.age_s >= turn_s for other in self.overtaking)

    def run(self, call: Call) -> bool:
        outer = self.stack
        if not self.claim(call):
            return False
        self.stack = (*outer, call)
        try:
            if not outer and now() < self.discard_until:
                discard_unread_replies()
            call.run()
        finally:
            self.stack = outer
        if (call.worker.was_cut if call.worker else call.was_interrupted) and serial_ports():
            # The reply to an interrupted request would reach the next function.
            self.quiet_until, self.discard_until = now() + TURN_S, now() + _LATE_REPLY_S
        if call.is_motion and (call.name != "work" or call.error):
            # stop() may be about to follow, and must not wait for a sensor.
            self.quiet_until = max(self.quiet_until, now() + 2 * TICK_S)
        return True

    def lend(self, motion: Call, *, is_invited: bool) -> bool:
        """Give one waiting call its turn inside a motion, and return whether there was one."""
        if motion.worker is None or running_loop():
            return False
        if self.is_loop_needed():
            self.idle(TICK_S / 5)
        calls = self.ready_calls() if is_invited else self.bound_calls(motion)
        is_hurried = motion.worker.scope.is_hurried
        stops = [each for each in self.waiting.copy() if is_hurried and each.name == "stop"]
        return any(map(self.run, [*stops, *(each for each in calls if each.is_sensor)][:1]))

    def bound_calls(self, motion: Call) -> list[Call]:
        """They can wait no longer for an invitation, and cannot use another thread."""
        return [each for each in self.ready_calls() if each.is_bound and _is_late(each, motion)]

    def is_loop_needed(self) -> bool:
        return any(each.routine and not each.is_done for each in self.overtaking)

    def await_task(self, call: Call, is_done: Callable[[], bool]) -> None:
        while not is_done():
            self.idle(TICK_S if self.waiting else POLL_S)
            self.lend(call, is_invited=call.is_in_async_sleep)

    def on_signal(self, frame: FrameType | None) -> None:
        for call in self.stack[-1:]:
            if self.is_running(call) and frames_above(frame, [call.frame]):
                self.lend(call, is_invited=False)

    # In the supervisor's thread

    def supervise(self) -> bool:
        """Get the waiting calls started, and the canceled ones ended. Return whether any remain."""
        self.overtaking = [call for call in self.overtaking if not call.is_done]
        self.readings -= {call for call in self.readings.copy() if call.is_done}
        stack = self.stack
        for call in list(self.waiting):
            if self.is_overdue(call, stack) and self.claim(call):
                self.overtake(call, stack)
        for call in (*self.overtaking, *stack[-1:]):
            call.interrupt_if_due()
        if stack and stack[-1].is_sensor:
            self.limit_reading(stack[-1], stack[:-1])
        elif stack and stack[-1].is_motion and self.thread == threading.main_thread().ident:
            self.request_turn(stack[-1])
        return bool(self.waiting) or any(each.is_cancelled for each in stack)

    def request_turn(self, motion: Call) -> None:
        """A motion may never wait, so a call that needs its thread runs in on_signal()."""
        if self.bound_calls(motion) or self.is_loop_needed():
            for frame in find_running([motion.frame])[1][:1]:
                # Python resumes its own system calls after a signal, but a library in C may fail.
                thread = self.thread if author_of(frame) == "python" else threading.get_ident()
                signal.pthread_kill(thread, INTERRUPT)

    def limit_reading(self, call: Call, paused: tuple[Call, ...]) -> None:
        is_delaying = paused or any(not each.is_sensor for each in list(self.waiting))
        if is_delaying and call.age_s >= SLOW_SENSOR_S and not call.is_cancelled:
            call.cancel(_FORCE_SENSOR_S)
        for motion in paused:
            if call.age_s >= OVERDUE_S and not motion.is_cancelled:
                # Nothing steers the robot. It stops, and the motion starts again later.
                motion.cancel()

    def is_overdue(self, call: Call, stack: tuple[Call, ...]) -> bool:
        if call.is_sensor and (self.is_excluded(call) or not self.is_bus_free(call)):
            return False
        if call.patience_s == 0:
            return not stack or stack[-1].is_motion or stack[-1].age_s >= TURN_S
        if not stack:
            return False
        current = stack[-1]
        if current.is_sensor and current.age_s >= SENSOR_TIMEOUT_S + TURN_S:
            return True  # the runner's thread is lost
        if call.is_sensor:
            return call.waited_s >= LAST_RESORT_S if call.is_bound else _is_late(call, current)
        return call.waited_s >= call.patience_s

    def overtake(self, call: Call, stack: tuple[Call, ...]) -> None:
        if call.name == "stop":
            for each in (call, *stack[-1:]):
                each.has_overlapped = True
        self.overtaking = [*self.overtaking, call]
        with suppress(RuntimeError):  # since 3.12, no thread can start in an exit handler
            spawn(call.name, call.run)
