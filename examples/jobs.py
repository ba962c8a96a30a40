#!/usr/bin/env python3
"""A robot with jobs. It tops up between them, and starts each one with enough charge."""

from __future__ import annotations

import time

import roost_robot as roost

from motors import *  # noqa: F403 (dock, undock, stop and battery)

NEED = 60  # the charge that one job takes, with a reserve, in percent
JOB_SECONDS, PAUSE_SECONDS = 10, 20

# Replace this timer with your source of jobs.
due_at = time.monotonic() + PAUSE_SECONDS


def next_job() -> float | None:
    """Return the charge that the waiting job needs, or None without a job."""
    return NEED if time.monotonic() >= due_at else None


def work() -> None:  # type: ignore[no-redef]
    """Do one job. If Roost interrupts it, the job stays due and starts again later."""
    global due_at
    roost.sleep(JOB_SECONDS)
    due_at = time.monotonic() + PAUSE_SECONDS


if __name__ == "__main__":
    roost.run()
