# r4 is added while it and the pad are cut off from the other robots. Neither can know that r4
# belongs to the swarm, so the pad owes it no admission.

seed: 1
robots: 4
guard: controller
radio: lan
for: 300s
speed: 600
faults: none
script:
  - { at: 5s, change-members: r4, how: remove }
  - { at: 15s, partition: [r4, p1] }
  - { at: 20s, change-members: r4, how: add }
  - { at: 25s, settle: all }
