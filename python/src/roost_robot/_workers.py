"""The threads, jobs and processes that a canceled motion waits for. Each of them may be driving."""

from __future__ import annotations

import math
import os
import queue
import signal
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from types import FrameType
from typing import Any

from ._activity import Activity, thread_activities
from ._position import is_standard, program_frames, reachable
from ._processes import find_family
from ._shared import POLL_S, REPEAT_FORCE_S, TURN_S, now
from ._threads import find_thread_of, frames_of, raise_cancelled

# The standard library's functions that wait for `self`, or for the futures in `fs`.
_WAITS = ("join", "wait", "communicate", "result", "exception", "as_completed", "result_iterator")
_PROCESSES = (
    "subprocess.Popen",
    "multiprocessing.process.BaseProcess",
    "asyncio.subprocess.Process",
)


def _is_instance(value: object, *names: str) -> bool:
    """This imports nothing, and runs none of the program's code."""
    parts = (name.rpartition(".") for name in names)
    kinds = (getattr(sys.modules.get(module), kind, ()) for module, _, kind in parts)
    return issubclass(type(value), tuple(kinds))


class _Worker:
    """Work that can be interrupted only if its thread is known."""

    def __init__(
        self, is_alive: Callable[[], bool], find_thread: Callable[[], int | None] = lambda: None
    ) -> None:
        self.is_alive, self.find_thread = is_alive, find_thread
        self.interrupted_at = -math.inf

    def supervise(self, *, is_overdue: bool, is_abandoned: bool) -> None:
        is_due = is_overdue and now() - self.interrupted_at >= REPEAT_FORCE_S
        if is_due and (thread := self.find_thread()):
            self.interrupted_at = now()
            raise_cancelled(thread, self.is_alive)


class _Job(_Worker):
    def __init__(self, future: Any) -> None:
        super().__init__(future.running, lambda: find_thread_of(future))
        self.future = future

    def supervise(self, *, is_overdue: bool, is_abandoned: bool) -> None:
        # A queued job must not start later. This also ends run_coroutine_threadsafe().
        if is_abandoned and not self.future.done():
            self.future.cancel()
        super().supervise(is_overdue=is_overdue, is_abandoned=is_abandoned)


class _Process(_Worker):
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
        elif now() - self.interrupted_at >= REPEAT_FORCE_S:
            self.send(signal.SIGKILL)

    def send(self, number: int) -> None:
        for pid in self.family:
            with suppress(OSError):
                os.kill(pid, number)


def _is_running(thread: threading.Thread) -> bool:
    """Before Python 3.13, is_alive() is false after an interrupted join()."""
    return thread in threading.enumerate()


def _worker_for(handle: Any, activity: Activity) -> _Worker | None:
    if isinstance(handle, threading.Thread) and handle is not threading.main_thread():
        return _Worker(lambda: _is_running(handle), lambda: handle.ident)
    if _is_instance(handle, "concurrent.futures.Future"):
        # Code that completes its own future may not expect a cancellation.
        start = activity.starts.get(handle)
        return None if start and start.is_direct else _Job(handle)
    if _is_instance(handle, *_PROCESSES):
        # Once a process has a return code, another one may have its ID.
        process = getattr(handle, "_popen", handle)
        return _Process(process.pid) if process and process.returncode is None else None
    if _is_instance(handle, "multiprocessing.pool.ApplyResult"):
        return _Worker(lambda: not handle.ready())
    if isinstance(handle, queue.Queue):
        return _Worker(lambda: handle.unfinished_tasks > 0)
    return None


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
        is_piped = _is_instance(handle, "subprocess.Popen") and handle.stdout is not None
        is_read = is_piped and (start.line in lines or any(_leads_to(v, handle) for v in held))
        if is_read or start.is_polled_at(min(now(), activity.waiting_since)):
            yield handle


def _leads_to(value: Any, process: Any) -> bool:
    if _is_instance(value, "os._wrap_close"):  # from os.popen()
        return value._proc is process
    if _is_instance(value, "asyncio.subprocess.Process"):
        return bool(value.pid == process.pid)
    return value is process or value is process.stdout


def _find_senders(frames: list[FrameType], activity: Activity) -> Iterator[tuple[object, _Worker]]:
    """The threads that the code has started, and whose event or queue it is waiting on."""
    for frame in filter(is_standard, frames):
        channel = frame.f_locals.get("self") if frame.f_code.co_name in ("wait", "get") else None
        if not isinstance(channel, (threading.Event, queue.Queue)):
            continue
        is_event = isinstance(channel, threading.Event)
        is_private = any(
            value is channel
            for each in program_frames(frames)
            for value in list(each.f_locals.values())
        )
        # A lasting queue is a stream, and a lasting event with a timeout paces a loop.
        if not (is_private or (is_event and frame.f_locals.get("timeout") is None)):
            continue
        for thread, _ in activity.started():
            if isinstance(thread, threading.Thread) and _refers_to(thread, channel):
                yield (thread, id(channel)), _sender(thread, channel, is_private=is_private)


def _refers_to(thread: threading.Thread, channel: object) -> bool:
    frames = program_frames(frames_of(thread.ident)) if _is_running(thread) else []
    return any(value is channel for frame in frames for value in reachable(frame))


def _sender(thread: threading.Thread, channel: Any, *, is_private: bool) -> _Worker:
    """A thread that sends soon is left alone. So is one that later calls may need."""
    has_sent = channel.is_set if isinstance(channel, threading.Event) else lambda: channel.queue
    cancel_at = now() + TURN_S if is_private else math.inf
    return _Worker(
        lambda: _is_running(thread) and not has_sent(),
        lambda: thread.ident if now() >= cancel_at else None,
    )


class Workers:
    """Any thread may add workers, even in a signal handler. Only the supervisor ends them."""

    def __init__(self) -> None:
        self.found: dict[object, _Worker] = {}
        self.threads: frozenset[int] = frozenset()

    @property
    def are_running(self) -> bool:
        return any(each.is_alive() for each in self.found.copy().values())

    def add(self, handle: object, activity: Activity) -> None:
        with suppress(TypeError):  # unhashable
            if handle not in self.found and (worker := _worker_for(handle, activity)):
                self.found.setdefault(handle, worker)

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
        threads = frozenset(filter(None, (each.find_thread() for each in alive)))
        # A thread may wait for a further worker, which must be found before that thread ends.
        for thread in threads:
            activity = thread_activities.get(thread) or Activity()
            self.search(frames_of(thread), activity, counts_polls=True)
        self.threads = threads
        for worker in self.found.copy().values():
            worker.supervise(is_overdue=is_overdue, is_abandoned=is_abandoned)
