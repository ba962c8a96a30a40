# The leader missed the grant, and is the only guard that can ask r1 whether it has left.
robots: 5
guard: robots
speed: 1
for: 6m
seed: 1
script:
  - { at: 1s, set-batteries: all, to: 70 }
  - { at: 10s, crash: r5, for: 82s }
  - { at: 15s, charge-robot: r1 }
  - { at: 100s, deafen: r1, to: r2 }
  - { at: 100s, deafen: r2, to: r1 }
  - { at: 100s, deafen: r1, to: r3 }
  - { at: 100s, deafen: r3, to: r1 }
  - { at: 100s, deafen: r1, to: r4 }
  - { at: 100s, deafen: r4, to: r1 }
  - { at: 101s, release-robot: r1 }
