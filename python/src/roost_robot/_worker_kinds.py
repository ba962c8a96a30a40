"""Each kind of worker: how long it runs, and how it is ended."""

from __future__ import annotations

import inspect
import math
import os
import queue
import signal
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from ._activity import Activity
from ._processes import find_family
from ._shared import POLL_S, REPEAT_FORCE_S, TURN_S, now
from ._threads import find_inbox, find_thread_of, raise_cancelled

_PROCESSES = (
    "subprocess.Popen",
    "multiprocessing.process.BaseProcess",
    "asyncio.subprocess.Process",
)


def is_instance(value: object, *names: str) -> bool:
    """This imports nothing, and runs none of the program's code."""
    parts = (name.rpartition(".") for name in names)
    kinds = (getattr(sys.modules.get(module), kind, ()) for module, _, kind in parts)
    return issubclass(type(value), tuple(kinds))


class Worker:
    """Work that can be interrupted only if its thread is known."""

    def __init__(
        self,
        is_alive: Callable[[], bool],
        find_thread: Callable[[], int | None] = lambda: None,
        *,
        is_lasting: bool = False,
    ) -> None:
        self.is_alive, self.find_thread = is_alive, find_thread
        # Later calls may need its thread, so it sees cancelled(), but gets no exception.
        self.is_lasting = is_lasting
        self.interrupted_at = -math.inf

    @property
    def may_interrupt(self) -> bool:
        return now() - self.interrupted_at >= REPEAT_FORCE_S

    def supervise(self, *, is_overdue: bool, is_abandoned: bool) -> None:
        is_due = is_overdue and self.may_interrupt
        if is_due and not self.is_lasting and (thread := self.find_thread()):
            self.interrupted_at = now()
            raise_cancelled(thread, self.is_alive)


class JobWorker(Worker):
    def __init__(self, future: Any) -> None:
        super().__init__(future.running, lambda: find_thread_of(future))
        self.future = future

    def supervise(self, *, is_overdue: bool, is_abandoned: bool) -> None:
        # A queued job must not start later. This also ends run_coroutine_threadsafe().
        if is_abandoned and not self.future.done():
            self.future.cancel()
        super().supervise(is_overdue=is_overdue, is_abandoned=is_abandoned)


class TaskWorker(Worker):
    """Unlike gather(), asyncio.wait() does not pass a cancellation on to its tasks."""

    def __init__(self, task: Any) -> None:
        super().__init__(lambda: not task.done())
        self.task = task

    def supervise(self, *, is_overdue: bool, is_abandoned: bool) -> None:
        is_first = self.interrupted_at == -math.inf
        if (is_abandoned and is_first) or (is_overdue and self.may_interrupt):
            self.interrupted_at = now()
            with suppress(RuntimeError):  # the loop has been closed
                self.task.get_loop().call_soon_threadsafe(self.task.cancel)


class ProcessWorker(Worker):
    """Ends like after Ctrl-C, or else is killed. Its descendants never outlive it."""

    def __init__(self, pid: int) -> None:
        super().__init__(lambda: bool(self.family))
        self.pid, self.family, self.found_at = pid, find_family({pid}), -math.inf

    def supervise(self, *, is_overdue: bool, is_abandoned: bool) -> None:
        if self.family and now() - self.found_at >= POLL_S / 2:
            self.family, self.found_at = find_family(self.family), now()
        if self.interrupted_at == -math.inf:
            if is_overdue or self.pid not in self.family:
                self.interrupted_at = now()
                self.send(signal.SIGINT)
        elif self.may_interrupt:
            self.send(signal.SIGKILL)

    def send(self, number: int) -> None:
        for pid in self.family:
            with suppress(OSError):
                os.kill(pid, number)


def is_running(thread: threading.Thread) -> bool:
    """Before Python 3.13, is_alive() is false after an interrupted join()."""
    return thread in threading.enumerate()


def worker_for(handle: Any, activity: Activity) -> Worker | None:
    if isinstance(handle, threading.Thread) and handle is not threading.main_thread():
        return Worker(lambda: is_running(handle), lambda: handle.ident)
    if is_instance(handle, "concurrent.futures.Future"):
        # Code that completes its own future may not expect a cancellation.
        start = activity.starts.get(handle)
        return None if start and start.is_direct else JobWorker(handle)
    if is_instance(handle, "asyncio.Task"):
        return TaskWorker(handle) if activity.has_created(handle) else None
    if is_instance(handle, "asyncio.Future"):
        return worker_for(_job_of(handle), activity)
    if is_instance(handle, *_PROCESSES):
        # Once a process has a return code, another one may have its ID.
        process = getattr(handle, "_popen", handle)
        return ProcessWorker(process.pid) if process and process.returncode is None else None
    if is_instance(handle, "multiprocessing.pool.ApplyResult"):
        return Worker(lambda: not handle.ready())
    if isinstance(handle, queue.Queue):
        return Worker(lambda: handle.unfinished_tasks > 0)
    return None


def _job_of(future: Any) -> object:
    """The executor's job behind a future of run_in_executor(), which only its callback knows."""
    for callback, _ in future._callbacks or ():
        if getattr(callback, "__name__", "") == "_call_check_cancel":
            return inspect.getclosurevars(callback).nonlocals.get("source")
    return None


def _has_sent(channel: Any) -> bool:
    if isinstance(channel, queue.Queue):
        return bool(channel.queue)
    return bool(channel.is_set() if isinstance(channel, threading.Event) else channel.done())


def sender_worker(
    thread: threading.Thread, channel: Any, inbox: object, *, is_lasting: bool
) -> Worker:
    """Its work ends when it answers, or waits on its inbox again. A quick one is left alone."""

    def is_working() -> bool:
        # gpiozero's thread for a held button waits for the same release as the function.
        is_idle = inbox is not None and find_inbox(thread) in (inbox, channel)
        return is_running(thread) and not (is_idle or _has_sent(channel))

    cancel_at = now() + TURN_S
    return Worker(
        is_working, lambda: thread.ident if now() >= cancel_at else None, is_lasting=is_lasting
    )
