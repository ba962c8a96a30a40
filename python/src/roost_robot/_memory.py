"""Saves what the next run must know."""

from __future__ import annotations

import os
import sys
import threading
import zlib
from contextlib import suppress
from pathlib import Path

from ._errors import log
from ._shared import GLITCH_S, events, now, spawn


class SavedText:
    """A text that outlasts a restart. A thread saves it, because an SD card may stall."""

    def __init__(self, path: Path) -> None:
        self.path, self.lock, self.text = path, threading.Lock(), ""
        # When each unfinished save has begun.
        self.pending: list[float] = []
        with suppress(OSError, ValueError):
            self.text = path.read_text("utf-8")

    def save(self, text: str) -> bool:
        """Return whether the wait is over. A failed disk must not keep a robot from charging."""
        if text != self.text:
            self.text = text
            self.pending.append(now())
            spawn(self.path.name, self.write_pending)
        return all(now() - began_at >= GLITCH_S for began_at in self.pending[:1])

    def write_pending(self) -> None:
        with self.lock:
            try:
                self.write(self.text)
            except (OSError, ValueError) as error:
                log(f"cannot save {self.path}: {error}")
            self.pending.pop(0)
        events.put(lambda: None)

    def write(self, text: str) -> None:
        self.path.parent.mkdir(parents=True, exist_ok=True)
        draft = self.path.with_suffix(".new")
        with draft.open("w", encoding="utf-8") as file:
            print(text, end="", file=file, flush=True)
            os.fsync(file.fileno())
        draft.replace(self.path)
        folder = os.open(self.path.parent, os.O_RDONLY)
        try:
            os.fsync(folder)
        finally:
            os.close(folder)


class Memory:
    """What the next run must know."""

    def __init__(self, path: Path) -> None:
        self.file, self.place = SavedText(path), "away"
        # A hang of work() or make_way() suspends both, because they drive with the same code.
        self.suspending_hang: str | None = None
        try:
            with suppress(FileNotFoundError):
                place, _, hang = path.read_text("utf-8").partition("\n")
                self.place = place if place in ("away", "docked") else "leaving"
                self.suspending_hang = hang if hang.startswith(("work()", "make_way()")) else None
            # A file that cannot be written may be out of date.
            self.file.write(self.text)
        except (OSError, ValueError) as error:
            log(f"cannot keep the robot's place in {path}: {error}; check ROOST_DATA")
            self.place = "leaving"
        self.file.text = self.text

    @property
    def text(self) -> str:
        return f"{self.place}\n{self.suspending_hang or ''}"

    def save(self) -> bool:
        return self.file.save(self.text)


def data_folder(socket: str | None) -> Path:
    if os.environ.get("ROOST_DATA"):
        return Path(os.environ["ROOST_DATA"]).absolute()
    state = os.environ.get("XDG_STATE_HOME") or os.path.expanduser("~/.local/state")
    robot = socket or " ".join([os.path.abspath(sys.argv[0]), *sys.argv[1:]])
    return Path(state, "roost", f"program-{zlib.crc32(os.fsencode(robot)):08x}")
