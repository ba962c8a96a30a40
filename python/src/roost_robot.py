"""Roost's module for robot programs.

Write the blocking functions dock(pad), undock(), stop() and battery(), and call run().
See docs/reference/python.md.

The main thread makes every decision, and never runs the robot's functions. Each call gets a thread,
so a function that blocks cannot delay a report or a stop.
"""

from __future__ import annotations

import importlib.machinery
import importlib.util
import inspect
import io
import json
import math
import os
import queue
import select
import signal
import stat
import sys
import threading
import time
import traceback
import zlib
from abc import ABC, abstractmethod
from bisect import bisect_left
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from functools import lru_cache, partial
from pathlib import Path
from socket import AF_UNIX
from socket import socket as Socket
from string import hexdigits
from typing import Any, NoReturn

__all__ = ["Cancelled", "cancelled", "held", "percent_of_volts", "ready", "run", "sleep"]

_POLL_S = 0.1
_RECONNECT_S = 0.5
# Counted from a cancellation: stop() runs beside the function, it is a fault, the program exits.
_UNWIND_S, _STUCK_S, _RESTART_S = 0.1, 3.0, 20.0
_REPEAT_STOP_S = 1.0
# Roost kills the program 2 s after it closes stdin.
_SHUTDOWN_S, _CLEANUP_S = 1.2, 0.5
# Calls that may share a bus take turns, unless one takes longer than this.
_TURN_S = 0.5
_SENSOR_TIMEOUT_S = 5.0
# A shorter failure of a sensor, the contacts or the disk is a glitch.
_GLITCH_S = 2.0
_FIRST_RETRY_S, _MAX_RETRY_S = 5.0, 60.0
# dock() may latch or align on the contacts, but must not push against them for long.
_ON_CONTACTS_S = 10.0
_UNDOCK_TIMEOUT_S = 30.0
_WORK_SUSPENDED_S = 1800.0

_STATUS_KEYS = ("fault", "alarm", "paused", "at", "reachMs", "activity", "need")
# Reported only once status() has returned them, because Roost notes which keys a program uses.
_OPT_IN_STATUS_KEYS = ("roostCable", "roostDockSensor")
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
# What the main thread does next. Unlike a lock, this queue is safe in a signal handler.
_events: queue.SimpleQueue[Callable[[], object]] = queue.SimpleQueue()
_robot: _Robot | None = None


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


def sleep(seconds: float) -> None:
    """Like time.sleep(), but raises Cancelled as soon as the calling function must return."""
    call = threading.current_thread()
    if not isinstance(call, _Call):
        time.sleep(seconds)
    elif call.is_stuck:
        # A loop that swallows Cancelled would start the motors again.
        threading.Event().wait()
    elif call.cancellation.wait(min(seconds, threading.TIMEOUT_MAX)):
        raise Cancelled


def cancelled() -> bool:
    """Whether the calling function must return."""
    call = threading.current_thread()
    return isinstance(call, _Call) and call.cancellation.is_set()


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
    global _robot
    if _is_imported_by_worker():
        return  # type: ignore[misc]  # as if the script had a __main__ guard
    if threading.current_thread() is not threading.main_thread():
        raise RuntimeError("call run() in the main thread, which receives the signals")
    if socket is None and os.isatty(0):
        sys.exit("Roost starts this program; to try it, run: roost bench ID")
    path = None if socket is None else os.path.abspath(socket)
    source = sys.modules["__main__"] if functions is None else functions
    robot = _robot = _Robot(source, _data_folder(path), is_started_by_roost=path is None)
    link = _Link(robot, path)
    _handle_signals(robot)
    threading.excepthook = partial(_on_thread_error, robot, threading.excepthook)
    try:
        while robot.exit_code is None:
            robot.step()
            link.send_report()
            with suppress(queue.Empty):
                _events.get(timeout=_POLL_S / 2)()
    finally:
        robot.shut_down()
        # Cleanup handlers get their time, but the program's own threads must not keep it alive.
        timer = threading.Timer(_CLEANUP_S, os._exit, [robot.exit_code or 0])
        timer.daemon = True
        timer.start()
    sys.exit(robot.exit_code)


# Calling the robot's functions


