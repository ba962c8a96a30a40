# r1 is jammed before the lane. While others wait, its later turns must not keep the
# empty pad for longer than the first one (L7).

robots: 3
timing: { beatMs: 1000, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 30000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 300000 }
speed: 1
for: 2h
fleet:
  - { robot: r1, battery: { rest: 0.0001 } }
  - { robot: r2, battery: { work: 20m, charge: 20m, rest: 0.01 } }
  - { robot: r3, battery: { work: 20m, charge: 20m, rest: 0.01 } }
script:
  - { at: 0s, ignore-alarms: all }
  - { at: 1s, jam: r1 }
  - { at: 2s, set-batteries: all, to: 25 }
