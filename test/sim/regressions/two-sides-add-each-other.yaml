# r1 and r2 have removed each other, and each proposes to add the other under the same version and
# epoch. Neither may take the other's HAVE for an agreement to its own proposal (S7).

seed: 1
robots: 2
guard: robots
timing: wifi
speed: 1
for: 12m
script:
  - { at: 4s, charge-robot: r1 }
  - { at: 10s, switch-off: r2, for: 300s }
  - { at: 20s, repair: r2, how: remove, by: r1 }
  - { at: 250s, change-members: r2, how: add, rank: 2 }
  - { at: 300s, switch-off: r1, for: 300s }
  - { at: 320s, repair: r1, how: remove, by: r2 }
  - { at: 550s, change-members: r1, how: add, rank: 1 }
