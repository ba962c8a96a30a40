# A wake must also record a robot that is no longer a member (S10).

robots: 3
speed: 10
timing: wifi
for: 3m
padSensors: false
script:
  - { at: 1s, set-batteries: all, to: 70 }
  - { at: 5s, change-members: r3, how: remove }
  - { at: 10s, switch-off: r3 }
  - { at: 11s, carry: r3, pad: p1 }
  - { at: 12s, charge-pad: p1, for: 5s }
  - { at: 20s, charge-robot: r1 }
  - { at: 1m, carry: r3 }
