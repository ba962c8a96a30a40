# The battery of r3 is too hot to charge, and its voltage recovers on the pad. That is no gain, so
# the alarm still explains the lack of current, and r3 must not blame the pad.

seed: 410016
robots: 5
late: 2
pads: 1
guard: controller
padSensors: false
padRelays: true
minimalPrograms: false
anonymous: false
radio: lan
timing: lan
zones: 1
for: 52.93827477633663s
speed: 300
drift: 0.001
charging: { policy: fair, topUpBelow: 57, requestBelow: 35, chargeTo: 90, criticalBelow: 10, schedule: [{ from: "12:00", to: "17:30", topUpBelow: 87, chargeTo: 95 }] }
starts: "sat 12:13"
battery: { gauge: voltage }
padRates: [0.8]
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.4, fullAt: 100, emptyAt: 0, gauge: voltage, step: 25, sensor: false, charger: steady, chargerVolts: 3.572, liftVolts: 0.037, sagVolts: 0.038, peakVolts: 0, settling: 0.43, work: 6.1h, charge: 76m }, jobs: { work: 55m, idle: 31m, need: 37, report: true } }
  - { robot: r2, charging: { emptyAt: 0 }, battery: { chemistry: li-ion, rest: 0.1, fullAt: 89, emptyAt: 0, gauge: voltage, step: 5, sensor: false, charger: pausing, chargerVolts: 4.08, liftVolts: 0.054, sagVolts: 0.144, peakVolts: 0.074, settling: 0.531, emptyVolts: 3.432, fullVolts: 4.06, work: 358m, charge: 94m }, jobs: { work: 0s, idle: 27m, need: 38, report: true } }
  - { robot: r3, charging: { emptyAt: 0 }, battery: { chemistry: li-ion, rest: 0.1, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: pausing, chargerVolts: 4.122, liftVolts: 0.171, sagVolts: 0.124, peakVolts: 0.094, settling: 0.255, emptyVolts: 3.396, fullVolts: 4.075, work: 6.5h, charge: 54m } }
  - { robot: r4, charging: { emptyAt: 0 }, battery: { chemistry: nimh, rest: 0.1, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: false, charger: steady, chargerVolts: 1.533, liftVolts: 0.081, sagVolts: 0.029, peakVolts: 0, settling: 0.46, work: 245m, charge: 95m }, jobs: { work: 37m, idle: 0s, need: 27, report: true } }
  - { robot: r5, charging: { emptyAt: 11 }, battery: { chemistry: li-ion, rest: 0.5, fullAt: 100, emptyAt: 11, gauge: voltage, step: 5, sensor: false, charger: steady, chargerVolts: 4.147, liftVolts: 0.17, sagVolts: 0.077, peakVolts: 0.227, settling: 0.489, emptyVolts: 3.615, fullVolts: 4.119, work: 395m, charge: 81m }, jobs: { work: 20m, idle: 10m, need: 73, report: true } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 2.121934027201496s, link-down: 1, of: r3, for: 11.628556387927382s }
  - { at: 22.140830366895536s, switch-off: r1, for: 1.5407643004320561s }
  - { at: 30.776634151203563s, pause-charge: r3, how: alarm }
  - { at: 35.81593581780326s, switch-off: r2, for: 1.4611437950748951s }
