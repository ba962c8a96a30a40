"""Decides where a canceled motion may end before its three seconds are over."""

from __future__ import annotations

import math
import sys
import time
from collections.abc import Callable

from ._activity import Activity, Save
from ._position import Position
from ._shared import GUESS_S, TICK_S, TURN_S, WAIT_S, Cancelled, now
from ._workers import Workers

# So many rounds in a row that mostly wait are paced by a device, such as a camera.
_PACED_ROUNDS = 3


def _end_of_wait(position: Position, cancelled_at: float) -> float:
    """In asyncio.run(), only the first sleep counts, because no stop() would follow the others."""
    if not (position.is_in_async_sleep and position.live) or position.is_in_own_sleep:
        return position.ends_at
    began_at, ends_at = position.async_sleep
    return ends_at if began_at < cancelled_at else math.inf


class Grace:
    """A wait can be spared with the motors off, but a loop's next round may start them again."""

    def __init__(self, activity: Activity, workers: Workers) -> None:
        self.activity, self.workers = activity, workers
        self.sees_stop_at = math.inf
        # When a save was last spared, and the first one that was.
        self.saving_at = -math.inf
        self.first_save: Save | None = None
        self.untraced_until = -math.inf
        self.round_at, self.round_cpu_s, self.waiting_rounds = -math.inf, 0.0, 0
        # Until when the names of an exchange spare a loop, counted from its first spared round.
        self.names_end_at = math.inf
        self.has_awaited_reply = False

    def spares(self, position: Position, cancelled_at: float, force_at: float) -> bool:
        """Whether Cancelled would cut an exchange, a save or the function's cleanup here."""
        if position.checks_cancellation or isinstance(sys.exc_info()[1], Cancelled):
            return True
        if position.mentions("acquire") and position.holds_lock:
            return True
        if position.is_between_rounds:
            return self.is_saving_loop(cancelled_at) or self.is_named_loop(position)
        # A short wait may time a valve, which only the next statement closes.
        if _end_of_wait(position, cancelled_at) < force_at and position.has_next_statement:
            return True
        if position.is_sleeping and position.ends_at >= force_at:
            return False
        if position.is_joining or self.is_saving(position, cancelled_at):
            return True
        # A worker may drive during this wait.
        is_distrusted = self.workers.are_running and now() - cancelled_at >= GUESS_S
        return position.has_busy_names and not is_distrusted

    def is_saving(self, position: Position, cancelled_at: float) -> bool:
        if position.is_blocked:
            return False
        self.note_saves(self.activity.saves_at(cancelled_at))
        if position.is_in_standard_library:
            self.suspend_tracing()
        # The statement that has closed the file must end too.
        return now() - self.saving_at < TURN_S

    def is_saving_loop(self, cancelled_at: float) -> bool:
        saves = [each for each in self.activity.saves_at(cancelled_at) if not each.is_log()]
        if not saves or self.count_waiting_rounds() > _PACED_ROUNDS:
            return False
        self.note_saves(saves)
        if saves[0] is self.first_save and self.waiting_rounds == 0:
            self.suspend_tracing()
        return True

    def count_waiting_rounds(self) -> int:
        length_s, cpu_s = now() - self.round_at, time.thread_time() - self.round_cpu_s
        self.round_at, self.round_cpu_s = now(), time.thread_time()
        self.waiting_rounds = self.waiting_rounds + 1 if length_s > max(TICK_S, 5 * cpu_s) else 0
        return self.waiting_rounds

    def note_saves(self, saves: list[Save]) -> None:
        if saves:
            self.saving_at, self.first_save = now(), self.first_save or saves[0]

    def suspend_tracing(self) -> None:
        """A long save would not finish in time, because traced code is several times slower."""
        if self.first_save and now() - self.first_save.opened_at >= GUESS_S:
            self.untraced_until = now() + GUESS_S

    @property
    def is_untraced(self) -> bool:
        is_open = any(each is self.first_save and each.is_open for each in self.activity.saves)
        return is_open and now() < self.untraced_until

    def is_named_loop(self, position: Position) -> bool:
        if not position.has_busy_names:
            return False
        self.names_end_at = min(self.names_end_at, now() + GUESS_S)
        return now() < self.names_end_at

    def await_reply(self, wait: Callable[[], bool]) -> bool:
        """Hold a loop that may be polling for a reply, and let it read one that arrives."""
        if self.has_awaited_reply:
            return False
        self.has_awaited_reply = True
        if has_reply := wait():
            self.names_end_at = now() + WAIT_S
        return has_reply

    def awaits_flag(self, wakes_at: float, *, has_stopped: bool) -> bool:
        """A function whose loop or wait stop() ends with a flag gets one chance to see that."""
        if has_stopped:
            self.sees_stop_at = min(self.sees_stop_at, max(now(), wakes_at) + WAIT_S)
        return now() < self.sees_stop_at