class _Call(threading.Thread):
    """One call of a function, which starts immediately."""

    def __init__(self, name: str, function: Callable[[], object]) -> None:
        super().__init__(name=name, daemon=True)
        self.function = function
        self.started_at = _now()
        self.cancelled_at = math.inf
        self.cancellation = threading.Event()
        self.is_stuck = False
        self.has_returned = False
        self.result: object = None
        self.error: BaseException | None = None
        self.start()

    def run(self) -> None:
        try:
            self.result = self.function()
        except BaseException as error:
            if not (isinstance(error, Cancelled) and (cancelled() or self.is_stuck)):
                self.error = error
        self.has_returned = True
        _events.put(lambda: None)

    @property
    def is_done(self) -> bool:
        return self.has_returned or not self.is_alive()

    @property
    def age_s(self) -> float:
        return _now() - self.started_at

    def cancel(self) -> None:
        self.cancelled_at = min(self.cancelled_at, _now())
        self.cancellation.set()

    def interrupt(self) -> None:
        """Raise Cancelled in the thread once it executes Python code. Only CPython can do this."""
        self.is_stuck = True
        with suppress(ImportError):
            from ctypes import c_ulong, py_object, pythonapi

            pythonapi.PyThreadState_SetAsyncExc(c_ulong(self.ident or 0), py_object(Cancelled))

    def describe_hang(self) -> str:
        frame = sys._current_frames().get(self.ident or 0)
        where = _locate(traceback.extract_stack(frame) if frame else [])
        text = f"{self.name}() did not return{where}"
        _log(text)
        return text


def _locate(stack: Iterable[traceback.FrameSummary]) -> str:
    """Name the innermost line of the robot's own code, or else of an installed package."""
    standard = (os.path.dirname(threading.__file__), __file__, "<")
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


# Sensors


class _Sensor:
    """Polls a function. The value is None while the function fails or hangs."""

    def __init__(self, name: str, function: Callable[[], object]) -> None:
        self.name = name
        self.read = lambda: _CONVERSIONS[name](function())
        self.call: _Call | None = None
        self.outdated_call: _Call | None = None
        self.due_at = -math.inf
        self.last_value: Any = None
        self.is_fresh = False
        self.error: str | None = None
        self.failed_at = 0.0
        self.abandon_after_s = 2 * _SENSOR_TIMEOUT_S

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
        self.is_fresh, self.outdated_call, self.due_at = False, self.call, -math.inf

    def poll(self) -> None:
        self.call, self.due_at = _Call(self.name, self.read), _now() + _POLL_S

    def collect(self) -> None:
        call = self.call
        if call is None:
            return
        if call.is_done:
            self.call = None
            if call.error is None:
                self.last_value, self.error = call.result, None
                self.is_fresh = call is not self.outdated_call
                self.abandon_after_s = 2 * _SENSOR_TIMEOUT_S
            elif self.error is None:
                self.error, self.failed_at = _describe_error(f"{self.name}()", call.error), _now()
        elif call.age_s >= _SENSOR_TIMEOUT_S and self.error is None:
            self.error, self.failed_at = call.describe_hang(), call.started_at
        elif call.age_s >= self.abandon_after_s:
            # Doubling keeps the number of abandoned threads small.
            self.call = None
            self.abandon_after_s *= 2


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
        self.call: _Call | None = None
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
        if self.call and self.call.is_done:
            if self.call.error:
                _log(f"cannot save the robot's place in {self.path}: {self.call.error}")
            self.call = None
        if self.call is None and self.saved != self.text:
            self.saved = self.text
            self.call = _Call("save", partial(self.write, self.text))
        return self.call is None or self.call.age_s >= _GLITCH_S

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


class _Docking(ABC):
    """Decides which function takes the robot to a pad or off it, and where the robot is."""

    do = "stop"
    # The function that is running or must run next.
    move: str | None = None

    @abstractmethod
    def hear(self, do: str) -> None: ...

    @abstractmethod
    def update(self, *, has_fault: bool) -> None: ...

    @abstractmethod
    def prepare(self) -> bool:
        """Return whether `move` may start."""

    @abstractmethod
    def finish(self, *, has_arrived: bool) -> None:
        """`move` has returned without an error or a cancellation."""

    @abstractmethod
    def place(self) -> str | None: ...


