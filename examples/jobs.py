#!/usr/bin/env python3
"""Like drive.py, for a robot that has jobs: it tops up between them, and starts each with enough charge."""
import json
import queue
import sys
import threading
import time

import motors

NEED = 60  # the charge that one job takes, with a reserve, in percent
JOB_SECONDS, PAUSE_SECONDS = 10, 20

orders = queue.Queue()


def listen():
    for line in sys.stdin:
        orders.put(json.loads(line))
    orders.put({"do": "end"})  # Roost has gone


threading.Thread(target=listen, daemon=True).start()
REPORTS = {
    "no job": {"activity": "idle", "need": None},
    "job waits": {"activity": None, "need": NEED},
    "job runs": {"activity": "busy", "need": None},
}
job, until = "no job", time.monotonic() + PAUSE_SECONDS
said = None
do = None
while do != "end":
    try:
        order = orders.get(timeout=0.1)
    except queue.Empty:
        order = {"do": None}
    do = order["do"]
    if do == "approach":
        motors.drive_to(order["pad"])
    elif do == "leave":
        motors.back_off()
    elif do in ("stop", "end"):
        motors.stop()

    # Replace these timers with your source of jobs.
    now = time.monotonic()
    if job == "no job" and now >= until:
        job = "job waits"
    elif job == "job waits" and do == "work" and order.get("ready") == NEED:
        job, until = "job runs", now + JOB_SECONDS
    elif job == "job runs" and do in ("wait", "approach", "stop"):
        job = "job waits"  # commands always win: start the job again later
    elif job == "job runs" and now >= until:
        job, until = "no job", now + PAUSE_SECONDS

    state = {"place": motors.place(), "battery": motors.battery(), "leaveMs": 900, **REPORTS[job]}
    if state != said or do == "report":
        print(json.dumps(state), flush=True)
        said = state
