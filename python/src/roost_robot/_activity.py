"""What a call or a thread has started and opened, and its uninterrupted blocks."""

from __future__ import annotations

import math
import os
import stat
import threading
import weakref
from collections.abc import Callable
from contextlib import suppress
from types import FrameType
from typing import IO, Any

from ._shared import FORCE_S, GUESS_S, POLL_S, now

# A file that a loop fills more slowly is the log of a steering loop.
_SAVED_BYTES_PER_S = 10_000


class Start:
    """Where a thread, job or process was started, and when its starter asked for its end."""

    def __init__(self, frame: FrameType, *, is_direct: bool) -> None:
        # The program has made the object itself, rather than through an executor.
        self.is_direct = is_direct
        self.line = frame.f_code, frame.f_lineno
        self.polled_at: float | None = None
        self.longest_gap_s = 0.0

    def note_poll(self) -> None:
        if self.polled_at is not None:
            self.longest_gap_s = max(self.longest_gap_s, now() - self.polled_at)
        self.polled_at = now()

    def is_polled_at(self, moment: float) -> bool:
        last = self.polled_at
        return last is not None and moment - last <= 2 * self.longest_gap_s + POLL_S


class Save:
    """A file that a motion opens for writing."""

    def __init__(self) -> None:
        self.opened_at = now()
        # None during open(), which has perhaps emptied the file already.
        self.file: Callable[[], IO[Any] | None] | None = None
        self.first_size = 0

    def attach(self, file: IO[Any] | None) -> None:
        self.file = lambda: None
        with suppress(OSError, ValueError, TypeError, AttributeError):
            if file is not None and stat.S_ISREG(os.fstat(file.fileno()).st_mode):
                # A strong reference would keep `open(path, "w").write(text)` from being flushed.
                self.first_size, self.file = file.tell(), weakref.ref(file)

    @property
    def is_open(self) -> bool:
        with suppress(ValueError):  # detached
            return self.file is None or not getattr(self.file(), "closed", True)
        return False

    def is_log(self) -> bool:
        """This flushes the file, which is not safe in a signal handler."""
        age_s, file = now() - self.opened_at, self.file and self.file()
        with suppress(OSError, ValueError):
            if file is not None and age_s >= GUESS_S:
                return 0 < file.tell() - self.first_size < age_s * _SAVED_BYTES_PER_S
        return False


class Activity:
    """Only its call or thread changes it. Any thread may read it."""

    def __init__(self) -> None:
        self.starts: weakref.WeakKeyDictionary[Any, Start] = weakref.WeakKeyDictionary()
        self.saves: list[Save] = []
        self.waiting_since = math.inf
        # What existed before a motion began: the idle threads with their inboxes, and the tasks.
        self.idle_threads: dict[threading.Thread, object] = {}
        self.earlier_tasks: set[Any] = set()

    def started(self) -> list[tuple[Any, Start]]:
        handles = [reference() for reference in self.starts.keyrefs()]
        return [(each, self.starts[each]) for each in handles if each is not None]

    def has_created(self, task: Any) -> bool:
        """A task of another event loop, as in asyncio.run(), ends with that loop."""
        earlier = self.earlier_tasks
        if not earlier or task in earlier:
            return False
        return task.get_loop() is next(iter(earlier)).get_loop()

    def begin_save(self) -> Save:
        save = Save()
        self.saves = [*(each for each in self.saves if each.is_open), save]
        return save

    def saves_at(self, cancelled_at: float) -> list[Save]:
        recent = (each for each in self.saves if cancelled_at - each.opened_at < FORCE_S)
        return [each for each in recent if each.is_open]

    def begin_wait(self) -> None:
        # A file that stays open during a sleep is a log.
        self.waiting_since, self.saves = now(), []

    def end_wait(self) -> None:
        self.waiting_since = math.inf


class Block:
    """One entry into uninterrupted()."""

    def __init__(self, activity: Activity) -> None:
        self.activity, self.thread, self.entered_at = activity, threading.get_ident(), now()


open_blocks: list[Block] = []
thread_activities: weakref.WeakValueDictionary[int, Activity] = weakref.WeakValueDictionary()
_local = threading.local()


def thread_activity() -> Activity:
    """The activity of the calling thread, which lasts as long as that thread."""
    if not hasattr(_local, "activity"):
        _local.activity = thread_activities[threading.get_ident()] = Activity()
    activity: Activity = _local.activity
    return activity


def is_in_block() -> bool:
    return any(each.thread == threading.get_ident() for each in open_blocks.copy())


def are_sensors_excluded() -> bool:
    return any(now() - each.entered_at < FORCE_S for each in open_blocks.copy())
