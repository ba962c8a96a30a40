"""Runs examples/minimal.py unchanged, with gpiozero's mock pins wired to the simulated robot."""

import runpy
import sys
import threading
import time

import hardware
import roost_robot as roost
from gpiozero import Device
from gpiozero.pins.mock import MockFactory, MockPWMPin, MockSPIDevice


class Pins(MockFactory):  # type: ignore[misc]
    """Only the motor's pins support PWM, because the mock SPI device requires plain pins."""

    def pin(self, spec, pin_class=None, **options):
        return super().pin(spec, MockPWMPin if spec in (17, 18) else pin_class, **options)


pins = Device.pin_factory = Pins()
forward, backward, contacts = pins.pin(17), pins.pin(18), pins.pin(4)
# The battery level that each reading of the converter stands for.
LEVELS = [roost.percent_of_volts(3 * 3.3 * n / 1023, "lithium-ion", 2) or 0 for n in range(1024)]


class Converter(MockSPIDevice):  # type: ignore[misc]
    """An MCP3008, which answers after a start bit and four bits that select the channel."""

    def on_bit(self):
        if 1 in self.rx_buf and len(self.rx_buf) - self.rx_buf.index(1) == 5:
            percent = hardware.battery()
            self.tx_word(next(n for n, level in enumerate(LEVELS) if level >= percent), 12)


def follow_pins():
    while True:
        if forward.state:
            hardware.drive_to("p1")
        elif backward.state:
            hardware.drive_home()
        else:
            hardware.stop()
        if hardware.is_on_contacts():
            contacts.drive_low()
        else:
            contacts.drive_high()
        time.sleep(0.02)


converter = Converter(clock_pin=11, mosi_pin=10, miso_pin=9, select_pin=8)
threading.Thread(target=follow_pins, daemon=True).start()
runpy.run_path(sys.argv[1], run_name="__main__")
