"""Describes and logs the program's errors."""

from __future__ import annotations

import math
import os
import select
import threading
import traceback
from collections.abc import Iterable
from contextlib import suppress
from functools import lru_cache
from string import hexdigits
from types import FrameType
from typing import Any

from ._shared import MANUAL, now, spawn
from ._threads import author_of

FIRST_RETRY_S, MAX_RETRY_S = 5.0, 60.0


def _locate(stack: Iterable[tuple[FrameType, int]]) -> str:
    """Name the innermost line of the robot's own code, or else of an installed package."""
    lines = [each for each in stack if not each[0].f_code.co_filename.startswith("<")]
    for author in ("program", "package"):
        for frame, line in lines:
            if author_of(frame) == author:
                return f" at {os.path.basename(frame.f_code.co_filename)}:{line}"
    return ""


def locate_frames(frames: Iterable[FrameType]) -> str:
    return _locate((frame, frame.f_lineno) for frame in frames)


def locate_error(error: BaseException) -> str:
    return _locate(reversed(list(traceback.walk_tb(error.__traceback__))))


_logged_at: dict[str, float] = {}
# No program raises these to report a failed move.
_DEFECTS = (ArithmeticError, AttributeError, ImportError, LookupError, NameError, TypeError)
# The latest one, as Roost's tests of a program read it.
exception: dict[str, Any] = {}


def describe_error(subject: str, error: BaseException, *, must_log: bool = False) -> str:
    """Return a line for an alarm, and log the traceback unless it is a recent repetition."""
    what = f"{subject} failed{locate_error(error)}"
    if must_log or now() - _logged_at.get(what, -math.inf) >= MAX_RETRY_S:
        _logged_at[what] = now()
        lines = traceback.format_exception(type(error), error, error.__traceback__)
        log(f"{what}\n{''.join(lines).rstrip()}")
    return note_exception(what, error)


def note_exception(what: str, error: BaseException) -> str:
    summary = "".join(traceback.format_exception_only(type(error), error))
    text = f"{what}: {truncate(' '.join(summary.split()), 200)}"
    count = exception.get("count", 0) + 1
    exception.update(count=count, text=text, isDefect=isinstance(error, _DEFECTS))
    return text


def truncate(text: str, length: int) -> str:
    """Never cut inside a URL's password or a key, because Roost hides only complete ones."""
    scheme_end = text.find("://")
    if 0 <= scheme_end < length <= text.rfind("@"):
        return f"{text[:scheme_end]}://..."
    if len(text) > length and text[length] in hexdigits:
        return text[:length].rstrip(hexdigits) + "..."
    return text[:length]


_late_writers = threading.Semaphore(4)


def log(text: str) -> None:
    # If Roost has died or stalled, the robot must still be stopped.
    if not write_line(2, text) and _late_writers.acquire(blocking=False):
        with suppress(RuntimeError):
            spawn("roost-log", lambda: _write_late(text))


def _write_late(text: str) -> None:
    """A flood of prints fills the stream, and must not cost the traceback."""
    with suppress(OSError):
        os.write(2, f"{text}\n".encode(errors="replace"))
    _late_writers.release()


@lru_cache(maxsize=64)
def warn(text: str) -> None:
    """Log each text once."""
    log(f"warning: {text}; {MANUAL}")


def write_line(descriptor: int, line: str) -> bool:
    """Return False instead of waiting for the reader."""
    with suppress(OSError):
        if select.select([], [descriptor], [], 0)[1]:
            return os.write(descriptor, f"{line}\n".encode(errors="replace")) > 0
    return False


class Failure:
    """The last error of a function, which is retried after a growing pause."""

    def __init__(self) -> None:
        self.text: str | None = None
        self.retry_at = -math.inf
        self.pause_s = FIRST_RETRY_S

    def note(self, text: str) -> None:
        if now() - self.retry_at > MAX_RETRY_S:
            self.pause_s = FIRST_RETRY_S
        elif not self.current():
            self.pause_s = min(2 * self.pause_s, MAX_RETRY_S)
        self.text = text
        self.retry_at = now() + self.pause_s

    @property
    def is_repeated(self) -> bool:
        return self.pause_s > FIRST_RETRY_S

    def current(self, linger_s: float = 0) -> str | None:
        return self.text if now() < self.retry_at + linger_s else None


def exit_code(error: BaseException) -> int:
    code = error.code if isinstance(error, SystemExit) else 1
    return code if isinstance(code, int) else int(code is not None)
