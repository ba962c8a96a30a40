"""Calls the robot's functions on one thread, and cancels them."""

from __future__ import annotations

import inspect
import math
import queue
import signal
import sys
import threading
import traceback
import warnings
from collections.abc import Callable, Coroutine, Generator
from contextlib import suppress
from contextvars import ContextVar
from types import FrameType, coroutine
from typing import TYPE_CHECKING, Any

from ._errors import locate, log
from ._ports import discard_unread_replies, serial_ports
from ._position import Position, Watch, awaited_frames
from ._shared import (
    FORCE_S,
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
    events,
    load_asyncio,
    now,
    spawn,
)

if TYPE_CHECKING:
    import asyncio

_REPEAT_FORCE_S = 0.25
# A slow reading gets this long to finish its exchange.
_FORCE_SENSOR_S = 1.0
# The reply to an interrupted request may arrive this late.
_LATE_REPLY_S = 5.0
_MOTIONS = (*MOVES, "work", "make_way")
calling: ContextVar[Call | None] = ContextVar("roost_call", default=None)
# Programs rarely use this signal, and a process without a handler ignores it.
INTERRUPT = signal.SIGURG


class Cancelled(BaseException):
    """Ends dock(), undock() or work(). `except Exception` does not catch it."""


def _running_loop() -> Any:
    return load_asyncio()._get_running_loop() if "asyncio" in sys.modules else None


def current_call() -> Call | None:
    call = calling.get()
    return None if call is None or call.is_done else call


