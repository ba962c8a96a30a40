# L2: r3 continues its charge after an update, which the check counted as a further turn.

robots: 3
speed: 1
timing: wifi
for: 5m
queue: { maxOvertakes: 0 }
faults: none
script:
  - { at: 1s, set-batteries: all, to: 50 }
  - { at: 10s, charge-robot: r1 }
  - { at: 60s, charge-robot: r3 }
  - { at: 65s, charge-robot: r2 }
  - { at: 70s, release-robot: r1 }
  - { at: 3m, update: r3, for: 1s }
