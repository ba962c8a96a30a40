"""Roost's module for robot programs.

Write the functions dock(pad), undock(), stop() and battery(), and call run() or start().
See docs/reference/python.md.

The runner's thread calls the robot's functions. The supervisor's thread makes every decision and
talks to Roost, so a function that blocks cannot delay a report or a stop.

Owners copy this file to their robots, so it must not depend on another one.
"""

from __future__ import annotations

import atexit
import dis
import errno
import glob
import importlib.machinery
import importlib.util
import inspect
import io
import json
import math
import os
import queue
import re
import select
import signal
import stat
import sys
import termios
import threading
import time
import traceback
import warnings
import zlib
from abc import ABC, abstractmethod
from bisect import bisect_left
from collections.abc import Callable, Coroutine, Generator, Iterable, Iterator, Mapping
from contextlib import suppress
from contextvars import ContextVar
from functools import lru_cache, partial
from pathlib import Path
from socket import AF_UNIX
from socket import socket as Socket
from string import hexdigits
from types import CodeType, FrameType, FunctionType, coroutine
from typing import TYPE_CHECKING, Any, NoReturn

if TYPE_CHECKING:
    import asyncio

__all__ = [
    "Cancelled",
    "cancelled",
    "held",
    "may_drive",
    "percent_of_volts",
    "ready",
    "run",
    "sleep",
    "start",
]

_POLL_S = 0.1
# How often a call is examined while it must return or make way.
_TICK_S = 0.01
_RECONNECT_S = 0.5
# Counted from a cancellation: it ends a loop, it ends a wait, and stop() overtakes the function.
_LOOP_S, _WAIT_S, _UNWIND_S = 0.02, 0.06, 0.14
# Later, it ends the function anywhere, it is a fault, and the program exits.
_FORCE_S, _STUCK_S, _RESTART_S = 3.0, 3.5, 20.0
_REPEAT_FORCE_S = 0.25
_MAX_RESTART_S = 600.0
_REPEAT_STOP_S = 1.0
# The time for stop(), and for the program's own threads to end.
_SHUTDOWN_S, _THREADS_S = 1.2, 0.4
# The time for a whole exit. Roost kills the program 2 s after it closes stdin.
_EXIT_S, _EXIT_AFTER_EOF_S = 5.0, 1.6
# A longer wait is not part of an exchange with a device, so other calls may use its bus.
_TURN_S = 0.5
# A call that gets no turn runs on another thread: usually, and if that is likely to fail.
_OVERDUE_S, _LAST_RESORT_S = 2.0, 30.0
# A reading that takes longer would disturb the steering. It gets some time to finish its exchange.
_SLOW_SENSOR_S, _FORCE_SENSOR_S = 0.25, 1.0
_SLOW_POLL_S = 10.0
# The reply to an interrupted request may arrive this late.
_LATE_REPLY_S = 5.0
# A program may still act on may_drive() for this long.
_PERMISSION_S = 0.2
_SENSOR_TIMEOUT_S = 5.0
# A shorter failure of a sensor, the contacts or the disk is a glitch.
_GLITCH_S = 2.0
_FIRST_RETRY_S, _MAX_RETRY_S = 5.0, 60.0
# dock() may latch or align on the contacts, but must not push against them for long.
_ON_CONTACTS_S = 10.0
_UNDOCK_TIMEOUT_S = 30.0
# In less time, dock() cannot have reached the pad's lane, and undock() has not driven at all.
_NO_APPROACH_S, _NO_MOVE_S = 0.5, 0.1
# After this many futile undockings, the next one waits. The wait doubles each time.
_FREE_SETBACKS, _FIRST_SETBACK_PAUSE_S = 3, 30.0
_WORK_SUSPENDED_S = 1800.0

_STATUS_KEYS = ("fault", "alarm", "paused", "at", "reachMs", "activity", "need")
# Reported only once status() has returned them, because Roost notes which keys a program uses.
_OPT_IN_STATUS_KEYS = ("roostCable", "roostDockSensor")
_MOVES = ("dock", "undock", "drive_to", "back_off")
_MOTIONS = (*_MOVES, "work")
_I2C_NO_REPLY = 121  # EREMOTEIO, which only Linux defines
_MANUAL = "see docs/reference/python.md"

# A resting cell's millivolts at each of these levels.
_PERCENTS = (0, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100)
_MILLIVOLTS = {
    "lithium-ion": (3200, 3428, 3514, 3608, 3666, 3713, 3770, 3836, 3912, 3988, 4064, 4150),
    "lifepo4": (3000, 3100, 3192, 3232, 3264, 3280, 3288, 3296, 3308, 3328, 3336, 3400),
    "nimh": (1050, 1113, 1148, 1186, 1211, 1225, 1236, 1246, 1256, 1270, 1306, 1400),
    "lead-acid": (1930, 1944, 1958, 1982, 2004, 2024, 2044, 2062, 2080, 2098, 2114, 2130),
}

_now = time.monotonic
# What the supervisor does next. Unlike a lock, this queue is safe in a signal handler.
_events: queue.SimpleQueue[Callable[[], object]] = queue.SimpleQueue()
_robot: _Robot | None = None
_calling: ContextVar[_Call | None] = ContextVar("roost_call", default=None)
# Programs rarely use this signal, and a process without a handler ignores it.
_INTERRUPT = signal.SIGURG
_STANDARD_LIBRARY = os.path.dirname(threading.__file__)


class Cancelled(BaseException):
    """Ends dock(), undock() or work(). `except Exception` does not catch it."""


def percent_of_volts(volts: float, chemistry: str, cells: int) -> float | None:
    """The level of a battery with this many cells in series, or None for a disconnected sensor."""
    curve = _curve(chemistry)
    if cells < 1:
        raise ValueError(f"cells must be the number of cells in series, but is {cells!r}")
    cell = 1000 * volts / cells
    if math.isnan(cell) or cell < curve[0] / 2:
        return None
    if cell > 1.5 * curve[-1]:
        raise ValueError(
            f"{volts:g} V is too high for {chemistry} with cells={cells}; "
            "check the number of cells and the sensor's scale"
        )
    cell = min(max(cell, curve[0]), curve[-1])
    above = bisect_left(curve, cell, 1)
    part = (cell - curve[above - 1]) / (curve[above] - curve[above - 1])
    return _PERCENTS[above - 1] + part * (_PERCENTS[above] - _PERCENTS[above - 1])


@lru_cache(maxsize=None)  # so that the warning appears once
def _curve(chemistry: str) -> tuple[int, ...]:
    if chemistry not in _MILLIVOLTS:
        raise ValueError(f"unknown chemistry {chemistry!r}; use one of {', '.join(_MILLIVOLTS)}")
    if chemistry != "lithium-ion":
        print(
            f"{chemistry} voltage gives a rough level, so ready may come early; use a fuel gauge",
            file=sys.stderr,
        )
    return _MILLIVOLTS[chemistry]


def sleep(seconds: float) -> Any:
    """Like time.sleep(), but reads the sensors, and raises Cancelled if the function must return.

    In a coroutine, await the result.
    """
    caller, call = sys._getframe(1), _current_call()
    if _is_awaiting(caller):
        return _asyncio().sleep(seconds)
    if call is None:
        return time.sleep(seconds)
    return call.sleep(seconds, caller)


def cancelled() -> bool:
    """Whether the calling function must return."""
    call = _current_call()
    return call is not None and call.check_cancellation()


def may_drive() -> bool:
    """Whether the program's own loop may use the motors now. Ask before each motor command."""
    return _robot is not None and _robot.permission.ask()


def held() -> bool:
    """Whether the robot may work, but is on hold and will not request a pad."""
    return _robot is not None and _robot.command.get("held") is True


def ready() -> float | None:
    """The reported need, in percent, once the robot has that charge and may work."""
    return None if _robot is None else _robot.command.get("ready")


def run(functions: object = None, *, socket: str | os.PathLike[str] | None = None) -> NoReturn:
    """Drive the robot until stdin closes or a signal arrives, then stop it and exit.

    `functions` is a module or an object, and defaults to the main script.
    `socket` is the path in `board.socket`. Without it, Roost must have started this program.
    """
    if _is_imported_by_worker():
        return  # type: ignore[misc]  # as if the script had a __main__ guard
    supervisor = _Supervisor(functions, socket, is_background=False)
    try:
        supervisor.runner.serve()
    except BaseException as error:
        # One of the program's signal handlers or tasks has raised it. The motors must still stop.
        supervisor.request_exit(_exit_code(error))
        supervisor.runner.serve()
        raise
    sys.exit(supervisor.robot.exit_code)


def start(functions: object = None, *, socket: str | os.PathLike[str] | None = None) -> None:
    """Like run(), but returns, for a program with its own main loop. See may_drive()."""
    if _is_imported_by_worker():
        return
    if socket is None and os.environ.get("WERKZEUG_RUN_MAIN"):
        sys.exit("Flask's reloader runs the program twice; pass use_reloader=False to app.run()")
    supervisor = _Supervisor(functions, socket, is_background=True)
    _make_waits_interruptible(supervisor.runner)
    _spawn("roost-runner", supervisor.runner.serve)
    atexit.register(supervisor.finish)


# Where a function can be interrupted

# Python cannot tell that a device owes a reply, so the names in a function have to show it.
_NAME_KINDS = re.compile(
    r"_*(?:(?P<w>write|writelines|send|sendall|sendto|put)"
    r"|(?P<r>read(?:lines?|into|exactly|until|all)?|recv|recvfrom|receive|select)"
    r"|(?P<g>get)|(?P<j>join|result)|(?P<s>sleep))(?:[_A-Z]\w*)?"
)
# At "|", a function writes, reads, or has written and will read next.
_EXCHANGE = re.compile(r"[wr]\||w[;s]*g\||w[;s]*\|[;s]*r")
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


def _is_awaiting(frame: FrameType) -> bool:
    """Whether the frame will await the result of its current call."""
    if not frame.f_code.co_flags & (inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR):
        return False
    steps = (step for step in dis.get_instructions(frame.f_code) if step.offset > frame.f_lasti)
    return next(steps).opname == "GET_AWAITABLE"


def _is_standard(frame: FrameType) -> bool:
    path = frame.f_code.co_filename
    return path.startswith((_STANDARD_LIBRARY, "<frozen")) and "-packages/" not in path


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


