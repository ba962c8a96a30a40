# L3 was broken: r1 reaches only r2, and r3, which has lost its disk. The refusals of r3 completed a
# quorum of answers, so r1 kept the token although no quorum could ever admit it.

seed: 1
robots: 5
guard: robots
radio: lan
for: 120s
speed: 300
faults: none
script:
  - { at: 3s, lose-disk: r3, for: 1s }
  - { at: 8s, deafen: r1, to: r4 }
  - { at: 8s, deafen: r4, to: r1 }
  - { at: 8s, deafen: r1, to: r5 }
  - { at: 8s, deafen: r5, to: r1 }
  - { at: 9s, settle: all }
