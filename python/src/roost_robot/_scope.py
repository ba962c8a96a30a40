"""What a function has started, and how all of it ends. See docs/inside/python.md."""

from __future__ import annotations

import math
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from itertools import takewhile
from types import FrameType
from typing import Any

from ._errors import locate_frames, warn
from ._processes import Processes
from ._shared import FORCE_S, GRACE_S, POLL_S, REPEAT_FORCE_S, Cancelled, now
from ._threads import author_of, awaited_frames, find_running, frames_of, interrupt, transparent

owner: ContextVar[Worker | None] = ContextVar("roost_owner", default=None)
_local = threading.local()


class Block:
    """One entry into uninterrupted()."""

    def __init__(self, manager: object) -> None:
        self.manager, self.worker = manager, current_worker()
        self.thread, self.entered_at = threading.get_ident(), now()


open_blocks: list[Block] = []


def are_sensors_excluded() -> bool:
    return any(now() - each.entered_at < FORCE_S for each in open_blocks.copy())


def current_worker() -> Worker | None:
    """A callback can outlive its scope, and asyncio.to_thread() passes its caller's context on."""
    worker = owner.get()
    if worker is None or worker.scope.has_ended:
        return None
    return getattr(_local, "worker", None) or worker


@contextmanager
def assign(variable: ContextVar[Any], value: object) -> Iterator[None]:
    token = variable.set(value)
    try:
        yield
    finally:
        variable.reset(token)


def is_cancellation(error: object) -> bool:
    return isinstance(error, (Cancelled, getattr(sys.modules.get("asyncio"), "CancelledError", ())))


def is_cleaning_up() -> bool:
    return is_cancellation(sys.exc_info()[1])