class _Position:
    """Where a call is: its frames and those that its task awaits, the innermost first."""

    def __init__(self, frame: FrameType | None, task: asyncio.Future[Any] | None = None) -> None:
        self.task = task
        self.live: list[FrameType] = []
        while frame and frame.f_globals is not globals():
            self.live.append(frame)
            if frame.f_code.co_name == "run_until_complete" and _is_standard(frame):
                future = frame.f_locals.get("future")
                self.task = future if _asyncio().isfuture(future) else task
            frame = frame.f_back
        # Otherwise, the thread is in this module, or runs other tasks of the event loop.
        self.is_running = frame is not None and frame.f_code.co_name in ("invoke", "step_through")
        if not self.is_running:
            self.live = []
        self.awaited = _awaited_frames(self.task)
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
    def is_sleeping(self) -> bool:
        return any("s|" in _outline(each.f_code, each.f_lasti) for each in self.live[:1])

    @property
    def is_in_async_sleep(self) -> bool:
        return bool(self.awaited) and self.awaited[0].f_code is _asyncio().sleep.__code__

    @property
    def survives_signal(self) -> bool:
        """Python resumes its own waits after a signal, but a library in C may fail."""
        if not self.live:
            return False
        frame = self.live[0]
        values = map(frame.f_globals.get, frame.f_code.co_names)
        uses_time = any(value is time or value is time.sleep for value in values)
        return _is_standard(frame) or (
            self.is_sleeping and (uses_time or "time" in frame.f_code.co_names)
        )

    def mentions(self, name: str) -> bool:
        return any(name in frame.f_code.co_names for frame in self.frames)


def _awaited_frames(task: Any) -> list[FrameType]:
    """Empty while the task is running."""
    frames: list[FrameType] = []
    step: Any = task.get_coro() if hasattr(task, "get_coro") else None
    while (frame := getattr(step, "cr_frame", None)) and not step.cr_running:
        if frame.f_globals is globals():
            step = frame.f_locals["routine"]
        else:
            frames.insert(0, frame)
            step = step.cr_await
    return frames


class _Watch:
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
        self.found_at = {frame: self.found_at.get(frame, _now()) for frame in frames}
        self.lines = {frame: self.lines.get(frame, (frame.f_lasti, _now())) for frame in frames}
        for frame in frames:
            frame.f_trace = self.trace
        return _now() - self.lines[frames[0]][1]

    def trace(self, frame: FrameType, event: str, _argument: object) -> None:
        line, found_at = self.lines.get(frame), self.found_at.get(frame)
        if event != "line" or line is None or found_at is None:
            return
        self.lines[frame] = frame.f_lasti, _now()
        if frame.f_lasti <= line[0]:
            self.on_loop(frame, _now() - found_at)
            # Before 3.13, Python would write outdated values back to variables of closures.
            _ = frame.f_locals

    def end(self) -> None:
        if self.lines and sys.gettrace() is _trace_nothing:
            sys.settrace(self.debugger)
        self.found_at, self.lines = {}, {}


def _trace_nothing(_frame: FrameType, _event: str, _argument: object) -> None:
    """Python traces single frames only while their thread has such a function."""


def _serial_ports() -> list[int]:
    """The program's open terminals, except the user's."""
    with suppress(OSError):
        terminals = [number for number in map(int, os.listdir("/dev/fd")) if os.isatty(number)]
        console = {os.fstat(number).st_rdev for number in terminals if number <= 2}
        return [number for number in terminals if os.fstat(number).st_rdev not in console]
    return []


def _discard_unread_replies() -> None:
    """Spares a port whose input another thread is reading."""
    with suppress(OSError, ValueError, termios.error):
        ports = _serial_ports()
        for _ in range(3):
            ports = select.select(ports, [], [], 0)[0]
            time.sleep(_TICK_S / 2 if ports else 0)
        for port in ports:
            termios.tcflush(port, termios.TCIFLUSH)


# Calling the robot's functions


def _spawn(name: str, function: Callable[[], object]) -> None:
    threading.Thread(target=function, name=name, daemon=True).start()


def _asyncio() -> Any:
    """Imported on demand, because that is slow on a small board."""
    return importlib.import_module("asyncio")


def _running_loop() -> Any:
    return _asyncio()._get_running_loop() if "asyncio" in sys.modules else None


def _current_call() -> _Call | None:
    call = _calling.get()
    return None if call is None or call.is_done else call


class _Call:
    """One call of a function. If the runner has no turn for it in time, it gets its own thread."""

    def __init__(
        self,
        name: str,
        function: Callable[[], object],
        runner: _Runner,
        *,
        patience_s: float = _OVERDUE_S,
        uses_port: bool = False,
    ) -> None:
        self.name, self.function, self.runner = name, function, runner
        # How long it waits for its turn. With 0, it never runs on the runner's thread.
        self.patience_s, self.uses_port = patience_s, uses_port
        self.is_sensor = name in _CONVERSIONS
        self.is_motion = name in _MOTIONS
        self.queued_at = _now()
        self.started_at = self.ended_at = self.cancelled_at = self.force_at = math.inf
        self.thread = 0
        self.task: asyncio.Future[Any] | None = None
        self.cancellation, self.completion = threading.Event(), threading.Event()
        # The function knows about cancellations, so it gets time to end in its own way.
        self.is_cooperative = False
        self.is_stuck = False
        # It has run beside another call, so the two may have swapped replies.
        self.has_overlapped = False
        self.result: object = None
        self.error: BaseException | None = None
        self.was_interrupted = False
        runner.submit(self)

    @property
    def is_done(self) -> bool:
        return self.completion.is_set()

    @property
    def is_cancelled(self) -> bool:
        return self.cancellation.is_set()

    @property
    def age_s(self) -> float:
        return max(0, min(_now(), self.ended_at) - self.started_at)

    @property
    def position(self) -> _Position:
        return _Position(sys._current_frames().get(self.thread), self.task)

    def run(self) -> None:
        self.thread, self.started_at = threading.get_ident(), _now()
        token = _calling.set(self)
        try:
            result = None if self.is_cancelled else self.invoke()
            self.result = self.complete(result) if inspect.iscoroutine(result) else result
        except BaseException as error:
            kinds = (Cancelled, getattr(sys.modules.get("asyncio"), "CancelledError", Cancelled))
            self.was_interrupted = self.is_cancelled and isinstance(error, kinds)
            self.error = None if self.was_interrupted else error
        _calling.reset(token)
        self.ended_at = _now()
        self.completion.set()
        _events.put(lambda: None)

    def invoke(self) -> object:
        """This frame marks where the program's code begins."""
        return self.function()

    def complete(self, routine: Coroutine[Any, Any, object]) -> object:
        """Run a coroutine on the lasting event loop."""
        future = _asyncio().run_coroutine_threadsafe(
            self.as_task(routine), self.runner.event_loop()
        )
        future.add_done_callback(lambda _: self.runner.wake())
        if self.runner.is_running(self):
            self.runner.await_task(self, future.done)
        result, error = future.result()
        if error is not None:
            raise error
        return result

    async def as_task(self, routine: Coroutine[Any, Any, object]) -> tuple[object, object]:
        self.task = _asyncio().current_task()
        try:
            return await self.step_through(routine), None  # type: ignore[misc]
        except BaseException as error:
            # SystemExit would otherwise end the event loop.
            return None, error

    @coroutine
    def step_through(self, routine: Coroutine[Any, Any, object]) -> Generator[Any, None, object]:
        """Like `await`, but the coroutine does not resume while another call has its turn."""
        error: BaseException | None = None
        while True:
            try:
                awaited = routine.send(None) if error is None else routine.throw(error)
            except StopIteration as end:
                return end.value
            try:
                error = yield awaited
                while self.runner.must_wait(self):
                    yield from _asyncio().sleep(_TICK_S / 5)
            except BaseException as thrown:
                error = thrown

    def sleep(self, seconds: float, caller: FrameType) -> None:
        # A loop that swallows Cancelled would start the motors again.
        if self.is_stuck and self.is_motion:
            threading.Event().wait()
        if self.runner.is_running(self):
            self.runner.pause(self, seconds, _Position(caller))
        else:
            self.cancellation.wait(min(seconds, threading.TIMEOUT_MAX))
        # Sensors and stop() may be in the middle of an exchange.
        if self.is_cancelled and (self.is_motion or _now() >= self.force_at):
            self.is_cooperative = True
            raise Cancelled

    def check_cancellation(self) -> bool:
        self.is_cooperative = True
        return self.is_cancelled

    def cancel(self, force_after_s: float = _FORCE_S) -> None:
        self.cancelled_at = min(self.cancelled_at, _now())
        self.force_at = min(self.force_at, _now() + force_after_s)
        self.cancellation.set()
        self.runner.wake()

    def may_end_at(self, position: _Position) -> bool:
        """Whether Cancelled would spare its exchanges, its locks and its cleanup."""
        if self.is_cooperative or position.mentions("cancelled"):
            return False
        if position.mentions("acquire") and position.holds_lock:
            return False
        # A thread that the function is joining would drive on without it.
        is_busy = position.is_in_exchange or position.is_joining
        return not is_busy and not isinstance(sys.exc_info()[1], Cancelled)

    def interrupt(self, position: _Position) -> None:
        """Cancel the task, or raise Cancelled once the function's thread executes Python code."""
        if not (position.awaited or position.is_running):
            return
        self.force_at = max(self.force_at, _now() + _REPEAT_FORCE_S)
        if position.task and position.awaited:
            self.is_cooperative = True
            with suppress(RuntimeError):  # the loop has been closed
                position.task.get_loop().call_soon_threadsafe(position.task.cancel)
        elif self.thread == threading.get_ident():
            self.is_cooperative |= position.task is not None
            raise Cancelled
        else:
            with suppress(ImportError):
                from ctypes import c_ulong, py_object, pythonapi

                # The function may have returned during the import.
                if self.position.is_running and not self.is_done:
                    pythonapi.PyThreadState_SetAsyncExc(c_ulong(self.thread), py_object(Cancelled))

    def hurry(self) -> None:
        if self.is_cancelled and not self.is_cooperative:
            self.cancel(force_after_s=0)

    def mark_stuck(self) -> None:
        self.is_stuck = True
        self.cancel(force_after_s=0)

    def mark_overlap(self) -> None:
        self.has_overlapped = True

    def describe_hang(self) -> str:
        frame = sys._current_frames().get(self.thread)
        awaited = [(each, each.f_lineno) for each in reversed(_awaited_frames(self.task))]
        stack = [
            *(traceback.extract_stack(frame) if frame else []),
            *traceback.StackSummary.extract(iter(awaited)),
        ]
        text = f"{self.name}() did not return{_locate(stack)}"
        _log(text)
        return text


