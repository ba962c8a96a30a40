"""Finds the threads, jobs, tasks and processes that a canceled motion waits for. Each may drive."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import suppress
from types import FrameType
from typing import Any

from ._activity import Activity, thread_activities
from ._position import (
    awaited_frames,
    is_program,
    is_standard,
    program_frames,
    reachable,
    subtask_frames,
)
from ._shared import now
from ._threads import frames_of
from ._worker_kinds import TaskWorker, Worker, is_instance, is_running, sender_worker, worker_for

# The standard library's functions that wait for `self`, or for the futures in `fs`.
_WAITS = ("join", "wait", "communicate", "result", "exception", "as_completed", "result_iterator")
_CHANNELS = ("threading.Event", "queue.Queue", "concurrent.futures.Future")


def _find_awaited(frames: list[FrameType]) -> Iterator[object]:
    for frame in frames:
        if frame.f_code.co_name in _WAITS and is_standard(frame):
            yield frame.f_locals.get("self")
            if type(futures := frame.f_locals.get("fs")) in (list, set, tuple):
                yield from tuple(futures or ())


def _find_siblings(handle: object, frames: list[FrameType], activity: Activity) -> Iterator[object]:
    """Code waits for parallel workers one after another, such as for one thread per wheel."""
    alike = [
        other
        for other, _ in activity.started()
        if other is not handle
        and type(other) is type(handle)
        and getattr(other, "daemon", None) == getattr(handle, "daemon", None)
    ]
    for frame in program_frames(frames) if alike else ():
        lists: list[Any] = [each for each in reachable(frame) if type(each) in (list, tuple)]
        # A longer list is data, and would take too long to search.
        groups = [each for each in lists if len(each) <= len(activity.starts)]
        for group in (list(frame.f_locals.values()), *groups):
            if id(handle) in (members := set(map(id, group))):
                yield from (other for other in alike if id(other) in members)


def _find_polled(frames: list[FrameType], activity: Activity) -> Iterator[object]:
    """What the code has started, and either keeps polling or reads through its own pipe."""
    own = program_frames(frames)
    lines = [(frame.f_code, frame.f_lineno) for frame in own]
    held = [value for frame in own for value in list(frame.f_locals.values())]
    for handle, start in activity.started():
        is_piped = is_instance(handle, "subprocess.Popen") and handle.stdout is not None
        is_read = is_piped and (start.line in lines or any(_leads_to(v, handle) for v in held))
        if is_read or start.is_polled_at(min(now(), activity.waiting_since)):
            yield handle


def _leads_to(value: Any, process: Any) -> bool:
    if is_instance(value, "os._wrap_close"):  # from os.popen()
        return value._proc is process
    if is_instance(value, "asyncio.subprocess.Process"):
        return bool(value.pid == process.pid)
    return value is process or value is process.stdout


def _find_senders(frames: list[FrameType], activity: Activity) -> Iterator[tuple[object, Worker]]:
    """The threads that the code has started or woken, and whose answer it is waiting for."""
    for frame in frames:
        is_wait = frame.f_code.co_name in ("wait", "get", "result") and not is_program(frame)
        channel = frame.f_locals.get("self") if is_wait else None
        if not is_instance(channel, *_CHANNELS):
            continue
        is_private = any(
            value is channel
            for each in program_frames(frames)
            for value in list(each.f_locals.values())
        )
        # A lasting channel with a timeout paces a loop.
        if not is_private and frame.f_locals.get("timeout") is not None:
            continue
        started = [each for each, _ in activity.started() if isinstance(each, threading.Thread)]
        for thread in (*started, *activity.idle_threads):
            if _refers_to(thread, channel):
                inbox = activity.idle_threads.get(thread)
                is_lasting = inbox is not None or not is_private
                worker = sender_worker(thread, channel, inbox, is_lasting=is_lasting)
                yield (thread, id(channel)), worker


def _refers_to(thread: threading.Thread, channel: object) -> bool:
    frames = program_frames(frames_of(thread.ident)) if is_running(thread) else []
    return any(value is channel for frame in frames for value in reachable(frame))


class Workers:
    """Any thread may add workers, even in a signal handler. Only the supervisor ends them."""

    def __init__(self) -> None:
        self.found: dict[object, Worker] = {}
        self.threads: frozenset[int] = frozenset()
        # Those of them that may get an exception.
        self.interruptible: frozenset[int] = frozenset()

    @property
    def are_running(self) -> bool:
        return any(each.is_alive() for each in self.found.copy().values())

    def add(self, handle: object, activity: Activity) -> None:
        with suppress(TypeError):  # unhashable
            if handle not in self.found and (worker := worker_for(handle, activity)):
                self.found.setdefault(handle, worker)
                if isinstance(worker, TaskWorker):
                    frames = [*subtask_frames(handle), *awaited_frames(handle)]
                    self.search(frames, activity, counts_polls=False)

    def search(self, frames: list[FrameType], activity: Activity, *, counts_polls: bool) -> None:
        """Add what the code in these frames is waiting for."""
        polled = _find_polled(frames, activity) if counts_polls else ()
        for handle in (*_find_awaited(frames), *polled):
            for each in (handle, *_find_siblings(handle, frames, activity)):
                self.add(each, activity)
        for key, worker in _find_senders(frames, activity):
            self.found.setdefault(key, worker)

    def supervise(self, *, is_overdue: bool, is_abandoned: bool) -> None:
        """`is_abandoned` means that the function has ended."""
        alive = [each for each in self.found.copy().values() if each.is_alive()]
        known = [(thread, each) for each in alive if (thread := each.find_thread())]
        threads = frozenset(thread for thread, _ in known)
        interruptible = frozenset(thread for thread, each in known if not each.is_lasting)
        # A thread may wait for a further worker, which must be found before that thread ends.
        for thread in interruptible:
            activity = thread_activities.get(thread) or Activity()
            self.search(frames_of(thread), activity, counts_polls=True)
        self.threads, self.interruptible = threads, interruptible
        for worker in self.found.copy().values():
            worker.supervise(is_overdue=is_overdue, is_abandoned=is_abandoned)
