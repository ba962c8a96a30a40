# The only voter restarts while it is adding a robot that it cannot hear, so it has no majority.
robots: 2
late: 1
guard: robots
speed: 1
for: 10m
script:
  - { at: 1s, charge-robot: r1 }
  - { at: 10s, deafen: r1, to: r2 }
  - { at: 11s, change-members: r2, how: add }
  - { at: 20s, crash: r1, for: 1s }
  - { at: 30s, charge-robot: r1 }