class _Runner:
    """Runs the calls on one thread. While a motion waits, the sensors and stop() get a turn."""

    def __init__(self) -> None:
        self.thread = 0
        self.waiting: list[_Call] = []
        # A call, and perhaps another one that runs while the first one waits.
        self.stack: tuple[_Call, ...] = ()
        # The calls that have their own threads.
        self.overtaking: list[_Call] = []
        self.wakeups: queue.SimpleQueue[None] = queue.SimpleQueue()
        self.loop: asyncio.AbstractEventLoop | None = None
        self.program_loop = _running_loop()
        self.is_running_loop = False
        self.watch = _Watch(self.on_loop)
        self.sensors_from = self.discard_until = -math.inf
        self.is_closed = False

    def submit(self, call: _Call) -> None:
        self.waiting.append(call)
        self.wake()

    def claim(self, call: _Call) -> bool:
        """Both threads may want the call, and only one can remove it."""
        with suppress(ValueError):
            self.waiting.remove(call)
            return True
        return False

    def wake(self) -> None:
        self.wakeups.put(None)
        if self.loop and self.is_running_loop:
            self.loop.call_soon_threadsafe(self.leave_loop)

    def close(self) -> None:
        self.is_closed = True
        self.wake()

    def detach(self) -> None:
        self.thread = 0
        self.watch.end()

    def is_running(self, call: _Call) -> bool:
        return threading.get_ident() == self.thread and self.stack[-1:] == (call,)

    def must_wait(self, call: _Call) -> bool:
        stack = self.stack
        return call in stack[:-1] and stack[-1].age_s < _TURN_S

    def event_loop(self) -> asyncio.AbstractEventLoop:
        """The loop that the program has used during its import, or else a new one."""
        if self.loop is None or self.loop.is_closed():
            loop, self.program_loop = self.program_loop, None
            with suppress(RuntimeError), warnings.catch_warnings():
                warnings.simplefilter("ignore", DeprecationWarning)
                loop = loop or _asyncio().get_event_loop()
            self.loop = loop if loop and not loop.is_closed() else _asyncio().new_event_loop()
            self.wake()
        return self.loop

    # In the runner's thread

    def serve(self) -> None:
        self.thread = threading.get_ident()
        while not self.is_closed:
            if not self.run_next():
                self.idle(_TICK_S if self.waiting else _TURN_S)

    def idle(self, seconds: float) -> None:
        """Run the event loop, if there is one, until the time is over or wake() is called."""
        loop = self.loop
        if loop is None or loop.is_closed() or loop.is_running() or _running_loop():
            with suppress(queue.Empty):
                self.wakeups.get(timeout=seconds)
        else:
            self.is_running_loop = True
            timer = loop.call_later(seconds if self.wakeups.empty() else 0, self.leave_loop)
            try:
                loop.run_forever()
            finally:
                self.is_running_loop = False
                timer.cancel()
        while not self.wakeups.empty():
            self.wakeups.get()

    def leave_loop(self) -> None:
        if self.loop and self.is_running_loop:
            self.loop.stop()

    def next_call(self) -> _Call | None:
        # work() waits in line, because its repeated calls would leave the sensors no turn.
        for call in sorted(self.waiting, key=lambda each: each.is_sensor or each.name == "work"):
            is_held = call.is_sensor and (
                _now() < self.sensors_from or any(each.is_cancelled for each in self.stack)
            )
            if call.patience_s > 0 and not is_held and self.is_bus_free(call):
                return call
        return None

    def is_bus_free(self, call: _Call) -> bool:
        turn_s = _TURN_S if call.is_sensor else _WAIT_S
        return all(other.is_done or other.age_s >= turn_s for other in self.overtaking)

    def run_next(self) -> bool:
        call, outer = self.next_call(), self.stack
        if call is None or not self.claim(call):
            return False
        self.stack = (*outer, call)
        try:
            if not outer and _now() < self.discard_until:
                _discard_unread_replies()
            call.run()
        finally:
            self.stack = outer
        if not outer:
            self.watch.end()
        if call.name in _MOVES or (call.is_motion and call.error):
            # stop() may be about to follow, and must not wait for a sensor.
            self.sensors_from = max(self.sensors_from, _now() + _LOOP_S)
        return True

    def may_share(self, call: _Call, position: _Position) -> bool:
        """Whether another function can run here, without a deadlock or swapped replies."""
        if self.next_call() is None or not call.is_motion or _running_loop():
            return False
        if call.is_cancelled and _now() - call.cancelled_at < _POLL_S:
            return False  # stop() should come after the function's last motor command
        return not (position.is_in_exchange or position.holds_lock)

    def share(self, call: _Call, position: _Position) -> None:
        end_at = _now() + _WAIT_S
        while _now() < end_at and self.may_share(call, position):
            self.run_next()

    def pause(self, call: _Call, seconds: float, position: _Position) -> None:
        """Wait in roost_robot.sleep()."""
        end_at = _now() + seconds
        while not (call.is_cancelled and call.is_motion) and _now() < call.force_at:
            if self.may_share(call, position):
                self.run_next()
            else:
                self.follow(position)
                self.idle(max(0, min(end_at - _now(), _TICK_S if self.waiting else _POLL_S)))
            if _now() >= end_at:
                break
        if call.is_cancelled and call.is_motion and position.is_in_exchange:
            self.expect_late_reply()

    def await_task(self, call: _Call, is_done: Callable[[], bool]) -> None:
        while not is_done():
            self.idle(_TICK_S if self.waiting or call.is_cancelled else _POLL_S)
            self.examine(None)

    def follow(self, position: _Position) -> float:
        """Return how long the call has been waiting on one line, while its turn is needed."""
        call = self.stack[-1]
        is_needed = call.is_motion and (call.is_cancelled or self.waiting)
        return self.watch.follow(position.frames) if is_needed and position.frames else 0

    def examine(self, frame: FrameType | None) -> None:
        """Use the current call's wait, if it is in one. This also runs in a signal handler."""
        if not self.stack or threading.get_ident() != self.thread:
            return
        call = self.stack[-1]
        position = _Position(frame, call.task)
        if call.is_done or not (position.is_running if frame else position.awaited):
            return
        waited_s = self.follow(position)
        if _now() >= call.force_at:
            self.expect_late_reply()
            call.interrupt(position)
            return
        is_long_enough = position.is_in_async_sleep or (call.is_cancelled and waited_s >= _WAIT_S)
        if waited_s >= _TURN_S or (is_long_enough and not position.holds_lock):
            self.use_pause(call, position)

    def on_loop(self, frame: FrameType, age_s: float) -> None:
        """A loop in a function that has only just been called may be part of an exchange."""
        if not self.stack or threading.get_ident() != self.thread:
            return
        call = self.stack[-1]
        if not (self.waiting or call.is_cancelled or len(self.stack) > 1):
            self.watch.end()
        elif age_s >= (_LOOP_S if call.is_cancelled else _POLL_S):
            position = _Position(frame, call.task)
            if position.is_running:
                self.use_pause(call, position)

    def use_pause(self, call: _Call, position: _Position) -> None:
        self.share(call, position)
        if call.is_cancelled and call.is_motion and call.may_end_at(position):
            if position.is_sleeping:
                # Its names may not have revealed an exchange.
                _discard_unread_replies()
            call.interrupt(position)

    def expect_late_reply(self) -> None:
        if _serial_ports():
            self.sensors_from, self.discard_until = _now() + _TURN_S, _now() + _LATE_REPLY_S

    # In the supervisor's thread

    def supervise(self) -> bool:
        """Get the waiting calls started, and the canceled ones ended. Return whether any remain."""
        self.overtaking = [call for call in self.overtaking if not call.is_done]
        stack = self.stack
        for call in list(self.waiting):
            if self.is_overdue(call, stack) and self.claim(call):
                self.overtake(call, stack)
        is_main = self.thread == threading.main_thread().ident
        for call in (*self.overtaking, *(() if is_main else stack[-1:])):
            if _now() >= call.force_at:
                call.interrupt(call.position)
        if not stack:
            return bool(self.waiting)
        call = stack[-1]
        if call.is_sensor:
            self.limit_reading(call, stack[:-1])
        if is_main and (call.is_cancelled or (call.is_motion and self.waiting)):
            self.signal(call)
        return call.is_cancelled or bool(self.waiting)

    def limit_reading(self, call: _Call, paused: tuple[_Call, ...]) -> None:
        is_delaying = paused or any(not each.is_sensor for each in list(self.waiting))
        if is_delaying and call.age_s >= _SLOW_SENSOR_S and not call.is_cancelled:
            call.cancel(_FORCE_SENSOR_S)
        for motion in paused:
            if call.age_s >= _OVERDUE_S and not motion.is_cancelled:
                # Nothing steers the robot. It stops, and the motion starts again later.
                motion.cancel()

    def is_overdue(self, call: _Call, stack: tuple[_Call, ...]) -> bool:
        if call.is_sensor and not self.is_bus_free(call):
            return False
        if call.patience_s == 0:
            return not stack or stack[-1].is_motion or stack[-1].age_s >= _TURN_S
        if not stack:
            return False
        current = stack[-1]
        if current.is_sensor and current.age_s >= _SENSOR_TIMEOUT_S + _TURN_S:
            return True  # the runner's thread is lost
        if call.name == "stop":
            return _now() - call.queued_at >= call.patience_s
        waited_s = min(_now() - call.queued_at, current.age_s)
        if waited_s < call.patience_s:
            return False
        return waited_s >= _LAST_RESORT_S or not (
            call.uses_port and current.position.is_in_exchange
        )

    def overtake(self, call: _Call, stack: tuple[_Call, ...]) -> None:
        if call.name == "stop":
            for each in (call, *stack[-1:]):
                each.mark_overlap()
        self.overtaking = [*self.overtaking, call]
        with suppress(RuntimeError):  # since 3.12, no thread can start in an exit handler
            _spawn(call.name, call.run)

    def signal(self, call: _Call) -> None:
        """Have the main thread run examine(). Only a signal to that thread ends its system call."""
        position = call.position
        if not position.is_running:
            return
        is_ending = (
            _now() - call.cancelled_at >= _TURN_S and call.is_motion and not call.is_cooperative
        )
        if (
            position.survives_signal
            or _now() >= call.force_at
            or (is_ending and not position.is_in_exchange)
        ):
            signal.pthread_kill(self.thread, _INTERRUPT)
        else:
            signal.raise_signal(_INTERRUPT)


