# r2 tells the restarted p1 about the dead r1, and a person then declares r1 moved. That report did
# not come from r1, so the statement counts, and S10 must name it as the exception.

seed: 1
robots: 2
timing: wifi
speed: 1
for: 5m
padSensors: false
script:
  - { at: 1s, set-batteries: all, to: 50 }
  - { at: 10s, charge-robot: r1 }
  - { at: 20s, switch-off: r1 }
  - { at: 80s, crash: p1, for: 1s }
  - { at: 85s, charge-robot: r2 }
  - { at: 90s, release-pad: p1, moved: r1 }
