"""The supervisor's thread, the signals and the exit."""

from __future__ import annotations

import atexit
import inspect
import os
import queue
import signal
import sys
import threading
import time
import warnings
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from types import FrameType

from ._call import calling
from ._errors import describe_error, log
from ._link import Link
from ._memory import data_folder
from ._robot import Robot
from ._runner import Runner
from ._scope import owner
from ._shared import POLL_S, TICK_S, Cancelled, events, load_asyncio, spawn
from ._starts import wrap_loaded_classes
from ._threads import INTERRUPT, frames_of

# The time for the program's own threads to end.
_THREADS_S = 0.4
# The time for a whole exit. Roost kills the program 2 s after it closes stdin.
_EXIT_S, _EXIT_AFTER_EOF_S = 5.0, 1.6
# After a kill, stop() may wait for a lock or a thread that is gone.
_LAST_STOP_S = 2


class Supervisor:
    """Runs the robot and its link in a thread, and ends the process."""

    def __init__(
        self, functions: object, socket: str | os.PathLike[str] | None, *, is_background: bool
    ) -> None:
        path = None if socket is None else os.path.abspath(socket)
        source = sys.modules["__main__"] if functions is None else functions
        self.is_background = is_background
        self.runner = Runner()
        # Nothing may restart a program on a socket, so it keeps trying instead.
        self.robot = Robot(source, data_folder(path), self.runner, is_restartable=path is None)
        self.link = Link(self.robot, path)
        self.stopped = threading.Event()
        self.is_exiting = False
        # The program's own handlers for the signals that have arrived.
        self.due_handlers: dict[int, Callable[[], object]] = {}
        self.handle_signals()
        atexit.register(self.run_signal_handlers)
        os.register_at_fork(after_in_child=self.detach)
        threading.excepthook = partial(_on_thread_error, self.robot, threading.excepthook)

    def handle_signals(self) -> None:
        signal.signal(INTERRUPT, self.on_interrupt)
        for number in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGQUIT):
            previous = signal.getsignal(number)
            if number == signal.SIGHUP and previous == signal.SIG_IGN:
                continue  # nohup
            signal.signal(number, partial(self.on_exit_signal, previous))
            # A child of multiprocessing must still exit on terminate().
            restore = partial(signal.signal, number, previous or signal.SIG_DFL)
            os.register_at_fork(after_in_child=restore)

    def on_exit_signal(self, previous: object, number: int, frame: FrameType | None) -> None:
        if callable(previous) and previous is not signal.default_int_handler:
            self.due_handlers[number] = partial(previous, number, frame)
        self.request_exit(0)

    def run_signal_handlers(self) -> None:
        """They run after stop(), because they may release the pins or the port that it needs."""
        while self.due_handlers:
            try:
                with suppress(SystemExit, KeyboardInterrupt):
                    self.due_handlers.popitem()[1]()
            except Exception as error:
                describe_error("a signal handler", error)

    def on_interrupt(self, _number: int, frame: FrameType | None) -> None:
        if not self.is_background:
            self.runner.on_signal(frame)
        elif self.stopped.is_set() and not self.is_exiting and not _is_joining_threads():
            self.is_exiting = True
            sys.exit(self.robot.exit_code)

    def detach(self) -> None:
        """A forked worker must not call the robot's functions."""
        calling.set(None)
        owner.set(None)
        self.runner.detach()
        atexit.unregister(self.finish)

    def request_exit(self, code: int) -> None:
        events.put(partial(self.robot.exit, code))

    def finish(self) -> None:
        """The program's own loop has ended."""
        self.is_exiting = True
        self.request_exit(0)
        self.stopped.wait(_EXIT_S)

    def supervise(self) -> None:
        try:
            while self.robot.exit_code is None:
                wrap_loaded_classes()
                self.robot.step()
                self.link.send_report()
                self.kill_if_overrun()
                is_busy = self.runner.supervise() or self.robot.is_ending
                with suppress(queue.Empty):
                    events.get(timeout=TICK_S if is_busy else POLL_S / 2)()
        except Exception as error:
            describe_error(__package__, error)
            self.robot.exit(1)
        end_at = time.monotonic() + (_EXIT_AFTER_EOF_S if self.link.has_ended else _EXIT_S)
        try:
            self.robot.shut_down(end_at - time.monotonic())
            self.kill_if_overrun()
        finally:
            self.end_process(end_at)

    def kill_if_overrun(self) -> None:
        """Whatever has not ended could start the motors again, so it dies before the last stop."""
        robot, scope = self.robot, self.robot.scope
        if not (scope and scope.overrun):
            return
        robot.exit(1)
        log(f"TimeoutError: {scope.overrun}")
        with suppress(OSError, RuntimeError):
            _end_other_threads(robot.exit_code or 0)
        # A disk may stall, and stop() may hang, so neither waits for the other.
        saver = threading.Thread(target=robot.memory.file.write, args=[robot.memory.text])
        with suppress(RuntimeError):  # since 3.12, no thread can start in an exit handler
            saver.start()
        for processes in (scope.processes, scope.late_processes):
            processes.find()
            processes.send(signal.SIGKILL)
        with suppress(BaseException):
            if inspect.iscoroutine(result := robot.functions["stop"]()):
                load_asyncio().run(result)
        if saver.is_alive():
            saver.join()
        self.run_exit_handlers()

    def end_process(self, end_at: float) -> None:
        """Exit handlers get their time, but nothing may keep the process alive."""
        self.runner.close()
        self.stopped.set()
        if self.is_background:
            signal.pthread_kill(threading.main_thread().ident or 0, INTERRUPT)
        is_taken_over = False
        while (left_s := end_at - time.monotonic()) > 0:
            time.sleep(min(_THREADS_S, left_s))
            is_blocked = not self.is_exiting if self.is_background else bool(self.runner.stack)
            if not is_taken_over and (is_blocked or _is_joining_threads()):
                is_taken_over = True
                with suppress(RuntimeError):
                    spawn("roost-exit", self.run_exit_handlers)
        os._exit(self.robot.exit_code or 0)

    def run_exit_handlers(self) -> None:
        atexit._run_exitfuncs()
        os._exit(self.robot.exit_code or 0)


