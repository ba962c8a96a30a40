# S9 was broken: r3 started on a cable whose charger had slowed down. Its voltage reading sank by
# three points, which refuted the cable although the file states it.

seed: 800700237
robots: 4
pads: 1
guard: robots
padSensors: false
padRelays: false
minimalPrograms: false
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 3.3472516319163397m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
battery: { gauge: voltage }
padRates: [0.8]
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.3, fullAt: 94, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: steady, chargerVolts: 3.553, liftVolts: 0.08, sagVolts: 0.015, peakVolts: 0, settling: 0.501, emptyVolts: 3.15, fullVolts: 3.387, work: 413m, charge: 48m }, jobs: { work: 20m, idle: 10m, need: 55, report: true } }
  - { robot: r2, charging: { emptyAt: 5 }, battery: { chemistry: lead-acid, rest: 0.1, fullAt: 100, emptyAt: 5, gauge: voltage, step: 5, sensor: true, charger: steady, chargerVolts: 2.413, liftVolts: 0.089, sagVolts: 0.022, peakVolts: 0, settling: 0.382, work: 215m, charge: 67m } }
  - { robot: r3, charging: { emptyAt: 0 }, battery: { chemistry: lead-acid, rest: 0.6, fullAt: 100, emptyAt: 0, gauge: voltage, step: 5, sensor: true, charger: slowing, chargerVolts: 2.359, liftVolts: 0.108, sagVolts: 0.032, peakVolts: 0, settling: 0.56, work: 248m, charge: 85m }, jobs: { work: 20m, idle: 10m, need: 62, report: true } }
  - { robot: r4, charging: { emptyAt: 0 }, battery: { chemistry: nimh, rest: 0.2, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: pausing, chargerVolts: 1.532, liftVolts: 0.056, sagVolts: 0.026, peakVolts: 0.057, settling: 0.477, emptyVolts: 1.146, fullVolts: 1.391, work: 386m, charge: 100m } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 90.74328665162902s, switch-off: r3, for: 7.395250508491881s }
  - { at: 90.89328665162903s, carry: r3 }
  - { at: 2.284066040138714m, park-robot: r4, for: 9.128154729795643s }
  - { at: 2.311995450988955m, stick: r1, both: true, for: 1.7147731213415196m }
  - { at: 2.311995450988955m, hold-pad: p1, for: 1.7097731213415197m }
  - { at: 2.3206562171903595m, hold-robot: r1, for: 9.944602800533175s }
  - { at: 2.329561467115612m, plug-in: r3, for: 11.538647209154442s }
  - { at: 142.0391443409957s, charge-robot: r3 }
  - { at: 2.4583186882299684m, read-only-disk: r3, for: 6.78036562371999s }
  - { at: 2.4583186882299684m, charge-robot: r3 }
  - { at: 2.7239010600179125m, hold-robot: r3, for: 12.269174389308318s }
  - { at: 2.724352340864328m, hold-robot: r1, for: 9.63103924843017s }
  - { at: 2.7289010600179124m, switch-off: r3, for: 9.26717543611303s }
  - { at: 2.7339010600179123m, carry: r3 }
  - { at: 2.735317275346024m, plug-in: r2, for: 17.7860101475846s }
  - { at: 2.7360596506425647m, travel: r3, for: 30.655474337516353s }
  - { at: 2.741899664006972m, plug-in: r3, for: 40.53522825508844s }
  - { at: 2.7434214175407154m, park-robot: r3, for: 6.0024219088023525s }
