"""The program's serial ports."""

from __future__ import annotations

import glob
import os
import select
import termios
from contextlib import suppress

from ._shared import TICK_S, plain_sleep


def serial_ports() -> list[int]:
    """The program's open terminals, except the user's."""
    with suppress(OSError):
        terminals = [number for number in map(int, os.listdir("/dev/fd")) if os.isatty(number)]
        console = {os.fstat(number).st_rdev for number in terminals if number <= 2}
        return [number for number in terminals if os.fstat(number).st_rdev not in console]
    return []


def _readable(channels: list[int], wait_s: float = 0) -> list[int]:
    return select.select(channels, [], [], wait_s)[0]


def discard_unread_replies() -> None:
    """Spares a port whose input another thread is reading."""
    with suppress(OSError, ValueError, termios.error):
        ports = serial_ports()
        for _ in range(3):
            ports = _readable(ports)
            plain_sleep(TICK_S / 2 if ports else 0)
        for port in ports:
            termios.tcflush(port, termios.TCIFLUSH)


def count_writes() -> int | None:
    """The calling thread's writes to any file or port so far. Only Linux counts them."""
    with suppress(OSError, ValueError, IndexError), open("/proc/thread-self/io", "rb") as file:
        return int(file.read().partition(b"syscw:")[2].split()[0])
    return None


def count_usb_ports() -> int:
    return len(glob.glob("/dev/ttyUSB*") + glob.glob("/dev/ttyACM*"))
