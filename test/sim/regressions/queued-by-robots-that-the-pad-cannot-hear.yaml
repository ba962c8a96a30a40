# L3 was broken: p1 hears only r2, and the token circulated between r1 and r3. r2 paused its requests
# whenever r3 had queued it, and p1 took each pause for the end of its wait.

seed: 118
robots: 3
visitors: 2
pads: 1
guard: controller
radio: lan
timing: { dockedLeaseMs: 4000 }
for: 120s
speed: 300
drift: 0.001
faults: none
script:
  - { at: 1s, deafen: p1, to: r1 }
  - { at: 1s, deafen: r2, to: r1 }
  - { at: 1s, deafen: p1, to: r3 }
  - { at: 7s, settle: all }
