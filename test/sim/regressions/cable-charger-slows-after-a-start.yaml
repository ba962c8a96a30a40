# S9 was broken: r9 started on a cable, and its voltage gauge fell when the charger slowed down. It
# took that for a false signal, drove off, and ignored the next cable too.

seed: 800400027
robots: 9
pads: 1
guard: controller
padSensors: false
padRelays: true
minimalPrograms: false
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 2000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 4000 }
zones: 1
for: 38.29101900083255s
speed: 600
drift: 0.001
charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10, offDock: cable }
battery: { gauge: voltage }
padRates: [1]
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: li-ion, rest: 0.7, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: steady, chargerVolts: 4.15, liftVolts: 0.187, sagVolts: 0.114, peakVolts: 0, settling: 0.471, emptyVolts: 3.442, fullVolts: 4.134, work: 377m, charge: 47m }, jobs: { work: 20m, idle: 10m, need: 50, report: true } }
  - { robot: r2, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.4, fullAt: 87, emptyAt: 0, gauge: voltage, step: 10, sensor: false, charger: slowing, chargerVolts: 3.593, liftVolts: 0.052, sagVolts: 0.044, peakVolts: 0, settling: 0.238, work: 297m, charge: 74m }, jobs: { work: 20m, idle: 10m, need: 61, report: true } }
  - { robot: r3, charging: { emptyAt: 0 }, battery: { chemistry: lead-acid, rest: 0.4, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: false, charger: steady, chargerVolts: 2.428, liftVolts: 0.105, sagVolts: 0.024, peakVolts: 0, settling: 0.204, emptyVolts: 1.915, fullVolts: 2.124, work: 182m, charge: 88m } }
  - { robot: r4, charging: { emptyAt: 10 }, battery: { chemistry: nimh, rest: 0.7, fullAt: 89, emptyAt: 10, gauge: voltage, step: 25, sensor: true, charger: slowing, chargerVolts: 1.506, liftVolts: 0.065, sagVolts: 0.039, peakVolts: 0, settling: 0.554, work: 325m, charge: 98m } }
  - { robot: r5, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.7, fullAt: 100, emptyAt: 0, gauge: voltage, step: 5, sensor: true, charger: pausing, chargerVolts: 3.636, liftVolts: 0.076, sagVolts: 0.02, peakVolts: 0.029, settling: 0.475, emptyVolts: 3.139, fullVolts: 3.382, work: 281m, charge: 100m }, jobs: { work: 20m, idle: 10m, need: 83, report: true } }
  - { robot: r6, charging: { emptyAt: 0 }, battery: { chemistry: nimh, rest: 0.2, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: pausing, chargerVolts: 1.546, liftVolts: 0.072, sagVolts: 0.027, peakVolts: 0.033, settling: 0.242, emptyVolts: 1.132, fullVolts: 1.385, work: 6.1h, charge: 80m }, jobs: { work: 20m, idle: 10m, need: 74, report: true } }
  - { robot: r7, charging: { emptyAt: 7 }, battery: { chemistry: lifepo4, rest: 0.3, fullAt: 100, emptyAt: 7, gauge: voltage, step: 5, sensor: true, charger: steady, chargerVolts: 3.641, liftVolts: 0.053, sagVolts: 0.05, peakVolts: 0, settling: 0.254, emptyVolts: 3.167, fullVolts: 3.369, work: 423m, charge: 64m } }
  - { robot: r8, charging: { emptyAt: 12 }, battery: { chemistry: lifepo4, rest: 0.3, fullAt: 100, emptyAt: 12, gauge: voltage, step: 10, sensor: false, charger: slowing, chargerVolts: 3.615, liftVolts: 0.075, sagVolts: 0.038, peakVolts: 0, settling: 0.598, emptyVolts: 3.206, fullVolts: 3.368, work: 193m, charge: 50m } }
  - { robot: r9, charging: { emptyAt: 0 }, battery: { chemistry: li-ion, rest: 0.3, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: slowing, chargerVolts: 4.166, liftVolts: 0.114, sagVolts: 0.046, peakVolts: 0, settling: 0.209, emptyVolts: 3.394, fullVolts: 4.165, work: 284m, charge: 99m } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 23.097771428502163s, plug-in: r9, for: 4.833568189567887s }
  - { at: 24.38012221005745s, switch-off: r9, for: 725.0413549831137ms }
  - { at: 30.248729375696275s, plug-in: r9, for: 9.156936622848734s }
