"""Decides which function runs, and what Roost is told."""

from __future__ import annotations

import math
import time
from collections.abc import Iterable
from functools import partial
from pathlib import Path
from typing import Any

from ._call import Call
from ._errors import FIRST_RETRY_S, Failure, describe_error, exit_code, truncate
from ._functions import find_functions, parameters
from ._lane import Lane
from ._memory import Memory, SavedText
from ._restarts import RESTART_S, Restarts
from ._runner import SENSOR_TIMEOUT_S, Runner
from ._scope import Scope, Worker
from ._sensors import CONVERSIONS, STATUS_KEYS, Sensor
from ._shared import GLITCH_S, GRACE_S, OVERDUE_S, POLL_S, TICK_S, TURN_S, UNWIND_S, WAIT_S, now
from ._steps import Steps
from ._voltage import GaugeDetector
from ._way import Way

# How often stop() runs during a fault, and how long it may take.
_REPEAT_STOP_S, _STUCK_S = 1.0, 3.5
# The time for stop() at an exit.
_SHUTDOWN_S = 1.2
# A program may still act on may_drive() for this long.
_PERMISSION_S = 0.2
_UNDOCK_TIMEOUT_S = 30.0
_SUSPENSION_S = 1800.0


class _Permission:
    """Whether the program's own loop may drive. Any thread may ask."""

    def __init__(self) -> None:
        self.is_granted = False
        self.used_at = -math.inf

    def ask(self) -> bool:
        asked_at = now()
        if is_granted := self.is_granted:
            self.used_at = asked_at
        return is_granted

    def may_be_used_after(self, moment: float) -> bool:
        return moment < self.used_at + _PERMISSION_S


