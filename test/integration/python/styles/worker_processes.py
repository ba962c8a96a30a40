"""A spawned worker, which imports this file again, checks each step of a move."""

import multiprocessing

import rig
import roost_robot as roost


def has_arrived(distance, goal):
    roost.sleep(0.05)
    return distance == goal


def move(motion, goal):
    rig.drive(motion)
    while not pool.apply(has_arrived, (rig.distance(), goal)):
        pass


def dock(pad):
    move("forward", 0)


def undock():
    move("backward", 1)


def work():
    move("roam", None)


def stop():
    rig.drive("halt")


def battery():
    return rig.LEVEL


if __name__ == "__main__":
    with multiprocessing.get_context("spawn").Pool(1) as pool:
        roost.run()
