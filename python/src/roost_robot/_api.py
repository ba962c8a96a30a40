"""The functions that a program calls."""

from __future__ import annotations

import atexit
import os
import sys
import threading
import time
import traceback
from typing import Any, NoReturn, overload

from ._call import current_call
from ._errors import exit_code
from ._observers import observe_library
from ._position import is_awaiting
from ._robot import Robot
from ._shared import load_asyncio, spawn
from ._supervisor import Supervisor
from ._uninterrupted import Function, Uninterrupted
from ._waits import sleep_in_thread, wrap_waits

_robot: Robot | None = None


def sleep(seconds: float) -> Any:
    """Like time.sleep(), but reads the sensors, and raises Cancelled if the function must return.

    In a coroutine, await the result.
    """
    caller, call = sys._getframe(1), current_call()
    if is_awaiting(caller):
        return _sleep_async(seconds)
    if call:
        return call.sleep(seconds, caller)
    return sleep_in_thread(_robot.runner, seconds, caller) if _robot else time.sleep(seconds)


async def _sleep_async(seconds: float) -> None:
    """This frame shows that the coroutine expects a cancellation here."""
    await load_asyncio().sleep(seconds)


def cancelled() -> bool:
    """Whether the calling function must return, or a canceled function waits for this thread."""
    if call := current_call():
        return call.check_cancellation()
    return _robot is not None and _robot.runner.canceled_motion_of_thread() is not None


@overload
def uninterrupted() -> Uninterrupted: ...
@overload
def uninterrupted(function: Function, /) -> Function: ...
def uninterrupted(function: Any = None, /) -> Any:
    """A block or decorator that no cancellation or sensor enters for 3 s. stop() still runs."""
    block = Uninterrupted(lambda: _robot.runner if _robot else None)
    return block if function is None else block(function)


def may_drive() -> bool:
    """Whether the program's own loop may use the motors now. Ask before each motor command."""
    return _robot is not None and _robot.permission.ask()


def held() -> bool:
    """Whether the robot may work, but is on hold and will not request a pad."""
    return _robot is not None and _robot.command.get("held") is True


def is_next() -> bool:
    """Whether no robot waits ahead of this one. make_way() runs again when the answer changes."""
    return _robot is not None and _robot.way.ask_whether_next()


def ready() -> float | None:
    """The reported need, in percent, once the robot has that charge and may work."""
    return None if _robot is None else _robot.command.get("ready")


def run(functions: object = None, *, socket: str | os.PathLike[str] | None = None) -> NoReturn:
    """Drive the robot until stdin closes or a signal arrives, then stop it and exit.

    `functions` is a module or an object, and defaults to the main script.
    `socket` is the path in `board.socket`. Without it, Roost must have started this program.
    """
    if _is_imported_by_worker():
        return  # type: ignore[misc]  # as if the script had a __main__ guard
    supervisor = _launch(functions, socket, is_background=False)
    try:
        supervisor.runner.serve()
    except BaseException as error:
        # One of the program's signal handlers or tasks has raised it. The motors must still stop.
        supervisor.request_exit(exit_code(error))
        supervisor.runner.serve()
        raise
    sys.exit(supervisor.robot.exit_code)


def start(functions: object = None, *, socket: str | os.PathLike[str] | None = None) -> None:
    """Like run(), but returns, for a program with its own main loop. See may_drive()."""
    if _is_imported_by_worker():
        return
    if socket is None and os.environ.get("WERKZEUG_RUN_MAIN"):
        sys.exit("Flask's reloader runs the program twice; pass use_reloader=False to app.run()")
    supervisor = _launch(functions, socket, is_background=True)
    spawn("roost-runner", supervisor.runner.serve)
    atexit.register(supervisor.finish)


def _launch(
    functions: object, socket: str | os.PathLike[str] | None, *, is_background: bool
) -> Supervisor:
    global _robot
    if threading.current_thread() is not threading.main_thread():
        raise RuntimeError("call run() or start() in the main thread, which receives the signals")
    if _robot is not None and _robot.exit_code is None:
        raise RuntimeError("Roost is already running; call run() or start() only once")
    if socket is None and os.isatty(0):
        sys.exit("Roost starts this program; to try it, run: roost bench ID")
    supervisor = Supervisor(functions, socket, is_background=is_background)
    _robot = supervisor.robot
    wrap_waits(supervisor.runner, is_background=is_background)
    observe_library()
    spawn("roost-supervisor", supervisor.supervise)
    return supervisor


def _is_imported_by_worker() -> bool:
    """Whether multiprocessing is importing the main script again, before a worker's function."""
    return any(
        frame.f_globals.get("__name__") == "__mp_main__" and frame.f_code.co_name == "<module>"
        for frame, _ in traceback.walk_stack(sys._getframe())
    )
