# yaml-language-server: $schema=./board-robot.schema.json
#
# A shuttle on an Arduino Uno or Nano that runs RoostFirmata, Roost's Arduino firmware.
# Adapt a copy of this file to your wiring, and refer to it in swarm.yaml:
#   board: { johnny-five: firmata, port: /dev/ttyACM0, file: ./boards/r1.yaml }
# For all settings and their defaults, see docs/reference/boards.md.

board: robot
model: uno

# Two lithium-ion cells, measured through a voltage divider of 20 kOhm (to the battery) and 10 kOhm
# (to ground). Calibrate the ratio with a voltmeter and roost bench.
battery: # for other cells, add chemistry: lifepo4, nimh or lead-acid
  volts: { divider: { pin: A0, ratio: 3.0 } }
  emptyVolts: 6.4
  fullVolts: 8.3
  capacityAh: 2.2

# A switch that connects the pin to ground when the robot is on the pad.
dock: { pin: D2, closed: low, pullUp: true }

# A motor driver with a PWM input and a direction input per motor.
drive:
  left: { pwm: D5, direction: D4 }
  right: { pwm: D6, direction: D7 }
  speedPercent: 60
  approachMs: 15000
  leaveMs: 800
  clearMs: 200

# The status LED. D13 is the Arduino's built-in LED.
led: { pin: D13, lit: high }

# The dead-man switch: the Arduino stops the motors if the computer sends no heartbeat for 0.5 s.
deadMan: firmware
