"""A robot that knows its battery level only after another DDS node has sent it back."""

import subprocess
import threading

import motors
import roost_robot as roost

node = subprocess.Popen(["dds-node"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
# mypy finds another test's motors.py.
dock, undock, stop = motors.dock, motors.undock, motors.stop
level = None


def receive(lines):
    global level
    for line in lines:
        if line.startswith("level "):
            level = int(line.split()[1])


def battery():
    print(motors.battery(), file=node.stdin, flush=True)
    return level


threading.Thread(target=receive, args=[node.stdout], daemon=True).start()
roost.run()
