# S9: the body of a disabled robot sets off, and must be stopped before its report has settled.

seed: 7300157
robots: 2
pads: 2
guard: controller
padSensors: false
padRelays: false
minimalPrograms: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 2.690030047143485m
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
battery: { gauge: voltage }
padRates: [1, 0.8]
help: 3h
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: li-ion, rest: 0.7, fullAt: 78, emptyAt: 0, gauge: voltage, step: 5, sensor: true, charger: steady, chargerVolts: 4.095, liftVolts: 0.165, sagVolts: 0.14, peakVolts: 0, settling: 0.224, emptyVolts: 3.427, fullVolts: 3.964, work: 393m, charge: 82m } }
  - { robot: r2, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.1, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: slowing, chargerVolts: 3.572, liftVolts: 0.046, sagVolts: 0.046, peakVolts: 0, settling: 0.195, emptyVolts: 3.082, fullVolts: 3.374, work: 3.9h, charge: 65m }, jobs: { work: 20m, idle: 10m, need: 87, report: true } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 2.262458527935669m, disable-robot: r1, for: 27.796684466768056s }
  - { at: 142.0899207296781s, drive-off: r1 }
