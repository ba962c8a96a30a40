# Only an alarm reports the pause of r1, and the alarm of its lost gauge replaces that one. The robot
# cannot know of the pause, so L6 lets it leave once it has had its share of the pad.

seed: 1
robots: 2
speed: 30
for: 3m
script:
  - { at: 0.1s, set-batteries: all, to: 45 }
  - { at: 0.2s, charge-robot: r1 }
  - { at: 6s, pause-charge: r1, how: alarm }
  - { at: 6s, lose-gauge: r1 }
  - { at: 6s, swap-battery: r2, size: 1, to: 20 }
