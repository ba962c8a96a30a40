# A false dock signal makes r1 announce the pad, and it stops on its way there without a turn.
robots: 2
padSensors: false
speed: 1
for: 10m
script:
  - { at: 1s, set-batteries: all, to: 89 }
  - { at: 5s, hold-robot: r1 }
  - { at: 6s, park-robot: r1 }
  - { at: 10s, self-dock: r1, pad: p1 }
  - { at: 15s, flicker-dock: r1, for: 100ms }
  - { at: 20s, charge-robot: r2 }
