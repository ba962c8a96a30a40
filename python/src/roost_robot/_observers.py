"""Wraps the standard library, to see which files a motion saves and which workers it starts."""

from __future__ import annotations

import importlib
import io
import os
import subprocess
import sys
from contextlib import suppress
from functools import wraps
from typing import Any, Callable

from ._activity import Start
from ._builtins import replace_builtin
from ._call import calling, current_activity, current_call
from ._position import is_program, outward, program_frames, transparent

Method = Callable[..., Any]


def _noting_start(plain: Method) -> Method:
    def start(self: object, /, *arguments: Any, **keys: Any) -> Any:
        result = plain(self, *arguments, **keys)
        for frame in program_frames(outward(sys._getframe()))[:1]:
            with suppress(TypeError):  # unhashable
                current_activity().starts[self] = Start(frame, is_direct=frame is sys._getframe(1))
        return result

    return start


def _noting_poll(plain: Method) -> Method:
    def poll(self: object) -> Any:
        with suppress(KeyError, TypeError):
            if is_program(sys._getframe().f_back):
                current_activity().starts[self].note_poll()
        return plain(self)

    return poll


def _noting_cancel(plain: Method) -> Method:
    def cancel(self: object) -> Any:
        """asyncio calls this for the job that a canceled task was awaiting."""
        call = calling.get()
        if call and call.is_motion and call.is_cancelled and not call.has_ended:
            call.workers.add(self, call.activity)
        return plain(self)

    return cancel


_METHODS = {
    "threading.Thread": {"start": _noting_start, "is_alive": _noting_poll},
    "subprocess.Popen": {"__init__": _noting_start, "poll": _noting_poll},
    "multiprocessing.process.BaseProcess": {"start": _noting_start, "is_alive": _noting_poll},
    "concurrent.futures.Future": {
        "__init__": _noting_start,
        "done": _noting_poll,
        "running": _noting_poll,
        "cancel": _noting_cancel,
    },
}


def observe_library() -> None:
    plain_open: Method = io.open
    plain_system = os.system

    @transparent
    def open_file(file: object, mode: object = "r", *arguments: Any, **keys: Any) -> Any:
        call = current_call()
        if not (call and call.is_motion and set(str(mode)) & set("wax+")):
            return plain_open(file, mode, *arguments, **keys)
        save, opened = call.activity.begin_save(), None
        try:
            return (opened := plain_open(file, mode, *arguments, **keys))
        finally:
            save.attach(opened)

    @transparent
    def system(command: Any) -> int:
        """os.system() does not reveal its process, and no signal ends its wait."""
        call = current_call()
        if call and not call.is_motion:
            return plain_system(command)
        try:
            code = subprocess.Popen(["/bin/sh", "-c", command], close_fds=False).wait()
        except OSError:
            return -1
        return -code if code < 0 else code << 8

    for path, wrappers in _METHODS.items():
        module, _, name = path.rpartition(".")
        # One of the program's files may hide a module that this import needs.
        with suppress(ImportError, AttributeError):
            kind = getattr(importlib.import_module(module), name)
            for method, wrap in wrappers.items():
                plain = getattr(kind, method)
                setattr(kind, method, wraps(plain)(wrap(plain)))
    replace_builtin(plain_open, open_file)
    replace_builtin(plain_system, system)
