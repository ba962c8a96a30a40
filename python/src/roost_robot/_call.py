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
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from ._activity import Activity, are_sensors_excluded, is_in_block, open_blocks, thread_activity
from ._errors import locate, log, warn
from ._grace import Grace
from ._position import Position, awaited_frames, subtask_frames
from ._shared import (
    FORCE_S,
    MOVES,
    OVERDUE_S,
    REPEAT_FORCE_S,
    TICK_S,
    Cancelled,
    events,
    load_asyncio,
    now,
    plain_sleep,
)
from ._threads import find_idle_threads, frames_of, raise_cancelled
from ._workers import Workers

if TYPE_CHECKING:
    import asyncio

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


def current_activity() -> Activity:
    call = current_call()
    return call.activity if call else thread_activity()


class Needs(NamedTuple):
    """What a reading needs from the runner."""

    duration_s: float = 0
    # How long it waits for a pause that it fits into, before it uses any pause.
    picky_s: float = 0
    uses_port: bool = False
    # It is not known to fail on another thread.
    is_movable: bool = False
    # It can report a fault that must stop the motion.
    is_urgent: bool = False
    may_share_bus: bool = False


class Call:
    """One call of a function. If the runner has no turn for it in time, it gets its own thread."""

    def __init__(
        self,
        name: str,
        function: Callable[[], object],
        runner: Scheduler,
        *,
        patience_s: float = OVERDUE_S,
        needs: Needs | None = None,
    ) -> None:
        self.name, self.function, self.runner = name, function, runner
        # How long it waits for its turn. With 0, it never runs on the runner's thread.
        self.patience_s, self.needs = patience_s, needs or Needs()
        self.is_motion = name in _MOTIONS
        self.is_sensor = not self.is_motion and name != "stop"
        self.queued_at = now()
        self.started_at = self.ended_at = self.cancelled_at = self.force_at = math.inf
        self.stepped_at = self.protected_at = self.interrupted_at = -math.inf
        self.activity, self.workers = Activity(), Workers()
        self.grace = Grace(self.activity, self.workers)
        self.workers_ended_at = -math.inf
        self.thread = 0
        # Where the function has called roost_robot.sleep(), while it is in there.
        self.pausing_at: Position | None = None
        self.task: asyncio.Future[Any] | None = None
        self.cancellation, self.completion = threading.Event(), threading.Event()
        # The function knows about cancellations, so it gets time to end in its own way.
        self.is_cooperative = False
        self.is_stuck = self.has_slept = False
        # How often it has run beside another call, with which it may have swapped replies.
        self.overlaps = 0
        # stop() has failed on another thread, so it may run inside an uninterrupted block.
        self.admits_stop = False
        # This reading runs on another thread, because it may need a lock that the motion holds.
        self.is_beside_lock = False
        # Since when this reading has waited for each assumed exchange.
        self.held_since: dict[object, float] = {}
        self.result: object = None
        self.error: BaseException | None = None
        self.was_interrupted = False
        runner.submit(self)

    @property
    def is_done(self) -> bool:
        return self.completion.is_set()

    @property
    def has_ended(self) -> bool:
        """Whether the function has returned, and nothing that it was waiting for still runs."""
        return self.is_done and not (self.workers.found and self.workers_ended_at < self.ended_at)

    def has_ended_before(self, moment: float) -> bool:
        return self.has_ended and max(self.ended_at, self.workers_ended_at) < moment

    @property
    def has_overlapped(self) -> bool:
        return self.overlaps > 0

    @property
    def is_protected(self) -> bool:
        """Each uninterrupted block that has begun in time gets the whole time to end."""
        return any(
            block.entered_at < self.cancelled_at + FORCE_S
            and now() < max(block.entered_at, self.cancelled_at) + FORCE_S
            for block in open_blocks.copy()
            if block.activity is self.activity or block.thread in self.workers.threads
        )

    @property
    def is_untraced(self) -> bool:
        """Tracing would only slow down what must finish in time."""
        if not is_in_block():
            return self.grace.is_untraced
        if self.is_cancelled:
            return self.is_protected and not self.admits_stop
        return are_sensors_excluded()

    @property
    def must_end(self) -> bool:
        """Whether Cancelled is due wherever the function is."""
        is_due = now() >= max(self.force_at, self.interrupted_at + REPEAT_FORCE_S)
        return is_due and not self.is_protected

    @property
    def must_wake(self) -> bool:
        """Whether roost_robot.sleep() must raise. Sensors and stop() may be in an exchange."""
        is_due = self.is_cancelled and (self.is_motion or now() >= self.force_at)
        return is_due and not (is_in_block() and self.is_protected)

    @property
    def overdue_s(self) -> float:
        """The time since the cancellation, without the extension for an uninterrupted block."""
        return now() - max(self.cancelled_at, self.protected_at - FORCE_S)

    @property
    def is_cancelled(self) -> bool:
        return self.cancellation.is_set()

    @property
    def age_s(self) -> float:
        return max(0, min(now(), self.ended_at) - self.started_at)

    @property
    def waited_s(self) -> float:
        return now() - self.queued_at

    @property
    def position(self) -> Position:
        return Position(sys._current_frames().get(self.thread), self.task)

    def run(self) -> None:
        self.thread, self.started_at = threading.get_ident(), now()
        if self.is_motion:
            self.activity.idle_threads = find_idle_threads()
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
        if self.is_motion:
            self.activity.earlier_tasks = load_asyncio().all_tasks()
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
            self.activity.begin_wait()
            if self.is_protected:
                self.note_step()
            try:
                error = yield awaited
                while self.runner.must_wait(self):
                    yield from load_asyncio().sleep(TICK_S / 5)
            except BaseException as thrown:
                error = thrown
            self.activity.end_wait()

    def sleep(self, seconds: float, caller: FrameType) -> None:
        # A loop that swallows Cancelled would start the motors again.
        if self.is_stuck and self.is_motion:
            threading.Event().wait()
        position, end_at = Position(caller), now() + seconds
        self.has_slept = True
        self.activity.begin_wait()
        if not self.must_wake:
            self.note_step()
        if self.runner.is_running(self):
            self.pausing_at = position
            self.runner.pause(self, seconds, position)
            self.pausing_at = None
        else:
            self.cancellation.wait(min(seconds, threading.TIMEOUT_MAX))
            while not self.must_wake and (left_s := end_at - now()) > 0:
                plain_sleep(min(left_s, TICK_S))
        if must_wake := self.must_wake:
            self.is_cooperative = True
            self.find_workers(position, is_ending=True)
        self.activity.end_wait()
        if must_wake:
            raise Cancelled

    def note_step(self) -> None:
        """A canceled motion that reaches another sleep may have started the motors again."""
        is_unaware = not self.is_cooperative or threading.get_ident() in self.workers.threads
        if self.is_cancelled and self.is_motion and is_unaware:
            self.stepped_at = now()
            events.put(lambda: None)

    def check_cancellation(self) -> bool:
        self.is_cooperative = True
        return self.is_cancelled

    def cancel(self, force_after_s: float = FORCE_S) -> None:
        if not (self.is_cancelled or self.is_done):
            self.find_workers(self.position, is_ending=True)
        self.cancelled_at = min(self.cancelled_at, now())
        self.force_at = min(self.force_at, now() + force_after_s)
        self.cancellation.set()
        self.runner.wake()

    def find_workers(self, position: Position, *, is_ending: bool = False) -> None:
        """A single poll looks like a wait for a moment, so polls count only where one is cut."""
        if self.is_motion and not self.is_protected:
            # In the background, Event.wait() runs in steps, so only its wrapper has the timeout.
            frames = [*position.wrappers.values(), *position.live]
            frames = [*subtask_frames(position.task), *position.awaited, *frames]
            self.workers.search(frames, self.activity, counts_polls=is_ending)

    def supervise_workers(self) -> None:
        is_done, is_protected = self.is_done, self.is_protected
        if is_protected:
            self.protected_at = now()
        if not is_done:
            self.find_workers(self.position)
        is_overdue = now() >= self.force_at and not is_protected
        self.workers.supervise(is_overdue=is_overdue, is_abandoned=is_done)
        if is_done and not self.workers.are_running:
            self.workers_ended_at = now()

    def may_end_at(self, position: Position) -> bool:
        if self.is_cooperative or self.is_protected or self.may_follow_stop(position):
            return False
        return not self.grace.spares(position, self.cancelled_at, self.force_at)

    def may_follow_stop(self, position: Position) -> bool:
        stop = self.runner.last_stop
        wakes_at = position.ends_at if position.is_sleeping else now()
        if stop is None or wakes_at >= self.force_at or not position.reads_flag_of(stop.function):
            return False
        has_stopped = stop.is_done and stop.started_at >= self.cancelled_at
        return self.grace.awaits_flag(wakes_at, has_stopped=has_stopped)

    def interrupt(self, position: Position) -> None:
        """Cancel the task, or raise Cancelled once the function's thread executes Python code."""
        if not (position.awaited or position.is_running):
            return
        self.interrupted_at = now()
        self.find_workers(position, is_ending=True)
        # A loop that steers with roost_robot.sleep() may just be computing its next step.
        is_expected = position.is_in_own_sleep or (self.has_slept and not position.is_blocked)
        if self.is_motion and not is_expected:
            warn(
                f"a cancellation has cut {self.name}(){_locate(position.frames)}; if statements "
                "after that line must run, put them in `finally`, or use roost.uninterrupted()"
            )
        if position.task and position.awaited:
            self.is_cooperative = True
            with suppress(RuntimeError):  # the loop has been closed
                position.task.get_loop().call_soon_threadsafe(self.cancel_task, position.task)
        elif self.thread == threading.get_ident():
            self.is_cooperative |= position.task is not None
            raise Cancelled
        else:
            raise_cancelled(self.thread, lambda: self.position.is_running and not self.is_done)

    def cancel_task(self, task: asyncio.Future[Any]) -> None:
        # The task may have entered an uninterrupted block since the decision.
        self.is_cooperative = not self.is_protected
        if self.is_cooperative:
            task.cancel()

    def hurry(self) -> None:
        """stop() seems to need this motion's thread, port or lock."""
        if self.is_protected:
            self.admits_stop, self.stepped_at = True, now()
        elif self.is_cancelled and not self.is_cooperative:
            self.cancel(force_after_s=0)

    def mark_stuck(self) -> None:
        self.is_stuck = True
        self.cancel(force_after_s=0)

    def move_beside_lock(self) -> None:
        self.is_beside_lock = True
        events.put(lambda: None)

    def mark_overlap(self) -> None:
        self.overlaps += 1

    def describe_hang(self) -> str:
        if self.is_done:
            where = _locate(frames_of(min(self.workers.threads, default=None)))
            text = f"a thread or process of {self.name}() did not end{where}"
        else:
            where = _locate(awaited_frames(self.task) + frames_of(self.thread))
            text = f"{self.name}() did not return{where}"
        log(text)
        return text


def _locate(frames: list[FrameType]) -> str:
    return locate(
        traceback.FrameSummary(each.f_code.co_filename, each.f_lineno, "", lookup_line=False)
        for each in reversed(frames)
    )