def _end_other_threads(exit_code: int) -> None:
    """Return in a fork, which has the open devices, once exec has ended the original's threads."""
    (replaced, closed_by_exec), (exited, _closed_by_exit) = os.pipe(), os.pipe()
    warnings.simplefilter("ignore", DeprecationWarning)
    if os.fork():
        # Roost kills the process group when this process exits, so it waits for the fork.
        os.dup2(exited, 0)
        os.execv("/bin/sh", ["sh", "-c", f"read _; exit {exit_code}"])
    signal.signal(signal.SIGALRM, signal.SIG_DFL)
    signal.alarm(_LAST_STOP_S)
    os.close(closed_by_exec)
    os.read(replaced, 1)


def _is_joining_threads() -> bool:
    """Python waits for the program's threads before it runs any exit handler."""
    frames = frames_of(threading.main_thread().ident or 0)
    return any(f.f_code.co_name == "_shutdown" and f.f_globals is vars(threading) for f in frames)


def _on_thread_error(
    robot: Robot,
    previous: Callable[[threading.ExceptHookArgs], object],
    arguments: threading.ExceptHookArgs,
) -> None:
    """A thread that dies during a move may be the one that steers."""

    def handle(error: Exception) -> None:
        if robot.memory.place in ("approaching", "leaving"):
            robot.fail(describe_error("a thread", error))

    if isinstance(arguments.exc_value, Exception):
        events.put(partial(handle, arguments.exc_value))
    if not isinstance(arguments.exc_value, Cancelled):
        previous(arguments)
