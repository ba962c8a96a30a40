"""The hardware of the programs in styles.ts. It notes what happens, with CLOCK_MONOTONIC."""

import ctypes
import io
import os
import pty
import select
import socket
import subprocess
import sys
import threading
import time
import tty

# Release 0.7.0 takes the name `write` for an exchange, so the notes use another one.
_notes, _append = os.open("notes", os.O_WRONLY | os.O_CREAT | os.O_APPEND), os.write
_usleep = ctypes.CDLL(None).usleep
_backlog: "list[bytes]" = []
SCRIPT = [sys.executable, "-B", __file__]
SHELL = f"{sys.executable} -B {__file__}"
# B asks for the level, M is a motor command, and a number asks for 05 after that many seconds.
_BOARD = "while read a; do case $a in B) echo 80;; M) ;; *) sleep $a; echo 05;; esac; done"


def note(text):
    _append(_notes, f"{text} {time.monotonic()}\n".encode())


def note_later(text):
    """For a sensor that writes nothing itself, as on an I2C bus."""
    _backlog.append(f"{text} {time.monotonic()}\n".encode())


def on():
    note("on")


def go():
    note("go")


def close():
    note("close")


def check(reply):
    if reply != 5:
        note("swap")


def in_c(seconds):
    _usleep(int(seconds * 1e6))


def patrol(route=None):
    while True:
        on()
        time.sleep(0.05)


def chore():
    """Background work that outlasts every grace period."""
    for _ in range(43):
        time.sleep(0.1)
    close()


def spawn(target, *arguments):
    thread = threading.Thread(target=target, args=arguments, daemon=True)
    thread.start()
    return thread


def keep_time():
    """A gap between two ticks shows that the machine has stalled the program."""
    while True:
        note("tick")
        while _backlog:
            _append(_notes, _backlog.pop(0))
        in_c(0.01)


class Serial(io.RawIOBase):
    """Like pyserial's port, it reads in a loop around select(), and inherits readline()."""

    def __init__(self):
        far, self.fd = pty.openpty()
        tty.setraw(self.fd)
        os.set_blocking(self.fd, False)
        subprocess.Popen(_BOARD, shell=True, stdin=far, stdout=far)
        os.close(far)

    @property
    def in_waiting(self):
        return len(select.select([self.fd], [], [], 0)[0])

    def write(self, data):
        return os.write(self.fd, data)

    def read(self, size=1):
        data = b""
        while len(data) < size:
            if not select.select([self.fd], [], [], 3)[0]:
                break
            data += os.read(self.fd, size - len(data))
        return data


def connect():
    near, far = socket.socketpair()
    subprocess.Popen(_BOARD, shell=True, stdin=far.fileno(), stdout=far.fileno())
    return near


if __name__ == "__main__":
    patrol()
