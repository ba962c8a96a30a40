# r1 was carried off the pad while it was off. It starts almost empty, and remembers being docked
# where r2 has since been switched off.
robots: 3
for: 25m
speed: 1
timing: wifi
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
script:
  - { at: 1s, set-batteries: all, to: 70 }
  - { at: 10s, charge-robot: r1 }
  - { at: 1m, crash: r1, for: 10m }
  - { at: 2m, carry: r1 }
  - { at: 5m, charge-robot: r2 }
  - { at: 6m, switch-off: r2 }
  - { at: 659s, set-batteries: all, to: 8 }
  - { at: 12m, release-robot: r1 }
