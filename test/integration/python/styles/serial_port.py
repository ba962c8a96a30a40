"""Like pycreate2: no lock, a pause before each read, and replies that do not name their request."""

import time

import rig
import roost_robot as roost

port = rig.open_board()


def ask(request):
    port.write(f"{request}\n".encode())
    time.sleep(0.015)
    return float(port.readline())


def docked():
    return ask("distance") == 0


def dock(pad):
    ask("forward")
    while not docked():
        roost.sleep(0.02)


def undock():
    ask("backward")
    while ask("distance") < 1:
        time.sleep(0.02)


def work():
    while True:
        ask("roam")


def stop():
    ask("halt")


def battery():
    return ask("level")


roost.run()
