"""Replaces hardware.py in `roost test`, with the robot of the floor (docs/reference/floor.md)."""

import math

from roost_floor import HOME, PADS, RADIUS, drive, go_to, sense

SIMULATED = True


def drive_to(pad: str) -> None:
    go_to(pad)


def drive_home() -> None:
    go_to(HOME)


start_job = drive_home


def stop() -> None:
    drive(0, 0)


def is_on_contacts() -> bool:
    return sense().pad is not None


def is_clear_of_docks() -> bool:
    at = sense().pose[:2]
    return is_home() or all(
        math.dist(at, pad["place"]) > math.dist(pad["laneEnd"], pad["place"]) + 2.5 * RADIUS
        for pad in PADS.values()
    )


def is_home() -> bool:
    return math.dist(sense().pose[:2], HOME) < 0.15


def battery() -> "float | None":
    return sense().battery
