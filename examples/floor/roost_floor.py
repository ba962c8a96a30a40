"""The motors and sensors of a robot on the simulated floor (docs/reference/floor.md)."""

from __future__ import annotations

import itertools
import json
import os
import socket
import sys
import threading
from typing import Any, NamedTuple


class Readings(NamedTuple):
    pose: tuple[float, float, float]  # x and y in meters, and the heading in radians
    ranges: list[float]  # meters from the hull, counterclockwise from the front
    pad: str | None  # the dock whose contacts are closed
    battery: float | None
    charging: bool


def drive(speed: float, turn: float) -> None:
    """Keep driving at this speed in m/s, and turning left at this rate in rad/s."""
    _ask({"drive": [float(speed), float(turn)]})


def go_to(goal: tuple[float, float] | str) -> None:
    """Keep navigating to a place, or onto the pad with this ID, until the next command."""
    _ask({"goTo": goal})


def sense() -> Readings:
    return Readings(**_ask({}))


def _ask(request: dict[str, object]) -> Any:
    with _lock:
        number = next(_numbers)
        _socket.sendall(json.dumps({**request, "id": number}).encode() + b"\n")
        reply = json.loads(_replies.readline())
        # Roost interrupts a call that takes too long, whose reply then arrives late.
        while reply.pop("id", number) != number:
            reply = json.loads(_replies.readline())
    if "error" in reply:
        raise ValueError(reply["error"])
    return reply


if "FLOOR_SOCKET" not in os.environ:
    sys.exit("roost_floor works only under roost test and roost demo --floor")
_numbers = itertools.count()
_lock, _socket = threading.RLock(), socket.socket(socket.AF_UNIX)
_socket.connect(os.environ["FLOOR_SOCKET"])
_replies = _socket.makefile("rb")
_plan = json.loads(_replies.readline())

RADIUS: float = _plan["radius"]
PADS: dict[str, dict[str, list[float]]] = _plan["pads"]  # the place and laneEnd of each pad
DOCKS: dict[str, float] = _plan["docks"]  # the x coordinate of each dock, on the wall at y = 0
HOME: tuple[float, float] = tuple(_plan["home"])  # a resting place for this robot alone
