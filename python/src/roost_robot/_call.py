"""One call of a robot's function, and its cancellation."""

from __future__ import annotations

import inspect
import math
import sys
import threading
from collections.abc import Callable, Coroutine, Generator
from contextlib import suppress
from contextvars import Context, ContextVar
from types import FrameType, coroutine
from typing import TYPE_CHECKING, Any

from ._errors import locate_frames, log
from ._scope import Worker, assign, is_cancellation, owner
from ._shared import OVERDUE_S, REPEAT_FORCE_S, TICK_S, Cancelled, events, load_asyncio, now
from ._threads import awaited_frames, frames_of, interrupt, transparent

if TYPE_CHECKING:
    import asyncio

    from ._runner import Runner

calling: ContextVar[Call | None] = ContextVar("roost_call", default=None)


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
        patience_s: float = OVERDUE_S,
        *,
        is_bound: bool = False,
        worker: Worker | None = None,
    ) -> None:
        self.name, self.function, self.runner = name, function, runner
        # How long it waits for its turn. With 0, it never runs on the runner's thread.
        self.patience_s = patience_s
        # It is known to fail on any other thread.
        self.is_bound = is_bound
        self.worker, self.is_motion = worker, worker is not None
        self.is_sensor = not self.is_motion and name != "stop"
        self.queued_at = now()
        self.started_at = self.ended_at = self.cancelled_at = self.force_at = math.inf
        self.interrupted_at = -math.inf
        self.thread = 0
        self.frame: FrameType | None = None
        self.task: asyncio.Future[Any] | None = None
        self.routine: object = None
        self.is_done = self.is_stuck = False
        # It has run beside another call, with which it may have swapped replies.
        self.has_overlapped = False
        self.result: object = None
        self.error: BaseException | None = None
        self.was_interrupted = False
        runner.submit(self)

    @property
    def is_cancelled(self) -> bool:
        return self.cancelled_at < math.inf

    @property
    def is_in_async_sleep(self) -> bool:
        frames = awaited_frames(self.routine)
        return bool(frames) and frames[0].f_code is load_asyncio().sleep.__code__

    @property
    def age_s(self) -> float:
        return max(0, min(now(), self.ended_at) - self.started_at)

    @property
    def waited_s(self) -> float:
        return now() - self.queued_at

    def run(self) -> None:
        self.thread, self.started_at = threading.get_ident(), now()
        try:
            with assign(calling, self), assign(owner, None):
                self.result = self.worker.run(self.invoke) if self.worker else self.invoke()
        except BaseException as error:
            self.was_interrupted = self.is_cancelled and is_cancellation(error)
            self.error = None if self.was_interrupted else error
        self.frame, self.ended_at = None, now()
        self.is_done = True
        events.put(lambda: None)

    @transparent
    def invoke(self) -> object:
        self.frame = sys._getframe()
        result = None if self.is_cancelled else self.function()
        return self.complete(result) if inspect.iscoroutine(result) else result

    def complete(self, routine: Coroutine[Any, Any, object]) -> object:
        """Run a coroutine on the lasting event loop."""
        self.routine, submit = routine, load_asyncio().run_coroutine_threadsafe
        future = Context().run(submit, self.as_task(routine), self.runner.event_loop())
        future.add_done_callback(lambda _: self.runner.wake())
        if self.runner.is_running(self):
            self.runner.await_task(self, future.done)
        result, error = future.result()
        if error is not None:
            raise error
        return result

    @transparent
    async def as_task(self, routine: Coroutine[Any, Any, object]) -> tuple[object, object]:
        self.task = load_asyncio().current_task()
        calling.set(self)
        owner.set(self.worker)
        if self.worker:
            self.worker.adopt(self.task, None)
        try:
            return await self.step_through(routine), None  # type: ignore[misc]
        except BaseException as error:
            # SystemExit would otherwise end the event loop.
            return None, error

    @transparent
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

    def cancel(self, force_after_s: float = 0) -> None:
        """A motion ends with its scope. Any other call is interrupted after this time."""
        self.cancelled_at = min(self.cancelled_at, now())
        self.force_at = min(self.force_at, now() + force_after_s)
        if self.worker:
            self.worker.scope.cancel()
        self.runner.wake()

    def interrupt_if_due(self) -> None:
        if self.worker or now() < max(self.force_at, self.interrupted_at + REPEAT_FORCE_S):
            return
        self.interrupted_at = now()
        roots = [self.frame, getattr(self.routine, "cr_frame", None)]
        interrupt(roots, Cancelled, ends_system_call=True)
        if self.task and awaited_frames(self.routine):
            with suppress(RuntimeError):  # the loop has been closed
                self.task.get_loop().call_soon_threadsafe(self.task.cancel)

    def mark_stuck(self) -> None:
        self.is_stuck = True
        self.cancel()

    def describe_hang(self) -> str:
        where = locate_frames(awaited_frames(self.routine) + frames_of(self.thread))
        text = f"{self.name}() did not return{where}"
        log(text)
        return text
