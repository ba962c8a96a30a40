"""Follows the steps of Roost's docking rules, which decide where the robot is."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ._call import Call
from ._errors import exception, warn
from ._lane import Lane
from ._memory import Memory, SavedText
from ._sensors import Sensor

_MOVES = {"approach": "dock", "leave": "undock"}


class Steps:
    """A step is complete once its move has ended, stop() has run, and the sensors are read."""

    def __init__(
        self, memory: Memory, sensors: Mapping[str, Sensor], lane: Lane, setbacks: SavedText
    ) -> None:
        self.memory, self.lane, self.setbacks = memory, lane, setbacks
        self.contacts, self.current = sensors.get("docked"), sensors.get("charging")
        # The function that is running or must run next.
        self.move: str | None = None
        self.step: Mapping[str, Any] = {}
        self.phase = "complete"
        self.result: dict[str, object] | None = None
        self.done: dict[str, object] = {"step": 0, "result": None}

    @property
    def reading(self) -> bool | None:
        """What the contacts show. A glitch changes nothing."""
        return None if not self.contacts or self.contacts.problem else self.contacts.last_value

    @property
    def is_docked(self) -> bool:
        return self.memory.place == "docked" if self.reading is None else self.reading

    def is_repeated(self, command: Mapping[str, Any]) -> bool:
        """A repeated command may have crossed the result of its move."""
        return bool(self.step) and command.get("roostStep") == self.step

    def hear(self, command: Mapping[str, Any]) -> None:
        if step := command.get("roostStep"):
            self.step, self.memory.place = step, step["place"]
            if step["setbacks"] != self.count_setbacks():
                self.setbacks.save(str(step["setbacks"]))
            if step["verdict"] is not None:
                self.lane.note_verdict(was_right=step["verdict"])
        self.move, self.phase, self.result = _MOVES.get(command["do"]), "moving", None
        self.lane.ask(None, is_at_rest=False)
        if self.move == "undock":
            self.memory.place = "leaving"

    def forget(self) -> None:
        """The next connection counts its steps anew."""
        self.step, self.done = {}, {"step": 0, "result": None}

    def prepare(self) -> bool:
        """Return whether `move` may start."""
        if self.move == "undock":
            return True
        self.memory.place = "approaching"
        return self.memory.save()

    def finish(self, call: Call) -> None:
        if call.is_cancelled:
            return
        failure = find_failure(call)
        self.move, self.result = None, {"failure": failure, "tookMs": 1000 * call.age_s}
        if failure is None:
            self.memory.place = "docked" if call.name == "dock" else "away"

    def update(self, *, is_stopping: bool, is_at_rest: bool) -> None:
        # A current that has ended shows that the robot has left.
        current = self.current if self.current and self.current.value else None
        sensors = [sensor for sensor in (self.contacts, current) if sensor]
        if self.phase == "moving" and not (self.move or is_stopping):
            self.phase = "reading"
            for sensor in sensors:
                sensor.refresh()
        if self.phase != "moving":
            self.lane.ask(self.step.get("lane"), is_at_rest=is_at_rest)
        is_read = all(sensor.is_fresh or sensor.problem for sensor in sensors)
        if self.phase == "reading" and is_read and not self.lane.is_pending:
            self.phase = "complete"
            self.done = {"step": self.step.get("id", 0), "result": self.result}

    def count_setbacks(self) -> int:
        with suppress(ValueError):
            return max(0, int(self.setbacks.text))
        return 0

    def report(self) -> dict[str, object]:
        return {
            **self.done,
            "names": {"dock": "dock", "undock": "undock", "docked": self.contacts and "docked"},
            "contacts": self.reading,
            "trustsContacts": self.contacts is not None,
            "lane": self.lane.state,
            "inLane": self.lane.answer,
            "setbacks": self.count_setbacks(),
            **({"exception": dict(exception)} if exception else {}),
        }


def find_failure(call: Call) -> str | None:
    if call.error is not None:
        return f"{call.name}() raised {type(call.error).__name__}"
    if call.result is False:
        return f"{call.name}() returned False"
    if call.result is not None and call.result is not True:
        warn(
            f"{call.name}() returned a value of type {type(call.result).__name__}, "
            "which counts as success; return True or False"
        )
    return None
