"""The program's serial ports."""

from __future__ import annotations

import glob
import os
import select
import termios
import time
from contextlib import suppress

from ._shared import TICK_S


def serial_ports() -> list[int]:
    """The program's open terminals, except the user's."""
    with suppress(OSError):
        terminals = [number for number in map(int, os.listdir("/dev/fd")) if os.isatty(number)]
        console = {os.fstat(number).st_rdev for number in terminals if number <= 2}
        return [number for number in terminals if os.fstat(number).st_rdev not in console]
    return []


def discard_unread_replies() -> None:
    """Spares a port whose input another thread is reading."""
    with suppress(OSError, ValueError, termios.error):
        ports = serial_ports()
        for _ in range(3):
            ports = select.select(ports, [], [], 0)[0]
            time.sleep(TICK_S / 2 if ports else 0)
        for port in ports:
            termios.tcflush(port, termios.TCIFLUSH)


def count_usb_ports() -> int:
    return len(glob.glob("/dev/ttyUSB*") + glob.glob("/dev/ttyACM*"))
