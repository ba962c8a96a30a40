# A full robot is stuck in the lane when the faults end, and no longer needs its turn.
robots: 1
for: 10m
speed: 1
timing: wifi
script:
  - { at: 1s, set-batteries: all, to: 100 }
  - { at: 10s, stick: r1 }
  - { at: 11s, park-robot: r1 }
  - { at: 70s, heal: all }
