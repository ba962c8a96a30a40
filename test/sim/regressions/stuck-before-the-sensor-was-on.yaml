# A robot gets stuck in the lane while the controller is off, so the sensor has never felt it.

robots: 3
pads: 1
speed: 1
timing: wifi
for: 12m
leave: 10s
padSensors: true
script:
  - { at: 1s, set-batteries: all, to: 60 }
  - { at: 20s, crash: p1, for: 60s }
  - { at: 25s, carry: r1, pad: p1 }
  - { at: 26s, switch-off: r1, for: 14s }
  - { at: 45s, stick: r1, both: true, for: 7m }
  - { at: 3m, switch-off: r1, for: 5m }
  - { at: 4m, charge-robot: r2 }
  - { at: 4m, charge-robot: r3 }
