"""Finds the descendants of a process."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from contextlib import suppress


def _read_table() -> Iterator[tuple[int, bytes, int]]:
    """Each process with its state and its parent."""
    if not os.path.exists("/proc/self/stat"):  # macOS
        with suppress(OSError, ValueError, subprocess.SubprocessError):
            lines = subprocess.check_output(["ps", "-A", "-opid=", "-ostat=", "-oppid="])
            for process, state, parent in map(bytes.split, lines.splitlines()):
                yield int(process), state, int(parent)
        return
    for name in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError, ValueError), open(f"/proc/{name}/stat", "rb", buffering=0) as file:
            state, parent = file.read(512).rpartition(b")")[2].split()[:2]
            yield int(name), state, int(parent)


def find_family(known: set[int]) -> set[int]:
    """Those of the known processes that still run, and their descendants."""
    parents = {each: parent for each, state, parent in _read_table() if not state.startswith(b"Z")}
    family = known & parents.keys()
    while children := {each for each, parent in parents.items() if parent in family} - family:
        family |= children
    return family
