#!/usr/bin/env python3
"""Robot program for Roost: reads commands from stdin and reports the state on stdout."""
import json
import queue
import sys
import threading

import motors

commands = queue.Queue()


def listen():
    for line in sys.stdin:
        commands.put(json.loads(line))
    commands.put({"do": "exit"})  # Roost has closed stdin


threading.Thread(target=listen, daemon=True).start()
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
        motors.back_off()  # Roost repeats this command until the robot is away
    elif do in ("stop", "exit"):
        motors.stop()
    state = {"place": motors.place(), "battery": motors.battery(), "leaveMs": 900}
    if state != reported or do == "report":
        print(json.dumps(state), flush=True)
        reported = state
