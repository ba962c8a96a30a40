# S10: r4 is being woken, and r2 starts elsewhere with a program that remembers being docked.

seed: 8900137
robots: 4
pads: 1
guard: controller
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 2.3153002152235125m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
padRates: [0.7]
help: 10m
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: nimh, rest: 0.3, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: false, charger: steady, chargerVolts: 1.522, liftVolts: 0.065, sagVolts: 0.026, peakVolts: 0, settling: 0.588, emptyVolts: 1.139, fullVolts: 1.382, work: 448m, charge: 46m }, jobs: { work: 20m, idle: 10m, need: 56, report: true } }
  - { robot: r2, charging: { emptyAt: 0 }, battery: { chemistry: nimh, rest: 0.3, fullAt: 100, emptyAt: 0, gauge: voltage, step: 25, sensor: true, charger: steady, chargerVolts: 1.548, liftVolts: 0.096, sagVolts: 0.049, peakVolts: 0, settling: 0.249, work: 3.5h, charge: 82m } }
  - { robot: r3, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.6, fullAt: 75, emptyAt: 0, gauge: intermittent, step: 10, sensor: true, charger: pausing, work: 331m, charge: 87m }, jobs: { work: 20m, idle: 10m, need: 49, report: true } }
  - { robot: r4, charging: { emptyAt: 0 }, battery: { chemistry: li-ion, rest: 0.4, fullAt: 100, emptyAt: 0, gauge: noisy, step: 10, sensor: false, charger: slowing, work: 404m, charge: 66m } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 59.2418705039192s, switch-off: r2, for: 1.0365339030511678m }
  - { at: 59.2418705039192s, charge-robot: r4 }
  - { at: 1.9688973999562829m, hold-pad: p1, for: 1.8224866223754361s }
  - { at: 2.003189947086309m, switch-off: r4, for: 9.305885670613497s }
  - { at: 120.40584930276964s, park-robot: r2, for: 3.0570975036127495s }
  - { at: 2.0081899470863087m, carry: r4, pad: p1 }
  - { at: 2.0081899470863087m, charge-pad: p1, for: 1.746206787166108m }
