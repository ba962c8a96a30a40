"""Decides where the robot is, and what follows a failed move."""

from __future__ import annotations

import math
import threading
from abc import ABC, abstractmethod
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from ._call import Call
from ._errors import Failure, warn
from ._memory import Memory
from ._sensors import Sensor
from ._shared import GLITCH_S, now, spawn

# dock() may latch or align on the contacts, but must not push against them for long.
_ON_CONTACTS_S = 10.0
# In less time, dock() cannot have reached the pad's lane, and undock() has not driven at all.
_NO_APPROACH_S, _NO_MOVE_S = 0.5, 0.1
# After this many futile undockings, the next one waits. The wait doubles each time.
_FREE_SETBACKS, _FIRST_SETBACK_PAUSE_S, _MAX_SETBACK_PAUSE_S = 3, 30, 1800


class Setbacks:
    """Counts undockings that gained nothing, because each may take the robot farther backward."""

    def __init__(self, path: Path) -> None:
        self.path, self.saving = path, threading.Lock()
        self.count, self.cause, self.retry_at = 0, "", -math.inf
        self.counted_at = now()
        with suppress(OSError, ValueError):
            self.count = max(0, int(path.read_text()))

    def set_count(self, count: int) -> None:
        """The count outlasts a restart. A thread saves it, because an SD card may stall."""
        if count != self.count:
            self.count, self.counted_at = count, now()
            spawn("roost-setbacks", self.save)

    def save(self) -> None:
        draft = self.path.with_suffix(".new")
        # Memory logs that this folder cannot be written.
        with self.saving, suppress(OSError):
            draft.write_text(str(self.count))
            draft.replace(self.path)

    def clear(self) -> None:
        self.set_count(0)
        self.end_pause()

    @property
    def pause_s(self) -> float:
        doublings = min(self.count - _FREE_SETBACKS, 10)
        pause_s = min(_FIRST_SETBACK_PAUSE_S * 2.0**doublings, _MAX_SETBACK_PAUSE_S)
        return 0 if doublings < 0 else pause_s

    def allow(self) -> bool:
        """Count an undocking that the robot could omit. Return False during the pause."""
        if now() < self.counted_at + self.pause_s:
            return False
        self.set_count(self.count + 1)
        return True

    def note(self, cause: str) -> None:
        """Count an undocking that the robot could not omit."""
        self.set_count(self.count + 1)
        self.cause, self.retry_at = cause, now() + self.pause_s

    def end_pause(self) -> None:
        self.retry_at = -math.inf

    @property
    def fault(self) -> str | None:
        if now() >= self.retry_at:
            return None
        return f"{self.cause}, so the robot pauses between attempts; check it, and run roost resume"


class Docking(ABC):
    """Decides which function takes the robot to a pad or off it, and where the robot is."""

    do = "stop"
    # The function that is running or must run next.
    move: str | None = None
    alarm: str | None = None
    # Whether the place follows a sensor rather than a memory.
    is_sensed = False

    @abstractmethod
    def hear(self, do: str) -> None: ...

    @abstractmethod
    def update(self, *, has_fault: bool) -> None: ...

    @abstractmethod
    def prepare(self) -> bool:
        """Return whether `move` may start."""

    @abstractmethod
    def finish(self, call: Call) -> None:
        """A move has ended, perhaps with an error or a cancellation."""

    @abstractmethod
    def place(self) -> str | None: ...


