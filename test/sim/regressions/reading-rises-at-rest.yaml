# The only pad is on hold, and a voltage gauge reads 79 at work and 82 at rest.
seed: 644260
robots: 5
late: 2
pads: 1
guard: controller
padSensors: false
padRelays: false
minimalPrograms: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 2000, stableMs: 3000, drift: 0.05 }
zones: 1
for: 1.0722165341166832m
speed: 600
drift: 0.05
charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10 }
battery: { gauge: voltage }
padRates: [0.7]
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: li-ion, rest: 0.4, fullAt: 100, emptyAt: 0, gauge: voltage, step: 25, sensor: false, charger: pausing, chargerVolts: 4.092, liftVolts: 0.189, sagVolts: 0.132, peakVolts: 0, settling: 0.219, emptyVolts: 3.306, fullVolts: 4.026, work: 435m, charge: 58m } }
  - { robot: r2, charging: { emptyAt: 0 }, battery: { chemistry: lead-acid, rest: 0.6, fullAt: 75, emptyAt: 0, gauge: voltage, step: 5, sensor: true, charger: steady, chargerVolts: 2.389, liftVolts: 0.114, sagVolts: 0.037, peakVolts: 0.05, settling: 0.369, emptyVolts: 1.903, fullVolts: 2.121, work: 236m, charge: 79m }, jobs: { work: 20m, idle: 10m, need: 50, report: true } }
  - { robot: r3, charging: { emptyAt: 0 }, battery: { chemistry: nimh, rest: 0.3, fullAt: 100, emptyAt: 0, gauge: voltage, step: 25, sensor: false, charger: steady, chargerVolts: 1.505, liftVolts: 0.051, sagVolts: 0.025, peakVolts: 0.023, settling: 0.518, emptyVolts: 1.1, fullVolts: 1.378, work: 303m, charge: 96m }, jobs: { work: 20m, idle: 10m, need: 73, report: true } }
  - { robot: r4, charging: { emptyAt: 0 }, battery: { chemistry: nimh, rest: 0.4, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: false, charger: steady, chargerVolts: 1.547, liftVolts: 0.092, sagVolts: 0.049, peakVolts: 0.038, settling: 0.298, emptyVolts: 1.106, fullVolts: 1.356, work: 236m, charge: 46m } }
  - { robot: r5, charging: { emptyAt: 9 }, battery: { chemistry: lifepo4, rest: 0.7, fullAt: 89, emptyAt: 9, gauge: voltage, step: 10, sensor: false, charger: steady, chargerVolts: 3.641, liftVolts: 0.06, sagVolts: 0.036, peakVolts: 0, settling: 0.389, emptyVolts: 3.185, fullVolts: 3.395, work: 326m, charge: 72m } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 39.023148797801696s, update: r5, for: 5.521822388994042s }
  - { at: 43.45644894256489s, plug-in: r5, for: 10.412611430748365s }
  - { at: 47.62756753999274s, hold-pad: p1, for: 14.485955228530802s }
  - { at: 49.32112730810652s, hold-robot: r2, for: 7.923516386249102s }