class Robot:
    """Turns commands into calls, and calls into reports. Only the supervisor changes it."""

    def __init__(
        self, source: object, folder: Path, runner: Runner, *, is_restartable: bool = False
    ) -> None:
        self.runner, self.is_restartable = runner, is_restartable
        self.functions = find_functions(source)
        self.is_simulated = getattr(source, "SIMULATED", False) is True
        self.sensors = {
            n: Sensor(n, f, runner) for n, f in self.functions.items() if n in CONVERSIONS
        }
        # Roost keeps the value of an omitted key, so a key that status() drops is sent as null.
        self.blank_status = dict.fromkeys(STATUS_KEYS)
        prefix = "roost-simulated" if self.is_simulated else "roost"
        self.memory = Memory(folder / f"{prefix}-place")
        self.lane = Lane(self.functions.get("in_lane"), runner, folder / f"{prefix}-lane")
        self.all_sensors = [*self.sensors.values(), self.lane]
        self.restarts = Restarts(folder / "roost-restarts")
        self.permission, setbacks = _Permission(), SavedText(folder / "roost-setbacks")
        self.steps = Steps(self.memory, self.sensors, self.lane, setbacks)
        self.way = Way()
        self.gauge = GaugeDetector()
        self.command: dict[str, Any] = {"do": None}
        self.motion: Call | None = None
        self.scope: Scope | None = None
        self.stopping: Call | None = None
        # The previous run may have crashed with the motors on.
        self.must_stop = True
        self.stopped_at = -math.inf
        # The motors may have been switched on since the last stop() began.
        self.may_be_moving = False
        # When the last motion ended, and when the last successful stop() began.
        self.driven_until, self.halted_at = now(), -math.inf
        self.move_failure, self.stop_failure, self.work_failure = Failure(), Failure(), Failure()
        self.undock_timeout_s = _UNDOCK_TIMEOUT_S
        # work() may leave the motors on between its calls.
        self.is_working = False
        self.is_ready_used = False
        self.started_at = self.work_due_at = self.suspended_at = now()
        self.exit_code: int | None = None
        self.exit_cause: tuple[str, BaseException] | None = None

    def hear(self, command: dict[str, Any]) -> None:
        do, motion = command["do"], self.motion
        is_running = self.steps.move is not None and command == self.command
        if is_running or self.steps.is_repeated(command):
            if motion and motion.name == "undock" and motion.age_s >= self.undock_timeout_s:
                # Roost repeats `leave` after leaveMs. If it is only slow, the next try gets longer.
                self.undock_timeout_s *= 2
                self.fail(motion.describe_hang())
            return
        if do == "report" and "roostStep" in command:
            self.steps.hear(command)
        if do not in ("work", "wait", "approach", "leave", "stop"):
            return
        is_repeated = do == self.command["do"]
        self.command, self.is_ready_used = command, False
        self.way.hear(command)
        if not (motion and motion.name == "make_way" and "makeWay" in command):
            self.must_stop |= do == "stop" or (do == "wait" and not is_repeated)
        self.may_be_moving |= do in ("work", "stop")
        if command.get("resume"):
            self.move_failure.retry_at = -math.inf
        self.steps.hear(command)
        if motion and not motion.is_cancelled and (self.steps.move or motion.name != self.wanted()):
            motion.cancel()

    def halt(self) -> None:
        """The result of a move that has ended stays valid."""
        result = self.steps.result
        self.hear({"do": "stop"})
        self.steps.result = result

    def fail(self, text: str) -> None:
        self.move_failure.note(text)
        self.halt()

    def exit(self, code: int) -> None:
        if self.exit_code is None:
            self.exit_code = code

    def restart(self, name: str, error: BaseException) -> None:
        if self.exit_code is None and self.restarts.is_allowed:
            self.exit_cause = name, error
            self.exit(exit_code(error))

    def note_outcome(self, name: str, error: BaseException | None) -> None:
        self.restarts.note(name, error)
        if isinstance(error, SystemExit) and self.is_restartable:
            self.restart(name, error)

    def reading(self, name: str) -> Any:
        return self.sensors[name].value if name in self.sensors else None

    def wanted(self) -> str | None:
        """The motion function that should be running."""
        if self.fault():
            return None
        if self.must_make_way():
            return "make_way"
        return "work" if self.may_work() and "work" in self.functions else self.steps.move

    def must_make_way(self) -> bool:
        if not (self.way.is_wanted and "make_way" in self.functions) or self.memory.suspending_hang:
            return False
        has_work = self.command["do"] == "work" and "work" in self.functions and self.has_job()
        return not has_work

    def has_job(self) -> bool:
        job = self.sensors.get("next_job")
        if job is None:
            return True
        is_ready = not self.is_ready_used and job.value == self.command.get("ready", 0)
        return not job.is_pending and (job.value == 0 or is_ready)

    def may_work(self) -> bool:
        return self.command["do"] == "work" and not self.fault()

    @property
    def is_ending(self) -> bool:
        return self.scope is not None and self.scope.is_cancelled

    @property
    def is_stopping(self) -> bool:
        is_cancelled = self.motion is not None and self.motion.is_cancelled
        return is_cancelled or self.is_ending or self.must_stop or self.stopping is not None

    def is_at_rest(self) -> bool:
        is_stopped = not (self.motion or self.is_ending) and self.driven_until <= self.halted_at
        return is_stopped and not self.permission.may_be_used_after(self.halted_at)

    def step(self) -> None:
        for sensor in self.sensors.values():
            sensor.collect(self.note_outcome)
        self.lane.collect(lambda _name, _error: None)
        self.blank_status.update(dict.fromkeys(self.reading("status") or ()))
        self.gauge.note(self.reading("battery"), self.sensors["battery"].read_at)
        self.way.note_position((self.reading("status") or {}).get("at"))
        self.collect_motion()
        self.collect_stop()
        if self.fault():
            self.steps.move = None
        if self.steps.is_docked or now() - self.suspended_at >= _SUSPENSION_S:
            self.memory.suspending_hang = None
        self.supervise_motion()
        self.supervise_permission()
        self.must_stop |= self.is_port_in_doubt()
        self.supervise_scope()
        self.restart_after_lasting_error()
        self.steps.update(is_stopping=self.is_stopping, is_at_rest=self.is_at_rest())
        if self.stopping is None and self.exit_code is None:
            self.start_stop_or_motion()
        for sensor in self.all_sensors:
            sensor.poll(is_moving=self.motion is not None or self.is_working)
        self.memory.save()

    def supervise_permission(self) -> None:
        """Stop immediately, and again once a last command of the program's loop must have run."""
        permission, was_granted = self.permission, self.permission.is_granted
        is_busy = self.must_stop or self.stopping or self.is_ending
        if was_granted and permission.may_be_used_after(now()):
            self.way.note_drive(is_work=True)
        is_free = self.may_work() and not self.must_make_way()
        permission.is_granted = is_free and (was_granted or not is_busy)
        if not permission.is_granted and permission.may_be_used_after(self.stopped_at):
            self.may_be_moving = True
            self.must_stop |= was_granted or not permission.may_be_used_after(now())

    def restart_after_lasting_error(self) -> None:
        is_moving = self.steps.move is not None
        is_in_turn = self.memory.place != "away" or self.command["do"] in ("wait", "approach")
        is_in_job = "next_job" in self.sensors and self.motion is not None
        cause = self.restarts.find_cause(is_moving=is_moving, is_in_turn=is_in_turn or is_in_job)
        # A restart would end the pause that keeps the robot from walking backward.
        is_paused = self.steps.step.get("isPaused")
        if cause and self.is_restartable and (cause[0] == "stop" or not is_paused):
            self.restart(*cause)

    def is_port_in_doubt(self) -> bool:
        """During a charge, only an extra stop() shows whether the motors failed with the gauge."""
        gauge = self.sensors["battery"]
        is_lost = gauge.error is not None and gauge.last_value is not None
        is_due = now() - max(gauge.failed_at, self.stopped_at) >= RESTART_S
        return self.is_restartable and is_lost and self.steps.is_docked and is_due

    def collect_motion(self) -> None:
        call = self.motion
        if call is None or not call.is_done or call.worker is None:
            return
        # Only work() may leave something running between its calls.
        is_repeated = call.name == "work" and "next_job" not in self.sensors
        scope = call.worker.scope
        if needs_stop := call.is_cancelled or call.error is not None or not is_repeated:
            if not (call.is_cancelled or call.error):
                scope.watchers.clear()
            scope.cancel()
            self.supervise_scope()
        if self.is_ending:
            return
        self.motion, self.driven_until = None, max(self.driven_until, call.ended_at)
        # stop() may have overtaken an exchange, or the function may miss its thread's result.
        is_disturbed = call.is_cancelled and (call.has_overlapped or scope.had_children)
        error = None if is_disturbed else call.error
        if self.stopping is None or call.ended_at >= self.stopping.started_at:
            self.must_stop |= needs_stop
        self.note_outcome(call.name, error)
        if call.name == "work":
            self.finish_work(error)
            return
        if call.name == "make_way":
            self.way.finish(call, error)
            return
        self.steps.finish(call)
        if error is not None:
            self.fail(describe_error(f"{call.name}()", error))
        elif call.name == "undock" and not call.is_cancelled and call.age_s < _UNDOCK_TIMEOUT_S:
            self.undock_timeout_s = _UNDOCK_TIMEOUT_S

    def finish_work(self, error: BaseException | None) -> None:
        # A fault would keep the robot from charging, although it can still drive.
        if error is not None:
            self.is_working = False
            self.work_failure.note(describe_error("work()", error))
        if "next_job" in self.sensors:
            self.is_working = False
            self.sensors["next_job"].refresh()

    def collect_stop(self) -> None:
        call = self.stopping
        if call is None:
            return
        if self.scope and self.is_ending and call.has_overlapped:
            self.scope.is_hurried |= call.age_s >= GRACE_S or call.error is not None
        if not call.is_done:
            self.supervise_stop(call)
            return
        self.stopping = None
        if call.error is None and not call.is_stuck:
            self.halted_at = call.started_at
        if call.has_overlapped and call.patience_s < OVERDUE_S:
            # Only a stop() that has had its own turn is conclusive.
            self.must_stop |= self.motion is None
            return
        if call.error is not None:
            self.stop_failure.note(describe_error("stop()", call.error))
        self.note_outcome(
            "stop", TimeoutError(self.stop_failure.text) if call.is_stuck else call.error
        )

    def supervise_motion(self) -> None:
        call, wanted = self.motion, self.wanted()
        if self.is_working and wanted != "work":
            self.is_working, self.must_stop = False, True
        if call and call.name != wanted:
            call.cancel()
        if call and call.name == "make_way" and not call.is_cancelled:
            self.way.supervise(call)
        if self.fault() and now() - self.stopped_at >= _REPEAT_STOP_S:
            self.must_stop = True

    def supervise_scope(self) -> None:
        """stop() repeats until all that the motion has started has ended, and then runs last."""
        scope = self.scope
        if scope is None:
            return
        if self.must_stop and self.motion is None:
            scope.cancel()
        scope.supervise(self.runner.loop)
        if scope.has_ended:
            self.scope = None
            if scope.had_children:
                self.must_stop, self.driven_until = True, now()
        elif scope.is_cancelled and self.stopping is None:
            self.must_stop |= self.stopped_at < max(scope.cancelled_at, now() - POLL_S)
        if scope.overrun and scope.overrun != self.move_failure.current():
            self.fail(scope.overrun)
            if scope.name in ("work", "make_way"):
                # Otherwise it would hang again at each approach, and the robot would never dock.
                self.memory.suspending_hang, self.suspended_at = scope.overrun, now()

    def supervise_stop(self, call: Call) -> None:
        failure = self.stop_failure
        if call.age_s < _STUCK_S:
            return
        if not call.is_stuck:
            failure.note(f"{call.describe_hang()}; add a timeout")
            call.mark_stuck()
            self.halt()
        failure.retry_at = now() + failure.pause_s
        if call.age_s >= RESTART_S:
            self.restart(call.name, TimeoutError(failure.text))

    def start_stop_or_motion(self) -> None:
        name = self.wanted()
        if self.must_stop:
            self.stopping = self.call_stop()
        elif name and not (self.motion or self.is_ending) and self.prepare(name):
            pad = self.command.get("makeWay") or self.command.get("pad")
            arguments = [pad] * len(parameters(name))
            if name != "make_way":
                self.way.note_drive(is_work=name == "work")
            self.may_be_moving = True
            self.scope = self.scope or Scope(name)
            function = partial(self.functions[name], *arguments)
            self.motion = Call(name, function, self.runner, worker=Worker(self.scope))

    def call_stop(self) -> Call:
        is_repeated = self.scope is not None and self.stopped_at >= self.scope.cancelled_at
        urgent_s = WAIT_S if is_repeated else UNWIND_S
        patience_s = urgent_s if self.may_be_moving else OVERDUE_S
        self.must_stop, self.stopped_at, self.may_be_moving = False, now(), self.motion is not None
        return Call("stop", self.functions["stop"], self.runner, patience_s)

    def prepare(self, name: str) -> bool:
        """Return whether the motion function may start."""
        if name != "work":
            mover = self.way if name == "make_way" else self.steps
            return not self.permission.may_be_used_after(self.stopped_at) and mover.prepare()
        if now() < self.work_due_at or self.work_failure.current() or self.memory.suspending_hang:
            return False
        if not self.has_job():
            return False
        self.is_working = self.is_ready_used = True
        self.work_due_at = now() + POLL_S
        return True

    def fault(self) -> str | None:
        status = self.sensors.get("status")
        errors = [self.move_failure.current(), self.stop_failure.current()]
        # A failed status() does not show that the fault has ended.
        return _join([*errors, status and status.last_value and status.last_value.get("fault")])

    def report(self) -> dict[str, object] | None:
        """None until the sensors have had time for their first readings."""
        is_starting = self.command["do"] is None and now() - self.started_at < SENSOR_TIMEOUT_S
        if is_starting and any(sensor.is_pending for sensor in self.all_sensors):
            return None
        report: dict[str, object] = {"place": self.memory.place, "roostMoves": self.steps.report()}
        report.update(battery=self.reading("battery"), charging=self.reading("charging"))
        is_in_work = self.motion is not None and self.motion.name == "work"
        if "status" in self.sensors:
            report.update(self.blank_status, **(self.reading("status") or {}))
        if job := self.sensors.get("next_job"):
            is_busy = is_in_work or job.is_pending
            is_idle = job.value is None and job.error is None
            report["activity"] = "busy" if is_busy else "idle" if is_idle else None
            report["need"] = None if is_busy else job.value
        if "docked_at" in self.sensors:
            report["pad"] = self.reading("docked_at") if self.steps.is_docked else None
        if "work" in self.functions:
            has_leftovers = self.scope is not None and self.scope.name == "work"
            report["roostWorking"] = self.is_working or is_in_work or has_leftovers
        elif self.permission.used_at > -math.inf:
            report["roostWorking"] = self.permission.is_granted
        if "make_way" in self.functions:
            report["roostWay"] = self.way.state
        if self.gauge.readings and report.get("roostGauge") is None:
            report["roostGauge"] = self.gauge.kind
        if self.gauge.kind:
            report["roostVolts"] = self.gauge.volts
        report["roostSimulated"] = self.is_simulated
        alarms = [sensor.problem for sensor in self.sensors.values()]
        # The alarm outlasts the pause, so that an error that recurs is one alarm. After a single
        # error, it ends before a notification is due.
        linger_s = 2 * FIRST_RETRY_S if self.work_failure.is_repeated else GLITCH_S
        alarms += [self.work_failure.current(linger_s), self.memory.suspending_hang]
        return {**report, "fault": self.fault(), "alarm": _join([*alarms, report.get("alarm")])}

    def shut_down(self, within_s: float) -> None:
        """An uninterrupted block gets the time that the exit can spare."""
        latest_at = now() + within_s - TURN_S / 2
        self.halt()
        self.permission.is_granted = False
        for call in filter(None, [self.motion, *(each.call for each in self.all_sensors)]):
            call.cancel(UNWIND_S)
        while (scope := self.scope) and not scope.overrun:
            scope.cancel(latest_at - TURN_S - now())
            self.collect_stop()
            if now() >= latest_at - TURN_S / 2:
                scope.overrun = f"{scope.name}() did not end before the exit"
            elif self.must_stop and self.stopping is None:
                self.stopping = self.call_stop()
            time.sleep(TICK_S)
            self.runner.supervise()
            self.supervise_scope()
        if self.scope:
            return
        end_at = min(now() + _SHUTDOWN_S, latest_at)
        self.wait_for(self.stopping, UNWIND_S)
        self.stop_for_good(end_at)
        while not self.memory.save() and now() < end_at:
            time.sleep(TICK_S)
        if self.exit_cause:
            # Roost takes the cause of an exit from the last traceback.
            name, error = self.exit_cause
            self.restarts.record(name)
            describe_error(f"exiting to be restarted: {name}()", error, must_log=True)

    def stop_for_good(self, end_at: float) -> None:
        """Stop the motors, and again if the program may have restarted them."""
        for _ in range(2):
            self.may_be_moving = True
            stop = self.call_stop()
            self.wait_for(stop, end_at - now())
            may_be_driven = self.permission.may_be_used_after(self.stopped_at)
            if not stop.is_done or (stop.error is None and not may_be_driven):
                break
            time.sleep(_PERMISSION_S if may_be_driven else 0)
        if stop.error is not None:
            describe_error("stop()", stop.error)

    def wait_for(self, call: Call | None, seconds: float) -> None:
        end_at = time.monotonic() + seconds
        while call and not call.is_done and time.monotonic() < end_at:
            time.sleep(TICK_S / 2)
            self.runner.supervise()


def _join(problems: Iterable[object]) -> str | None:
    """Roost reads the omitted words as "no problem"."""
    texts = [str(problem).strip() for problem in problems if problem]
    fine = ("", "0", "false", "null", "none", "[]", "{}")
    return truncate(". ".join(text for text in texts if text.lower() not in fine), 300) or None
