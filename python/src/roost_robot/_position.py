"""Finds out from a function's frames whether it can be paused or interrupted."""

from __future__ import annotations

import dis
import inspect
import math
import re
import socket
import sys
import threading
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import lru_cache
from types import CodeType, FrameType, FunctionType
from typing import TYPE_CHECKING, Any, Literal, TypeVar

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
_WAITING_MODULES = ("threading", "subprocess", "selectors", "multiprocessing.popen_fork")
_Function = TypeVar("_Function", bound="Callable[..., Any]")
_transparent: set[CodeType] = set()


def transparent(function: _Function) -> _Function:
    """Marks a wrapper that the program calls. No other code of this module is interrupted."""
    _transparent.add(function.__code__)
    return function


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


def _shows_exchange(frame: FrameType) -> bool:
    return bool(_EXCHANGE.search(_outline(frame.f_code, frame.f_lasti)))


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
        elif step.opname == "JUMP_BACKWARD_NO_INTERRUPT":  # a part of `await`
            continue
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


def is_standard(frame: FrameType) -> bool:
    path = frame.f_code.co_filename
    return path.startswith((STANDARD_LIBRARY, "<frozen")) and "-packages/" not in path


def outward(frame: FrameType | None) -> Iterator[FrameType]:
    while frame:
        yield frame
        frame = frame.f_back


def is_program(frame: FrameType | None) -> bool:
    return frame is not None and not (_is_own(frame) or is_standard(frame))


def program_frames(frames: Iterable[FrameType]) -> list[FrameType]:
    return list(filter(is_program, frames))


def has_next_statement(frames: list[FrameType]) -> bool:
    """Whether more follows a wait than a return, or a loop's next iteration."""
    sequels = (_sequel(each.f_code, each.f_lasti) for each in frames)
    return next((each for each in sequels if each != "return"), None) == "statement"


def _is_held(value: Any) -> bool:
    if type(value) is _REENTRANT_LOCK:
        return bool(value._is_owned())  # type: ignore[attr-defined]
    return (
        type(value) in (_LOCK, getattr(sys.modules.get("asyncio"), "Lock", None)) and value.locked()
    )


def reachable(frame: FrameType) -> Iterator[object]:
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

    def __init__(
        self,
        frame: FrameType | None,
        task: asyncio.Future[Any] | None = None,
        *,
        is_between_rounds: bool = False,
    ) -> None:
        self.task, self.is_between_rounds = task, is_between_rounds
        self.live: list[FrameType] = []
        # This module's wrappers that the call is in, by name.
        self.wrappers: dict[str, FrameType] = {}
        # When the time.sleep() or Event.wait() that the call is in will end at the latest.
        self.ends_at = math.inf
        while frame and (not _is_own(frame) or frame.f_code in _transparent):
            if _is_own(frame):
                self.wrappers[frame.f_code.co_name] = frame
                self.ends_at = frame.f_locals.get("ends_at", self.ends_at)
            else:
                self.live.append(frame)
            if frame.f_code.co_name == "run_until_complete" and is_standard(frame):
                future = frame.f_locals.get("future")
                self.task = future if load_asyncio().isfuture(future) else task
            frame = frame.f_back
        # Otherwise, the thread is in this module, or runs other tasks of the event loop.
        self.is_running = frame is not None and frame.f_code.co_name in ("invoke", "step_through")
        if not self.is_running:
            self.live = []
        self.awaited = awaited_frames(self.task)
        self.frames = program_frames(self.awaited + self.live)

    @property
    def is_sleeping(self) -> bool:
        return "sleep" in self.wrappers and self.ends_at < math.inf

    @property
    def is_blocked(self) -> bool:
        """Whether it is known to be waiting, rather than computing or in a library's C code."""
        module = self.live[0].f_globals.get("__name__") if self.live else None
        return self.is_sleeping or bool(self.awaited) or module in _WAITING_MODULES

    @property
    def is_in_exchange(self) -> bool:
        return bool(self.exchanges)

    @property
    def exchanges(self) -> list[tuple[FrameType, int]]:
        """The calls whose names suggest an exchange."""
        return [(each, each.f_lasti) for each in self.frames if _shows_exchange(each)]

    @property
    def is_directly_in_exchange(self) -> bool:
        """Unlike a caller's names, those of the innermost function rarely mislead."""
        return any(map(_shows_exchange, self.frames[:1]))

    @property
    def is_joining(self) -> bool:
        """Whether it waits for a worker in a way that an exception would not end."""
        names = (each.f_code.co_name for each in self.live if is_standard(each))
        is_join = self.is_blocked and any(name in ("join", "result") for name in names)
        return is_join or "system" in self.wrappers

    @property
    def has_busy_names(self) -> bool:
        """Whether its names suggest an exchange, or a wait for a library's result."""
        outlines = (_outline(each.f_code, each.f_lasti) for each in self.frames)
        return self.is_in_exchange or any("j|" in each for each in outlines)

    @property
    def checks_cancellation(self) -> bool:
        check = sys.modules[__package__].cancelled
        frames = (each for each in self.frames if "cancelled" in each.f_code.co_names)
        functions = (v for frame in frames for v in reachable(frame) if type(v) is FunctionType)
        return any(each is check or "cancelled" in each.__code__.co_names for each in functions)

    @property
    def sockets(self) -> list[int]:
        values: Iterator[Any] = (value for frame in self.frames for value in reachable(frame))
        return [value.fileno() for value in values if issubclass(type(value), socket.socket)]

    @property
    def holds_lock(self) -> bool:
        return any(_is_held(value) for frame in self.frames for value in reachable(frame))

    @property
    def has_next_statement(self) -> bool:
        return has_next_statement(self.frames)

    @property
    def is_in_async_sleep(self) -> bool:
        return bool(self.awaited) and self.awaited[0].f_code is load_asyncio().sleep.__code__

    @property
    def async_sleep(self) -> tuple[float, float]:
        """When the asyncio.sleep() that the call is in has begun, and when it will end."""
        with suppress(KeyError, AttributeError):  # sleep(0) has no timer
            variables = self.awaited[0].f_locals
            return variables["h"].when() - variables["delay"], variables["h"].when()
        return now(), now()

    @property
    def is_in_own_sleep(self) -> bool:
        """Whether it awaits roost_robot.sleep()."""
        return self.is_in_async_sleep and any(map(_is_own, self.awaited[1:2]))

    @property
    def survives_signal(self) -> bool:
        """Python resumes its own waits after a signal, but a library in C may fail."""
        return self.is_sleeping or self.is_in_standard_library

    @property
    def is_in_standard_library(self) -> bool:
        return any(map(is_standard, self.live[:1]))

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
        if _is_own(frame) and "routine" in frame.f_locals:
            step = frame.f_locals["routine"]
        else:
            frames.insert(0, frame)
            step = step.cr_await
    return frames


def subtask_frames(task: Any) -> list[FrameType]:
    """The frames of the tasks that a task awaits: directly, or through gather() or wait_for()."""
    inner = [getattr(task, "_fut_waiter", None), *getattr(task, "_children", ())]
    waits = filter(is_standard, awaited_frames(task))
    inner += [each.f_locals.get("fut") for each in waits if each.f_code.co_name == "wait_for"]
    futures = (each for each in inner if each is not None)
    return [frame for each in futures for frame in awaited_frames(each) + subtask_frames(each)]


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

    def backdate(self, since: float) -> None:
        self.found_at = {frame: min(at, since) for frame, at in self.found_at.items()}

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
