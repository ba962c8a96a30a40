"""Finds and ends the processes that a function has started, with their descendants."""

from __future__ import annotations

import math
import os
import signal
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from ._shared import GRACE_S, POLL_S, now

# A daemon leaves its parent, but keeps this variable.
MARK = "ROOST_STARTED_IN"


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


class Processes:
    """They get SIGINT, as after Ctrl-C, and later SIGKILL. Any thread may add one."""

    def __init__(self) -> None:
        self.mark = os.urandom(8).hex()
        # Each process that was started directly, and the line that did so.
        self.origins: dict[int, str] = {}
        self.family: set[int] = set()
        self.interrupted: set[int] = set()
        self.added_at = self.found_at = -math.inf
        self.interrupted_at = math.inf

    @property
    def may_be_running(self) -> bool:
        return self.added_at > self.found_at or bool(self.family)

    def add(self, pid: int, origin: str) -> None:
        self.origins[pid] = origin
        self.added_at = now()

    def forget_ended(self) -> None:
        """The system gives their IDs to other processes later."""
        for pid in self.origins.copy():
            try:
                os.getpgid(pid)
            except ProcessLookupError:
                del self.origins[pid]

    def has_mark(self, pid: int) -> bool:
        with suppress(OSError):
            return f"{MARK}={self.mark}".encode() in Path(f"/proc/{pid}/environ").read_bytes()
        return False

    def find(self) -> None:
        self.found_at, known = now(), self.family | self.origins.copy().keys()
        parents = {pid: parent for pid, state, parent in _read_table() if state[:1] != b"Z"}
        family = {pid for pid in parents if pid in known or self.has_mark(pid)}
        while children := {pid for pid, parent in parents.items() if parent in family} - family:
            family |= children
        self.family = family

    def end(self, kill_by: float) -> list[str]:
        """Take the next step, and return the origins of the processes that it has interrupted."""
        if not self.may_be_running or now() - self.found_at < POLL_S / 2:
            return []
        self.find()
        if self.family and self.interrupted_at == math.inf:
            self.interrupted_at, self.interrupted = now(), self.family
            self.send(signal.SIGINT)
            return [origin for pid, origin in self.origins.copy().items() if pid in self.family]
        if now() >= min(self.interrupted_at + GRACE_S, kill_by):
            self.send(signal.SIGKILL)
        return []

    def send(self, number: int) -> None:
        for pid in self.family:
            with suppress(OSError):
                os.kill(pid, number)
