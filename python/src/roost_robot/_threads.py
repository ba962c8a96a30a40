"""Inspects and interrupts other threads."""

from __future__ import annotations

import queue
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from types import FrameType

from ._position import is_standard, outward
from ._shared import Cancelled


def frames_of(thread: int | None) -> list[FrameType]:
    return list(outward(sys._current_frames().get(thread or 0)))


def find_thread_of(job: object) -> int | None:
    """The thread of a ThreadPoolExecutor that is running the job of this future."""
    for thread in sys._current_frames():
        for frame in frames_of(thread):
            is_pool = frame.f_globals.get("__name__") == "concurrent.futures.thread"
            if is_pool and getattr(frame.f_locals.get("self"), "future", None) is job:
                return thread
    return None


def find_inbox(thread: threading.Thread) -> object:
    """The event or queue on which the thread is waiting, if any."""
    waits = (each for each in frames_of(thread.ident) if each.f_code.co_name in ("wait", "get"))
    owners = (each.f_locals.get("self") for each in waits if is_standard(each))
    return next((each for each in owners if isinstance(each, (threading.Event, queue.Queue))), None)


def find_idle_threads() -> dict[threading.Thread, object]:
    """The threads that are waiting on an event or a queue, each with that inbox."""
    threads = set(threading.enumerate()) - {threading.main_thread()}
    inboxes = {thread: find_inbox(thread) for thread in threads}
    return {thread: inbox for thread, inbox in inboxes.items() if inbox is not None}


def raise_cancelled(thread: int, is_still_due: Callable[[], bool]) -> None:
    """The thread raises it once it executes Python code. A wait for an event or a queue ends."""
    with suppress(ImportError):
        from ctypes import c_ulong, py_object, pythonapi

        # The thread may have moved on during the import.
        if not is_still_due():
            return
        frame = sys._current_frames().get(thread)
        is_waiting = frame is not None and frame.f_code is threading.Condition.wait.__code__
        waiter = frame.f_locals.get("waiter") if frame and is_waiting else None
        pythonapi.PyThreadState_SetAsyncExc(c_ulong(thread), py_object(Cancelled))
        if waiter is not None:
            with suppress(RuntimeError):  # it has just been notified
                waiter.release()
