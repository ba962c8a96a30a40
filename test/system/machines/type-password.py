"""Runs a command on a terminal, and types the password at each of its sudo prompts."""

import os
import pty
import re
import sys
import termios
import time


def read(terminal: int) -> bytes:
    data = os.read(terminal, 65536)
    if re.search(rb"password for \S+ $", data):
        while termios.tcgetattr(terminal)[3] & termios.ECHO:
            time.sleep(0.05)
        os.write(terminal, sys.argv[1].encode() + b"\r")
    if data.endswith(b"[y/N] "):  # An unexpected question must fail the test, not block it.
        os.write(terminal, b"n\r")
    return data


sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[2:], read)))
