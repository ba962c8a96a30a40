# A heavy sag sends r3 back to the queue after each believed charge, so it never works long enough
# to show that its battery is a real one.
seed: 730098
robots: 5
pads: 2
guard: controller
minimalPrograms: true
makesWay: true
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 30000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 180000 }
for: 15m
speed: 1
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
battery: { gauge: voltage }
program: { sensors: [lane] }
padRates: [0.8, 0.8]
help: 3h
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.5, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: false, charger: steady, chargerVolts: 3.584, liftVolts: 0.044, sagVolts: 0.021, peakVolts: 0.062, settling: 0.551, emptyVolts: 3.145, fullVolts: 3.381, work: 302m, charge: 87m } }
  - { robot: r2, charging: { emptyAt: 7 }, battery: { chemistry: lifepo4, rest: 0.5, fullAt: 83, emptyAt: 7, gauge: voltage, step: 25, sensor: true, charger: pausing, chargerVolts: 3.646, liftVolts: 0.045, sagVolts: 0.016, peakVolts: 0, settling: 0.159, emptyVolts: 3.203, fullVolts: 3.392, work: 3.6h, charge: 46m }, jobs: { work: 20m, idle: 10m, need: 53, report: true } }
  - { robot: r3, charging: { emptyAt: 7 }, battery: { chemistry: lead-acid, rest: 0.3, fullAt: 79, emptyAt: 7, gauge: voltage, step: 10, sensor: true, charger: pausing, chargerVolts: 2.415, liftVolts: 0.112, sagVolts: 0.048, peakVolts: 0.058, settling: 0.213, emptyVolts: 1.906, fullVolts: 2.094, work: 224m, charge: 74m } }
  - { robot: r4, charging: { emptyAt: 7 }, battery: { chemistry: lead-acid, rest: 0.4, fullAt: 100, emptyAt: 7, gauge: voltage, step: 25, sensor: false, charger: pausing, chargerVolts: 2.402, liftVolts: 0.113, sagVolts: 0.036, peakVolts: 0, settling: 0.311, emptyVolts: 1.911, fullVolts: 2.113, work: 397m, charge: 84m }, jobs: { work: 20m, idle: 10m, need: 88, report: true } }
  - { robot: r5, charging: { emptyAt: 0 }, battery: { chemistry: nimh, rest: 0.7, fullAt: 100, emptyAt: 0, gauge: voltage, step: 5, sensor: false, charger: steady, chargerVolts: 1.527, liftVolts: 0.061, sagVolts: 0.042, peakVolts: 0.061, settling: 0.303, work: 287m, charge: 57m }, jobs: { work: 20m, idle: 10m, need: 88, report: true } }
script:
  - { at: 1.108s, switch-off: r5, for: 4.312s }
  - { at: 1.108s, charge-robot: r4 }
