# r4 is added, and then it and the pad lose their disks while the other robots are off. No running
# member can know that r4 belongs to the swarm, so the pad owes it no admission.

seed: 1
robots: 4
late: 1
guard: controller
radio: lan
for: 200s
speed: 600
faults: none
script:
  - { at: 5s, change-members: r4, how: add }
  - { at: 20s, switch-off: r1 }
  - { at: 20s, switch-off: r2 }
  - { at: 20s, switch-off: r3 }
  - { at: 20s, carry: r1 }
  - { at: 20s, carry: r2 }
  - { at: 20s, carry: r3 }
  - { at: 21s, lose-disk: r4, for: 1s }
  - { at: 21s, lose-disk: p1, for: 1s }
  - { at: 21s, carry: r4 }
  - { at: 25s, settle: all }
