"""Roost's module for robot programs.

Write the functions dock(pad), undock(), stop() and battery(), and call run() or start().
See docs/reference/python.md.

The runner's thread calls the robot's functions. The supervisor's thread makes every decision and
talks to Roost, so a function that blocks cannot delay a report or a stop.
"""

import importlib.machinery
import importlib.util
import os
import stat
import sys
import traceback
from contextlib import suppress
from pathlib import Path

# A release of Roost fails its verification if it contains an unlisted file, such as bytecode.
with suppress(OSError):
    os.remove(importlib.util.cache_from_source(__file__))
_skips_bytecode, sys.dont_write_bytecode = sys.dont_write_bytecode, True
try:
    from ._api import cancelled, held, is_next, may_drive, ready, run, sleep, start, uninterrupted
    from ._link import claim_stdio as _claim_stdio
    from ._shared import Cancelled
    from ._starts import background
    from ._voltage import percent_of_volts
finally:
    sys.dont_write_bytecode = _skips_bytecode

__all__ = [
    "Cancelled",
    "background",
    "cancelled",
    "held",
    "is_next",
    "may_drive",
    "percent_of_volts",
    "ready",
    "run",
    "sleep",
    "start",
    "uninterrupted",
]


def _load_namesake() -> bool:
    """Roost puts this package on PYTHONPATH, where it must not hide another module of its name."""
    here = os.path.dirname(os.path.dirname(__file__))
    others = [entry for entry in sys.path if os.path.abspath(entry) != here]
    spec = importlib.machinery.PathFinder.find_spec(__name__, others)
    if spec is None or spec.loader is None or spec.origin is None:
        return False
    # An installed copy may be outdated. Each release recognizes the others by this name.
    if spec.origin.endswith(".py") and b"def _load_namesake" in Path(spec.origin).read_bytes():
        return False
    module = sys.modules[__name__] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return True


def _is_imported_by_piped_script() -> bool:
    """A script that imports this module only indirectly may speak the protocol itself."""
    scopes = (frame.f_globals for frame, _ in traceback.walk_stack(sys._getframe()))
    machinery = (__name__, "importlib", "_frozen_importlib")
    importer = next((s for s in scopes if not s.get("__name__", "").startswith(machinery)), {})
    if importer.get("__name__") != "__main__" or not os.path.isfile(importer.get("__file__", "")):
        return False
    with suppress(OSError):
        return stat.S_IFMT(os.fstat(0).st_mode) in (stat.S_IFIFO, stat.S_IFSOCK)
    return False


# The script's next imports may already print.
if not _load_namesake() and _is_imported_by_piped_script():
    _claim_stdio()