def _make_waits_interruptible(runner: _Runner) -> None:
    """No signal reaches a background thread, so the runner's calls wait in short steps instead."""
    plain_sleep, plain_wait = time.sleep, threading.Event.wait

    def wait_in_steps(wait: Callable[[Any], Any], seconds: float | None) -> Any:
        if threading.get_ident() != runner.thread:
            return wait(seconds)
        end_at = math.inf if seconds is None else _now() + seconds
        while True:
            runner.examine(sys._getframe(2))
            result = wait(max(0, min(_TICK_S, end_at - _now())))
            if result or _now() >= end_at:
                return result

    def stepped_sleep(seconds: float) -> None:
        wait_in_steps(plain_sleep, seconds)

    def stepped_wait(self: threading.Event, timeout: float | None = None) -> bool:
        return bool(wait_in_steps(partial(plain_wait, self), timeout))

    threading.Event.wait = stepped_wait  # type: ignore[method-assign]
    # This includes `time` itself, and each module that has run `from time import sleep`.
    for module in list(sys.modules.values()):
        if type(module) is type(time) and vars(module).get("sleep") is plain_sleep:
            vars(module)["sleep"] = stepped_sleep


# Errors


def _locate(stack: Iterable[traceback.FrameSummary]) -> str:
    """Name the innermost line of the robot's own code, or else of an installed package."""
    standard = (_STANDARD_LIBRARY, __file__, "<")
    frames = list(stack)
    packages = [frame for frame in frames if "-packages/" in frame.filename]
    own = [f for f in frames if f not in packages and not f.filename.startswith(standard)]
    best = own or [frame for frame in packages if frame.filename != __file__]
    return f" at {os.path.basename(best[-1].filename)}:{best[-1].lineno}" if best else ""


_logged_at: dict[str, float] = {}


def _describe_error(subject: str, error: BaseException) -> str:
    """Return a line for an alarm, and log the traceback unless it is a recent repetition."""
    what = f"{subject} failed{_locate(traceback.extract_tb(error.__traceback__))}"
    if _now() - _logged_at.get(what, -math.inf) >= _MAX_RETRY_S:
        _logged_at[what] = _now()
        lines = traceback.format_exception(type(error), error, error.__traceback__)
        _log(f"{what}\n{''.join(lines).rstrip()}")
    summary = "".join(traceback.format_exception_only(type(error), error))
    return f"{what}: {_truncate(' '.join(summary.split()), 200)}"


def _truncate(text: str, length: int) -> str:
    """Never cut inside a URL's password or a key, because Roost hides only complete ones."""
    scheme_end = text.find("://")
    if 0 <= scheme_end < length <= text.rfind("@"):
        return f"{text[:scheme_end]}://..."
    if len(text) > length and text[length] in hexdigits:
        return text[:length].rstrip(hexdigits) + "..."
    return text[:length]


def _log(text: str) -> None:
    # If Roost has died or stalled, the robot must still be stopped.
    _write(2, text)


@lru_cache(maxsize=64)
def _warn(text: str) -> None:
    """Log each text once."""
    _log(f"warning: {text}; {_MANUAL}")


def _write(descriptor: int, line: str) -> bool:
    """Return False instead of waiting for the reader."""
    with suppress(OSError):
        if select.select([], [descriptor], [], 0)[1]:
            return os.write(descriptor, f"{line}\n".encode(errors="replace")) > 0
    return False


class _Failure:
    """The last error of a function, which is retried after a growing pause."""

    def __init__(self) -> None:
        self.text: str | None = None
        self.retry_at = -math.inf
        self.pause_s = _FIRST_RETRY_S

    def note(self, text: str) -> None:
        if _now() - self.retry_at > _MAX_RETRY_S:
            self.pause_s = _FIRST_RETRY_S
        elif not self.current():
            self.pause_s = min(2 * self.pause_s, _MAX_RETRY_S)
        self.text = text
        self.retry_at = _now() + self.pause_s

    def current(self, linger_s: float = 0) -> str | None:
        return self.text if _now() < self.retry_at + linger_s else None


def _exit_code(error: BaseException) -> int:
    code = error.code if isinstance(error, SystemExit) else 1
    return code if isinstance(code, int) else int(code is not None)


def _count_usb_ports() -> int:
    return len(glob.glob("/dev/ttyUSB*") + glob.glob("/dev/ttyACM*"))


class _Restarts:
    """Programs open their devices on import, so only a restart recovers from a lasting error."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.started_at = _now()
        self.usb_ports = _count_usb_ports()
        # For each function that keeps failing: since when, until when, and its last error.
        self.errors: dict[str, tuple[float, float, BaseException]] = {}
        self.proven: set[str] = set()
        # The restarts in a row that have led to this run, and the function behind the last one.
        self.count, self.cause = 0, ""
        with suppress(OSError, ValueError):
            count, self.cause = path.read_text().split()
            self.count = min(max(0, int(count)), 10)
            path.unlink()

    @property
    def pause_s(self) -> float:
        return min(_RESTART_S * 2.0**self.count, _MAX_RESTART_S) if self.count else 0

    @property
    def is_allowed(self) -> bool:
        return _now() - self.started_at >= self.pause_s

    def note(self, name: str, error: BaseException | None) -> None:
        if error is None:
            self.errors.pop(name, None)
            self.proven.add(name)
        else:
            self.errors[name] = self.errors.get(name, (_now(),))[0], _now(), error

    def find_cause(self, *, is_moving: bool, is_in_turn: bool) -> tuple[str, BaseException] | None:
        for name, (first_at, last_at, error) in self.errors.items():
            if last_at - first_at < _RESTART_S:
                continue
            if name == "stop" or (name in (*_MOVES, "place") and not is_moving):
                return name, error
            if not is_in_turn and _now() - last_at < _MAX_RETRY_S and self.may_recover(name, error):
                return name, error
        return None

    def may_recover(self, name: str, error: BaseException) -> bool:
        """The robot can still drive, which it could not if a missing device failed the import."""
        is_chip_missing = getattr(error, "errno", None) in (errno.ENXIO, _I2C_NO_REPLY)
        is_port_lost = isinstance(error, (OSError, termios.error)) and not is_chip_missing
        has_worked = name in self.proven or name == self.cause
        if name == "battery":
            return has_worked or is_port_lost
        return has_worked and is_port_lost and _count_usb_ports() >= self.usb_ports

    def record(self, cause: str) -> None:
        has_recovered = _now() - self.started_at > self.pause_s + _MAX_RESTART_S
        with suppress(OSError):
            self.path.write_text(f"{1 if has_recovered else self.count + 1} {cause}")


# Sensors


class _Habits:
    """What the readings of a sensor have shown about where and how often it can be called."""

    def __init__(self) -> None:
        self.uses_port = self.is_in_exchange = False
        # None until a reading on another thread has shown whether its library allows that.
        self.needs_runner: bool | None = None
        self.was_overtaking = False
        # It had to be interrupted outside an exchange, so it may have waited for a motion's lock.
        self.has_blocked = False
        # Both count readings in a row. One alone may be bad luck, unless it is the first.
        self.slow_readings, self.timeouts = 1, 0

    @property
    def is_slow(self) -> bool:
        return self.slow_readings > 1

    def observe(self, call: _Call) -> None:
        position = call.position
        if position.frames:
            self.is_in_exchange = position.is_in_exchange
            self.uses_port = self.uses_port or (self.is_in_exchange and bool(_serial_ports()))

    def learn(self, call: _Call, *, was_failing: bool) -> bool:
        """Return whether the outcome of the finished call counts."""
        self.was_overtaking = call.thread != call.runner.thread
        if self.was_overtaking and self.needs_runner is None and not was_failing:
            self.needs_runner = call.error is not None
            if self.needs_runner:
                self.has_blocked, self.timeouts = False, 0
                return False
        self.slow_readings += 1
        if call.was_interrupted:
            self.has_blocked |= not self.is_in_exchange
            self.timeouts += 1
        elif call.age_s < _SLOW_SENSOR_S:
            self.slow_readings = self.timeouts = 0
        return not (call.was_interrupted or call.has_overlapped)

    def choose_patience(self, *, is_moving: bool) -> float:
        """How long a reading waits for the runner. A slow one would disturb the steering."""
        if self.timeouts > (0 if self.has_blocked else 1):
            return 0
        if self.needs_runner:
            return _LAST_RESORT_S
        if is_moving and (self.has_blocked or (self.is_slow and not self.uses_port)):
            return 0
        return _TURN_S if self.was_overtaking else _OVERDUE_S


class _Sensor:
    """Polls a function. The value is None while the function fails or hangs."""

    def __init__(self, name: str, function: Callable[[], object], runner: _Runner) -> None:
        self.name, self.function, self.runner = name, function, runner
        self.call: _Call | None = None
        self.read_at = -math.inf
        self.outdated_call: _Call | None = None
        self.due_at = -math.inf
        self.last_value: Any = None
        self.is_fresh = False
        self.error: str | None = None
        self.failed_at = 0.0
        self.abandon_after_s = 2 * _SENSOR_TIMEOUT_S
        self.habits = _Habits()

    @property
    def value(self) -> Any:
        return None if self.error else self.last_value

    @property
    def is_pending(self) -> bool:
        return not self.is_fresh and self.error is None

    @property
    def problem(self) -> str | None:
        return self.error if _now() - self.failed_at >= _GLITCH_S else None

    def refresh(self) -> None:
        """Wait for a reading that starts after this moment."""
        has_started = self.call is not None and self.call.started_at <= _now()
        self.outdated_call = self.call if has_started else None
        self.is_fresh, self.due_at = False, -math.inf

    def poll(self, moving_since: float | None) -> None:
        """Start a reading if one is due."""
        if self.call or _now() < self.due_at:
            return
        habits = self.habits
        patience_s = habits.choose_patience(is_moving=moving_since is not None)
        steered_s = math.inf if moving_since is None else _now() - max(self.read_at, moving_since)
        if patience_s == 0:
            _warn(f"{self.name}() is slow, so it runs on another thread")
        elif habits.is_slow and steered_s < _SLOW_POLL_S and not self.is_pending:
            return
        self.call = _Call(
            self.name, self.function, self.runner, patience_s=patience_s, uses_port=habits.uses_port
        )

    def collect(self, on_outcome: Callable[[str, BaseException | None], None]) -> None:
        call = self.call
        if call is None:
            return
        if not call.is_done:
            self.supervise(call)
            if call.age_s >= _SENSOR_TIMEOUT_S:
                on_outcome(self.name, TimeoutError(self.error))
            return
        self.call, self.read_at = None, _now()
        self.due_at = _now() + min(max(_POLL_S, 2 * call.age_s), _GLITCH_S)
        if self.habits.learn(call, was_failing=self.error is not None):
            on_outcome(self.name, self.accept(call))

    def supervise(self, call: _Call) -> None:
        self.habits.observe(call)
        if call.age_s >= _SENSOR_TIMEOUT_S and not call.is_stuck:
            if self.error is None:
                self.error, self.failed_at = call.describe_hang(), call.started_at
            if call.thread == self.runner.thread:
                call.mark_stuck()
        if call.age_s >= self.abandon_after_s:
            # Doubling keeps the number of abandoned threads small.
            self.call = None
            self.abandon_after_s *= 2

    def accept(self, call: _Call) -> BaseException | None:
        try:
            if call.error is not None:
                raise call.error
            self.last_value = _CONVERSIONS[self.name](call.result)
        except BaseException as error:
            if self.error is None:
                self.error, self.failed_at = _describe_error(f"{self.name}()", error), _now()
            return error
        self.error, self.is_fresh = None, call is not self.outdated_call
        self.abandon_after_s = 2 * _SENSOR_TIMEOUT_S
        return None


def _to_percent(value: Any) -> float | None:
    """Roost checks the range."""
    if value is None:
        return None
    with suppress(TypeError, ValueError):
        percent = float(value.strip().rstrip("%") if isinstance(value, str) else value)
        if math.isfinite(percent) and not isinstance(value, bool):
            return round(percent, 2)
    raise ValueError(f"expected a percentage or None, but got {value!r}")


def _to_need(value: Any) -> int | None:
    percent = _to_percent(value)
    if percent and not 1 <= percent <= 100:
        raise ValueError(f"expected 0, a percentage from 1 to 100 or None, but got {value!r}")
    return None if percent is None else math.ceil(percent)


def _to_flag(value: Any) -> bool | None:
    if value is None:
        return None
    with suppress(TypeError, ValueError):
        if math.isfinite(float(value)):
            return float(value) > 0
    raise ValueError(f"expected True, False, a number or None, but got {value!r}")


def _to_status(value: Any) -> Any:
    status = {} if value is None else value
    keys = (*_STATUS_KEYS, *_OPT_IN_STATUS_KEYS)
    if not isinstance(status, Mapping) or not set(status) <= set(keys):
        raise ValueError(f"expected a dict with keys from {keys}, but got {value!r}")
    return json.loads(json.dumps(dict(status), default=str))


_CONVERSIONS: dict[str, Callable[[Any], object]] = {
    "place": lambda value: (value if isinstance(value, str) else repr(value)).strip().lower(),
    "docked": _to_flag,
    "docked_at": lambda value: str(value) if value else None,
    "battery": _to_percent,
    "charging": _to_flag,
    "next_job": _to_need,
    "status": _to_status,
}


# The robot's place


class _Memory:
    """What the next run must know. A thread saves it, because an SD card may stall."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.place = "away"
        self.work_hang: str | None = None
        self.saving_since: float | None = None
        try:
            with suppress(FileNotFoundError):
                place, _, hang = path.read_text("utf-8").partition("\n")
                self.place = place if place in ("away", "docked") else "leaving"
                self.work_hang = hang if hang.startswith("work()") else None
            # A file that cannot be written may be out of date.
            self.write(self.text)
        except (OSError, ValueError) as error:
            _log(f"cannot keep the robot's place in {path}: {error}; check ROOST_DATA")
            self.place = "leaving"
        self.saved = self.text

    @property
    def text(self) -> str:
        return f"{self.place}\n{self.work_hang or ''}"

    def save(self) -> bool:
        """Return whether the wait is over. A failed disk must not keep a robot from charging."""
        if self.saving_since is None and self.saved != self.text:
            self.saved, self.saving_since = self.text, _now()
            _spawn("roost-memory", self.write_saved)
        since = self.saving_since
        return self.saved == self.text if since is None else _now() - since >= _GLITCH_S

    def write_saved(self) -> None:
        try:
            self.write(self.saved)
        except (OSError, ValueError) as error:
            _log(f"cannot save the robot's place in {self.path}: {error}")
        self.saving_since = None
        _events.put(lambda: None)

    def write(self, text: str) -> None:
        self.path.parent.mkdir(parents=True, exist_ok=True)
        draft = self.path.with_suffix(".new")
        with draft.open("w", encoding="utf-8") as file:
            print(text, end="", file=file, flush=True)
            os.fsync(file.fileno())
        draft.replace(self.path)
        folder = os.open(self.path.parent, os.O_RDONLY)
        try:
            os.fsync(folder)
        finally:
            os.close(folder)


