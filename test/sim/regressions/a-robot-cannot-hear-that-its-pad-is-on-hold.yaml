# r2 cannot hear that p1 is on hold. It must leave that queue, although the one at p2 is longer (L1).

seed: 438
robots: 9
pads: 2
guard: controller
radio: lan
timing: { dockedLeaseMs: 4000 }
for: 215s
speed: 300
drift: 0.001
faults: none
script:
  - { at: 1.916s, deafen: r2, to: r9 }
  - { at: 1.916s, deafen: r9, to: r2 }
  - { at: 1.916s, deafen: r2, to: p1 }
  - { at: 1.916s, deafen: r3, to: r9 }
  - { at: 1.916s, deafen: r9, to: r3 }
  - { at: 1.916s, deafen: r3, to: p1 }
  - { at: 1.916s, deafen: r5, to: r9 }
  - { at: 1.916s, deafen: r9, to: r5 }
  - { at: 1.916s, deafen: r5, to: p1 }
  - { at: 1.916s, deafen: p1, to: r5 }
  - { at: 1.916s, deafen: p2, to: r6 }
  - { at: 1.916s, deafen: r6, to: p2 }
  - { at: 1.916s, deafen: p2, to: r9 }
  - { at: 1.916s, deafen: r9, to: p2 }
  - { at: 1.916s, hold-pad: p1 }
  - { at: 8.457s, settle: all }
