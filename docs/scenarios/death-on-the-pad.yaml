# A robot breaks down on a pad. Its docked lease expires, but the contact sensor shows that the pad
# is still occupied. The controller switches the power off, raises an alarm and admits no robots
# until an operator removes the broken one. Meanwhile, the other robots use the second pad.
#
# Run it with: roost sim docs/scenarios/death-on-the-pad.yaml

seed: 1
robots: 4
pads: 2
speed: 10
for: 20m

script:
  # With this seed, r1 is on p1 at this time.
  - { at: 150s, die-on-pad: r1 }
  # The controller restarts while the pad is blocked, and immediately detects the robot.
  - { at: 175s, crash: p1, for: 4s }
  # r2 misses the contacts of the other pad once and tries again.
  - { at: 190s, miss-dock: r2 }
  - { at: 10m, heal: all }