def _data_folder(socket: str | None) -> Path:
    if os.environ.get("ROOST_DATA"):
        return Path(os.environ["ROOST_DATA"]).absolute()
    state = os.environ.get("XDG_STATE_HOME") or os.path.expanduser("~/.local/state")
    robot = socket or " ".join([os.path.abspath(sys.argv[0]), *sys.argv[1:]])
    return Path(state, "roost", f"program-{zlib.crc32(os.fsencode(robot)):08x}")


class _Setbacks:
    """Counts undockings that gained nothing, because each may take the robot farther backward."""

    def __init__(self, restarts: _Restarts) -> None:
        # A restart must not shorten the pauses much.
        self.count = restarts.count + 1 if restarts.cause == "undock" else 0
        self.cause, self.retry_at = "", -math.inf

    def clear(self) -> None:
        self.count, self.retry_at = 0, -math.inf

    def note(self, cause: str) -> None:
        self.count, self.cause = self.count + 1, cause
        if self.count >= _FREE_SETBACKS:
            self.retry_at = _now() + _FIRST_SETBACK_PAUSE_S * 2 ** (self.count - _FREE_SETBACKS)

    def end_pause(self) -> None:
        self.retry_at = -math.inf

    @property
    def fault(self) -> str | None:
        if _now() >= self.retry_at:
            return None
        return f"{self.cause}, so the robot pauses between attempts; check it, and run roost resume"


class _Docking(ABC):
    """Decides which function takes the robot to a pad or off it, and where the robot is."""

    do = "stop"
    # The function that is running or must run next.
    move: str | None = None
    alarm: str | None = None
    # Whether the place follows a sensor rather than a memory.
    is_sensed = False

    @abstractmethod
    def hear(self, do: str) -> None: ...

    @abstractmethod
    def update(self, *, has_fault: bool) -> None: ...

    @abstractmethod
    def prepare(self) -> bool:
        """Return whether `move` may start."""

    @abstractmethod
    def finish(self, call: _Call) -> None:
        """A move has ended, perhaps with an error or a cancellation."""

    @abstractmethod
    def place(self) -> str | None: ...


class _TrackedDocking(_Docking):
    """Derives the place from the calls of dock() and undock(), and from the contacts."""

    def __init__(
        self,
        memory: _Memory,
        sensors: Mapping[str, _Sensor],
        setbacks: _Setbacks,
        restarts: _Restarts,
    ) -> None:
        self.memory, self.setbacks = memory, setbacks
        self.contacts, self.current = sensors.get("docked"), sensors.get("charging")
        # After a start, Roost may know better than the memory that the robot is on a pad.
        self.is_guess = True
        self.agreed_at = _now()
        self.moved_as: str | None = None
        self.had_contact = False
        # The time in dock() since the last undocking, and why that call failed.
        self.dock_s = 0.0
        self.miss: str | None = None
        # undock() has succeeded after a miss, and the robot has not docked since.
        self.has_backed_off = restarts.cause == "dock" and memory.place == "away"
        self.dock_from = -math.inf
        # An undock() whose success the contacts have yet to confirm.
        self.departure: _Call | None = None
        self.undock_failure = _Failure()
        self.has_current_outlasted_undock = False

    @property
    def is_charging(self) -> bool:
        return self.current is not None and self.current.value is True

    @property
    def is_pending(self) -> bool:
        """The sensors have not been read since the last move. A glitch opens no contacts."""
        contacts = self.contacts
        if self.departure and self.current and self.current.is_pending and self.is_charging:
            return True
        if contacts is None or contacts.is_fresh:
            return False
        return contacts.is_pending or bool(contacts.last_value and not contacts.problem)

    @property
    def has_contact(self) -> bool:
        reading = self.contacts.value if self.contacts else None
        return self.memory.place == "docked" if reading is None else bool(reading)

    def hear(self, do: str) -> None:
        is_repeated, self.do = do == self.do, do
        if do == "leave":
            is_docked = self.has_contact and self.place() == "docked"
            if self.is_guess or is_docked or self.memory.place != "away":
                self.move, self.memory.place = "undock", "leaving"
            else:
                self.move = None
        elif do != "approach":
            self.move = None
        elif not (is_repeated and self.move) and self.place() != "docked":
            self.move = "dock"
        self.is_guess &= self.move is None

    def update(self, *, has_fault: bool) -> None:
        self.follow_contacts(has_fault=has_fault)
        if self.move is None and not self.is_pending:
            self.settle()
        # With a current, open contacts prove nothing. Roost knows whether it can be from a pad.
        self.has_current_outlasted_undock &= self.is_charging and self.memory.place == "away"
        contacts = self.contacts
        is_readable = contacts and contacts.last_value is not None and not contacts.problem
        self.is_sensed = bool(is_readable) and not self.has_current_outlasted_undock

    def follow_contacts(self, *, has_fault: bool) -> None:
        agrees = self.has_contact == (self.memory.place == "docked")
        if agrees or self.move == "undock" or self.is_pending or has_fault:
            self.agreed_at = _now()
        elif _now() - self.agreed_at < (_ON_CONTACTS_S if self.move else _GLITCH_S):
            return
        elif self.has_contact:
            self.move, self.memory.place = None, "docked"
            self.refute_departure()
        elif self.do == "approach":
            _warn(cause := "docked() is false after dock()")
            self.give_up(cause)

    def settle(self) -> None:
        """Draw the conclusions from the readings of a robot at rest."""
        if self.has_contact != self.had_contact:
            self.setbacks.end_pause()
        self.had_contact = self.has_contact
        if self.has_contact and self.do == "approach":
            self.setbacks.clear()
            self.miss, self.alarm, self.has_backed_off = None, None, False
        elif self.place() == "away":
            self.confirm_departure()
        elif (
            self.alarm
            and self.do in ("approach", "leave")
            and not (self.departure or self.undock_failure.current())
        ):
            self.move = "undock"

    def confirm_departure(self) -> None:
        call, self.departure, self.alarm = self.departure, None, None
        if call is None:
            return
        if self.miss and self.dock_s < call.age_s / 2:
            self.setbacks.note(self.miss)
        self.has_current_outlasted_undock = self.is_charging
        self.has_backed_off, self.miss, self.dock_s = self.miss is not None, None, 0.0

    def refute_departure(self) -> None:
        call, self.departure, self.has_backed_off = self.departure, None, False
        if call:
            # Only a current shows that the robot is stuck, and not the switch.
            self.fail_to_leave(call, "docked() is still true after undock()", is_on_pad=False)

    def fail_to_leave(self, call: _Call, cause: str, *, is_on_pad: bool) -> None:
        self.has_backed_off = False
        if call.error is None:
            self.alarm = f"{cause}; check the contacts and the way behind the robot"
            self.undock_failure.note(cause)
        if not (is_on_pad or self.is_charging or call.age_s < _NO_MOVE_S):
            self.setbacks.note(cause)

    def give_up(self, cause: str) -> None:
        """Roost starts the next attempt when it sees `away`, which must be true by then."""
        self.miss = cause
        if self.has_backed_off and self.dock_s < _NO_APPROACH_S:
            # Roost's pauses follow the duration of the attempts, so these must take some time.
            self.move, self.memory.place, self.dock_from = None, "away", _now() + _GLITCH_S
        else:
            self.move, self.memory.place = "undock", "approaching"

    def prepare(self) -> bool:
        if self.move == "undock":
            if self.has_contact:
                self.refute_departure()
            return not self.setbacks.fault
        if _now() < self.dock_from:
            return False
        self.departure = None
        self.memory.place = "approaching"
        return self.memory.save()

    def finish(self, call: _Call) -> None:
        self.dock_s += call.age_s if call.name == "dock" else 0
        if call.is_cancelled:
            return
        self.moved_as, self.move = self.place(), None
        cause = _find_failure(call)
        if cause is None:
            self.memory.place = "docked" if call.name == "dock" else "away"
            self.departure = None if call.name == "dock" else call
        elif call.name == "dock":
            self.give_up(cause)
        else:
            self.fail_to_leave(call, cause, is_on_pad=bool(self.contacts and self.contacts.value))
        for sensor in filter(None, [self.contacts, self.current]):
            sensor.refresh()

    def place(self) -> str | None:
        moving = "approaching" if self.do == "approach" else "leaving"
        if self.move:
            return moving
        if self.is_pending:
            return self.moved_as
        if self.has_contact:
            return "docked"
        # A robot that has slipped off the contacts is still in the way.
        return moving if self.memory.place == "docked" else self.memory.place


