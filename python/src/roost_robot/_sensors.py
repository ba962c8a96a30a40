"""Polls the sensor functions, and checks their values."""

from __future__ import annotations

import inspect
import json
import math
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import Any

from ._call import Call, Needs
from ._errors import describe_error, warn
from ._ports import count_writes, serial_ports
from ._position import transparent
from ._runner import Runner
from ._shared import (
    GLITCH_S,
    LAST_RESORT_S,
    OVERDUE_S,
    POLL_S,
    SENSOR_TIMEOUT_S,
    SLOW_SENSOR_S,
    TICK_S,
    TURN_S,
    now,
)

_SLOW_POLL_S = 10.0
STATUS_KEYS = ("fault", "alarm", "paused", "at", "reachMs", "activity", "need")
# Reported only once status() has returned them, because Roost notes which keys a program uses.
_OPT_IN_STATUS_KEYS = ("roostCable", "roostDockSensor", "roostGauge")


class _Habits:
    """What the readings of a sensor have shown about where and how often it can be called."""

    def __init__(self) -> None:
        self.uses_port = self.is_in_exchange = self.has_exchanged = False
        # A sensor that has never written anything sends no requests to a serial port.
        self.may_write = False
        self.durations_s: list[float] = []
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

    def observe(self, call: Call) -> None:
        position = call.position
        if position.frames:
            self.is_in_exchange = position.is_in_exchange
            self.has_exchanged |= self.is_in_exchange
            self.uses_port = self.uses_port or (self.is_in_exchange and bool(serial_ports()))

    def learn(self, call: Call, *, was_failing: bool) -> bool:
        """Return whether the outcome of the finished call counts."""
        has_moved = call.thread != call.runner.thread
        self.was_overtaking = has_moved and not call.is_beside_lock
        if has_moved and self.needs_runner is None and not was_failing:
            self.needs_runner = call.error is not None
            if self.needs_runner:
                self.has_blocked, self.timeouts = False, 0
                return False
        if call.is_beside_lock:
            return not call.was_interrupted  # its duration may be that of the lock
        self.durations_s = [*self.durations_s[-2:], call.age_s]
        self.slow_readings += 1
        if call.was_interrupted:
            self.has_blocked |= not self.is_in_exchange
            self.timeouts += 1
        elif call.age_s < SLOW_SENSOR_S:
            self.slow_readings = self.timeouts = 0
        return not (call.was_interrupted or call.has_overlapped)

    def choose_patience(self, *, is_moving: bool) -> float:
        """How long a reading waits for the runner. A slow one would disturb the steering."""
        if self.timeouts > (0 if self.has_blocked else 1):
            return 0
        if self.needs_runner:
            return LAST_RESORT_S
        if is_moving and (self.has_blocked or (self.is_slow and not self.uses_port)):
            return 0
        return TURN_S if self.was_overtaking else OVERDUE_S

    def may_share_bus(self) -> bool:
        return self.has_exchanged or (self.may_write and bool(serial_ports()))

    @transparent
    def read(self, function: Callable[[], object]) -> object:
        before, result = None if self.may_write else count_writes(), None
        try:
            return (result := function())
        finally:
            is_unknown = before is None or inspect.iscoroutine(result)
            self.may_write = is_unknown or count_writes() != before

    def choose_needs(self, name: str, *, is_moving: bool) -> Needs:
        # A busy processor only makes readings longer.
        duration_s, is_movable = min(self.durations_s, default=0), not self.needs_runner
        if not is_moving or duration_s <= TICK_S:
            picky_s = 0.0
        elif is_movable and not self.may_share_bus():
            picky_s = math.inf  # it runs on another thread instead
        else:
            # A level changes slowly. Any other sensor waits only for the current sleep to end.
            picky_s = OVERDUE_S - TURN_S if name == "battery" else min(duration_s, SLOW_SENSOR_S)
        is_urgent, may_share_bus = name == "status" and is_moving, self.may_share_bus()
        return Needs(duration_s, picky_s, self.uses_port, is_movable, is_urgent, may_share_bus)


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
        self.habits = _Habits()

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

    def poll(self, moving_since: float | None) -> None:
        """Start a reading if one is due."""
        if self.call or now() < self.due_at:
            return
        habits = self.habits
        patience_s = habits.choose_patience(is_moving=moving_since is not None)
        steered_s = math.inf if moving_since is None else now() - max(self.read_at, moving_since)
        if patience_s == 0:
            warn(f"{self.name}() is slow, so it runs on another thread")
        elif habits.is_slow and steered_s < _SLOW_POLL_S and not self.is_pending:
            return
        needs = habits.choose_needs(self.name, is_moving=moving_since is not None)
        if patience_s > 0 and needs.picky_s < math.inf:
            patience_s += needs.picky_s
        read = partial(habits.read, self.function)
        self.call = Call(self.name, read, self.runner, patience_s=patience_s, needs=needs)

    def collect(self, on_outcome: Callable[[str, BaseException | None], None]) -> None:
        call = self.call
        if call is None:
            return
        if not call.is_done:
            self.supervise(call)
            if _is_hanging(call):
                on_outcome(self.name, TimeoutError(self.error))
            return
        self.call, self.read_at = None, now()
        self.due_at = now() + min(max(POLL_S, 2 * call.age_s), GLITCH_S)
        if self.habits.learn(call, was_failing=self.error is not None):
            on_outcome(self.name, self.accept(call))

    def supervise(self, call: Call) -> None:
        self.habits.observe(call)
        if _is_hanging(call) and not call.is_stuck:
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


def _is_hanging(call: Call) -> bool:
    """A reading beside a lock does its waiting for a turn inside the function."""
    return call.age_s >= SENSOR_TIMEOUT_S + (OVERDUE_S if call.is_beside_lock else 0)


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
    "place": lambda value: (value if isinstance(value, str) else repr(value)).strip().lower(),
    "docked": _to_flag,
    "docked_at": lambda value: str(value) if value else None,
    "battery": _to_percent,
    "charging": _to_flag,
    "next_job": _to_need,
    "status": _to_status,
}
