"""Finds out from a function's frames whether it can be paused or interrupted."""

from __future__ import annotations

import dis
import inspect
import re
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import lru_cache
from types import CodeType, FrameType, FunctionType
from typing import TYPE_CHECKING, Any, Literal

from ._shared import OWN_FOLDER, STANDARD_LIBRARY, load_asyncio, now

if TYPE_CHECKING:
    import asyncio

# Python cannot tell that a device owes a reply, so the names in a function have to show it.
_NAME_KINDS = re.compile(
    r"_*(?:(?P<w>write|writelines|send|sendall|sendto|put)"
    r"|(?P<r>read(?:lines?|into|exactly|until|all)?|recv|recvfrom|receive|select)"
    r"|(?P<g>get)|(?P<j>join|result)|(?P<s>sleep))(?:[_A-Z]\w*)?"
)
# At "|", a function writes, reads, or has written and will read next.
_EXCHANGE = re.compile(r"[wr]\||w[;s]*g\||w[;s]*\|[;s]*r")
_VARIABLE_USES = ("LOAD_GLOBAL", "LOAD_FAST", "LOAD_DEREF", "STORE_")
_SHARED_STORES = ("STORE_GLOBAL", "STORE_ATTR", "STORE_DEREF")
_LOCK, _REENTRANT_LOCK = type(threading.Lock()), type(threading.RLock())


@lru_cache(maxsize=1024)
def _outline(code: CodeType, offset: int) -> str:
    """The kinds of a function's names in order, with ";" after statements and "|" at `offset`."""
    before: list[str] = []
    after: list[str] = []
    for step in dis.get_instructions(code):
        part = before if step.offset < offset else after
        if step.opname.startswith(("POP_", "STORE_", "RETURN_")):
            part.append(";")
        elif step.opcode in dis.hasname and (match := _NAME_KINDS.fullmatch(step.argval)):
            part.append(match.lastgroup or "")
    return "".join([*before, "|", *after])


@lru_cache(maxsize=1024)
def _sequel(code: CodeType, offset: int) -> Literal["statement", "loop", "return"]:
    """What a function does after the call at `offset`."""
    starts = dict(dis.findlinestarts(code))
    line = call_line = 0
    for step in dis.get_instructions(code):
        line = starts.get(step.offset) or line
        if step.offset <= offset:
            call_line = line
        elif step.opname.startswith("RETURN_"):
            break
        elif "JUMP" in step.opname and step.argval < offset:
            return "loop"
        # Some versions repeat a loop's condition at its end, with the earlier line's number.
        elif line >= call_line and step.opname.startswith(_VARIABLE_USES):
            return "statement"
    return "return"


@lru_cache(maxsize=16)
def _flags_set_by(code: CodeType) -> frozenset[object]:
    """The variables, attributes, keys and events that a function changes."""
    steps = list(dis.get_instructions(code))
    flags = {step.argval for step in steps if step.opname in _SHARED_STORES}
    for before, step in zip(steps, steps[1:]):
        if step.opname == "STORE_SUBSCR" or step.argval in ("set", "clear"):
            flags.add(before.argval if isinstance(before.argval, str) else "")
    return frozenset(flags - {""})


@lru_cache(maxsize=1024)
def _names_read_by(code: CodeType) -> frozenset[object]:
    steps = list(dis.get_instructions(code))
    loads = (
        step.argval
        for step, after in zip(steps, steps[1:])
        if step.opname.startswith("LOAD_") and after.opname != "STORE_SUBSCR"
    )
    return frozenset(name for name in loads if isinstance(name, str))


def is_awaiting(frame: FrameType) -> bool:
    """Whether the frame will await the result of its current call."""
    if not frame.f_code.co_flags & (inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR):
        return False
    steps = (step for step in dis.get_instructions(frame.f_code) if step.offset > frame.f_lasti)
    return next(steps).opname == "GET_AWAITABLE"


def _is_own(frame: FrameType) -> bool:
    return frame.f_code.co_filename.startswith(OWN_FOLDER)


def _is_standard(frame: FrameType) -> bool:
    path = frame.f_code.co_filename
    return path.startswith((STANDARD_LIBRARY, "<frozen")) and "-packages/" not in path


def _is_held(value: Any) -> bool:
    if type(value) is _REENTRANT_LOCK:
        return bool(value._is_owned())  # type: ignore[attr-defined]
    return (
        type(value) in (_LOCK, getattr(sys.modules.get("asyncio"), "Lock", None)) and value.locked()
    )


def _reachable(frame: FrameType) -> Iterator[object]:
    """The variables that a function uses, and their attributes that it names."""
    names = (*frame.f_code.co_names, "_lock")  # which a Condition has
    for value in map(frame.f_globals.get, names):
        # A context manager may take the lock for the function.
        if type(value) is FunctionType and type(inner := inspect.unwrap(value)) is FunctionType:
            names += () if inner is value else inner.__code__.co_names
    values = [*frame.f_locals.values(), *map(frame.f_globals.get, names)]
    for _ in range(3):
        yield from values
        owners, values = values, []
        for owner in owners:
            # This runs none of the program's properties.
            with suppress(AttributeError, TypeError):
                attributes = object.__getattribute__(owner, "__dict__")
                values += [attributes[name] for name in names if name in attributes]