def _find_failure(call: _Call) -> str | None:
    if call.error is not None:
        return f"{call.name}() raised {type(call.error).__name__}"
    if call.result is False:
        return f"{call.name}() returned False"
    if call.result is not None and call.result is not True:
        _warn(
            f"{call.name}() returned a value of type {type(call.result).__name__}, "
            "which counts as success; return True or False"
        )
    return None


class _ReportedDocking(_Docking):
    """For drive_to() and back_off(), which only start a move that place() then follows."""

    def __init__(self, sensor: _Sensor) -> None:
        self.sensor = sensor
        self.last_place: str | None = None

    def hear(self, do: str) -> None:
        self.do = do
        self.move = {"approach": "drive_to", "leave": "back_off"}.get(do)
        if self.move:
            self.last_place = "approaching" if do == "approach" else "leaving"

    def update(self, *, has_fault: bool) -> None:
        if self.move is None and self.sensor.is_fresh:
            self.last_place = self.sensor.last_value

    def prepare(self) -> bool:
        return True

    def finish(self, call: _Call) -> None:
        if not call.is_cancelled:
            self.move = None
            self.sensor.refresh()

    def place(self) -> str | None:
        return self.last_place


# Finding the robot's functions

_REQUIRED = ("dock", "undock", "stop", "battery")
_NONBLOCKING = ("drive_to", "back_off", "place", "stop", "battery")
_OPTIONAL = ("work", "docked", "docked_at", "charging", "next_job", "status")


def _find_functions(source: object) -> dict[str, Callable[..., object]]:
    """Exit with a message if a function is missing or cannot be called."""
    label = os.path.basename(getattr(source, "__file__", None) or type(source).__name__)
    known = (*_REQUIRED, *_NONBLOCKING, *_OPTIONAL)
    found = {name: getattr(source, name) for name in known if callable(getattr(source, name, None))}
    # A catch-all __getattr__ offers every name, but has no sensors.
    declared = set(found) & set(dir(source))
    is_nonblocking = "place" in declared and set(_NONBLOCKING) <= set(found)
    if is_nonblocking and not _imports_this_module(source):
        # The file is older than this module, and may use the other names for its own purposes.
        for name in sorted(declared - set(_NONBLOCKING)):
            _log(f"{label}: Roost calls {name}() only if this file imports {__name__}")
        return {name: found[name] for name in _NONBLOCKING}
    required = _NONBLOCKING if is_nonblocking and not {"dock", "undock"} <= declared else _REQUIRED
    names = [*required, *(name for name in _OPTIONAL if name in declared)]
    problems = [problem for name in names if (problem := _check_function(name, found.get(name)))]
    if problems:
        sys.exit(f"{label}: {'; '.join(problems)}; {_MANUAL}")
    return {name: found[name] for name in names}


def _imports_this_module(source: object) -> bool:
    if not inspect.ismodule(source):
        return True
    ours = [sys.modules[__name__], *(globals()[name] for name in __all__)]
    return any(value is own for value in list(vars(source).values()) for own in ours)


def _parameters(name: str) -> list[str]:
    return ["pad"] if name in ("dock", "drive_to") else []


def _check_function(name: str, function: Callable[..., object] | None) -> str | None:
    usage = f"{name}({', '.join(_parameters(name))})"
    if function is None:
        return f"define the function {usage}"
    if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
        return f"{usage} must return when it is done, so remove yield"
    try:
        # A function that is written in C may have no signature.
        with suppress(ValueError):
            inspect.signature(function, follow_wrapped=False).bind(*_parameters(name))
    except TypeError:
        return f"change the parameters of {name} to {usage}"
    return None


# Supervision


class _Permission:
    """Whether the program's own loop may drive. Any thread may ask."""

    def __init__(self) -> None:
        self.is_granted = False
        self.used_at = -math.inf

    def ask(self) -> bool:
        now = _now()
        if is_granted := self.is_granted:
            self.used_at = now
        return is_granted

    def update(self, *, is_granted: bool) -> None:
        self.is_granted = is_granted

    def may_be_used_after(self, moment: float) -> bool:
        return moment < self.used_at + _PERMISSION_S


