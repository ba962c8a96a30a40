# A robot loses its power before the contacts.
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
  - { at: 25s, switch-off: r1 }
  - { at: 30s, charge-robot: r2 }
