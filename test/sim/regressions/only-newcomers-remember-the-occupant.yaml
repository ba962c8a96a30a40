# S10 was broken: r2 died on the pad, and its controller got a new card. Only r3 and r4 remembered
# the docking, and the controller ignored them because they had yet to join.

seed: 800201177
robots: 4
late: 2
visitors: 1
pads: 1
guard: controller
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 37.131882893563024s
speed: 10
drift: 0.001
charging: { policy: urgency, topUpBelow: 50, requestBelow: 30, chargeTo: 90, criticalBelow: 10, offDock: cable, schedule: [{ from: "14:00", to: "04:30", requestBelow: 58, topUpBelow: 70, chargeTo: 95 }, { from: "15:00", to: "17:30", requestBelow: 64, topUpBelow: 69, chargeTo: 91 }, { from: "09:00", to: "20:30", days: [wed, thu, sat, sun], requestBelow: 56, topUpBelow: 70, chargeTo: 99 }] }
starts: "mon 20:04"
battery: { gauge: voltage }
padRates: [1]
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: lead-acid, rest: 0.3, fullAt: 100, emptyAt: 0, gauge: voltage, step: 25, sensor: true, charger: steady, chargerVolts: 2.427, liftVolts: 0.114, sagVolts: 0.045, peakVolts: 0, settling: 0.201, emptyVolts: 1.89, fullVolts: 2.087, work: 460m, charge: 49m }, jobs: { work: 39m, idle: 19m, shift: { from: "02:00", to: "04:30" }, need: 66, report: true } }
  - { robot: r2, charging: { emptyAt: 11 }, battery: { chemistry: lead-acid, rest: 0.1, fullAt: 100, emptyAt: 11, gauge: voltage, step: 5, sensor: true, charger: pausing, chargerVolts: 2.355, liftVolts: 0.079, sagVolts: 0.028, peakVolts: 0, settling: 0.496, emptyVolts: 1.934, fullVolts: 2.121, work: 251m, charge: 100m }, jobs: { work: 0s, idle: 59m, shift: { from: "16:00", to: "23:30" }, report: true } }
  - { robot: r3, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.7, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: pausing, chargerVolts: 3.574, liftVolts: 0.049, sagVolts: 0.041, peakVolts: 0, settling: 0.229, work: 388m, charge: 74m } }
  - { robot: r4, charging: { emptyAt: 11, requestBelow: 44, topUpBelow: 54, chargeTo: 72, criticalBelow: 9 }, battery: { chemistry: nimh, rest: 0.3, fullAt: 100, emptyAt: 11, gauge: voltage, step: 5, sensor: false, charger: pausing, chargerVolts: 1.506, liftVolts: 0.056, sagVolts: 0.033, peakVolts: 0.055, settling: 0.523, emptyVolts: 1.178, fullVolts: 1.374, work: 253m, charge: 53m }, jobs: { work: 20m, idle: 10m, need: 50, report: true } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 4.203080189600587s, die-on-pad: r2 }
  - { at: 8.647156479768455s, lose-disk: p1, for: 2.52527167591732s }
  - { at: 10.941491020023824s, crash: r1, for: 6.376045312732458s }