class _Robot:
    """Turns commands into calls, and calls into reports. Only the supervisor changes it."""

    def __init__(
        self, source: object, folder: Path, runner: _Runner, *, is_restartable: bool = False
    ) -> None:
        self.runner, self.is_restartable = runner, is_restartable
        self.functions = _find_functions(source)
        self.is_simulated = getattr(source, "SIMULATED", False) is True
        self.sensors = {
            n: _Sensor(n, f, runner) for n, f in self.functions.items() if n in _CONVERSIONS
        }
        # Roost keeps the value of an omitted key, so a key that status() drops is sent as null.
        self.blank_status = dict.fromkeys(_STATUS_KEYS)
        self.memory = _Memory(folder / f"roost{'-simulated' if self.is_simulated else ''}-place")
        self.restarts = _Restarts(folder / "roost-restarts")
        self.permission, self.setbacks = _Permission(), _Setbacks(self.restarts)
        self.is_blocking = "dock" in self.functions
        self.docking: _Docking = (
            _TrackedDocking(self.memory, self.sensors, self.setbacks, self.restarts)
            if self.is_blocking
            else _ReportedDocking(self.sensors["place"])
        )
        self.command: dict[str, Any] = {"do": None}
        self.motion: _Call | None = None
        self.stopping: _Call | None = None
        # The previous run may have crashed with the motors on. A nonblocking program may have
        # started its work on import, and could not resume it.
        self.must_stop = self.is_blocking
        self.stopped_at = -math.inf
        # The motors may have been switched on since the last stop() began.
        self.may_be_moving = not self.is_blocking
        self.moving_since: float | None = None
        self.move_failure, self.stop_failure, self.work_failure = _Failure(), _Failure(), _Failure()
        self.undock_timeout_s = _UNDOCK_TIMEOUT_S
        # work() may leave the motors on between its calls.
        self.is_working = False
        self.is_ready_used = False
        self.started_at = self.work_due_at = self.work_hung_at = _now()
        self.exit_code: int | None = None
        self.exit_cause: tuple[str, BaseException] | None = None

    def hear(self, command: dict[str, Any]) -> None:
        do, motion = command["do"], self.motion
        if do not in ("work", "wait", "approach", "leave", "stop"):
            return
        is_repeated = do == self.command["do"]
        is_redirected = do == "approach" and command.get("pad") != self.command.get("pad")
        self.command, self.is_ready_used = command, False
        self.must_stop |= do == "stop" or (do == "wait" and not is_repeated)
        self.may_be_moving |= do in ("work", "stop")
        if command.get("resume"):
            self.move_failure.retry_at = -math.inf
            self.setbacks.clear()
        if do == "leave" and command.get("undock") and self.is_blocking:
            # Roost has seen a current that contradicts the remembered place.
            self.memory.place = "leaving"
        self.docking.hear(do)
        if motion is None or motion.is_cancelled:
            return
        if is_redirected or motion.name != self.wanted():
            motion.cancel()
        elif do == "leave" and is_repeated and motion.age_s >= self.undock_timeout_s:
            # Roost repeats `leave` after leaveMs. The next attempt gets longer, if it is only slow.
            self.undock_timeout_s *= 2
            self.fail(motion.describe_hang())

    def halt(self) -> None:
        self.hear({"do": "stop"})

    def fail(self, text: str) -> None:
        self.move_failure.note(text)
        self.halt()

    def exit(self, code: int) -> None:
        if self.exit_code is None:
            self.exit_code = code

    def restart(self, name: str, error: BaseException) -> None:
        if self.exit_code is None and self.restarts.is_allowed:
            self.exit_cause = name, error
            self.exit(_exit_code(error))

    def note_outcome(self, name: str, error: BaseException | None) -> None:
        self.restarts.note(name, error)
        if isinstance(error, SystemExit) and self.is_restartable:
            self.restart(name, error)

    def reading(self, name: str) -> Any:
        return self.sensors[name].value if name in self.sensors else None

    def wanted(self) -> str | None:
        """The motion function that should be running."""
        if self.fault():
            return None
        return "work" if self.may_work() and "work" in self.functions else self.docking.move

    def may_work(self) -> bool:
        return self.command["do"] == "work" and self.docking.place() == "away" and not self.fault()

    def step(self) -> None:
        for sensor in self.sensors.values():
            sensor.collect(self.note_outcome)
        self.blank_status.update(dict.fromkeys(self.reading("status") or ()))
        self.collect_motion()
        self.collect_stop()
        self.docking.update(has_fault=bool(self.fault()))
        if self.docking.place() == "docked" or _now() - self.work_hung_at >= _WORK_SUSPENDED_S:
            self.memory.work_hang = None
        self.supervise_motion()
        self.supervise_permission()
        self.must_stop |= self.is_port_in_doubt()
        self.restart_after_lasting_error()
        if self.stopping is None and self.exit_code is None:
            self.start_stop_or_motion()
        self.poll_sensors()
        self.memory.save()

    def poll_sensors(self) -> None:
        if not (self.motion or self.is_working):
            self.moving_since = None
        elif self.moving_since is None:
            self.moving_since = _now()
        for sensor in self.sensors.values():
            sensor.poll(self.moving_since)

    def supervise_permission(self) -> None:
        """Stop immediately, and again once a last command of the program's loop must have run."""
        permission, was_granted = self.permission, self.permission.is_granted
        is_busy = self.must_stop or self.stopping or (self.motion and self.motion.is_cancelled)
        permission.update(is_granted=self.may_work() and (was_granted or not is_busy))
        if not permission.is_granted and permission.may_be_used_after(self.stopped_at):
            self.may_be_moving = True
            self.must_stop |= was_granted or not permission.may_be_used_after(_now())

    def restart_after_lasting_error(self) -> None:
        is_moving = self.docking.move is not None
        is_in_turn = self.docking.place() != "away" or self.command["do"] in ("wait", "approach")
        is_in_job = "next_job" in self.sensors and self.motion is not None
        cause = self.restarts.find_cause(is_moving=is_moving, is_in_turn=is_in_turn or is_in_job)
        # A restart would end the pause that keeps the robot from walking backward.
        if cause and self.is_restartable and (cause[0] == "stop" or not self.setbacks.fault):
            self.restart(*cause)

    def is_port_in_doubt(self) -> bool:
        """During a charge, only an extra stop() shows whether the motors failed with the gauge."""
        gauge = self.sensors["battery"]
        is_lost = gauge.error is not None and gauge.last_value is not None
        # A nonblocking program does not expect stop() during a charge.
        is_at_rest = self.is_blocking and self.docking.place() == "docked"
        is_due = _now() - max(gauge.failed_at, self.stopped_at) >= _RESTART_S
        return self.is_restartable and is_lost and is_at_rest and is_due

    def collect_motion(self) -> None:
        call = self.motion
        if call is None or not call.is_done:
            return
        self.motion = None
        # An exchange that stop() has overtaken may fail through no fault of the function.
        error = None if call.has_overlapped and call.is_cancelled else call.error
        if self.stopping is None or self.stopping.started_at <= call.ended_at:
            self.must_stop |= (
                call.is_cancelled or error is not None or call.name in ("dock", "undock")
            )
        self.note_outcome(call.name, error)
        if call.name == "work":
            self.finish_work(error)
            return
        self.docking.finish(call)
        if error is not None:
            self.fail(_describe_error(f"{call.name}()", error))
        elif (
            call.name in ("undock", "back_off")
            and not call.is_cancelled
            and call.age_s < _UNDOCK_TIMEOUT_S
        ):
            self.undock_timeout_s = _UNDOCK_TIMEOUT_S

    def finish_work(self, error: BaseException | None) -> None:
        # A fault would keep the robot from charging, although it can still drive.
        if error is not None:
            self.is_working = False
            self.work_failure.note(_describe_error("work()", error))
        if "next_job" in self.sensors:
            self.is_working, self.must_stop = False, True
            self.sensors["next_job"].refresh()

    def collect_stop(self) -> None:
        call = self.stopping
        if call is None:
            return
        if call.has_overlapped and self.motion and (call.error or call.age_s >= _REPEAT_STOP_S):
            # stop() seems to need the motion's thread, port or lock.
            self.motion.hurry()
        if not call.is_done:
            self.escalate(call, call.age_s, self.stop_failure)
            return
        self.stopping = None
        if call.has_overlapped and call.patience_s < _OVERDUE_S:
            # Only a stop() that has had its own turn is conclusive.
            self.must_stop |= self.motion is None
            return
        if call.error is not None:
            self.stop_failure.note(_describe_error("stop()", call.error))
        self.note_outcome(
            "stop", TimeoutError(self.stop_failure.text) if call.is_stuck else call.error
        )

    def supervise_motion(self) -> None:
        call, wanted = self.motion, self.wanted()
        if self.is_working and wanted != "work":
            self.is_working, self.must_stop = False, True
        if call and call.name != wanted:
            call.cancel()
        is_cancelled = call is not None and call.is_cancelled
        if call and is_cancelled:
            self.must_stop |= self.stopped_at < call.cancelled_at
            self.escalate(call, _now() - call.cancelled_at, self.move_failure)
        if (is_cancelled or self.fault()) and _now() - self.stopped_at >= _REPEAT_STOP_S:
            self.must_stop = True

    def escalate(self, call: _Call, overdue_s: float, failure: _Failure) -> None:
        """Handle a call that should have returned."""
        if overdue_s < _STUCK_S:
            return
        if not call.is_stuck:
            hint = (
                "add a timeout"
                if call is self.stopping
                else "add a timeout, and let Cancelled pass"
            )
            failure.note(f"{call.describe_hang()}; {hint}")
            call.mark_stuck()
            self.halt()
            if call.name == "work":
                # Otherwise it would hang again at each approach, and the robot would never dock.
                self.memory.work_hang, self.work_hung_at = failure.text, _now()
        failure.retry_at = _now() + failure.pause_s
        if overdue_s >= _RESTART_S:
            self.restart(call.name, TimeoutError(failure.text))

    def start_stop_or_motion(self) -> None:
        name = self.wanted()
        if self.must_stop:
            self.stopping = self.call_stop()
        elif name and self.motion is None and self.prepare(name):
            arguments = [self.command.get(key) for key in _parameters(name)]
            self.may_be_moving = True
            self.motion = _Call(name, partial(self.functions[name], *arguments), self.runner)

    def call_stop(self) -> _Call:
        # Nonblocking functions were written for a single thread, and return soon.
        urgent_s = _UNWIND_S if self.is_blocking else _TURN_S
        patience_s = urgent_s if self.may_be_moving else _OVERDUE_S
        self.must_stop, self.stopped_at, self.may_be_moving = False, _now(), self.motion is not None
        return _Call("stop", self.functions["stop"], self.runner, patience_s=patience_s)

    def prepare(self, name: str) -> bool:
        """Return whether the motion function may start."""
        if name != "work":
            return not self.permission.may_be_used_after(self.stopped_at) and self.docking.prepare()
        if _now() < self.work_due_at or self.work_failure.current() or self.memory.work_hang:
            return False
        if job := self.sensors.get("next_job"):
            is_ready = not self.is_ready_used and job.value == self.command.get("ready", 0)
            if job.is_pending or not (job.value == 0 or is_ready):
                return False
        self.is_working = self.is_ready_used = True
        self.work_due_at = _now() + _POLL_S
        return True

    def fault(self) -> str | None:
        place, status = self.sensors.get("place"), self.sensors.get("status")
        errors = [self.move_failure.current(), self.stop_failure.current(), place and place.problem]
        errors.append(self.setbacks.fault)
        # A failed status() does not show that the fault has ended.
        return _join([*errors, status and status.last_value and status.last_value.get("fault")])

    def report(self) -> dict[str, object] | None:
        """None until the sensors have had time for their first readings."""
        place = self.docking.place()
        is_starting = self.command["do"] is None and _now() - self.started_at < _SENSOR_TIMEOUT_S
        if is_starting and any(sensor.is_pending for sensor in self.sensors.values()):
            return None
        if place is None and not self.fault():
            return None
        report: dict[str, object] = {} if place is None else {"place": place}
        report.update(battery=self.reading("battery"), charging=self.reading("charging"))
        is_in_work = self.motion is not None and self.motion.name == "work"
        if "status" in self.sensors:
            report.update(self.blank_status, **(self.reading("status") or {}))
        if job := self.sensors.get("next_job"):
            is_busy = is_in_work or job.is_pending
            is_idle = job.value is None and job.error is None
            report["activity"] = "busy" if is_busy else "idle" if is_idle else None
            report["need"] = None if is_busy else job.value
        is_stated = report.get("roostDockSensor") is not None and "docked" not in self.sensors
        if self.is_blocking and not is_stated:
            report["roostDockSensor"] = self.docking.is_sensed
        if "docked_at" in self.sensors:
            report["pad"] = self.reading("docked_at") if place == "docked" else None
        if "work" in self.functions:
            report["roostWorking"] = self.is_working or is_in_work
        elif self.permission.used_at > -math.inf:
            report["roostWorking"] = self.permission.is_granted
        # Also sent when false: Roost recognizes a program for 0.5.0 or later by a roost* key.
        report["roostSimulated"] = self.is_simulated
        alarms = [self.docking.alarm, *(sensor.problem for sensor in self.sensors.values())]
        # The alarm outlasts the pause, so that an error that recurs is one alarm.
        alarms += [self.work_failure.current(linger_s=2 * _FIRST_RETRY_S), self.memory.work_hang]
        return {**report, "fault": self.fault(), "alarm": _join([*alarms, report.get("alarm")])}

    def shut_down(self) -> None:
        end_at = _now() + _SHUTDOWN_S
        self.halt()
        self.permission.update(is_granted=False)
        for sensor in self.sensors.values():
            if sensor.call:
                sensor.call.cancel(_UNWIND_S)
        if self.motion:
            self.motion.cancel(_POLL_S)
        self.wait_for(self.stopping, _UNWIND_S)
        self.stop_for_good(end_at)
        while not self.memory.save() and _now() < end_at:
            time.sleep(_TICK_S)
        if self.exit_cause:
            self.announce_restart(*self.exit_cause)

    def stop_for_good(self, end_at: float) -> None:
        """Stop the motors, and again if the program may have restarted them."""
        for _ in range(2):
            self.may_be_moving = True
            stop = self.call_stop()
            self.wait_for(stop, end_at - _now())
            is_last = self.motion is None or self.motion.ended_at <= stop.started_at
            may_be_driven = self.permission.may_be_used_after(self.stopped_at)
            if not stop.is_done or (is_last and stop.error is None and not may_be_driven):
                break
            time.sleep(_PERMISSION_S if may_be_driven else 0)
            self.wait_for(self.motion, _UNWIND_S)
        if stop.error is not None:
            _describe_error("stop()", stop.error)

    def wait_for(self, call: _Call | None, seconds: float) -> None:
        end_at = time.monotonic() + seconds
        while call and not call.completion.wait(_TICK_S) and time.monotonic() < end_at:
            self.runner.supervise()

    def announce_restart(self, name: str, error: BaseException) -> None:
        """Roost takes the cause of an exit from the last traceback."""
        self.restarts.record(name)
        _logged_at.clear()
        _describe_error(f"exiting to be restarted: {name}()", error)