class _TrackedDocking(_Docking):
    """Derives the place from the calls of dock() and undock(), and from the contacts."""

    def __init__(self, memory: _Memory, contacts: _Sensor | None) -> None:
        self.memory = memory
        self.contacts = contacts
        # After a start, Roost may know better than the memory that the robot is on a pad.
        self.is_guess = True
        self.agreed_at = _now()
        self.moved_as: str | None = None

    @property
    def has_contact(self) -> bool:
        reading = self.contacts.value if self.contacts else None
        return self.memory.place == "docked" if reading is None else bool(reading)

    def hear(self, do: str) -> None:
        is_repeated, self.do = do == self.do, do
        if do == "leave":
            is_sensed = self.has_contact and self.place() == "docked"
            if self.is_guess or is_sensed or self.memory.place != "away":
                self.move, self.memory.place = "undock", "leaving"
            else:
                self.move = None
        elif do != "approach":
            self.move = None
        elif not (is_repeated and self.move) and self.place() != "docked":
            self.move = "dock"
        self.is_guess &= self.move is None

    def update(self, *, has_fault: bool) -> None:
        is_pending = self.contacts is not None and self.contacts.is_pending
        agrees = self.has_contact == (self.memory.place == "docked")
        if agrees or self.move == "undock" or is_pending or has_fault:
            self.agreed_at = _now()
        elif _now() - self.agreed_at < (_ON_CONTACTS_S if self.move else _GLITCH_S):
            return
        elif self.has_contact:
            self.move, self.memory.place = None, "docked"
        elif self.do == "approach":
            self.give_up()

    def give_up(self) -> None:
        """Roost starts the next attempt when it sees `away`, which must be true by then."""
        self.move, self.memory.place = "undock", "approaching"

    def prepare(self) -> bool:
        if self.move == "undock":
            return True
        self.memory.place = "approaching"
        return self.memory.save()

    def finish(self, *, has_arrived: bool) -> None:
        self.moved_as = self.place()
        move, self.move = self.move, None
        if has_arrived:
            self.memory.place = "docked" if move == "dock" else "away"
        elif move == "dock":
            self.give_up()
        if self.contacts:
            self.contacts.refresh()

    def place(self) -> str | None:
        moving = "approaching" if self.do == "approach" else "leaving"
        if self.move:
            return moving
        if self.contacts and self.contacts.is_pending:
            return self.moved_as
        if self.has_contact:
            return "docked"
        # A robot that has slipped off the contacts is still in the way.
        return moving if self.memory.place == "docked" else self.memory.place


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

    def finish(self, *, has_arrived: bool) -> None:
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
    lazy = (inspect.iscoroutinefunction, inspect.isgeneratorfunction, inspect.isasyncgenfunction)
    if any(is_lazy(function) for is_lazy in lazy):
        return f"{usage} must block, so remove async or yield, or wrap it in asyncio.run()"
    try:
        # A function that is written in C may have no signature.
        with suppress(ValueError):
            inspect.signature(function, follow_wrapped=False).bind(*_parameters(name))
    except TypeError:
        return f"change the parameters of {name} to {usage}"
    return None


# Supervision


