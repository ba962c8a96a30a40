"""Motors whose true state is in files, through which a test watches and moves the robot."""

from __future__ import annotations

import os
from pathlib import Path

import roost_robot as roost

ROBOT = os.environ["TEST_ROBOT"]
ON_PAD, BROKEN = Path(f"{ROBOT}.docked"), Path(f"{ROBOT}.broken")
STOPPED = Path(f"{ROBOT}.stopped")


def dock(pad: str) -> None:
    roost.sleep(1)
    if BROKEN.exists():
        raise OSError(f"no beacon at {pad}")
    ON_PAD.touch()


def undock() -> None:
    roost.sleep(0.5)
    ON_PAD.unlink(missing_ok=True)


def docked() -> bool:
    return ON_PAD.exists()


def stop() -> None:
    pass


def status() -> dict[str, str | None]:
    return {"fault": "the emergency stop is pressed" if STOPPED.exists() else None}


def battery() -> float:
    return 60
