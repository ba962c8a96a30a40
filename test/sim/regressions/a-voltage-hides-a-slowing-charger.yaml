# A charger slows down in several charges in a row, while the lifted voltage reads 100 %. No robot
# can see that, so L4 counts these charges as an exception.

seed: 2
robots: 1
minimalPrograms: true
timing: { beatMs: 20000, idleFactor: 4, slotMs: 100, retryMs: 400, staggerMs: 0, leaseMs: 120000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 300000 }
speed: 1
for: 11h
faults: none
charging: { requestBelow: 45, chargeTo: 90, criticalBelow: 10 }
battery: { chemistry: lead-acid, rest: 0.4, fullAt: 85, gauge: voltage, sensor: false, charger: slowing, chargerVolts: 2.436, liftVolts: 0.102, sagVolts: 0.027, peakVolts: 0.069, settling: 0.226, emptyVolts: 1.914, fullVolts: 2.105, work: 150m, charge: 20m }
script:
  - { at: 0s, set-batteries: all, to: 46 }
  - { at: 8h, slow-charger: p1, to: 0.25 }
  - { at: 481m, settle: all }
