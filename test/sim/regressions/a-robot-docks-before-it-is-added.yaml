# S8 was broken: r3 is in no other member's swarm file yet, so they ignored that it stood on p1.

seed: 1
robots: 3
late: 1
pads: 1
guard: robots
speed: 300
for: 30s
faults: none
script:
  - { at: 1s, self-dock: r3, pad: p1 }
