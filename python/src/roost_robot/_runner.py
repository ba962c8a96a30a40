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

from ._activity import are_sensors_excluded
from ._call import Call, current_call
from ._ports import await_input, discard_unread_replies, has_input, serial_ports
from ._position import Position, Watch
from ._shared import (
    FORCE_S,
    GUESS_S,
    LAST_RESORT_S,
    LOOP_S,
    MOVES,
    OVERDUE_S,
    POLL_S,
    SENSOR_TIMEOUT_S,
    SLOW_SENSOR_S,
    TICK_S,
    TURN_S,
    UNWIND_S,
    WAIT_S,
    events,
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
# How long status() waits for one assumed exchange.
_URGENT_PATIENCE_S = 0.4
# So many calls of stop() wait for a canceled motion before they overtake it.
_PATIENT_STOPS = 2
# Programs rarely use this signal, and a process without a handler ignores it.
INTERRUPT = signal.SIGURG


def _is_pause(call: Call, position: Position, waited_s: float) -> bool:
    """Whether a wait is too long to be part of an exchange with a device."""
    if waited_s >= TURN_S:
        return True
    is_timed = position.is_sleeping or (call.is_cancelled and position.ends_at < call.force_at)
    length_s = waited_s + (max(0, position.ends_at - now()) if is_timed else 0)
    if call.is_cancelled:
        return (position.is_in_async_sleep or length_s >= WAIT_S) and not position.holds_lock
    return position.is_in_async_sleep or length_s >= TURN_S


def _room_at(position: Position) -> float:
    """The rest of a wait, which is infinite unless it is timed."""
    ends_at = position.async_sleep[1] if position.is_in_async_sleep else position.ends_at
    return max(0, ends_at - now())


def _uses_no_bus(call: Call) -> bool:
    position = call.pausing_at or call.position
    if not (call.is_motion and position.frames):
        return False
    return not (position.is_directly_in_exchange or position.sockets)


def _outlasts_names(reading: Call, motion: Call, position: Position) -> bool:
    """Names must not hide a cliff for long, unless a reply has arrived or a read is under way."""
    is_resting = motion.pausing_at or position.is_sleeping or position.is_in_async_sleep
    if not (reading.needs.is_urgent and (is_resting or position.is_between_rounds)):
        return False
    reading.held_since = {each: reading.held_since.get(each, now()) for each in position.exchanges}
    is_due = now() - max(reading.held_since.values()) >= _URGENT_PATIENCE_S
    return is_due and not has_input(serial_ports() + position.sockets)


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
        self.last_motion: Call | None = None
        # The readings that have been claimed, on any thread.
        self.readings: set[Call] = set()
        self.wakeups: queue.SimpleQueue[None] = queue.SimpleQueue()
        self.loop: asyncio.AbstractEventLoop | None = None
        self.program_loop = running_loop()
        self.is_running_loop = False
        self.watch = Watch(self.on_loop)
        self.sensors_from = self.discard_until = self.offered_at = -math.inf
        self.is_closed = False

    def submit(self, call: Call) -> None:
        if call.name == "stop":
            self.last_stop = call
        if call.is_motion:
            self.last_motion = call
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

    def canceled_motion_of_thread(self) -> Call | None:
        """The canceled motion that the calling thread runs, or that waits for this thread."""
        motion = self.last_motion
        if motion is None or not motion.is_cancelled:
            return None
        is_own = motion is current_call() or threading.get_ident() in motion.workers.threads
        return motion if is_own else None

    def interrupting_motion_of_thread(self) -> Call | None:
        """The same, unless the calling thread must outlive that motion."""
        motion = self.canceled_motion_of_thread()
        is_worker = motion is not None and threading.get_ident() in motion.workers.interruptible
        return motion if is_worker or motion is current_call() else None

    def offer_turn(self, caller: FrameType | None) -> Iterator[None]:
        """Blocks that follow each other would starve the sensors. Yields in order to pause."""
        call = current_call()
        if caller and call and self.is_running(call) and self.is_starving():
            self.share(call, Position(caller), room_s=0)
        if now() - self.offered_at >= SLOW_SENSOR_S and self.is_starving():
            self.offered_at = now()
            while now() - self.offered_at < TICK_S and self.is_starving():
                self.wake()
                events.put(lambda: None)
                yield

    def resume_tracing(self, caller: FrameType) -> None:
        """A loop of blocks or joins must end between two of them, where no signal finds it."""
        call = current_call()
        if call and self.is_running(call) and call.is_cancelled:
            self.follow(Position(caller))
            self.watch.backdate(call.cancelled_at)

    def is_starving(self) -> bool:
        return any(each.is_sensor and each.waited_s >= POLL_S for each in self.waiting.copy())

    def is_reading_elsewhere(self, caller: FrameType | None) -> bool:
        """Whether a reading is running that can end while the caller waits for it."""
        blocks_loop = caller is not None and running_loop() is not None
        is_reading = any(
            not (each.is_done or each.is_beside_lock or (each.task and blocks_loop))
            and each.age_s < min(each.needs.duration_s + TURN_S, FORCE_S)
            for each in self.readings.copy()
        )
        return is_reading and not Position(caller).holds_lock

    def wake(self) -> None:
        self.wakeups.put(None)
        if self.loop and self.is_running_loop:
            self.loop.call_soon_threadsafe(self.leave_loop)

    def close(self) -> None:
        self.is_closed = True
        self.wake()

    def detach(self) -> None:
        self.thread, self.last_motion, self.waiting, self.readings = 0, None, [], set()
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
            if not any(map(self.run, self.ready_calls(room_s=0)[:1])):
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

    def ready_calls(self, room_s: float) -> list[Call]:
        """The calls that may start in a pause of this length, the most urgent first."""
        # work() waits in line, because its repeated calls would leave the sensors no turn.
        calls = sorted(self.waiting, key=lambda each: each.is_sensor or each.name == "work")
        return [
            call
            for call in calls
            if call.patience_s > 0 and not self.is_held(call, room_s) and self.is_bus_free(call)
        ]

    def is_held(self, call: Call, room_s: float) -> bool:
        if not call.is_sensor:
            return False
        if now() < self.sensors_from or any(each.is_cancelled for each in self.stack):
            return True
        fits = call.needs.duration_s <= room_s + TICK_S or call.waited_s >= call.needs.picky_s
        return not fits or call.is_beside_lock or self.is_excluded(call)

    def is_bus_free(self, call: Call) -> bool:
        def turn_of(other: Call) -> float:
            turn_s = TURN_S if call.is_sensor else WAIT_S
            # A reading that takes longer than usual beside a lock is waiting for that lock.
            return min(turn_s, other.needs.duration_s + WAIT_S) if other.is_beside_lock else turn_s

        return all(other.is_done or other.age_s >= turn_of(other) for other in self.overtaking)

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
        if not outer:
            self.watch.end()
        if call.name in MOVES or (call.is_motion and call.error):
            # stop() may be about to follow, and must not wait for a sensor.
            self.sensors_from = max(self.sensors_from, now() + LOOP_S)
        return True

    def may_share(self, call: Call, position: Position) -> bool:
        """Whether another function can run here, unless the call is in an exchange."""
        if not call.is_motion or running_loop():
            return False
        if call.is_cancelled and call.is_protected:
            return call.admits_stop
        is_unwinding = call.is_cancelled and now() - call.cancelled_at < POLL_S
        # stop() should come after the function's last motor command.
        stop = self.last_stop
        return not is_unwinding or bool(stop and position.reads_flag_of(stop.function))

    def lend(self, call: Call, position: Position, room_s: float) -> bool:
        """Give one waiting call its turn, and return whether there was one."""
        ready = self.ready_calls(room_s)
        if not (ready and self.may_share(call, position)):
            return False
        if position.is_in_exchange and not (call.is_cancelled and call.is_protected):
            ready = [each for each in ready if _outlasts_names(each, call, position)]
            if not ready:
                return False
        if not position.holds_lock:
            return self.run(ready[0])
        movable = [each for each in ready if each.needs.is_movable and each.waited_s >= WAIT_S]
        for reading in movable[:1]:
            # On this thread, a sensor that needs the lock would deadlock, or enter an RLock.
            reading.move_beside_lock()
            end_at = now() + reading.needs.duration_s + TICK_S
            while not reading.is_done and now() < end_at:
                self.idle(TICK_S / 10)
        return bool(movable)

    def share(self, call: Call, position: Position, room_s: float) -> None:
        began_at = now()
        while (used_s := now() - began_at) < WAIT_S:
            if not self.lend(call, position, max(0, room_s - used_s)):
                return

    def pause(self, call: Call, seconds: float, position: Position) -> None:
        """Wait in roost_robot.sleep()."""
        end_at = now() + seconds
        while not call.must_wake:
            if not self.lend(call, position, max(0, end_at - now())):
                self.follow(position)
                self.idle(max(0, min(end_at - now(), TICK_S if self.waiting else POLL_S)))
            if now() >= end_at:
                break
        if call.must_wake and call.is_motion and position.is_in_exchange:
            self.expect_late_reply()

    def await_task(self, call: Call, is_done: Callable[[], bool]) -> None:
        while not is_done():
            self.idle(TICK_S if self.waiting or call.is_cancelled else POLL_S)
            self.examine(None)

    def follow(self, position: Position) -> float:
        """Return how long the call has been waiting on one line, while its turn is needed."""
        call = self.stack[-1]
        if call.is_untraced:
            self.watch.end()
            return 0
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
        if call.must_end:
            self.expect_late_reply()
            call.interrupt(position)
        elif _is_pause(call, position, waited_s):
            self.use_pause(call, position, _room_at(position))

    def on_loop(self, frame: FrameType, age_s: float) -> None:
        """A loop in a function that has only just been called may be part of an exchange."""
        if not self.stack or threading.get_ident() != self.thread:
            return
        call = self.stack[-1]
        if call.is_untraced or not (self.waiting or call.is_cancelled or len(self.stack) > 1):
            self.watch.end()
        elif age_s >= (LOOP_S if call.is_cancelled else POLL_S):
            position = Position(frame, call.task, is_between_rounds=True)
            if position.is_running:
                self.use_pause(call, position, room_s=0)

    def use_pause(self, call: Call, position: Position, room_s: float) -> None:
        self.share(call, position, room_s)
        if not (call.is_cancelled and call.is_motion):
            return
        if not call.may_end_at(position) or self.await_reply(call, position):
            if position.is_between_rounds and position.is_in_exchange:
                call.note_step()
            return
        if position.is_in_exchange:
            self.expect_late_reply()
        if position.is_sleeping:
            # Its names may not have revealed an exchange.
            discard_unread_replies()
        call.interrupt(position)

    def await_reply(self, call: Call, position: Position) -> bool:
        """A loop that is held here cannot start the motors, whether it polls or steers."""
        if not (position.is_between_rounds and position.is_in_exchange) or running_loop():
            return False

        def is_over() -> bool:
            stop = self.last_stop
            return call.must_end or bool(stop and not stop.is_done and stop.age_s >= GUESS_S)

        call.note_step()
        channels = serial_ports() + position.sockets
        return call.grace.await_reply(lambda: await_input(channels, is_over))

    def expect_late_reply(self) -> None:
        if serial_ports():
            self.sensors_from, self.discard_until = now() + TURN_S, now() + _LATE_REPLY_S

    # In the supervisor's thread

    def supervise(self) -> bool:
        """Get the waiting calls started, and the canceled ones ended. Return whether any remain."""
        self.overtaking = [call for call in self.overtaking if not call.is_done]
        self.readings -= {call for call in self.readings.copy() if call.is_done}
        stack, motion = self.stack, self.last_motion
        is_ending = motion is not None and motion.is_cancelled and not motion.has_ended
        if motion and is_ending:
            motion.supervise_workers()
        for call in list(self.waiting):
            if self.is_overdue(call, stack) and self.claim(call):
                self.overtake(call, stack)
        is_main = self.thread == threading.main_thread().ident
        for call in (*self.overtaking, *(() if is_main else stack[-1:])):
            if call.must_end:
                call.interrupt(call.position)
        if not stack:
            return is_ending or bool(self.waiting)
        call = stack[-1]
        if call.is_sensor:
            self.limit_reading(call, stack[:-1])
        if is_main and (call.is_cancelled or (call.is_motion and self.waiting)):
            self.signal(call)
        return is_ending or call.is_cancelled or bool(self.waiting)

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
        fits_nowhere = call.needs.picky_s == math.inf and call.waited_s >= WAIT_S
        if call.patience_s == 0 or call.is_beside_lock or fits_nowhere:
            return not stack or stack[-1].is_motion or stack[-1].age_s >= TURN_S
        if not stack:
            return False
        current = stack[-1]
        if current.is_sensor and current.age_s >= SENSOR_TIMEOUT_S + TURN_S:
            return True  # the runner's thread is lost
        if call.name == "stop":
            # A motion that keeps seeming to be in an exchange may be driving instead.
            is_distrusted = current.overlaps >= _PATIENT_STOPS and not current.is_protected
            return call.waited_s >= call.patience_s or (current.is_motion and is_distrusted)
        waited_s = min(call.waited_s, current.age_s)
        if waited_s < call.patience_s:
            may_move = call.needs.is_urgent and call.needs.is_movable
            is_due = may_move and not call.needs.may_share_bus and waited_s >= UNWIND_S
            return is_due and _uses_no_bus(current)
        is_port_busy = call.needs.uses_port and current.position.is_in_exchange
        return waited_s >= LAST_RESORT_S or not is_port_busy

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
            or call.must_end
            or (is_ending and not (position.is_in_exchange or call.is_protected))
        ):
            signal.pthread_kill(self.thread, INTERRUPT)
        else:
            signal.raise_signal(INTERRUPT)
