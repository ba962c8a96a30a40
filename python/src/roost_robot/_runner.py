"""Calls the robot's functions on one thread, and cancels them."""

from __future__ import annotations

import math
import queue
import signal
import threading
import warnings
from collections.abc import Callable
from contextlib import suppress
from types import FrameType
from typing import TYPE_CHECKING

from ._call import Call
from ._ports import discard_unread_replies, serial_ports
from ._position import Position, Watch
from ._shared import (
    LAST_RESORT_S,
    LOOP_S,
    MOVES,
    OVERDUE_S,
    POLL_S,
    SENSOR_TIMEOUT_S,
    SLOW_SENSOR_S,
    TICK_S,
    TURN_S,
    WAIT_S,
    load_asyncio,
    now,
    running_loop,
    spawn,
)

if TYPE_CHECKING:
    import asyncio

# A slow reading gets this long to finish its exchange.
_FORCE_SENSOR_S = 1.0
# The reply to an interrupted request may arrive this late.
_LATE_REPLY_S = 5.0
# Programs rarely use this signal, and a process without a handler ignores it.
INTERRUPT = signal.SIGURG


class Runner:
    """Runs the calls on one thread. While a motion waits, the sensors and stop() get a turn."""

    def __init__(self) -> None:
        self.thread = 0
        self.waiting: list[Call] = []
        # A call, and perhaps another one that runs while the first one waits.
        self.stack: tuple[Call, ...] = ()
        # The calls that have their own threads.
        self.overtaking: list[Call] = []
        self.last_stop: Call | None = None
        self.wakeups: queue.SimpleQueue[None] = queue.SimpleQueue()
        self.loop: asyncio.AbstractEventLoop | None = None
        self.program_loop = running_loop()
        self.is_running_loop = False
        self.watch = Watch(self.on_loop)
        self.sensors_from = self.discard_until = -math.inf
        self.is_closed = False

    def submit(self, call: Call) -> None:
        if call.name == "stop":
            self.last_stop = call
        self.waiting.append(call)
        self.wake()

    def claim(self, call: Call) -> bool:
        """Both threads may want the call, and only one can remove it."""
        with suppress(ValueError):
            self.waiting.remove(call)
            return True
        return False

    def wake(self) -> None:
        self.wakeups.put(None)
        if self.loop and self.is_running_loop:
            self.loop.call_soon_threadsafe(self.leave_loop)

    def close(self) -> None:
        self.is_closed = True
        self.wake()

    def detach(self) -> None:
        self.thread = 0
        self.watch.end()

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
            if not self.run_next():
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

    def next_call(self) -> Call | None:
        # work() waits in line, because its repeated calls would leave the sensors no turn.
        for call in sorted(self.waiting, key=lambda each: each.is_sensor or each.name == "work"):
            is_held = call.is_sensor and (
                now() < self.sensors_from or any(each.is_cancelled for each in self.stack)
            )
            if call.patience_s > 0 and not is_held and self.is_bus_free(call):
                return call
        return None

    def is_bus_free(self, call: Call) -> bool:
        turn_s = TURN_S if call.is_sensor else WAIT_S
        return all(other.is_done or other.age_s >= turn_s for other in self.overtaking)

    def run_next(self) -> bool:
        call, outer = self.next_call(), self.stack
        if call is None or not self.claim(call):
            return False
        self.stack = (*outer, call)
        try:
            if not outer and now() < self.discard_until:
                discard_unread_replies()
            call.run()
        finally:
            self.stack = outer
        if not outer:
            self.watch.end()
        if call.name in MOVES or (call.is_motion and call.error):
            # stop() may be about to follow, and must not wait for a sensor.
            self.sensors_from = max(self.sensors_from, now() + LOOP_S)
        return True

    def may_share(self, call: Call, position: Position) -> bool:
        """Whether another function can run here, without a deadlock or swapped replies."""
        if self.next_call() is None or not call.is_motion or running_loop():
            return False
        is_unwinding = call.is_cancelled and now() - call.cancelled_at < POLL_S
        if is_unwinding and not (
            self.last_stop and position.reads_flag_of(self.last_stop.function)
        ):
            return False  # stop() should come after the function's last motor command
        return not (position.is_in_exchange or position.holds_lock)

    def share(self, call: Call, position: Position) -> None:
        end_at = now() + WAIT_S
        while now() < end_at and self.may_share(call, position):
            self.run_next()

    def pause(self, call: Call, seconds: float, position: Position) -> None:
        """Wait in roost_robot.sleep()."""
        end_at = now() + seconds
        while not (call.is_cancelled and call.is_motion) and now() < call.force_at:
            if self.may_share(call, position):
                self.run_next()
            else:
                self.follow(position)
                self.idle(max(0, min(end_at - now(), TICK_S if self.waiting else POLL_S)))
            if now() >= end_at:
                break
        if call.is_cancelled and call.is_motion and position.is_in_exchange:
            self.expect_late_reply()

    def await_task(self, call: Call, is_done: Callable[[], bool]) -> None:
        while not is_done():
            self.idle(TICK_S if self.waiting or call.is_cancelled else POLL_S)
            self.examine(None)

    def follow(self, position: Position) -> float:
        """Return how long the call has been waiting on one line, while its turn is needed."""
        call = self.stack[-1]
        is_needed = call.is_motion and (call.is_cancelled or self.waiting)
        return self.watch.follow(position.frames) if is_needed and position.frames else 0

    def examine(self, frame: FrameType | None) -> None:
        """Use the current call's wait, if it is in one. This also runs in a signal handler."""
        if not self.stack or threading.get_ident() != self.thread:
            return
        call = self.stack[-1]
        position = Position(frame, call.task)
        if call.is_done or not (position.is_running if frame else position.awaited):
            return
        waited_s = self.follow(position)
        if now() >= call.force_at:
            self.expect_late_reply()
            call.interrupt(position)
            return
        length_s = waited_s + max(0, (position.wakes_at or 0) - now())
        is_long_enough = position.is_in_async_sleep or (call.is_cancelled and length_s >= WAIT_S)
        if waited_s >= TURN_S or (is_long_enough and not position.holds_lock):
            self.use_pause(call, position)

    def on_loop(self, frame: FrameType, age_s: float) -> None:
        """A loop in a function that has only just been called may be part of an exchange."""
        if not self.stack or threading.get_ident() != self.thread:
            return
        call = self.stack[-1]
        if not (self.waiting or call.is_cancelled or len(self.stack) > 1):
            self.watch.end()
        elif age_s >= (LOOP_S if call.is_cancelled else POLL_S):
            position = Position(frame, call.task)
            if position.is_running:
                self.use_pause(call, position)

    def use_pause(self, call: Call, position: Position) -> None:
        self.share(call, position)
        if call.is_cancelled and call.is_motion and call.may_end_at(position):
            if position.wakes_at is not None:
                # Its names may not have revealed an exchange.
                discard_unread_replies()
            call.interrupt(position)

    def expect_late_reply(self) -> None:
        if serial_ports():
            self.sensors_from, self.discard_until = now() + TURN_S, now() + _LATE_REPLY_S

    # In the supervisor's thread

    def supervise(self) -> bool:
        """Get the waiting calls started, and the canceled ones ended. Return whether any remain."""
        self.overtaking = [call for call in self.overtaking if not call.is_done]
        stack = self.stack
        for call in list(self.waiting):
            if self.is_overdue(call, stack) and self.claim(call):
                self.overtake(call, stack)
        is_main = self.thread == threading.main_thread().ident
        for call in (*self.overtaking, *(() if is_main else stack[-1:])):
            if now() >= call.force_at:
                call.interrupt(call.position)
        if not stack:
            return bool(self.waiting)
        call = stack[-1]
        if call.is_sensor:
            self.limit_reading(call, stack[:-1])
        if is_main and (call.is_cancelled or (call.is_motion and self.waiting)):
            self.signal(call)
        return call.is_cancelled or bool(self.waiting)

    def limit_reading(self, call: Call, paused: tuple[Call, ...]) -> None:
        is_delaying = paused or any(not each.is_sensor for each in list(self.waiting))
        if is_delaying and call.age_s >= SLOW_SENSOR_S and not call.is_cancelled:
            call.cancel(_FORCE_SENSOR_S)
        for motion in paused:
            if call.age_s >= OVERDUE_S and not motion.is_cancelled:
                # Nothing steers the robot. It stops, and the motion starts again later.
                motion.cancel()

    def is_overdue(self, call: Call, stack: tuple[Call, ...]) -> bool:
        if call.is_sensor and not self.is_bus_free(call):
            return False
        if call.patience_s == 0:
            return not stack or stack[-1].is_motion or stack[-1].age_s >= TURN_S
        if not stack:
            return False
        current = stack[-1]
        if current.is_sensor and current.age_s >= SENSOR_TIMEOUT_S + TURN_S:
            return True  # the runner's thread is lost
        if call.name == "stop":
            return now() - call.queued_at >= call.patience_s
        waited_s = min(now() - call.queued_at, current.age_s)
        if waited_s < call.patience_s:
            return False
        return waited_s >= LAST_RESORT_S or not (call.uses_port and current.position.is_in_exchange)

    def overtake(self, call: Call, stack: tuple[Call, ...]) -> None:
        if call.name == "stop":
            for each in (call, *stack[-1:]):
                each.mark_overlap()
        self.overtaking = [*self.overtaking, call]
        with suppress(RuntimeError):  # since 3.12, no thread can start in an exit handler
            spawn(call.name, call.run)

    def signal(self, call: Call) -> None:
        """Have the main thread run examine(). Only a signal to that thread ends its system call."""
        position = call.position
        if not position.is_running:
            return
        is_ending = (
            now() - call.cancelled_at >= TURN_S and call.is_motion and not call.is_cooperative
        )
        if (
            position.survives_signal
            or now() >= call.force_at
            or (is_ending and not position.is_in_exchange)
        ):
            signal.pthread_kill(self.thread, INTERRUPT)
        else:
            signal.raise_signal(INTERRUPT)
