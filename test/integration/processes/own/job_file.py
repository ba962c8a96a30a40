"""A line program with the job that a test writes to job.json. Appends each task to tasks.ndjson."""

import json
import queue
import sys
import threading

import motors

orders: queue.Queue[dict[str, object]] = queue.Queue()


def listen():
    for line in sys.stdin:
        orders.put(json.loads(line))
    orders.put({"do": "end"})


threading.Thread(target=listen, daemon=True).start()
said = None
do = None
while do != "end":
    try:
        order = orders.get(timeout=0.05)
    except queue.Empty:
        order = {"do": None}
    do = order["do"]
    if do == "approach":
        motors.drive_to(order["pad"])
    elif do == "leave":
        motors.back_off()
    elif do == "stop":
        motors.stop()
    elif do in ("work", "wait"):
        with open("tasks.ndjson", "a") as tasks:
            print(json.dumps({**order, "place": motors.place()}), file=tasks)
    with open("job.json") as job:
        state = {"place": motors.place(), "battery": motors.battery(), **json.load(job)}
    if state != said or do == "report":
        print(json.dumps(state), flush=True)
        said = state
