"""Converts a battery's voltage to its level."""

from __future__ import annotations

import math
import sys
from bisect import bisect_left
from functools import lru_cache

from ._gauge import voltage_levels

# A resting cell's millivolts at each of these levels.
_PERCENTS = (0, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100)
_MILLIVOLTS = {
    "lithium-ion": (3200, 3428, 3514, 3608, 3666, 3713, 3770, 3836, 3912, 3988, 4064, 4150),
    "lifepo4": (3000, 3100, 3192, 3232, 3264, 3280, 3288, 3296, 3308, 3328, 3336, 3400),
    "nimh": (1050, 1113, 1148, 1186, 1211, 1225, 1236, 1246, 1256, 1270, 1306, 1400),
    "lead-acid": (1930, 1944, 1958, 1982, 2004, 2024, 2044, 2062, 2080, 2098, 2114, 2130),
}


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
    level = _PERCENTS[above - 1] + part * (_PERCENTS[above] - _PERCENTS[above - 1])
    voltage_levels.append(level)
    return level


@lru_cache(maxsize=None)  # so that the warning appears once
def _curve(chemistry: str) -> tuple[int, ...]:
    if chemistry == "li-ion":
        chemistry = "lithium-ion"
    if chemistry not in _MILLIVOLTS:
        raise ValueError(f"unknown chemistry {chemistry!r}; use one of {', '.join(_MILLIVOLTS)}")
    if chemistry != "lithium-ion":
        print(
            f"{chemistry} voltage gives a rough level, so ready may come early; use a fuel gauge",
            file=sys.stderr,
        )
    return _MILLIVOLTS[chemistry]
