# L7 must not count the time for which r2 was outside the swarm.

seed: 7100187
robots: 2
pads: 1
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 30000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 180000 }
zones: 1
for: 545.54s
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
program: { sensors: [contacts], ignoresMoved: true }
help: 10m
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 823.1138677569106ms, switch-off: r1, for: 1.9259161020000466m }
  - { at: 1.2244744311785325s, repair: r1, how: remove, by: r2 }
  - { at: 31.134426963938314s, switch-off: r2, for: 10.230263210926205s }
  - { at: 1.9346346664626617m, switch-off: r2, for: 1.905628543648636m }
  - { at: 1.9570311740343458m, repair: r2, how: remove, by: r1 }
  - { at: 7.199896508051781m, reconcile: r2 }