class Position:
    """Where a call is: its frames and those that its task awaits, the innermost first."""

    def __init__(self, frame: FrameType | None, task: asyncio.Future[Any] | None = None) -> None:
        self.task = task
        self.live: list[FrameType] = []
        # When the time.sleep() that the call is in will end.
        self.wakes_at: float | None = None
        if frame and _is_own(frame) and "wakes_at" in frame.f_code.co_varnames:
            self.wakes_at, frame = frame.f_locals.get("wakes_at"), frame.f_back
        while frame and not _is_own(frame):
            self.live.append(frame)
            if frame.f_code.co_name == "run_until_complete" and _is_standard(frame):
                future = frame.f_locals.get("future")
                self.task = future if load_asyncio().isfuture(future) else task
            frame = frame.f_back
        # Otherwise, the thread is in this module, or runs other tasks of the event loop.
        self.is_running = frame is not None and frame.f_code.co_name in ("invoke", "step_through")
        if not self.is_running:
            self.live = []
        self.awaited = awaited_frames(self.task)
        self.frames = [each for each in self.awaited + self.live if not _is_standard(each)]

    @property
    def is_in_exchange(self) -> bool:
        return any(_EXCHANGE.search(_outline(each.f_code, each.f_lasti)) for each in self.frames)

    @property
    def is_joining(self) -> bool:
        return any("j|" in _outline(each.f_code, each.f_lasti) for each in self.frames)

    @property
    def holds_lock(self) -> bool:
        return any(_is_held(value) for frame in self.frames for value in _reachable(frame))

    @property
    def has_next_statement(self) -> bool:
        """Whether more follows the wait than a return, or a loop's next iteration."""
        sequels = (_sequel(each.f_code, each.f_lasti) for each in self.frames)
        return next((each for each in sequels if each != "return"), None) == "statement"

    @property
    def is_in_async_sleep(self) -> bool:
        return bool(self.awaited) and self.awaited[0].f_code is load_asyncio().sleep.__code__

    @property
    def survives_signal(self) -> bool:
        """Python resumes its own waits after a signal, but a library in C may fail."""
        return self.wakes_at is not None or any(map(_is_standard, self.live[:1]))

    def reads_flag_of(self, function: Callable[[], object]) -> bool:
        code = getattr(getattr(function, "__wrapped__", function), "__code__", None)
        flags = _flags_set_by(code) if isinstance(code, CodeType) else frozenset()
        return any(flags & _names_read_by(frame.f_code) for frame in self.frames)

    def mentions(self, name: str) -> bool:
        return any(name in frame.f_code.co_names for frame in self.frames)


def awaited_frames(task: Any) -> list[FrameType]:
    """Empty while the task is running."""
    frames: list[FrameType] = []
    step: Any = task.get_coro() if hasattr(task, "get_coro") else None
    while (frame := getattr(step, "cr_frame", None)) and not step.cr_running:
        if _is_own(frame):
            step = frame.f_locals["routine"]
        else:
            frames.insert(0, frame)
            step = step.cr_await
    return frames


class Watch:
    """Traces a call's frames, to find the end of a loop's iteration or a lasting wait."""

    def __init__(self, on_loop: Callable[[FrameType, float], None]) -> None:
        self.on_loop = on_loop
        self.found_at: dict[FrameType, float] = {}
        # Each frame's latest line, as an offset, and when it began.
        self.lines: dict[FrameType, tuple[int, float]] = {}
        self.debugger: Any = None

    def follow(self, frames: list[FrameType]) -> float:
        """Return how long the innermost frame has been on its line."""
        if sys.gettrace() is not _trace_nothing:
            self.debugger = sys.gettrace()
            sys.settrace(_trace_nothing)
        self.found_at = {frame: self.found_at.get(frame, now()) for frame in frames}
        self.lines = {frame: self.lines.get(frame, (frame.f_lasti, now())) for frame in frames}
        for frame in frames:
            frame.f_trace = self.trace
        return now() - self.lines[frames[0]][1]

    def trace(self, frame: FrameType, event: str, _argument: object) -> None:
        line, found_at = self.lines.get(frame), self.found_at.get(frame)
        if event != "line" or line is None or found_at is None:
            return
        self.lines[frame] = frame.f_lasti, now()
        if frame.f_lasti <= line[0]:
            self.on_loop(frame, now() - found_at)
            # Before 3.13, Python would write outdated values back to variables of closures.
            _ = frame.f_locals

    def end(self) -> None:
        if self.lines and sys.gettrace() is _trace_nothing:
            sys.settrace(self.debugger)
        self.found_at, self.lines = {}, {}


def _trace_nothing(_frame: FrameType, _event: str, _argument: object) -> None:
    """Python traces single frames only while their thread has such a function."""
