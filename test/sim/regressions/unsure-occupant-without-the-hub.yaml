# L7: r4 is recorded on the dock and unsure of its place, and the hub is off.

seed: 8700310
robots: 4
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 272.3s
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 3h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 41.031699204957114s, hold-robot: r4, for: 5.890993011542597m }
  - { at: 41.33169920495711s, switch-off: r4, for: 90.46371480664239s }
  - { at: 41.631699204957116s, carry: r4 }
  - { at: 2.808457925905008m, crash: p1 }
