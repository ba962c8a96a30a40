"""Like easygopigo3: a move polls until it reaches its goal, which a stopped robot never does."""

import time

import rig
import roost_robot as roost


def move(motion, goal):
    rig.drive(motion)
    while rig.distance() != goal:
        time.sleep(0.1)


def dock(pad):
    move("forward", 0)


def undock():
    move("backward", 1)


def work():
    move("roam", None)


def stop():
    rig.drive("halt")
    time.sleep(0.2)


def battery():
    return rig.LEVEL


roost.run()