class _Robot:
    """Turns commands into calls, and calls into reports. Only the main thread changes it."""

    def __init__(self, source: object, folder: Path, *, is_started_by_roost: bool = False) -> None:
        self.is_started_by_roost = is_started_by_roost
        self.functions = _find_functions(source)
        self.is_simulated = getattr(source, "SIMULATED", False) is True
        self.sensors = {n: _Sensor(n, f) for n, f in self.functions.items() if n in _CONVERSIONS}
        # Roost keeps the value of an omitted key, so a key that status() drops is sent as null.
        self.blank_status = dict.fromkeys(_STATUS_KEYS)
        self.memory = _Memory(folder / f"roost{'-simulated' if self.is_simulated else ''}-place")
        self.is_blocking = "dock" in self.functions
        self.docking: _Docking = (
            _TrackedDocking(self.memory, self.sensors.get("docked"))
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
        self.stop_failing_since = math.inf
        self.move_failure, self.stop_failure, self.work_failure = _Failure(), _Failure(), _Failure()
        self.undock_timeout_s = _UNDOCK_TIMEOUT_S
        # work() may leave the motors on between its calls.
        self.is_working = False
        self.is_ready_used = False
        self.started_at = self.work_due_at = self.work_hung_at = _now()
        self.exit_code: int | None = None

    def hear(self, command: dict[str, Any]) -> None:
        do, motion = command["do"], self.motion
        if do not in ("work", "wait", "approach", "leave", "stop"):
            return
        is_repeated = do == self.command["do"]
        is_redirected = do == "approach" and command.get("pad") != self.command.get("pad")
        self.command, self.is_ready_used = command, False
        self.must_stop |= do == "stop" or (do == "wait" and not is_repeated)
        if command.get("resume"):
            self.move_failure.retry_at = -math.inf
        if do == "leave" and command.get("undock") and self.is_blocking:
            # Roost has seen a current that contradicts the remembered place.
            self.memory.place = "leaving"
        self.docking.hear(do)
        if motion is None or motion.cancellation.is_set():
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
        self.exit_code = code

    def reading(self, name: str) -> Any:
        return self.sensors[name].value if name in self.sensors else None

    def wanted(self) -> str | None:
        """The motion function that should be running."""
        if self.fault():
            return None
        may_work = self.command["do"] == "work" and self.docking.place() == "away"
        return "work" if may_work and "work" in self.functions else self.docking.move

    def step(self) -> None:
        for sensor in self.sensors.values():
            sensor.collect()
        self.blank_status.update(dict.fromkeys(self.reading("status") or ()))
        self.collect_motion()
        self.collect_stop()
        self.docking.update(has_fault=bool(self.fault()))
        if self.docking.place() == "docked" or _now() - self.work_hung_at >= _WORK_SUSPENDED_S:
            self.memory.work_hang = None
        self.supervise_motion()
        self.must_stop |= self.is_port_in_doubt()
        if self.stopping is None and (self.is_blocking or self.is_bus_free()):
            self.start_stop_or_motion()
        due = [s for s in self.sensors.values() if s.call is None and s.due_at <= _now()]
        if due and self.is_bus_free():
            min(due, key=lambda sensor: sensor.due_at).poll()
        self.memory.save()

    def is_port_in_doubt(self) -> bool:
        """During a charge, only an extra stop() shows whether the motors failed with the gauge."""
        gauge = self.sensors["battery"]
        is_lost = gauge.error is not None and gauge.last_value is not None
        # A nonblocking program does not expect stop() during a charge.
        is_at_rest = self.is_blocking and self.docking.place() == "docked"
        is_due = _now() - max(gauge.failed_at, self.stopped_at) >= _RESTART_S
        return self.is_started_by_roost and is_lost and is_at_rest and is_due

    def is_bus_free(self) -> bool:
        """Sensors take turns. So do all nonblocking functions, which expect a single thread."""
        calls = self.reading_calls()
        if not self.is_blocking:
            calls += [self.stopping, self.motion if self.docking.move else None]
        return all(call is None or call.age_s >= _TURN_S for call in calls)

    def collect_motion(self) -> None:
        call = self.motion
        if call is None or not call.is_done:
            return
        self.motion = None
        is_cancelled = call.cancellation.is_set()
        self.must_stop |= is_cancelled or call.error is not None or call.name in ("dock", "undock")
        if call.name == "work":
            # A fault would keep the robot from charging, although it can still drive.
            if call.error is not None:
                self.is_working = False
                self.work_failure.note(_describe_error("work()", call.error))
            if "next_job" in self.sensors:
                self.is_working, self.must_stop = False, True
                self.sensors["next_job"].refresh()
        elif call.error is not None:
            self.fail(_describe_error(f"{call.name}()", call.error))
        elif not is_cancelled:
            self.docking.finish(has_arrived=call.result is not False)
            if call.name in ("undock", "back_off") and call.age_s < _UNDOCK_TIMEOUT_S:
                self.undock_timeout_s = _UNDOCK_TIMEOUT_S

    def collect_stop(self) -> None:
        call = self.stopping
        if call is None:
            return
        if not call.is_done:
            self.escalate(call, call.age_s, self.stop_failure)
            return
        self.stopping = None
        if call.error is not None:
            self.stop_failure.note(_describe_error("stop()", call.error))
        if call.error is None and not call.is_stuck:
            self.stop_failing_since = math.inf
        elif self.is_started_by_roost:
            # Programs open their devices on import, so only a restart recovers a lost USB port.
            # A program on a socket keeps trying instead, because nothing may restart it.
            self.stop_failing_since = min(self.stop_failing_since, _now())
            self.restart_if_overdue(_now() - self.stop_failing_since, self.stop_failure)

    def supervise_motion(self) -> None:
        call, wanted = self.motion, self.wanted()
        if self.is_working and wanted != "work":
            self.is_working, self.must_stop = False, True
        if call and call.name != wanted:
            call.cancel()
        is_cancelled = call is not None and call.cancellation.is_set()
        if call and is_cancelled:
            self.must_stop |= self.stopped_at <= call.cancelled_at
            self.escalate(call, _now() - call.cancelled_at, self.move_failure)
        if (is_cancelled or self.fault()) and _now() - self.stopped_at >= _REPEAT_STOP_S:
            self.must_stop = True

    def escalate(self, call: _Call, overdue_s: float, failure: _Failure) -> None:
        """Handle a call that should have returned."""
        if overdue_s < _STUCK_S:
            return
        if not call.is_stuck:
            hint = "add a timeout" if call is self.stopping else "wait with roost_robot.sleep()"
            failure.note(f"{call.describe_hang()}; {hint}")
            call.interrupt()
            self.halt()
            if call.name == "work":
                # Otherwise it would hang again at each approach, and the robot would never dock.
                self.memory.work_hang, self.work_hung_at = failure.text, _now()
        failure.retry_at = _now() + failure.pause_s
        self.restart_if_overdue(overdue_s, failure)

    def restart_if_overdue(self, overdue_s: float, failure: _Failure) -> None:
        if overdue_s >= _RESTART_S and self.exit_code is None:
            _log(f"exiting to be restarted: {failure.text}")
            # The last stop() must log its traceback, from which Roost takes the cause of the exit.
            _logged_at.clear()
            self.exit(1)

    def start_stop_or_motion(self) -> None:
        name = self.wanted()
        if self.must_stop:
            if self.motion is None or _now() - self.motion.cancelled_at >= _UNWIND_S:
                self.must_stop, self.stopped_at = False, _now()
                self.stopping = _Call("stop", self.functions["stop"])
        elif name and self.motion is None and self.prepare(name):
            arguments = [self.command.get(key) for key in _parameters(name)]
            self.motion = _Call(name, partial(self.functions[name], *arguments))

    def prepare(self, name: str) -> bool:
        """Return whether the motion function may start."""
        if name != "work":
            return self.docking.prepare()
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
        if self.is_blocking and (contacts := self.sensors.get("docked")):
            report["roostDockSensor"] = contacts.last_value is not None and not contacts.problem
        if "docked_at" in self.sensors:
            report["pad"] = self.reading("docked_at") if place == "docked" else None
        if "work" in self.functions:
            report["roostWorking"] = self.is_working or is_in_work
        # Also sent when false: Roost recognizes a program for 0.5.0 or later by a roost* key.
        report["roostSimulated"] = self.is_simulated
        alarms = [sensor.problem for sensor in self.sensors.values()]
        # The alarm outlasts the pause, so that an error that recurs is one alarm.
        alarms += [self.work_failure.current(linger_s=2 * _FIRST_RETRY_S), self.memory.work_hang]
        return {**report, "fault": self.fault(), "alarm": _join([*alarms, report.get("alarm")])}

    def shut_down(self) -> None:
        """Stop the motors, and again if a motion function may have restarted them."""
        end_at = _now() + _SHUTDOWN_S
        self.halt()
        for call in filter(None, [self.motion, self.stopping, *self.reading_calls()]):
            call.join(_UNWIND_S)
        running = self.motion if self.motion and not self.motion.is_done else None
        if running:
            running.interrupt()
        stop = _Call("stop", self.functions["stop"])
        stop.join(_SHUTDOWN_S / 2)
        if running:
            running.join(_UNWIND_S)
        if stop.is_done and (running or stop.error is not None):
            stop = _Call("stop", self.functions["stop"])
        stop.join(end_at - _now())
        if stop.error is not None:
            _describe_error("stop()", stop.error)
        while not self.memory.save() and _now() < end_at:
            time.sleep(0.01)

    def reading_calls(self) -> list[_Call | None]:
        return [sensor.call for sensor in self.sensors.values()]


def _join(problems: Iterable[object]) -> str | None:
    """Roost reads the omitted words as "no problem"."""
    texts = [str(problem).strip() for problem in problems if problem]
    fine = ("", "0", "false", "null", "none", "[]", "{}")
    return _truncate(". ".join(text for text in texts if text.lower() not in fine), 300) or None


# The process and its connection


class _Link:
    """Reads commands in a thread, and writes reports in the main thread."""

    def __init__(self, robot: _Robot, socket: str | None) -> None:
        self.robot = robot
        self.output: int | None = None
        self.last_line: str | None = None
        if socket is None:
            commands, self.output = _claim_stdio()
            _Call("commands", partial(self.read_stdin, commands))
        else:
            _Call("commands", partial(self.read_socket, socket))

    def read_stdin(self, descriptor: int) -> None:
        self.read(descriptor)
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


def _handle_signals(robot: _Robot) -> None:
    def on_signal(number: int, _frame: object) -> None:
        _events.put(partial(robot.exit, 0))

    for number in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGQUIT):
        previous = signal.getsignal(number)
        if number == signal.SIGHUP and previous == signal.SIG_IGN:
            continue  # nohup
        signal.signal(number, on_signal)
        # A child of multiprocessing must still exit on terminate().
        restore = partial(signal.signal, number, previous or signal.SIG_DFL)
        os.register_at_fork(after_in_child=restore)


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
