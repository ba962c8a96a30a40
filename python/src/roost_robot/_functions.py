"""Finds the robot's functions, and checks their signatures."""

from __future__ import annotations

import inspect
import os
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import cached_property

from ._errors import warn
from ._shared import MANUAL

_REQUIRED = ("dock", "undock", "stop", "battery")
_OPTIONAL = ("work", "docked", "docked_at", "charging", "next_job", "status")
# An earlier program may use these names for its own purposes, so a mismatch is only a warning.
_LATER = ("make_way", "in_lane")


def find_functions(source: object) -> dict[str, Callable[..., object]]:
    """Exit with a message if a function is missing or cannot be called."""
    label = os.path.basename(getattr(source, "__file__", None) or type(source).__name__)
    known = (*_REQUIRED, *_OPTIONAL, *(n for n in _LATER if _is_plain(source, n)))
    found = {name: getattr(source, name) for name in known if callable(getattr(source, name, None))}
    # A catch-all __getattr__ offers every name, but has no sensors.
    declared = set(found) & set(dir(source))
    names = [*_REQUIRED, *(name for name in _OPTIONAL if name in declared)]
    problems = [problem for name in names if (problem := _check_function(name, found.get(name)))]
    if problems:
        sys.exit(f"{label}: {'; '.join(problems)}; {MANUAL}")
    for name in sorted(declared & set(_LATER)):
        if problem := _check_function(name, found[name]):
            warn(f"{label}: Roost does not call {name}: {problem}")
        else:
            names.append(name)
    return {name: found[name] for name in names}


def _is_plain(source: object, name: str) -> bool:
    """Whether the attribute exists, and can be read without running the program's code."""
    attribute = inspect.getattr_static(source, name, None)
    return name in dir(source) and not isinstance(attribute, (property, cached_property))


def parameters(name: str) -> list[str]:
    return ["pad"] if name in ("dock", "make_way") else []


def _check_function(name: str, function: Callable[..., object] | None) -> str | None:
    usage = f"{name}({', '.join(parameters(name))})"
    if function is None:
        return f"define the function {usage}"
    if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
        return f"{usage} must return when it is done, so remove yield"
    try:
        # A function that is written in C may have no signature.
        with suppress(ValueError):
            inspect.signature(function, follow_wrapped=False).bind(*parameters(name))
    except TypeError:
        return f"change the parameters of {name} to {usage}"
    return None
