"""Like a pygame remote control, whose stick is always pushed."""

import time

import rig
import roost_robot as roost


def move(motion, goal):
    rig.drive(motion)
    while rig.distance() != goal:
        time.sleep(0.02)


def dock(pad):
    move("forward", 0)


def undock():
    move("backward", 1)


def stop():
    rig.drive("halt")


def battery():
    return rig.LEVEL


roost.start()
while True:
    if roost.may_drive():
        rig.drive("roam")
    time.sleep(1 / 60)
