"""Converts a battery's voltage to its level, and recognizes a level that was converted."""

from __future__ import annotations

import math
import sys
from bisect import bisect_left
from collections import deque
from collections.abc import Sequence
from functools import lru_cache

# Any thread appends the volts and results of percent_of_volts(), and the supervisor removes them.
conversions: deque[tuple[float, float]] = deque(maxlen=256)

# Seeding a coulomb counter takes fewer readings.
_MIN_READINGS = 3
_PAUSE_S = 2.0
# The coarsest rounding and the slowest smoothing that are recognized.
_ROUNDING_POINTS = 5.0
_SMOOTHING_S = 600.0

# A resting cell's millivolts at each of these levels.
_PERCENTS = (0, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100)
_MILLIVOLTS = {
    "lithium-ion": (3200, 3428, 3514, 3608, 3666, 3713, 3770, 3836, 3912, 3988, 4064, 4150),
    "lifepo4": (3000, 3100, 3192, 3232, 3264, 3280, 3288, 3296, 3308, 3328, 3336, 3400),
    "nimh": (1050, 1113, 1148, 1186, 1211, 1225, 1236, 1246, 1256, 1270, 1306, 1400),
    "lead-acid": (1930, 1944, 1958, 1982, 2004, 2024, 2044, 2062, 2080, 2098, 2114, 2130),
}
# As shares of that range: a cell without resistance five minutes of work after a full charge, and
# the uncorrected voltages that allow a corrected level of 0 and of 100 %.
_AT_WORK = {
    "lithium-ion": (0.98, 0, 0.57),
    "lifepo4": (0.84, 0.1, 0.75),
    "nimh": (0.85, 0, 0.7),
    "lead-acid": (1.2, -0.4, 0.8),
}


def percent_of_volts(
    volts: float, chemistry: str, cells: int, working_volts: float | None = None
) -> float | None:
    """The level of a battery with this many cells in series, or None for a disconnected sensor.

    working_volts is the battery's voltage at work, five minutes after a full charge. Without it, a
    load makes the level too low, and the robot charges early.
    """
    name = _standard_name(chemistry)
    curve = _MILLIVOLTS[name]
    if cells < 1:
        raise ValueError(f"cells must be the number of cells in series, but is {cells!r}")
    working = None if working_volts is None else 1000 * working_volts / cells
    if working is not None and not curve[0] < working <= 1.5 * curve[-1]:
        raise ValueError(
            f"working_volts is {working_volts:g}, which does not fit {chemistry} with "
            f"cells={cells}; use the voltage of the whole battery at work after a full charge"
        )
    cell = 1000 * volts / cells
    if math.isnan(cell) or cell < curve[0] / 2:
        return None
    if cell > 1.5 * curve[-1]:
        raise ValueError(
            f"{volts:g} V is too high for {chemistry} with cells={cells}; "
            "check the number of cells and the sensor's scale"
        )
    level = _interpolate(cell, curve, _PERCENTS)
    if working is not None:
        fresh, *ceiling = (curve[0] + share * (curve[-1] - curve[0]) for share in _AT_WORK[name])
        corrected = _interpolate(cell + fresh - working, curve, _PERCENTS)
        # A working voltage that is too low must not hide an emptying battery.
        level = max(level, min(corrected, _interpolate(cell, ceiling, (0, 100))))
    conversions.append((volts, level))
    return level


def _interpolate(value: float, points: Sequence[float], levels: Sequence[float]) -> float:
    value = min(max(value, points[0]), points[-1])
    above = bisect_left(points, value, 1)
    part = (value - points[above - 1]) / (points[above] - points[above - 1])
    return levels[above - 1] + part * (levels[above] - levels[above - 1])


@lru_cache(maxsize=None)  # so that the warning appears once
def _standard_name(chemistry: str) -> str:
    if chemistry == "li-ion":
        chemistry = "lithium-ion"
    if chemistry not in _MILLIVOLTS:
        raise ValueError(f"unknown chemistry {chemistry!r}; use one of {', '.join(_MILLIVOLTS)}")
    if chemistry != "lithium-ion":
        print(
            f"{chemistry} voltage gives a rough level, so ready may come early; use a fuel gauge",
            file=sys.stderr,
        )
    return chemistry


class GaugeDetector:
    """A program may round, smooth or cache the result, so the value itself cannot carry a mark.

    Instead, the calls must continue, and the level must stay among their recent results.
    """

    def __init__(self) -> None:
        self.kind: str | None = None
        self.volts: float | None = None
        self.read_at = -math.inf
        # The readings that followed a call, and the range of the recent results.
        self.readings = 0
        self.first_at = self.last_at = 0.0
        self.low = self.high = 0.0
        self.has_other_source = False

    def note(self, level: float | None, read_at: float) -> None:
        """Take the latest value of battery()."""
        if level is None or read_at == self.read_at:
            return
        self.read_at = read_at
        if calls := [conversions.popleft() for _ in range(len(conversions))]:
            self.volts = round(float(calls[-1][0]), 2)
            results = [result for _, result in calls]
            self.note_results(min(results), max(results))
        if self.readings:
            self.has_other_source |= max(self.low - level, level - self.high) > _ROUNDING_POINTS
        has_stopped = read_at - self.last_at > self.last_at - self.first_at + _PAUSE_S
        is_repeated = self.readings >= _MIN_READINGS and not has_stopped
        self.kind = "voltage" if is_repeated and not self.has_other_source else None

    def note_results(self, low: float, high: float) -> None:
        if not self.readings:
            self.first_at = self.last_at = self.read_at
            self.low, self.high = low, high
        kept = math.exp((self.last_at - self.read_at) / _SMOOTHING_S)
        self.low = low - kept * max(0, low - self.low)
        self.high = high + kept * max(0, self.high - high)
        self.readings, self.last_at = self.readings + 1, self.read_at