class Call:
    """One call of a function. If the runner has no turn for it in time, it gets its own thread."""

    def __init__(
        self,
        name: str,
        function: Callable[[], object],
        runner: Runner,
        *,
        patience_s: float = OVERDUE_S,
        uses_port: bool = False,
    ) -> None:
        self.name, self.function, self.runner = name, function, runner
        # How long it waits for its turn. With 0, it never runs on the runner's thread.
        self.patience_s, self.uses_port = patience_s, uses_port
        self.is_motion = name in _MOTIONS
        self.is_sensor = not self.is_motion and name != "stop"
        self.queued_at = now()
        self.started_at = self.ended_at = self.cancelled_at = self.force_at = math.inf
        self.stepped_at, self.sees_stop_at = -math.inf, math.inf
        self.thread = 0
        self.task: asyncio.Future[Any] | None = None
        self.cancellation, self.completion = threading.Event(), threading.Event()
        # The function knows about cancellations, so it gets time to end in its own way.
        self.is_cooperative = False
        self.is_stuck = False
        # It has run beside another call, so the two may have swapped replies.
        self.has_overlapped = False
        self.result: object = None
        self.error: BaseException | None = None
        self.was_interrupted = False
        runner.submit(self)

    @property
    def is_done(self) -> bool:
        return self.completion.is_set()

    @property
    def is_cancelled(self) -> bool:
        return self.cancellation.is_set()

    @property
    def age_s(self) -> float:
        return max(0, min(now(), self.ended_at) - self.started_at)

    @property
    def position(self) -> Position:
        return Position(sys._current_frames().get(self.thread), self.task)

    def run(self) -> None:
        self.thread, self.started_at = threading.get_ident(), now()
        token = calling.set(self)
        try:
            result = None if self.is_cancelled else self.invoke()
            self.result = self.complete(result) if inspect.iscoroutine(result) else result
        except BaseException as error:
            kinds = (Cancelled, getattr(sys.modules.get("asyncio"), "CancelledError", Cancelled))
            self.was_interrupted = self.is_cancelled and isinstance(error, kinds)
            self.error = None if self.was_interrupted else error
        calling.reset(token)
        self.ended_at = now()
        self.completion.set()
        events.put(lambda: None)

    def invoke(self) -> object:
        """This frame marks where the program's code begins."""
        return self.function()

    def complete(self, routine: Coroutine[Any, Any, object]) -> object:
        """Run a coroutine on the lasting event loop."""
        future = load_asyncio().run_coroutine_threadsafe(
            self.as_task(routine), self.runner.event_loop()
        )
        future.add_done_callback(lambda _: self.runner.wake())
        if self.runner.is_running(self):
            self.runner.await_task(self, future.done)
        result, error = future.result()
        if error is not None:
            raise error
        return result

    async def as_task(self, routine: Coroutine[Any, Any, object]) -> tuple[object, object]:
        self.task = load_asyncio().current_task()
        try:
            return await self.step_through(routine), None  # type: ignore[misc]
        except BaseException as error:
            # SystemExit would otherwise end the event loop.
            return None, error

    @coroutine
    def step_through(self, routine: Coroutine[Any, Any, object]) -> Generator[Any, None, object]:
        """Like `await`, but the coroutine does not resume while another call has its turn."""
        error: BaseException | None = None
        while True:
            try:
                awaited = routine.send(None) if error is None else routine.throw(error)
            except StopIteration as end:
                return end.value
            try:
                error = yield awaited
                while self.runner.must_wait(self):
                    yield from load_asyncio().sleep(TICK_S / 5)
            except BaseException as thrown:
                error = thrown

    def sleep(self, seconds: float, caller: FrameType) -> None:
        # A loop that swallows Cancelled would start the motors again.
        if self.is_stuck and self.is_motion:
            threading.Event().wait()
        if self.runner.is_running(self):
            self.runner.pause(self, seconds, Position(caller))
        else:
            self.cancellation.wait(min(seconds, threading.TIMEOUT_MAX))
        # Sensors and stop() may be in the middle of an exchange.
        if self.is_cancelled and (self.is_motion or now() >= self.force_at):
            self.is_cooperative = True
            raise Cancelled

    def note_step(self) -> None:
        """A canceled motion that reaches another sleep may have started the motors again."""
        if self.is_cancelled and self.is_motion and not self.is_cooperative:
            self.stepped_at = now()
            events.put(lambda: None)

    def check_cancellation(self) -> bool:
        self.is_cooperative = True
        return self.is_cancelled

    def cancel(self, force_after_s: float = FORCE_S) -> None:
        self.cancelled_at = min(self.cancelled_at, now())
        self.force_at = min(self.force_at, now() + force_after_s)
        self.cancellation.set()
        self.runner.wake()

    def may_end_at(self, position: Position) -> bool:
        """Whether Cancelled would spare its exchanges, its locks and its cleanup."""
        if self.is_cooperative or position.mentions("cancelled"):
            return False
        if position.mentions("acquire") and position.holds_lock:
            return False
        # A short sleep may time a valve, which only the next statement closes.
        if (position.wakes_at or math.inf) < self.force_at and position.has_next_statement:
            return False
        if self.may_follow_stop(position):
            return False
        # A thread that the function is joining would drive on without it.
        is_busy = position.is_in_exchange or position.is_joining
        return not is_busy and not isinstance(sys.exc_info()[1], Cancelled)

    def may_follow_stop(self, position: Position) -> bool:
        """A function whose loop or wait stop() ends with a flag gets one chance to see that."""
        stop, wakes_at = self.runner.last_stop, position.wakes_at or now()
        if stop is None or wakes_at >= self.force_at or not position.reads_flag_of(stop.function):
            return False
        if stop.is_done and stop.started_at >= self.cancelled_at:
            self.sees_stop_at = min(self.sees_stop_at, max(now(), wakes_at) + WAIT_S)
        return now() < self.sees_stop_at

    def interrupt(self, position: Position) -> None:
        """Cancel the task, or raise Cancelled once the function's thread executes Python code."""
        if not (position.awaited or position.is_running):
            return
        self.force_at = max(self.force_at, now() + _REPEAT_FORCE_S)
        if position.task and position.awaited:
            self.is_cooperative = True
            with suppress(RuntimeError):  # the loop has been closed
                position.task.get_loop().call_soon_threadsafe(position.task.cancel)
        elif self.thread == threading.get_ident():
            self.is_cooperative |= position.task is not None
            raise Cancelled
        else:
            with suppress(ImportError):
                from ctypes import c_ulong, py_object, pythonapi

                # The function may have returned during the import.
                if self.position.is_running and not self.is_done:
                    pythonapi.PyThreadState_SetAsyncExc(c_ulong(self.thread), py_object(Cancelled))

    def hurry(self) -> None:
        if self.is_cancelled and not self.is_cooperative:
            self.cancel(force_after_s=0)

    def mark_stuck(self) -> None:
        self.is_stuck = True
        self.cancel(force_after_s=0)

    def mark_overlap(self) -> None:
        self.has_overlapped = True

    def describe_hang(self) -> str:
        frame = sys._current_frames().get(self.thread)
        awaited = [(each, each.f_lineno) for each in reversed(awaited_frames(self.task))]
        stack = [
            *(traceback.extract_stack(frame) if frame else []),
            *traceback.StackSummary.extract(iter(awaited)),
        ]
        text = f"{self.name}() did not return{locate(stack)}"
        log(text)
        return text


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
        self.program_loop = _running_loop()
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
        if loop is None or loop.is_closed() or loop.is_running() or _running_loop():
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
        if self.next_call() is None or not call.is_motion or _running_loop():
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
