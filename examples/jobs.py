#!/usr/bin/env python3
"""Like drive.py, for a robot with jobs. It tops up between jobs and starts each one with enough charge."""
import json
import queue
import sys
import threading
import time

import motors

NEED = 60  # the charge that one job takes, with a reserve, in percent
JOB_SECONDS, PAUSE_SECONDS = 10, 20

commands = queue.Queue()


def listen():
    for line in sys.stdin:
        commands.put(json.loads(line))
    commands.put({"do": "exit"})  # Roost has closed stdin


threading.Thread(target=listen, daemon=True).start()
REPORTS = {
    "no job": {"activity": "idle", "need": None},
    "job waiting": {"activity": None, "need": NEED},
    "job running": {"activity": "busy", "need": None},
}
job, until = "no job", time.monotonic() + PAUSE_SECONDS
reported = None
do = None
while do != "exit":
    try:
        command = commands.get(timeout=0.1)
    except queue.Empty:
        command = {"do": None}
    do = command["do"]
    if do == "approach":
        motors.drive_to(command["pad"])
    elif do == "leave":
        motors.back_off()
    elif do in ("stop", "exit"):
        motors.stop()

    # Replace these timers with your source of jobs.
    now = time.monotonic()
    if job == "no job" and now >= until:
        job = "job waiting"
    elif job == "job waiting" and do == "work" and command.get("ready") == NEED:
        job, until = "job running", now + JOB_SECONDS
    elif job == "job running" and do in ("wait", "approach", "stop"):
        job = "job waiting"  # commands take priority, so start the job again later
    elif job == "job running" and now >= until:
        job, until = "no job", now + PAUSE_SECONDS

    state = {"place": motors.place(), "battery": motors.battery(), "leaveMs": 900, **REPORTS[job]}
    if state != reported or do == "report":
        print(json.dumps(state), flush=True)
        reported = state
