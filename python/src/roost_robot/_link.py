"""The connection to Roost, over stdio or a socket."""

from __future__ import annotations

import io
import json
import os
import sys
import time
from contextlib import suppress
from functools import lru_cache, partial
from socket import AF_UNIX
from socket import socket as Socket

from ._errors import log, write_line
from ._robot import Robot
from ._shared import events, spawn

_RECONNECT_S = 0.5


class Link:
    """Reads commands in a thread, and writes reports in the supervisor's."""

    def __init__(self, robot: Robot, socket: str | None) -> None:
        self.robot = robot
        self.has_ended = False
        self.output: int | None = None
        self.last_line: str | None = None
        if socket is None:
            commands, self.output = claim_stdio()
            spawn("roost-commands", partial(self.read_stdin, commands))
        else:
            spawn("roost-commands", partial(self.read_socket, socket))

    def read_stdin(self, descriptor: int) -> None:
        self.read(descriptor)
        self.has_ended = True
        events.put(partial(self.robot.exit, 0))

    def read_socket(self, path: str) -> None:
        has_warned = False
        while True:
            try:
                with Socket(AF_UNIX) as connection:
                    # The program may have set a default timeout.
                    connection.settimeout(None)
                    connection.connect(path)
                    has_warned = False
                    events.put(partial(self.connect, os.dup(connection.fileno())))
                    self.read(connection.fileno())
                    events.put(self.disconnect)
            except OSError as error:
                if not has_warned:
                    log(f"waiting for Roost at {path}: {error}")
                has_warned = True
            time.sleep(_RECONNECT_S)

    def read(self, descriptor: int) -> None:
        with suppress(OSError), open(descriptor, "rb", closefd=False) as lines:
            for line in lines:
                events.put(partial(self.hear, line))

    def connect(self, descriptor: int) -> None:
        self.output, self.last_line = descriptor, None

    def disconnect(self) -> None:
        self.robot.halt()
        self.robot.steps.forget()
        if self.output is not None:
            os.close(self.output)
        self.output = None

    def hear(self, line: bytes) -> None:
        try:
            command = json.loads(line)
            do = command["do"]
        except (ValueError, TypeError, KeyError, RecursionError):
            log(f"ignored a line that is not a command: {line[:80]!r}")
            return
        if do == "report":
            self.last_line = None
        self.robot.hear(command)

    def send_report(self) -> None:
        report = self.robot.report()
        line = json.dumps(report)
        if report is None or self.output is None or line == self.last_line:
            return
        if write_line(self.output, line):
            self.last_line = line


@lru_cache(maxsize=None)
def claim_stdio() -> tuple[int, int]:
    """Move the protocol to private descriptors, out of reach of C code and subprocesses too."""
    commands, reports = os.dup(0), os.dup(1)
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)
    os.dup2(2, 1)
    sys.stdout = sys.stderr = _Output(open(2, "wb", buffering=0, closefd=False))  # noqa: SIM115
    return commands, reports


class _Output(io.TextIOWrapper):
    """Once Roost has died, a print() in stop() would raise before the motors are off."""

    def __init__(self, file: io.FileIO) -> None:
        super().__init__(file, "utf-8", "backslashreplace", write_through=True)

    def write(self, text: str) -> int:
        with suppress(OSError):
            super().write(text)
        return len(text)
