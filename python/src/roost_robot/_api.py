"""The functions that a program calls."""

from __future__ import annotations

import atexit
import dis
import inspect
import os
import sys
import threading
import time
from collections.abc import Callable, Generator
from contextlib import closing
from functools import wraps
from types import FrameType
from typing import Any, NoReturn, TypeVar, cast, overload

from ._call import current_call
from ._errors import exit_code
from ._robot import Robot
from ._scope import Block, are_sensors_excluded, current_worker, open_blocks
from ._shared import TICK_S, load_asyncio, plain_sleep, running_loop, spawn
from ._starts import wrap_starts
from ._supervisor import Supervisor
from ._threads import outward, transparent
from ._waits import is_supervised, pause, wrap_waits

Function = TypeVar("Function", bound="Callable[..., Any]")
_robot: Robot | None = None


@transparent
def sleep(seconds: float) -> Any:
    """Like time.sleep(), but reads the sensors, and raises Cancelled if the function must return.

    In a coroutine, await the result.
    """
    if _is_awaiting(sys._getframe(1)):
        return _sleep_async(seconds)
    if _robot and is_supervised():
        pause(_robot.runner, seconds)
        return None
    return time.sleep(seconds)


def _is_awaiting(frame: FrameType) -> bool:
    """A coroutine that omits `await` must still wait, because it may be timing a move."""
    if not frame.f_code.co_flags & (inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR):
        return False
    steps = (step for step in dis.get_instructions(frame.f_code) if step.offset > frame.f_lasti)
    return next(steps).opname == "GET_AWAITABLE"


async def _sleep_async(seconds: float) -> None:
    """This frame shows that the coroutine expects a cancellation here."""
    await load_asyncio().sleep(seconds)


def cancelled() -> bool:
    """Whether the calling function, or its thread, must return. Code that asks gets 3 s for it."""
    if worker := current_worker():
        worker.is_aware = True
        return worker.scope.is_cancelled
    call, scope = current_call(), _robot.scope if _robot else None
    return call.is_cancelled if call else scope is not None and scope.answer_watcher()


class Uninterrupted:
    """It may be nested, reused and shared between threads."""

    def __call__(self, function: Function) -> Function:
        @transparent
        def call(*arguments: Any, **keys: Any) -> Any:
            with Uninterrupted():
                return function(*arguments, **keys)

        @transparent
        async def call_async(*arguments: Any, **keys: Any) -> Any:
            async with Uninterrupted():
                return await function(*arguments, **keys)

        if not callable(function):
            raise TypeError(
                "uninterrupted() takes no duration; write `with roost.uninterrupted():`"
            )
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise TypeError("in a function with yield, write `with roost.uninterrupted():` instead")
        wrapper = call_async if inspect.iscoroutinefunction(function) else call
        return cast(Function, wraps(function)(wrapper))

    def __enter__(self) -> None:
        with closing(self.enter(is_async=False)) as pauses:
            for _ in pauses:
                plain_sleep(TICK_S / 5)

    async def __aenter__(self) -> None:
        with closing(self.enter(is_async=True)) as pauses:
            for _ in pauses:
                await load_asyncio().sleep(TICK_S / 5)

    def __exit__(self, *_: object) -> None:
        blocks = [each for each in open_blocks.copy() if each.manager is self]
        block = ([each for each in blocks if each.thread == threading.get_ident()] or blocks)[-1]
        open_blocks.remove(block)

    async def __aexit__(self, *_: object) -> None:
        self.__exit__()

    def enter(self, *, is_async: bool) -> Generator[None, None, None]:
        """Yields whenever it must pause."""
        call = current_call()
        if worker := current_worker():
            worker.check_start()
        # A sensor has its turn already, and stop() must not wait.
        runner = _robot.runner if _robot and (call is None or call.is_motion) else None
        if runner and not are_sensors_excluded():
            yield from runner.offer_turn(call)
        blocks_loop = not is_async and running_loop() is not None
        open_blocks.append(Block(self))
        try:
            while runner and runner.is_reading_elsewhere(blocks_loop=blocks_loop):
                yield
        except BaseException:
            self.__exit__()
            raise


@overload
def uninterrupted() -> Uninterrupted: ...
@overload
def uninterrupted(function: Function, /) -> Function: ...
def uninterrupted(function: Any = None, /) -> Any:
    """A block or decorator that no cancellation or sensor enters for 3 s. stop() still runs."""
    return Uninterrupted() if function is None else Uninterrupted()(function)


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
    wrap_waits(supervisor.runner)
    wrap_starts()
    spawn("roost-supervisor", supervisor.supervise)
    return supervisor


def _is_imported_by_worker() -> bool:
    """Whether multiprocessing is importing the main script again, before a worker's function."""
    modules = (each for each in outward(sys._getframe()) if each.f_code.co_name == "<module>")
    return any(each.f_globals.get("__name__") == "__mp_main__" for each in modules)
