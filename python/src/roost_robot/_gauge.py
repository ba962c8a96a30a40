"""Recognizes a battery level that comes from percent_of_volts().

A program may round, smooth or cache the result, so the value itself cannot carry a mark. Instead,
the calls must continue, and the level must stay among their recent results.
"""

from __future__ import annotations

import math
from collections import deque

# Any thread appends the volts and results of percent_of_volts(), and the supervisor removes them.
conversions: deque[tuple[float, float]] = deque(maxlen=256)

# Seeding a coulomb counter takes fewer readings.
_MIN_READINGS = 3
_PAUSE_S = 2.0
# The coarsest rounding and the slowest smoothing that are recognized.
_ROUNDING_POINTS = 5.0
_SMOOTHING_S = 600.0


class GaugeDetector:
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
