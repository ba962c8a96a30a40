# L3 must not expect an admission while r1 still charges, although its lease is over.

seed: 7000397
robots: 2
pads: 1
guard: robots
padSensors: false
padRelays: false
minimalPrograms: false
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 30000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 180000 }
zones: 1
for: 10m
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 1h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 4.268246760126203s, switch-off: r2, for: 6.120656576534966m }
  - { at: 7.082145317201503s, repair: r2, how: remove, by: r1 }
  - { at: 3.3097513933800133m, jump-gauge: r1, by: 40, for: 237.1364632230252s }
  - { at: 3.310340311547401m, switch-off: r1, for: 18.507388445874675s }
  - { at: 5.021021816818044m, heal: all }
  - { at: 5.021021816818044m, reconcile: r2 }
  - { at: 331.5613090090826s, heal: all }
