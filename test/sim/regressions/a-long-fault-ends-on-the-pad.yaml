# r2 restarts on the pad with a fault, which names it for minutes. When the fault ends, it needs time
# to obtain its turn, like any robot that starts there.

seed: 760754
robots: 3
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 9m
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
padRates: [0.8]
help: 1h
fleet:
  - { robot: r1, charging: { emptyAt: 6 }, battery: { chemistry: li-ion, rest: 0.6, fullAt: 87, emptyAt: 6, gauge: smooth, step: 10, sensor: true, charger: pausing, work: 212m, charge: 100m }, jobs: { work: 20m, idle: 10m, need: 47, report: true } }
  - { robot: r2, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.4, fullAt: 100, emptyAt: 0, gauge: noisy, step: 5, sensor: true, charger: steady, work: 7.1h, charge: 81m }, jobs: { work: 20m, idle: 10m, need: 76, report: true } }
  - { robot: r3, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.3, fullAt: 100, emptyAt: 0, gauge: stepped, step: 10, sensor: true, charger: steady, work: 453m, charge: 83m }, jobs: { work: 20m, idle: 10m, need: 57, report: true } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 1.6842714494746178m, freeze-gauge: r2, percent: 10, for: 4.412463962193579m }
  - { at: 169.4678238015622s, drive-fault: r2, for: 2.5802350205369295m }
  - { at: 2.9749655350630637m, switch-off: r2, for: 47.02761869800743s }
