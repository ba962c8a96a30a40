# L5: r1 starts with a fault, and is put on the pad. It may wait there for its earlier lease.

seed: 7500004
robots: 4
visitors: 2
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 160.1s
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
program: { sensors: [contacts], ignoresMoved: true }
padRates: [0.7]
help: 10m
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.7, fullAt: 100, emptyAt: 0, gauge: smooth, step: 5, sensor: false, charger: steady, work: 3.5h, charge: 88m }, jobs: { work: 20m, idle: 10m, need: 62, report: true } }
  - { robot: r2, charging: { emptyAt: 0 }, battery: { chemistry: li-ion, rest: 0.4, fullAt: 100, emptyAt: 0, gauge: noisy, step: 10, sensor: false, charger: pausing, work: 391m, charge: 100m } }
  - { robot: r3, charging: { emptyAt: 7 }, battery: { chemistry: lifepo4, rest: 0.3, fullAt: 100, emptyAt: 7, gauge: voltage, step: 10, sensor: true, charger: steady, chargerVolts: 3.559, liftVolts: 0.035, sagVolts: 0.048, peakVolts: 0, settling: 0.584, emptyVolts: 3.17, fullVolts: 3.368, work: 221m, charge: 52m } }
  - { robot: r4, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.2, fullAt: 83, emptyAt: 0, gauge: stepped, step: 10, sensor: true, charger: pausing, work: 5.1h, charge: 59m }, jobs: { work: 20m, idle: 10m, need: 43, report: true } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 1.307751545704746m, drift: r3, rate: -0.0005556086129508913 }
  - { at: 1.307751545704746m, release-pad: p1 }
  - { at: 79.41240112802944s, partition: [p1, r3], for: 543.5669034719467ms }
  - { at: 79.41240112802944s, release-pad: p1 }
  - { at: 85.41427921978757s, jam: r1, for: 63.87461751746014s }
  - { at: 85.41427921978757s, charge-robot: r1 }
  - { at: 85.72441700688563s, drift: r2, rate: 0.00035347726568579676 }
  - { at: 85.79205131202005s, miss-dock: r2 }
  - { at: 1.6718797446367688m, stick: r1, both: true, for: 1.396080566343541m }
  - { at: 1.6718797446367688m, partition: [r1], for: 75.96458358678501s }
  - { at: 1.6718797446367688m, charge-robot: r4 }
  - { at: 1.6718797446367688m, charge-robot: r2 }
  - { at: 1.6721857807523337m, put-on-pad: r4, pad: p1 }
  - { at: 100.3940570418106s, slip-off: r1, after: 2.0183419979643076s }
  - { at: 1.673870300053231m, drive-fault: r1, for: 50.77297928801272ms }
  - { at: 1.675856635882422m, partition: [r1], for: 5.491040759184399s }
  - { at: 1.8618585594801698m, travel: r1, for: 7.239048503432423s }
  - { at: 1.8806346395215952m, hold-pad: p1, for: 21.472080121212635s }
  - { at: 113.1957745091524s, release-pad: p1 }
  - { at: 1.896639679484535m, read-only-disk: r2, for: 48.153393623186275s }
  - { at: 1.9047963751987553m, drift: r2, rate: -0.00007877554558217525 }
  - { at: 1.905247932006993m, park-robot: r1, for: 15.687338975816965s }
  - { at: 1.9257619080163946m, crash: r1, for: 1.1842085929149762s, torn: true }
  - { at: 1.9277225757945173m, carry: r1 }
  - { at: 2.2618760044473842m, crash: p1, for: 11.576348373899236s }
  - { at: 2.2618760044473842m, partition: [r1, p1, r4], for: 594.9098066682927ms }
  - { at: 2.26489185939931m, put-on-pad: r1, pad: p1 }
  - { at: 2.278459865761688m, carry: r3, pad: p1 }
  - { at: 136.7857784058433s, full-disk: r4, for: 29.81974050414283s }
  - { at: 2.281078512047922m, partition: [r1, p1, r4], for: 877.7223632438108ms }
  - { at: 2.2885644453085647m, release-pad: p1 }
  - { at: 2.29018166675667m, replay: r2/1/27, to: all }
