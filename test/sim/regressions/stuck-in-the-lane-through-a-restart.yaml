# A running robot is stuck before the contacts, and its lease ends while the controller restarts.
robots: 2
for: 6m
speed: 1
timing: wifi
padSensors: false
padRelays: false
minimalPrograms: true
script:
  - { at: 1s, set-batteries: all, to: 70 }
  - { at: 10s, charge-robot: r1 }
  - { at: 25s, stick: r1, both: true }
  - { at: 30s, charge-robot: r2 }
  - { at: 40s, crash: p1, for: 35s }
