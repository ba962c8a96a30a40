# r1 does not trust its place after the restart, so S8 cannot require an announcement.
robots: 3
speed: 1
for: 8m
padSensors: false
script:
  - { at: 1s, set-batteries: all, to: 70 }
  - { at: 10s, charge-robot: r1 }
  - { at: 1m, drive-fault: r1 }
  - { at: 70s, crash: r1, for: 5s }
  - { at: 5m, charge-robot: r2 }
