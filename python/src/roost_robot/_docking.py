"""Decides where the robot is, and what follows a failed move."""

from __future__ import annotations

import math
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from ._call import Call
from ._errors import Failure, warn
from ._lane import Lane
from ._memory import Memory, SavedText
from ._sensors import Sensor
from ._shared import GLITCH_S, now

# dock() may latch or align on the contacts, but must not push against them for long.
_ON_CONTACTS_S = 10.0
# In less time, dock() cannot have reached the pad's lane, and undock() has not driven at all.
_NO_APPROACH_S, _NO_MOVE_S = 0.5, 0.1
# The last readings may predate a person's statement, so it waits this long for new ones.
_STATEMENT_S = 1.0
# After this many futile undockings, the next one waits. The wait doubles each time.
_FREE_SETBACKS, _FIRST_SETBACK_PAUSE_S, _MAX_SETBACK_PAUSE_S = 3, 30, 1800


class Setbacks:
    """Counts undockings that gained nothing, because each may take the robot farther backward."""

    def __init__(self, path: Path) -> None:
        self.saved = SavedText(path)
        self.count, self.cause, self.retry_at = 0, "", -math.inf
        self.counted_at = now()
        with suppress(ValueError):
            self.count = max(0, int(self.saved.text))

    def set_count(self, count: int) -> None:
        if count != self.count:
            self.count, self.counted_at = count, now()
            self.saved.save(str(count))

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


