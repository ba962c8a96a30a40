"""Decides when make_way() runs."""

from __future__ import annotations

import math
from contextlib import suppress
from typing import Any

from ._call import Call
from ._errors import Failure, describe_error, log
from ._shared import now
from ._steps import find_failure

# A robot that queues for a free pad is called within this time, and need not move aside first.
_CALLED_WITHIN_S = 0.5
_TIMEOUT_S = 120.0
_CARRIED_METERS = 0.3


class Way:
    """make_way() runs once after each drive, because it may move by a distance."""

    def __init__(self) -> None:
        self.state = "unmade"
        self.command: dict[str, Any] = {"do": None}
        self.failure = Failure()
        self.due_at = 0.0
        # The robot has worked since Roost last stopped it or sent it to a pad.
        self.has_worked = False
        # The program has asked whether it is next, so its resting place may depend on that.
        self.lines_up = False
        # The pad at which the robot was next when the last call began.
        self.called_for: str | None = None
        self.made_at: Any = None

    @property
    def next_at(self) -> str | None:
        command = self.command
        return command.get("makeWay") if command.get("next") else None

    def ask_whether_next(self) -> bool:
        self.lines_up = True
        return self.next_at is not None

    def hear(self, command: dict[str, Any]) -> None:
        if self.command["do"] == "work" and command["do"] == "wait":
            self.due_at = now() + _CALLED_WITHIN_S
        self.command = command
        self.has_worked &= command["do"] == "work"

    def note_drive(self, *, is_work: bool) -> None:
        self.state, self.failure = "unmade", Failure()
        self.has_worked = is_work and self.command["do"] == "work"

    def note_position(self, at: Any) -> None:
        """A resting robot that has been carried or pushed may be in the way again."""
        if self.state != "made" or self.made_at is None:
            self.made_at = at if self.state == "made" else None
            return
        # Roost reports an invalid position.
        with suppress(TypeError, ValueError):
            if math.dist(at, self.made_at) > _CARRIED_METERS:
                self.state = "unmade"

    @property
    def is_outdated(self) -> bool:
        return self.lines_up and self.called_for != self.next_at

    @property
    def is_wanted(self) -> bool:
        if "makeWay" not in self.command or self.has_worked:
            return False
        return self.is_outdated or not (self.state == "made" or self.failure.current())

    def prepare(self) -> bool:
        """Return whether a call may start."""
        if now() < self.due_at:
            return False
        self.called_for, self.failure.retry_at = self.next_at, min(self.failure.retry_at, now())
        self.state = "failed" if self.state == "failed" else "unmade"
        return True

    def supervise(self, call: Call) -> None:
        if call.age_s >= _TIMEOUT_S:
            self.fail(call.describe_hang())
        if call.age_s >= _TIMEOUT_S or self.is_outdated:
            call.cancel()

    def finish(self, call: Call, error: BaseException | None) -> None:
        if error is not None:
            self.fail(describe_error("make_way()", error))
        elif call.is_cancelled:
            return
        elif cause := find_failure(call):
            self.fail(cause)
        else:
            self.state = "made"

    def fail(self, cause: str) -> None:
        if cause != self.failure.text:
            log(f"the robot cannot make way: {cause}")
        self.state = "failed"
        self.failure.note(cause)
