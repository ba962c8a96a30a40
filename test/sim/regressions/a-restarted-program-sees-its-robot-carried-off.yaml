# r1 restarts at a pad while on hold, so its program's `away` is not trusted. The program then sees
# the robot being set on the pad and, with a blocked wheel, carried off. That frees the pad (L7).

seed: 1
robots: 3
padSensors: false
padRelays: false
minimalPrograms: true
timing: wifi
speed: 1
for: 15m
script:
  - { at: 1s, hold-robot: r2, for: 5m }
  - { at: 1s, hold-robot: r3 }
  - { at: 1s, hold-robot: r1, for: 4m }
  - { at: 60s, put-on-pad: r1, pad: p1 }
  - { at: 60.3s, switch-off: r1, for: 20s }
  - { at: 70s, carry: r1 }
  - { at: 2m, put-on-pad: r1, pad: p1 }
  - { at: 150s, drive-fault: r1, for: 20m }
  - { at: 3m, carry: r1 }
  - { at: 310s, charge-robot: r2 }
