"""Each call needs the main thread. The work waits on an event, like gpiozero's wait_for_press()."""

import signal
import sqlite3
import threading

import rig
import roost_robot as roost

database = sqlite3.connect(":memory:")


def ask(request):
    signal.signal(signal.SIGALRM, signal.SIG_IGN)
    database.execute("select 1")
    return rig.answer(request)


def move(motion, goal):
    ask(motion)
    while ask("distance") != goal:
        roost.sleep(0.02)


def dock(pad):
    move("forward", 0)


def undock():
    move("backward", 1)


def work():
    ask("roam")
    threading.Event().wait()


def stop():
    ask("halt")


def battery():
    return ask("level")


roost.run()
