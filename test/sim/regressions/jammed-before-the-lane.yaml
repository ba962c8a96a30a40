# A jammed robot gets a turn and never sets out. It keeps the empty pad until its approach deadline.
robots: 2
for: 15m
speed: 10
script:
  - { at: 0s, set-batteries: all, to: 60 }
  - { at: 1s, jam: r1, for: 14m }
  - { at: 2s, charge-robot: r1 }
  - { at: 5s, charge-robot: r2 }