class Scope:
    """A move, or the calls of work() until the next stop. Only the supervisor ends it."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.cancelled_at = self.latest_at = math.inf
        self.workers: set[Worker] = set()
        # A process that starts after the cancellation may belong to the cleanup.
        self.processes, self.late_processes = Processes(), Processes()
        # The background threads that have asked cancelled(), and have yet to see it true.
        self.watchers: set[int] = set()
        # stop() cannot get through, perhaps for lack of the function's thread or lock.
        self.is_hurried = False
        self.had_children = self.has_ended = False
        # What has not ended in time.
        self.overrun: str | None = None

    @property
    def is_cancelled(self) -> bool:
        return self.cancelled_at < math.inf

    def add(self, worker: Worker, *, is_child: bool = True) -> None:
        self.had_children |= is_child
        self.workers.add(worker)

    def cancel(self, within_s: float = FORCE_S) -> None:
        self.latest_at = min(self.latest_at, now() + within_s)
        self.cancelled_at = min(self.cancelled_at, now())

    def answer_watcher(self) -> bool:
        """A background thread may be driving for the function, so the end waits until it knows."""
        self.had_children, is_cancelled = True, self.is_cancelled
        (self.watchers.discard if is_cancelled else self.watchers.add)(threading.get_ident())
        return is_cancelled

    def supervise(self, lasting_loop: object) -> None:
        for worker in self.workers.copy():
            worker.supervise(lasting_loop)
        workers, groups = self.workers.copy(), (self.processes, self.late_processes)
        for group in groups:
            group.forget_ended()
        if not self.is_cancelled:
            return
        if not any(each.has_time for each in workers):
            are_late_due = now() >= min(self.late_processes.added_at + GRACE_S, self.latest_at)
            for group in groups if are_late_due else groups[:1]:
                for origin in group.end(kill_by=self.latest_at + REPEAT_FORCE_S):
                    self.warn_of_end(f"a process{origin}")
        is_watched = self.watchers and now() < self.latest_at
        self.has_ended = not (workers or is_watched or any(each.may_be_running for each in groups))
        if stuck := next((each for each in workers if now() >= each.kill_at), None):
            self.overrun = stuck.describe_overrun()
        elif not self.has_ended and now() >= self.latest_at + GRACE_S:
            self.overrun = f"{self.name}() has started a process that cannot be killed"

    def warn_of_end(self, child: str, where: str = "") -> None:
        warn(
            f"{self.name}() has started {child}, which is canceled with it{where}; to keep it "
            "running, start it on import or in roost.background(), and to let it finish, use "
            "roost.uninterrupted()"
        )


class Worker:
    """A function, or a thread or job that it has started, together with its tasks."""

    def __init__(self, scope: Scope, label: str | None = None) -> None:
        # The label of a thread or job includes the line that has started it.
        self.scope, self.label, self.created_at = scope, label, now()
        if starter := current_worker():
            starter.check_start()
        self.inherited = [each for each in open_blocks.copy() if starter and starter.is_in(each)]
        self.is_running, self.thread = False, 0
        self.frame: FrameType | None = None
        # Its tasks with their labels, the oldest first, and those that have been canceled.
        self.tasks: dict[Any, str | None] = {}
        self.canceled_tasks: set[Any] = set()
        self.job: Any = None  # an executor's future
        # It has called cancelled(), and has met the cancellation in a wait.
        self.is_aware = self.has_waited = False
        # When it was last in the wait that may finish, in a block, and in the spared library call.
        self.waiting_at = self.protected_at = self.calling_at = -math.inf
        self.library_call: FrameType | None = None
        # When an interruption was last sent, and when the first one arrived.
        self.interrupted_at, self.forced_at = -math.inf, math.inf
        self.has_raised = self.was_cut = False

    def adopt(self, task: Any, label: str | None) -> None:
        self.tasks[task] = label
        self.scope.add(self, is_child=label is not None)

    def is_in(self, block: Block) -> bool:
        return block.worker is self or block in self.inherited

    @property
    def is_protected(self) -> bool:
        return now() < self.scope.latest_at and any(map(self.is_in, open_blocks.copy()))

    @property
    def has_time(self) -> bool:
        is_checking = self.is_aware and self.is_running and now() < self.scope.latest_at
        return is_checking or self.is_protected

    @property
    def grace_from(self) -> float:
        return max(self.scope.cancelled_at, self.waiting_at, self.protected_at)

    @property
    def due_at(self) -> float:
        """When Cancelled is next raised outside a wait."""
        due_at = min(max(self.grace_from + GRACE_S, self.calling_at + POLL_S), self.scope.latest_at)
        return max(due_at, self.interrupted_at + REPEAT_FORCE_S)

    @property
    def kill_at(self) -> float:
        return min(max(self.forced_at, self.protected_at), self.scope.latest_at) + GRACE_S

    @property
    def roots(self) -> list[object]:
        routines = (each.get_coro() for each in self.tasks.copy())
        return [self.frame, *(getattr(each, "cr_frame", None) for each in routines)]

    # In the worker's thread

    def run(self, function: Callable[[], object]) -> object:
        self.is_running, self.thread, _local.worker = True, threading.get_ident(), self
        self.scope.add(self, is_child=False)
        try:
            with assign(owner, self):
                return self.invoke(function)
        finally:
            self.is_running, self.frame, self.library_call, _local.worker = False, None, None, None

    @transparent
    def invoke(self, function: Callable[[], object]) -> object:
        self.frame, tracer = sys._getframe(), sys.gettrace()
        try:
            return function()
        finally:
            if self.has_raised:
                sys.settrace(tracer)

    def check_wait(self, end_at: float, *, is_first: bool, is_roost_sleep: bool) -> None:
        """Raise Cancelled, unless this wait may continue. A thread commands no motor there."""
        scope = self.scope
        if not scope.is_cancelled:
            return
        self.has_waited = True
        if self.is_protected or (self.has_time and not is_roost_sleep):
            return
        if is_cleaning_up():
            if now() < self.due_at:
                return
        elif is_first and end_at < scope.latest_at and not (is_roost_sleep or scope.is_hurried):
            # It may time a valve, or precede a device's reply.
            self.waiting_at = now()
            return
        self.raise_cancelled(is_expected=is_roost_sleep)

    def check_start(self) -> None:
        """A loop of blocks, threads, jobs or processes ends between two of them."""
        is_late = now() >= max(self.scope.cancelled_at, self.waiting_at) + GRACE_S
        if is_late and not (self.has_time or is_cleaning_up()):
            self.raise_cancelled()

    def raise_cancelled(self, *, is_expected: bool = False) -> None:
        if self.label or not is_expected:
            self.report_cut(self.label, frames_of(threading.get_ident()))
        self.note_exception(is_forced=now() >= self.due_at)
        raise Cancelled

    def note_exception(self, *, is_forced: bool) -> None:
        if is_forced:
            self.forced_at, self.interrupted_at = min(self.forced_at, now()), now()
        # A bare `except:` may have swallowed the earlier one, so this one is repeated behind it.
        if self.has_raised and self.frame in frames_of(threading.get_ident()):
            for frame in takewhile(lambda each: each is not self.frame, frames_of(self.thread)):
                if author_of(frame) in ("program", "package"):
                    frame.f_trace = self.raise_again
            sys.settrace(lambda *_: None)
        self.has_raised = True

    def raise_again(self, _frame: FrameType, event: str, _argument: object) -> None:
        if event == "line" and not (is_cleaning_up() or self.has_time):
            raise Cancelled

    def cancel_task(self, task: Any) -> None:
        """This runs on the task's loop. The task may have entered a block since the decision."""
        if self.has_time or task.done():
            self.canceled_tasks.discard(task)
            return
        label, frames = self.tasks.get(task), awaited_frames(task.get_coro())
        if frames and frames[0].f_code.co_name == "as_task":
            frames = awaited_frames(frames[0].f_locals["routine"])
        if label or "roost" not in map(author_of, frames):
            self.report_cut(label, frames)
        if self.interrupted_at > -math.inf:
            self.forced_at = min(self.forced_at, now())
        task.cancel()

    def report_cut(self, label: str | None, frames: list[FrameType]) -> None:
        self.was_cut, where = True, locate_frames(frames)
        if label:
            self.scope.warn_of_end(label, where)
        else:
            warn(
                f"a cancellation has cut {self.scope.name}(){where}; if statements after that "
                "line must run, put them in `finally`, or use roost.uninterrupted()"
            )

    # In the supervisor's thread

    def supervise(self, lasting_loop: object) -> None:
        is_ending = self.scope.is_cancelled and not self.has_time
        for task in self.tasks.copy():
            # Any other loop that stands still may never run again.
            is_parked = not (task.get_loop() is lasting_loop or task.get_loop().is_running())
            if is_parked and is_ending:
                self.request_cancel(task)
            if task.done() or (is_parked and is_ending):
                del self.tasks[task]
        if not (self.is_running or self.tasks or (self.job and not self.job.done())):
            self.scope.workers.discard(self)
        elif is_ending:
            self.end()
        elif self.scope.is_cancelled:
            self.protected_at = now()

    def end(self) -> None:
        is_due, tasks = now() >= self.due_at, list(self.tasks)
        frames = find_running(self.roots)[1] if is_due else []
        is_early = self.created_at < self.scope.cancelled_at
        if self.job and (is_due or is_early) and self.job.cancel():
            self.report_cut(self.label, [])
        elif (frames or tasks) and is_due and not self.spares_library_call(frames):
            self.interrupted_at = now()
            self.force(frames)
            for task in tasks:
                self.request_cancel(task)
        elif tasks and tasks[0] not in self.canceled_tasks:
            # The oldest task may cancel the others itself, which must not cut their cleanup.
            self.request_cancel(tasks[0])

    def request_cancel(self, task: Any) -> None:
        self.canceled_tasks.add(task)
        with suppress(RuntimeError):  # the loop has been closed
            task.get_loop().call_soon_threadsafe(self.cancel_task, task)

    def spares_library_call(self, frames: list[FrameType]) -> bool:
        """One call may finish, as in a save. A package gets less time, because it may steer."""
        scope, others = self.scope, (each for each in frames if author_of(each) != "roost")
        calls = list(takewhile(lambda each: author_of(each) != "program", others))
        if not calls or scope.is_hurried or _is_selecting(frames):
            return False
        self.library_call = self.library_call or calls[-1]
        has_time = "package" not in map(author_of, calls) or now() < self.grace_from + 2 * GRACE_S
        if is_spared := self.library_call is calls[-1] and has_time and now() < scope.latest_at:
            self.calling_at = now()
        return is_spared

    def force(self, frames: list[FrameType]) -> None:
        scope, note = self.scope, self.note_exception

        class Forced(Cancelled):
            def __init__(self) -> None:
                """This runs in the interrupted thread, once that has returned from C code."""
                note(is_forced=True)

        if frames:
            self.report_cut(self.label, frames)
            is_urgent = scope.is_hurried or now() >= scope.latest_at or _is_selecting(frames)
            interrupt(self.roots, Forced, ends_system_call=is_urgent)

    def describe_overrun(self) -> str:
        name, child = self.scope.name, self.label or next(filter(None, self.tasks.values()), None)
        if child and (self.label or not self.is_running):
            fix = "start it on import or in roost.background(), or let Cancelled pass"
            return f"{name}() has started {child} that did not end; {fix}"
        where = locate_frames(frames_of(self.thread))
        return f"{name}() did not return{where}; add a timeout, and let Cancelled pass"


def _is_selecting(frames: list[FrameType]) -> bool:
    """An event loop of the standard library is waiting, and may call the program back."""
    return any(each.f_globals.get("__name__") == "selectors" for each in frames[:1])
