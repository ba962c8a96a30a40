"""One call of a robot's function, and its cancellation."""

from __future__ import annotations

import inspect
import math
import sys
import threading
import traceback
from collections.abc import Callable, Coroutine, Generator
from contextlib import suppress
from contextvars import ContextVar
from types import FrameType, coroutine
from typing import TYPE_CHECKING, Any, Protocol

from ._errors import locate, log
from ._position import Position, awaited_frames
from ._shared import (
    FORCE_S,
    MOVES,
    OVERDUE_S,
    TICK_S,
    WAIT_S,
    Cancelled,
    events,
    load_asyncio,
    now,
)

if TYPE_CHECKING:
    import asyncio

_REPEAT_FORCE_S = 0.25
_MOTIONS = (*MOVES, "work", "make_way")
calling: ContextVar[Call | None] = ContextVar("roost_call", default=None)


class Scheduler(Protocol):
    """What a call needs from the runner."""

    thread: int
    last_stop: Call | None

    def submit(self, call: Call) -> None: ...
    def wake(self) -> None: ...
    def is_running(self, call: Call) -> bool: ...
    def must_wait(self, call: Call) -> bool: ...
    def event_loop(self) -> asyncio.AbstractEventLoop: ...
    def pause(self, call: Call, seconds: float, position: Position) -> None: ...
    def await_task(self, call: Call, is_done: Callable[[], bool]) -> None: ...


def current_call() -> Call | None:
    call = calling.get()
    return None if call is None or call.is_done else call


class Call:
    """One call of a function. If the runner has no turn for it in time, it gets its own thread."""

    def __init__(
        self,
        name: str,
        function: Callable[[], object],
        runner: Scheduler,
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