class TrackedDocking(Docking):
    """Derives the place from the calls of dock() and undock(), and from the contacts."""

    def __init__(self, memory: Memory, sensors: Mapping[str, Sensor], setbacks: Setbacks) -> None:
        self.memory, self.setbacks = memory, setbacks
        self.contacts, self.current = sensors.get("docked"), sensors.get("charging")
        # After a start, Roost may know better than the memory that the robot is on a pad.
        self.is_guess = True
        self.agreed_at = now()
        self.moved_as: str | None = None
        self.had_contact = False
        # The time in dock() since the last undocking, and why that call failed.
        self.dock_s = 0.0
        self.miss: str | None = None
        # The current docking began clear of the pads, and has not reached the contacts.
        self.was_away = False
        self.dock_from = -math.inf
        # An undock() whose success the contacts have yet to confirm.
        self.departure: Call | None = None
        self.undock_failure = Failure()
        self.has_current_outlasted_undock = False

    @property
    def is_charging(self) -> bool:
        return self.current is not None and self.current.value is True

    @property
    def is_pending(self) -> bool:
        """The sensors have not been read since the last move. A glitch opens no contacts."""
        contacts = self.contacts
        if self.departure and self.current and self.current.is_pending and self.is_charging:
            return True
        if contacts is None or contacts.is_fresh:
            return False
        return contacts.is_pending or bool(contacts.last_value and not contacts.problem)

    @property
    def has_contact(self) -> bool:
        reading = self.contacts.value if self.contacts else None
        return self.memory.place == "docked" if reading is None else bool(reading)

    def hear(self, do: str) -> None:
        is_repeated, self.do = do == self.do, do
        if do == "leave":
            is_docked = self.has_contact and self.place() == "docked"
            if self.is_guess or is_docked or self.memory.place != "away":
                self.move, self.memory.place = "undock", "leaving"
            else:
                self.move = None
        elif do != "approach":
            self.move = None
        elif not (is_repeated and self.move) and self.place() != "docked":
            self.move, self.was_away = "dock", self.memory.place == "away"
        self.is_guess &= self.move is None

    def update(self, *, has_fault: bool) -> None:
        self.follow_contacts(has_fault=has_fault)
        if self.move is None and not self.is_pending:
            self.settle()
        # With a current, open contacts prove nothing. Roost knows whether it can be from a pad.
        self.has_current_outlasted_undock &= self.is_charging and self.memory.place == "away"
        contacts = self.contacts
        is_readable = contacts and contacts.last_value is not None and not contacts.problem
        self.is_sensed = bool(is_readable) and not self.has_current_outlasted_undock

    def follow_contacts(self, *, has_fault: bool) -> None:
        agrees = self.has_contact == (self.memory.place == "docked")
        if agrees or self.move == "undock" or self.is_pending or has_fault:
            self.agreed_at = now()
        elif now() - self.agreed_at < (_ON_CONTACTS_S if self.move else GLITCH_S):
            return
        elif self.has_contact:
            if self.memory.place == "away" and self.departure is None:
                # The robot has been put on the pad.
                self.setbacks.clear()
            self.move, self.memory.place = None, "docked"
            self.refute_departure()
        elif self.do == "approach":
            warn(cause := "docked() is false after dock()")
            self.give_up(cause)

    def settle(self) -> None:
        """Draw the conclusions from the readings of a robot at rest."""
        if self.has_contact != self.had_contact:
            self.setbacks.end_pause()
        self.had_contact = self.has_contact
        if self.has_contact and self.do == "approach":
            self.setbacks.clear()
            self.miss, self.alarm, self.was_away = None, None, False
        elif self.place() == "away":
            self.confirm_departure()
        elif (
            self.alarm
            and self.do in ("approach", "leave")
            and not (self.departure or self.undock_failure.current())
        ):
            self.move = "undock"

    def confirm_departure(self) -> None:
        call, self.departure, self.alarm = self.departure, None, None
        if call is None:
            return
        if self.miss and self.dock_s < call.age_s / 2:
            self.setbacks.note(self.miss)
        self.has_current_outlasted_undock = self.is_charging
        self.miss, self.dock_s = None, 0.0

    def refute_departure(self) -> None:
        call, self.departure, self.was_away = self.departure, None, False
        if call:
            # Only a current shows that the robot is stuck, and not the switch.
            self.fail_to_leave(call, "docked() is still true after undock()", is_on_pad=False)

    def fail_to_leave(self, call: Call, cause: str, *, is_on_pad: bool) -> None:
        if call.error is None:
            self.alarm = f"{cause}; check the contacts and the way behind the robot"
            self.undock_failure.note(cause)
        if not (is_on_pad or self.is_charging or call.age_s < _NO_MOVE_S):
            self.setbacks.note(cause)

    def give_up(self, cause: str) -> None:
        """Roost starts the next attempt when it sees `away`, which must be true by then."""
        is_still_clear = self.was_away and self.dock_s < _NO_APPROACH_S
        self.miss = None if is_still_clear else cause
        if is_still_clear and not self.setbacks.allow():
            # Roost's pauses follow the duration of the attempts, so these must take some time.
            self.move, self.memory.place, self.dock_from = None, "away", now() + GLITCH_S
        else:
            self.move, self.memory.place = "undock", "approaching"

    def prepare(self) -> bool:
        if self.move == "undock":
            if self.has_contact:
                self.refute_departure()
            return not self.setbacks.fault
        if now() < self.dock_from:
            return False
        self.departure = None
        self.memory.place = "approaching"
        return self.memory.save()

    def finish(self, call: Call) -> None:
        self.dock_s += call.age_s if call.name == "dock" else 0
        if call.is_cancelled:
            return
        self.moved_as, self.move = self.place(), None
        cause = find_failure(call)
        if cause is None:
            self.memory.place = "docked" if call.name == "dock" else "away"
            self.departure = None if call.name == "dock" else call
        elif call.name == "dock":
            self.give_up(cause)
        else:
            self.fail_to_leave(call, cause, is_on_pad=bool(self.contacts and self.contacts.value))
        for sensor in filter(None, [self.contacts, self.current]):
            sensor.refresh()

    def place(self) -> str | None:
        moving = "approaching" if self.do == "approach" else "leaving"
        if self.move:
            return moving
        if self.is_pending:
            return self.moved_as
        if self.has_contact:
            return "docked"
        # A robot that has slipped off the contacts is still in the way.
        return moving if self.memory.place == "docked" else self.memory.place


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


class ReportedDocking(Docking):
    """For drive_to() and back_off(), which only start a move that place() then follows."""

    def __init__(self, sensor: Sensor) -> None:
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

    def finish(self, call: Call) -> None:
        if not call.is_cancelled:
            self.move = None
            self.sensor.refresh()

    def place(self) -> str | None:
        return self.last_place
