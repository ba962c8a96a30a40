"""Asks in_lane() when its answer matters, and keeps the verdict on it."""

from __future__ import annotations

import inspect
import math
import zlib
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from ._call import Call
from ._errors import locate_error, note_exception, warn
from ._memory import SavedText
from ._runner import Runner
from ._sensors import Sensor
from ._shared import GLITCH_S, now

_PROVEN = "proven"
_REFUTED = "it has returned False on a pad; it is tried again once its file has changed"


class Lane(Sensor):
    """A program may use the name for something else, so no failure raises an alarm."""

    def __init__(self, function: Callable[[], object] | None, runner: Runner, path: Path) -> None:
        super().__init__("in_lane", function or (lambda: None), runner)
        self.is_used, self.has_warned = function is not None, False
        # Without a question, the function is not called.
        self.question: str | None = None
        self.is_at_rest = False
        self.asked_at = -math.inf
        self.verdict = SavedText(path)
        self.refutation = f"refuted {_checksum_file_of(function)}"
        if self.is_used and self.verdict.text == self.refutation:
            self.ignore(_REFUTED)

    @property
    def is_proven(self) -> bool:
        """It has returned True on a pad, perhaps in an earlier run."""
        return self.verdict.text == _PROVEN

    @property
    def state(self) -> str | None:
        return ("proven" if self.is_proven else "untried") if self.is_used else None

    @property
    def is_asked(self) -> bool:
        return self.is_used and self.question is not None

    @property
    def is_pending(self) -> bool:
        return self.is_asked and not self.is_fresh and now() - self.asked_at < GLITCH_S

    @property
    def answer(self) -> bool | None:
        """A robot that may be moving can be back in the lane at any time."""
        answer = self.value if self.is_asked and self.is_fresh else None
        return answer if answer or self.is_at_rest else None

    def ask(self, question: str | None, *, is_at_rest: bool) -> None:
        if (question, is_at_rest) != (self.question, self.is_at_rest):
            self.question, self.is_at_rest, self.asked_at = question, is_at_rest, now()
            self.refresh()

    def note_verdict(self, *, was_right: bool) -> None:
        self.verdict.save(_PROVEN if was_right else self.refutation)
        if not was_right:
            self.ignore(_REFUTED)

    def poll(self, *, is_moving: bool) -> None:
        if self.is_asked and not (self.is_fresh and self.question == "check"):
            super().poll(is_moving=is_moving)

    def supervise(self, call: Call) -> None:
        if self.is_proven:
            super().supervise(call)
        elif call.age_s >= GLITCH_S and not call.is_stuck:
            self.ignore(f"it has not returned within {GLITCH_S:.0f} s")
            call.mark_stuck()

    def accept(self, call: Call) -> None:
        self.error, self.last_value = None, None
        self.is_fresh = call is not self.outdated_call
        if call.error is not None:
            self.due_at = now() + GLITCH_S
            note_exception(f"in_lane() failed{locate_error(call.error)}", call.error)
            kind = type(call.error).__name__
            self.warn_once(f"in_lane() raised {kind}{locate_error(call.error)}, so it is unknown")
        # A comparison of NumPy's numbers has a type of its own.
        elif type(call.result).__name__ in ("bool", "bool_"):
            self.last_value = bool(call.result)
        elif call.result is not None:
            kind = type(call.result).__name__
            self.ignore(f"it has returned a value of type {kind}; return True, False or None")

    def ignore(self, reason: str) -> None:
        self.is_used = False
        self.warn_once(f"Roost ignores in_lane(): {reason}")

    def warn_once(self, text: str) -> None:
        if not self.has_warned:
            warn(text)
        self.has_warned = True


def _checksum_file_of(function: Callable[[], object] | None) -> int:
    with suppress(OSError, TypeError, ValueError):
        if function:
            return zlib.crc32(Path(inspect.getfile(inspect.unwrap(function))).read_bytes())
    return 0
