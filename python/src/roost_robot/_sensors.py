"""Polls the sensor functions, and checks their values."""

from __future__ import annotations

import inspect
import json
import math
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from ._call import Call
from ._errors import describe_error, warn
from ._ports import count_writes, serial_ports
from ._runner import LAST_RESORT_S, SENSOR_TIMEOUT_S, SLOW_SENSOR_S, Runner
from ._shared import GLITCH_S, OVERDUE_S, POLL_S, TICK_S, TURN_S, UNWIND_S, now
from ._threads import transparent

_SLOW_POLL_S = 10.0
STATUS_KEYS = ("fault", "alarm", "paused", "at", "reachMs", "activity", "need")
# Reported only once status() has returned them, because Roost notes which keys a program uses.
_OPT_IN_STATUS_KEYS = ("roostCable", "roostDockSensor", "roostGauge")


class Sensor:
    """Polls a function. The value is None while the function fails or hangs."""

    def __init__(self, name: str, function: Callable[[], object], runner: Runner) -> None:
        self.name, self.function, self.runner = name, function, runner
        self.call: Call | None = None
        self.read_at = -math.inf
        self.outdated_call: Call | None = None
        self.due_at = -math.inf
        self.last_value: Any = None
        self.is_fresh = False
        self.error: str | None = None
        self.failed_at = 0.0
        self.abandon_after_s = 2 * SENSOR_TIMEOUT_S
        self.durations_s: list[float] = []
        # A sensor that has never written anything sends no requests to a serial port.
        self.may_write = False
        # None until a reading on another thread has shown whether its library allows that.
        self.needs_runner: bool | None = None
        # A reading had to be interrupted, perhaps behind a motion's lock: ever, and the last one.
        self.has_blocked = self.is_blocked = False

    @property
    def value(self) -> Any:
        return None if self.error else self.last_value

    @property
    def is_pending(self) -> bool:
        return not self.is_fresh and self.error is None

    @property
    def problem(self) -> str | None:
        return self.error if now() - self.failed_at >= GLITCH_S else None

    def refresh(self) -> None:
        """Wait for a reading that starts after this moment."""
        has_started = self.call is not None and self.call.started_at <= now()
        self.outdated_call = self.call if has_started else None
        self.is_fresh, self.due_at = False, -math.inf

    def poll(self, *, is_moving: bool) -> None:
        """Start a reading if one is due."""
        if self.call or now() < self.due_at:
            return
        # A busy processor only makes readings longer.
        duration_s = min(self.durations_s, default=0)
        uses_port, disturbs = self.may_write and serial_ports(), is_moving and duration_s > TICK_S
        prefers_thread = (is_moving and self.has_blocked) or (disturbs and not uses_port)
        # A level changes slowly, so it need not pause the steering often.
        gap_s = OVERDUE_S if self.name == "battery" else 0
        gap_s = _SLOW_POLL_S if duration_s >= SLOW_SENSOR_S else gap_s
        if self.is_blocked or (prefers_thread and not self.needs_runner):
            patience_s = 0.0
            if self.has_blocked or duration_s >= SLOW_SENSOR_S:
                warn(f"{self.name}() is slow, so it runs on another thread")
        elif disturbs and self.is_fresh and now() - self.read_at < gap_s:
            return
        elif self.name == "status" and is_moving:  # its fault must stop the motion
            patience_s = TURN_S if uses_port else UNWIND_S
        else:
            patience_s = LAST_RESORT_S if uses_port else OVERDUE_S
        is_bound = bool(self.needs_runner and patience_s)
        self.call = Call(self.name, self.read, self.runner, patience_s, is_bound=is_bound)

    @transparent
    def read(self) -> object:
        before, result = None if self.may_write else count_writes(), None
        try:
            return (result := self.function())
        finally:
            is_unknown = before is None or inspect.iscoroutine(result)
            self.may_write = is_unknown or count_writes() != before

    def learn(self, call: Call) -> bool:
        """Return whether the outcome of the finished call counts."""
        if call.thread != self.runner.thread and self.needs_runner is None and not self.error:
            self.needs_runner = call.error is not None
            if self.needs_runner:
                self.is_blocked = False
                return False
        self.durations_s = [*self.durations_s[-2:], call.age_s]
        self.is_blocked = call.was_interrupted or (self.is_blocked and call.age_s >= SLOW_SENSOR_S)
        self.has_blocked |= self.is_blocked
        return not (call.was_interrupted or call.has_overlapped)

    def collect(self, on_outcome: Callable[[str, BaseException | None], None]) -> None:
        call = self.call
        if call is None:
            return
        if not call.is_done:
            self.supervise(call)
            if call.age_s >= SENSOR_TIMEOUT_S:
                on_outcome(self.name, TimeoutError(self.error))
            return
        self.call, self.read_at = None, now()
        self.due_at = now() + min(max(POLL_S, 2 * call.age_s), GLITCH_S)
        if self.learn(call):
            on_outcome(self.name, self.accept(call))

    def supervise(self, call: Call) -> None:
        if call.age_s >= SENSOR_TIMEOUT_S and not call.is_stuck:
            if self.error is None:
                self.error, self.failed_at = call.describe_hang(), call.started_at
            if call.thread == self.runner.thread:
                call.mark_stuck()
        if call.age_s >= self.abandon_after_s:
            # Doubling keeps the number of abandoned threads small.
            self.call = None
            self.abandon_after_s *= 2

    def accept(self, call: Call) -> BaseException | None:
        try:
            if call.error is not None:
                raise call.error
            self.last_value = CONVERSIONS[self.name](call.result)
        except BaseException as error:
            if self.error is None:
                self.error, self.failed_at = describe_error(f"{self.name}()", error), now()
            return error
        self.error, self.is_fresh = None, call is not self.outdated_call
        self.abandon_after_s = 2 * SENSOR_TIMEOUT_S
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
    keys = (*STATUS_KEYS, *_OPT_IN_STATUS_KEYS)
    if not isinstance(status, Mapping) or not set(status) <= set(keys):
        raise ValueError(f"expected a dict with keys from {keys}, but got {value!r}")
    return json.loads(json.dumps(dict(status), default=str))


CONVERSIONS: dict[str, Callable[[Any], object]] = {
    "docked": _to_flag,
    "docked_at": lambda value: str(value) if value else None,
    "battery": _to_percent,
    "charging": _to_flag,
    "next_job": _to_need,
    "status": _to_status,
}
