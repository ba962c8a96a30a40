# L1: r1 ignores the statement that it was moved, and reports docked at its next turn.

seed: 8300470
robots: 4
pads: 1
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 10m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
program: { sensors: [], ignoresMoved: true }
help: 1h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 916.8743808986619ms, switch-off: r3, for: 1.0524154620598225m }
  - { at: 24.997855240129866s, read-only-disk: r4, for: 6.213050075760111s }
  - { at: 39726.0248882696ms, hold-robot: r1, for: 66.06609303257429s }
  - { at: 40.0260248882696s, switch-off: r1, for: 59.358264196128594s }
  - { at: 1.8675474165821604m, heal: all }
