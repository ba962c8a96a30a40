"""Replaces a function that is written in C."""

from __future__ import annotations

import sys
from collections.abc import Callable
from functools import update_wrapper
from types import ModuleType
from typing import Any

from ._threads import transparent


class _Builtin:
    """Like the function that it replaces, it does not bind as a method, and is pickled by name."""

    def __init__(self, plain: Callable[..., Any], wrapper: Callable[..., Any]) -> None:
        update_wrapper(self, plain, updated=())
        self.name, self.wrapper = getattr(plain, "__name__", ""), wrapper

    def __reduce__(self) -> str:
        return self.name

    @transparent
    def __call__(self, /, *arguments: Any, **keys: Any) -> Any:
        return self.wrapper(*arguments, **keys)


def replace_builtin(plain: Callable[..., Any], wrapper: Callable[..., Any]) -> None:
    """This includes each module that has imported the function by name, except Roost's."""
    replacement = _Builtin(plain, wrapper)
    for module in list(sys.modules.values()):
        if type(module) is ModuleType and vars(module).get("__package__") != __package__:
            names = [name for name, value in vars(module).copy().items() if value is plain]
            vars(module).update(dict.fromkeys(names, replacement))
