"""Decides when the program exits to be restarted."""

from __future__ import annotations

import errno
import termios
from contextlib import suppress
from pathlib import Path

from ._errors import MAX_RETRY_S
from ._ports import count_usb_ports
from ._shared import now

RESTART_S, _MAX_RESTART_S = 20.0, 600.0
_I2C_NO_REPLY = 121  # EREMOTEIO, which only Linux defines


class Restarts:
    """Programs open their devices on import, so only a restart recovers from a lasting error."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.started_at = now()
        self.usb_ports = count_usb_ports()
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
        return min(RESTART_S * 2.0**self.count, _MAX_RESTART_S) if self.count else 0

    @property
    def is_allowed(self) -> bool:
        return now() - self.started_at >= self.pause_s

    def note(self, name: str, error: BaseException | None) -> None:
        if error is None:
            self.errors.pop(name, None)
            self.proven.add(name)
        else:
            self.errors[name] = self.errors.get(name, (now(),))[0], now(), error

    def find_cause(self, *, is_moving: bool, is_in_turn: bool) -> tuple[str, BaseException] | None:
        for name, (first_at, last_at, error) in self.errors.items():
            if last_at - first_at < RESTART_S:
                continue
            if name == "stop" or (name in ("dock", "undock") and not is_moving):
                return name, error
            if not is_in_turn and now() - last_at < MAX_RETRY_S and self.may_recover(name, error):
                return name, error
        return None

    def may_recover(self, name: str, error: BaseException) -> bool:
        """The robot can still drive, which it could not if a missing device failed the import."""
        is_chip_missing = getattr(error, "errno", None) in (errno.ENXIO, _I2C_NO_REPLY)
        is_port_lost = isinstance(error, (OSError, termios.error)) and not is_chip_missing
        has_worked = name in self.proven or name == self.cause
        if name == "battery":
            return has_worked or is_port_lost
        return has_worked and is_port_lost and count_usb_ports() >= self.usb_ports

    def record(self, cause: str) -> None:
        has_recovered = now() - self.started_at > self.pause_s + _MAX_RESTART_S
        with suppress(OSError):
            self.path.write_text(f"{1 if has_recovered else self.count + 1} {cause}")