def _join(problems: Iterable[object]) -> str | None:
    """Roost reads the omitted words as "no problem"."""
    texts = [str(problem).strip() for problem in problems if problem]
    fine = ("", "0", "false", "null", "none", "[]", "{}")
    return _truncate(". ".join(text for text in texts if text.lower() not in fine), 300) or None


# The process and its connection


class _Supervisor:
    """Runs the robot and its link in a thread, and ends the process."""

    def __init__(
        self, functions: object, socket: str | os.PathLike[str] | None, *, is_background: bool
    ) -> None:
        global _robot
        if threading.current_thread() is not threading.main_thread():
            raise RuntimeError(
                "call run() or start() in the main thread, which receives the signals"
            )
        if _robot is not None and _robot.exit_code is None:
            raise RuntimeError("Roost is already running; call run() or start() only once")
        if socket is None and os.isatty(0):
            sys.exit("Roost starts this program; to try it, run: roost bench ID")
        path = None if socket is None else os.path.abspath(socket)
        source = sys.modules["__main__"] if functions is None else functions
        self.is_background = is_background
        self.runner = _Runner()
        # Nothing may restart a program on a socket, so it keeps trying instead.
        self.robot = _robot = _Robot(
            source, _data_folder(path), self.runner, is_restartable=path is None
        )
        self.link = _Link(self.robot, path)
        self.stopped = threading.Event()
        self.is_exiting = False
        self.handle_signals()
        os.register_at_fork(after_in_child=self.detach)
        threading.excepthook = partial(_on_thread_error, self.robot, threading.excepthook)
        _spawn("roost-supervisor", self.supervise)

    def handle_signals(self) -> None:
        signal.signal(_INTERRUPT, self.on_interrupt)
        for number in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGQUIT):
            previous = signal.getsignal(number)
            if number == signal.SIGHUP and previous == signal.SIG_IGN:
                continue  # nohup
            signal.signal(number, lambda *_: self.request_exit(0))
            # A child of multiprocessing must still exit on terminate().
            restore = partial(signal.signal, number, previous or signal.SIG_DFL)
            os.register_at_fork(after_in_child=restore)

    def on_interrupt(self, _number: int, frame: FrameType | None) -> None:
        if not self.is_background:
            self.runner.examine(frame)
        elif self.stopped.is_set() and not self.is_exiting and not _is_joining_threads():
            self.is_exiting = True
            sys.exit(self.robot.exit_code)

    def detach(self) -> None:
        """A forked worker must not call the robot's functions."""
        _calling.set(None)
        self.runner.detach()
        atexit.unregister(self.finish)

    def request_exit(self, code: int) -> None:
        _events.put(partial(self.robot.exit, code))

    def finish(self) -> None:
        """The program's own loop has ended."""
        self.is_exiting = True
        self.request_exit(0)
        self.stopped.wait(_EXIT_S)

    def supervise(self) -> None:
        try:
            while self.robot.exit_code is None:
                self.robot.step()
                self.link.send_report()
                is_busy = self.runner.supervise()
                with suppress(queue.Empty):
                    _events.get(timeout=_TICK_S if is_busy else _POLL_S / 2)()
        except Exception as error:
            _describe_error(__name__, error)
            self.robot.exit(1)
        end_at = time.monotonic() + (_EXIT_AFTER_EOF_S if self.link.has_ended else _EXIT_S)
        try:
            self.robot.shut_down()
        finally:
            self.end_process(end_at)

    def end_process(self, end_at: float) -> None:
        """Exit handlers get their time, but nothing may keep the process alive."""
        self.runner.close()
        self.stopped.set()
        if self.is_background:
            signal.pthread_kill(threading.main_thread().ident or 0, _INTERRUPT)
        is_taken_over = False
        while (left_s := end_at - time.monotonic()) > 0:
            time.sleep(min(_THREADS_S, left_s))
            is_blocked = not self.is_exiting if self.is_background else bool(self.runner.stack)
            if not is_taken_over and (is_blocked or _is_joining_threads()):
                is_taken_over = True
                with suppress(RuntimeError):
                    _spawn("roost-exit", self.run_exit_handlers)
        os._exit(self.robot.exit_code or 0)

    def run_exit_handlers(self) -> None:
        atexit._run_exitfuncs()
        os._exit(self.robot.exit_code or 0)


def _is_joining_threads() -> bool:
    """Python waits for the program's threads before it runs any exit handler."""
    frame = sys._current_frames().get(threading.main_thread().ident or 0)
    stack = traceback.walk_stack(frame) if frame else ()
    return any(
        each.f_code.co_name == "_shutdown" and each.f_globals is vars(threading)
        for each, _ in stack
    )


class _Link:
    """Reads commands in a thread, and writes reports in the supervisor's."""

    def __init__(self, robot: _Robot, socket: str | None) -> None:
        self.robot = robot
        self.has_ended = False
        self.output: int | None = None
        self.last_line: str | None = None
        if socket is None:
            commands, self.output = _claim_stdio()
            _spawn("roost-commands", partial(self.read_stdin, commands))
        else:
            _spawn("roost-commands", partial(self.read_socket, socket))

    def read_stdin(self, descriptor: int) -> None:
        self.read(descriptor)
        self.has_ended = True
        _events.put(partial(self.robot.exit, 0))

    def read_socket(self, path: str) -> None:
        has_warned = False
        while True:
            try:
                with Socket(AF_UNIX) as connection:
                    # The program may have set a default timeout.
                    connection.settimeout(None)
                    connection.connect(path)
                    has_warned = False
                    _events.put(partial(self.connect, os.dup(connection.fileno())))
                    self.read(connection.fileno())
                    _events.put(self.disconnect)
            except OSError as error:
                if not has_warned:
                    _log(f"waiting for Roost at {path}: {error}")
                has_warned = True
            time.sleep(_RECONNECT_S)

    def read(self, descriptor: int) -> None:
        with suppress(OSError), open(descriptor, "rb", closefd=False) as lines:
            for line in lines:
                _events.put(partial(self.hear, line))

    def connect(self, descriptor: int) -> None:
        self.output, self.last_line = descriptor, None

    def disconnect(self) -> None:
        self.robot.halt()
        if self.output is not None:
            os.close(self.output)
        self.output = None

    def hear(self, line: bytes) -> None:
        try:
            command = json.loads(line)
            do = command["do"]
        except (ValueError, TypeError, KeyError, RecursionError):
            _log(f"ignored a line that is not a command: {line[:80]!r}")
            return
        if do == "report":
            self.last_line = None
        else:
            self.robot.hear(command)

    def send_report(self) -> None:
        report = self.robot.report()
        line = json.dumps(report)
        if report is None or self.output is None or line == self.last_line:
            return
        if _write(self.output, line):
            self.last_line = line


@lru_cache(maxsize=None)
def _claim_stdio() -> tuple[int, int]:
    """Move the protocol to private descriptors, out of reach of C code and subprocesses too."""
    commands, reports = os.dup(0), os.dup(1)
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)
    os.dup2(2, 1)
    sys.stdout = sys.stderr = _Output(open(2, "wb", buffering=0, closefd=False))  # noqa: SIM115
    return commands, reports


class _Output(io.TextIOWrapper):
    """Once Roost has died, a print() in stop() would raise before the motors are off."""

    def __init__(self, file: io.FileIO) -> None:
        super().__init__(file, "utf-8", "backslashreplace", write_through=True)

    def write(self, text: str) -> int:
        with suppress(OSError):
            super().write(text)
        return len(text)


def _on_thread_error(
    robot: _Robot,
    previous: Callable[[threading.ExceptHookArgs], object],
    arguments: threading.ExceptHookArgs,
) -> None:
    """A thread that dies during a move may be the one that steers."""

    def handle(error: Exception) -> None:
        if robot.docking.place() in ("approaching", "leaving"):
            robot.fail(_describe_error("a thread", error))

    if isinstance(arguments.exc_value, Exception):
        _events.put(partial(handle, arguments.exc_value))
    previous(arguments)


def _load_namesake() -> bool:
    """Roost puts this file on PYTHONPATH, where it must not hide another module of its name."""
    here = os.path.dirname(__file__)
    others = [entry for entry in sys.path if os.path.abspath(entry) != here]
    spec = importlib.machinery.PathFinder.find_spec(__name__, others)
    if spec is None or spec.loader is None or spec.origin is None:
        return False
    # An installed copy of this module may be outdated.
    if spec.origin.endswith(".py") and b"def _load_namesake" in Path(spec.origin).read_bytes():
        return False
    module = sys.modules[__name__] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return True


def _is_imported_by_worker() -> bool:
    """Whether multiprocessing is importing the main script again, before a worker's function."""
    return any(
        frame.f_globals.get("__name__") == "__mp_main__" and frame.f_code.co_name == "<module>"
        for frame, _ in traceback.walk_stack(sys._getframe())
    )


def _is_imported_by_piped_script() -> bool:
    """A script that imports this module only indirectly may speak the protocol itself."""
    scopes = (frame.f_globals for frame, _ in traceback.walk_stack(sys._getframe()))
    machinery = (__name__, "importlib", "_frozen_importlib")
    importer = next((s for s in scopes if not s.get("__name__", "").startswith(machinery)), {})
    if importer.get("__name__") != "__main__" or not os.path.isfile(importer.get("__file__", "")):
        return False
    with suppress(OSError):
        return stat.S_IFMT(os.fstat(0).st_mode) in (stat.S_IFIFO, stat.S_IFSOCK)
    return False


# A release of Roost fails its verification if it contains an unlisted file, such as this bytecode.
if not __package__:
    with suppress(OSError):
        os.remove(importlib.util.cache_from_source(__file__))

# The script's next imports may already print.
if not _load_namesake() and _is_imported_by_piped_script():
    _claim_stdio()
