"""Wraps the standard library, so that whatever a function starts joins its scope."""

from __future__ import annotations

import importlib
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial, update_wrapper
from typing import Any, Callable

from ._builtins import replace_builtin
from ._call import calling
from ._errors import locate_frames
from ._processes import MARK, Processes
from ._scope import Worker, assign, current_worker, is_cleaning_up, owner
from ._shared import Cancelled
from ._threads import outward, transparent

# Each wrapper gets the worker, the original function, and the arguments of the call.
Method = Callable[..., Any]
_POSITION_OF_ENV = 11


@contextmanager
def background() -> Iterator[None]:
    """A block whose threads, jobs, tasks and processes outlive the function."""
    with assign(owner, None), assign(calling, None):
        yield


def _origin() -> str:
    return locate_frames(list(outward(sys._getframe())))


def _in_background(_worker: Worker, plain: Method, /, *arguments: Any, **keys: Any) -> Any:
    with background():
        return plain(*arguments, **keys)


def _start_thread(starter: Worker, plain: Method, thread: Any) -> None:
    worker, plain_run = Worker(starter.scope, f"a thread{_origin()}"), thread.run

    def run() -> None:
        del thread.run
        with suppress(Cancelled):
            worker.run(plain_run)

    thread.run, worker.is_running = run, True
    starter.scope.add(worker)
    try:
        _in_background(starter, plain, thread)
    except RuntimeError:
        worker.is_running = False
        raise


def _submit(
    starter: Worker, plain: Method, pool: Any, function: Method, /, *a: Any, **k: Any
) -> Any:
    """The job belongs to the function. The pool's threads or processes do not."""
    worker, job = Worker(starter.scope, f"a job{_origin()}"), partial(function, *a, **k)
    # A job in another process cannot be interrupted without breaking its pool.
    run = job if hasattr(pool, "_processes") else partial(worker.run, job)
    worker.job = _in_background(starter, plain, pool, run)
    starter.scope.add(worker)
    return worker.job


def _create_task(worker: Worker, plain: Method, /, *arguments: Any, **keys: Any) -> Any:
    task = plain(*arguments, **keys)
    worker.adopt(task, f"a task{_origin()}")
    return task


def _call_at(
    worker: Worker, plain: Method, loop: Any, when: float, callback: Method, *a: Any, **k: Any
) -> Any:
    def call(*arguments: Any) -> None:
        if worker.scope.has_ended:
            worker.scope.warn_of_end("a timer of the event loop")
        else:
            callback(*arguments)

    return plain(loop, when, call, *a, **k)


def _processes_of(worker: Worker) -> Processes:
    worker.check_start()
    scope = worker.scope
    scope.had_children = True
    return scope.late_processes if scope.is_cancelled else scope.processes


def _start_process(worker: Worker, plain: Method, /, *arguments: Any, **keys: Any) -> Any:
    """A function returns the ID, which is 0 in a fork. A method stores it in its object."""
    processes = _processes_of(worker)
    result = plain(*arguments, **keys)
    if pid := arguments[0].pid if result is None else result:
        processes.add(pid, _origin())
    return result


def _open_process(worker: Worker, plain: Method, /, *arguments: Any, **keys: Any) -> Any:
    if len(arguments) <= _POSITION_OF_ENV:
        variables = os.environ if keys.get("env") is None else keys["env"]
        keys["env"] = {**variables, MARK: _processes_of(worker).mark}
    return _start_process(worker, plain, *arguments, **keys)


@transparent
def _await_process(worker: Worker, plain: Method, process: Any, timeout: Any = None) -> Any:
    """The function must not continue as if an interrupted script had done its work."""
    code, scope = plain(process, timeout), worker.scope
    if process.pid in scope.processes.interrupted and not (is_cleaning_up() or worker.has_time):
        worker.raise_cancelled(is_expected=True)
    return code


@transparent
def _system(_worker: Worker, _plain: Method, command: Any) -> int:
    """os.system() does not reveal its process."""
    try:
        code = subprocess.Popen(["/bin/sh", "-c", command], close_fds=False).wait()
    except OSError:
        return -1
    return -code if code < 0 else code << 8


_pending: dict[str, dict[str, Method]] = {
    "threading.Thread": {"start": _start_thread},
    "concurrent.futures.thread.ThreadPoolExecutor": {"submit": _submit},
    "concurrent.futures.process.ProcessPoolExecutor": {"submit": _submit},
    "asyncio.base_events.BaseEventLoop": {"create_task": _create_task, "call_at": _call_at},
    "subprocess.Popen": {"__init__": _open_process, "wait": _await_process},
    "multiprocessing.process.BaseProcess": {"start": _start_process},
    # These threads only pass data on, and their objects cannot start them again.
    "multiprocessing.queues.Queue": {"_start_thread": _in_background},
    "logging.handlers.QueueListener": {"start": _in_background},
}


def _wrap(plain: Method, wrapper: Method) -> Method:
    @transparent
    def call(*arguments: Any, **keys: Any) -> Any:
        worker = current_worker()
        return wrapper(worker, plain, *arguments, **keys) if worker else plain(*arguments, **keys)

    return update_wrapper(call, plain)


def wrap_loaded_classes() -> None:
    """To import all of them would be slow on a small board, so the supervisor repeats this."""
    for path in list(_pending):
        module, _, name = path.rpartition(".")
        if kind := getattr(sys.modules.get(module), name, None):
            for method, wrapper in _pending.pop(path).items():
                setattr(kind, method, _wrap(getattr(kind, method), wrapper))


def wrap_starts() -> None:
    # One of the program's files may hide a module that these need.
    with suppress(ImportError, AttributeError):
        for module in ("concurrent.futures.thread", "multiprocessing.process"):
            importlib.import_module(module)
    replace_builtin(os.system, _wrap(os.system, _system))
    for plain in (os.fork, os.posix_spawn, os.posix_spawnp):
        replace_builtin(plain, _wrap(plain, _start_process))