class Docking:
    """Decides which move runs, and derives the place from the moves and from the sensors.

    The sensors outrank a person's statement, which outranks the memory.
    """

    def __init__(
        self, memory: Memory, sensors: Mapping[str, Sensor], lane: Lane, setbacks: Setbacks
    ) -> None:
        self.memory, self.lane, self.setbacks = memory, lane, setbacks
        self.contacts, self.current = sensors.get("docked"), sensors.get("charging")
        self.do: str | None = None
        # The function that is running or must run next.
        self.move: str | None = None
        self.alarm: str | None = None
        # Whether the place follows a sensor rather than a memory.
        self.is_sensed = False
        # After a start, Roost may know better than the program that the robot is on a pad.
        self.is_guess = True
        # The answer of in_lane(), as far as Roost may rely on it.
        self.in_lane: bool | None = None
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
        # The robot may be on a pad, so in_lane() cannot replace the next undock().
        self.must_undock = False
        # dock() has succeeded, and no other move has followed.
        self.has_arrived = False
        self.has_failed_to_leave = False
        # The contacts were open when no move was last due.
        self.were_open = False
        # When a person said that the robot was moved, until that has been settled.
        self.stated_at: float | None = None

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

    @property
    def reading(self) -> bool | None:
        """What the contacts show. A glitch changes nothing."""
        return None if not self.contacts or self.contacts.problem else self.contacts.last_value

    @property
    def may_trust_lane(self) -> bool:
        """Until it has been right on a pad, in_lane() overrules no sign of being on one."""
        return self.lane.is_proven or not (self.has_contact or self.is_charging)

    def hear(self, command: Mapping[str, object]) -> None:
        do = str(command["do"])
        is_repeated, self.do = do == self.do, do
        if do == "stop" and command.get("moved"):
            self.stated_at = now()
        elif do == "approach":
            self.stated_at = None
        is_on_pad = self.reading or not (self.may_trust_lane or self.is_pending)
        self.must_undock = do == "leave" and (self.must_undock or is_on_pad)
        if do == "leave":
            if command.get("undock"):
                # Roost has seen a current that contradicts the remembered place.
                self.memory.place, self.must_undock = "leaving", True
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

    def update(self, *, has_fault: bool, is_at_rest: bool) -> None:
        self.follow_placement(has_fault=has_fault)
        self.follow_contacts(has_fault=has_fault)
        self.follow_lane(is_at_rest=is_at_rest)
        self.follow_statement()
        if self.move is None and not self.is_pending:
            self.settle()
        # With a current, open contacts prove nothing. Roost knows whether it can be from a pad.
        self.has_current_outlasted_undock &= self.is_charging and self.memory.place == "away"
        self.is_sensed = self.reading is not None and not self.has_current_outlasted_undock

    def follow_placement(self, *, has_fault: bool) -> None:
        """A robot that is put on the contacts instead of leaving waits for the next command."""
        is_held_up = self.has_failed_to_leave or (has_fault and self.move == "undock")
        is_placed = is_held_up and self.were_open and self.reading and not self.is_pending
        if is_placed and self.move != "dock":
            self.forget_moves("docked")
        if self.move is None and not self.is_pending:
            self.were_open = self.reading is False

    def follow_lane(self, *, is_at_rest: bool) -> None:
        lane, contacts = self.lane, self.contacts
        lane.is_checked &= self.has_contact
        self.has_arrived &= self.memory.place == "docked"
        may_check = is_at_rest and self.move is None and not self.is_pending
        if self.is_surely_on_pad and may_check:
            lane.check(on_pad_at=contacts.read_at if contacts and self.reading else now())
        if not self.is_surely_on_pad:
            is_needed = self.stated_at is not None or (is_at_rest and self.may_block_pad)
            lane.ask(("at rest" if is_at_rest else "stopping") if is_needed else None)
        elif not may_check:
            lane.ask(None)
        is_out = lane.situation == "at rest" and lane.answer is False and self.may_trust_lane
        # Roost may need the last False after a restart, so it outlasts the question.
        may_have_moved = not is_at_rest or self.place() != "away" or self.is_charging
        if is_out and not self.is_pending:
            self.in_lane = False
            self.forget_moves("away")
        elif self.in_lane is not False or lane.answer or may_have_moved:
            self.in_lane = lane.answer or None

    @property
    def is_surely_on_pad(self) -> bool:
        """Without contacts, that is known only just after dock()."""
        if self.reading is None:
            return self.has_arrived and not self.lane.is_checked
        return self.reading

    @property
    def may_block_pad(self) -> bool:
        """Whether the robot counts as being at a pad, although it may be elsewhere."""
        if self.move:
            return self.move == "undock" and not self.must_undock
        if self.memory.place == "docked" and self.do == "approach":
            # Open contacts get their time to close.
            return self.reading is None
        return self.memory.place != "away" or (self.is_guess and self.do == "stop")

    def follow_statement(self) -> None:
        if self.stated_at is None or self.is_pending or self.lane.is_pending:
            return
        if not (self.reading or self.lane.answer):
            self.forget_moves("away")
        elif now() - self.stated_at >= _STATEMENT_S:
            self.stated_at = None

    def forget_moves(self, place: str) -> None:
        """The robot is known to be in this place, however its moves have ended."""
        if self.miss is None and self.move and self.do == "approach":
            # Roost's pauses follow the duration of the attempts, so these must take some time.
            self.dock_from = now() + GLITCH_S
        self.memory.place = place
        self.move = self.alarm = self.miss = self.departure = self.stated_at = None
        self.is_guess = self.has_arrived = self.has_failed_to_leave = self.must_undock = False
        self.dock_s, self.undock_failure = 0.0, Failure()
        self.setbacks.clear()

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
            self.has_failed_to_leave = False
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
        self.has_failed_to_leave = False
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
        self.has_failed_to_leave = True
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
        """Return whether `move` may start."""
        if self.move == "undock":
            is_out = self.lane.answer is False and self.is_pending
            if is_out or self.lane.is_pending or self.stated_at is not None:
                return False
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
        self.has_arrived = False
        self.lane.is_checked &= call.name != "dock"
        if call.is_cancelled:
            return
        self.must_undock = False
        self.moved_as, self.move = self.place(), None
        cause = find_failure(call)
        if cause is None:
            self.memory.place = "docked" if call.name == "dock" else "away"
            self.departure = None if call.name == "dock" else call
            self.has_arrived = call.name == "dock"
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
