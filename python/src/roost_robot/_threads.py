"""Finds the thread that runs the program's code, and raises an exception there."""

from __future__ import annotations

import os
import signal
import sys
import threading
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from types import CodeType, FrameType
from typing import Any, Literal, TypeVar

# Programs rarely use this signal, and a process without a handler ignores it.
INTERRUPT = signal.SIGURG
_OWN_FOLDER = os.path.dirname(__file__) + os.sep
_STANDARD_LIBRARY = os.path.dirname(threading.__file__) + os.sep
_Function = TypeVar("_Function", bound="Callable[..., Any]")
_transparent: set[CodeType] = set()


def transparent(function: _Function) -> _Function:
    """Marks a wrapper of the program's code. No other code of this module is interrupted."""
    _transparent.add(function.__code__)
    return function


def author_of(frame: FrameType) -> Literal["roost", "package", "python", "program"]:
    path = frame.f_code.co_filename
    if path.startswith(_OWN_FOLDER):
        return "roost"
    if "-packages/" in path:
        return "package"
    return "python" if path.startswith((_STANDARD_LIBRARY, "<frozen")) else "program"


def outward(frame: FrameType | None) -> Iterator[FrameType]:
    while frame:
        yield frame
        frame = frame.f_back


def frames_of(thread: int) -> list[FrameType]:
    return list(outward(sys._current_frames().get(thread)))


def awaited_frames(routine: Any) -> list[FrameType]:
    """The innermost first. Empty while the coroutine is running."""
    frames: list[FrameType] = []
    while (frame := getattr(routine, "cr_frame", None)) and not routine.cr_running:
        frames.insert(0, frame)
        routine = routine.cr_await
    return frames


def frames_above(innermost: FrameType | None, roots: Collection[object]) -> list[FrameType]:
    """The stack down to one of the roots. Empty if it has none, or if this module is at work."""
    frames = []
    for frame in outward(innermost):
        if author_of(frame) == "roost" and frame.f_code not in _transparent:
            break
        frames.append(frame)
        if frame in roots:
            return frames
    return []


def find_running(roots: Collection[object]) -> tuple[int, list[FrameType]]:
    """The thread that can be interrupted above one of the roots, and its frames there."""
    stacks = ((each, frames_above(frame, roots)) for each, frame in sys._current_frames().items())
    return next((stack for stack in stacks if stack[1]), (0, []))


def interrupt(roots: Collection[object], kind: type, *, ends_system_call: bool) -> None:
    """The exception arrives between two instructions of Python, so C code finishes first."""
    with suppress(ImportError):
        from ctypes import c_ulong, py_object, pythonapi

        if not (thread := find_running(roots)[0]):
            return
        pythonapi.PyThreadState_SetAsyncExc(c_ulong(thread), py_object(kind))
        if find_running(roots)[0] != thread:  # it has moved on in the meantime
            pythonapi.PyThreadState_SetAsyncExc(c_ulong(thread), None)
        elif ends_system_call and thread == threading.main_thread().ident:
            # The signal's handler is Python code, so the exception arrives there.
            signal.pthread_kill(thread, INTERRUPT)
