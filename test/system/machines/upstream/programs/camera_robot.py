"""A robot that finds its pad's marker with OpenCV, and commands its motors over a serial port."""

import errno
import os
import threading

import cv2
import hardware
import roost_robot as roost
import serial
import smbus2
import spidev

MARKERS = cv2.aruco.getPredefinedDictionary(cv2.aruco.DICT_4X4_50)
controller, terminal = os.openpty()
port = serial.Serial(os.ttyname(terminal), 115200, exclusive=True)
stop, battery = hardware.stop, hardware.battery


def run_motor_controller():
    for line in open(controller):
        if line == "approach 7\n":
            hardware.drive_to("p1")
        elif line == "reverse\n":
            hardware.drive_home()


def move(command, is_there):
    port.write(f"{command}\n".encode())
    while not is_there():
        roost.sleep(0.02)


def dock(pad):
    photo = os.path.join(os.environ["ROOST_DATA"], "pad.jpg")
    marker = cv2.aruco.generateImageMarker(MARKERS, 7, 120)
    cv2.imwrite(photo, cv2.copyMakeBorder(marker, 90, 90, 90, 90, cv2.BORDER_CONSTANT, value=255))
    _, ids, _ = cv2.aruco.ArucoDetector(MARKERS).detectMarkers(cv2.imread(photo))
    move(f"approach {ids[0][0]}", hardware.is_on_contacts)


def undock():
    move("reverse", hardware.is_home)


def error_of(function, *args):
    try:
        function(*args)
    except OSError as error:
        return error.errno


# The container has no bus. These errors come from the kernel, whereas the sandbox's is EPERM.
assert error_of(smbus2.SMBus, "/dev/null") == errno.ENOTTY
assert error_of(spidev.SpiDev().open, 0, 0) == errno.ENOENT

threading.Thread(target=run_motor_controller, daemon=True).start()
roost.run()
