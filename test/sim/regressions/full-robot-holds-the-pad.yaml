# Lost readings leave a full robot with a voltage gauge on the only pad, while others need it.

seed: 580369
robots: 4
visitors: 2
pads: 1
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 6000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 36000 }
zones: 1
for: 8.997284257231085m
speed: 30
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
battery: { gauge: voltage }
padRates: [0.9]
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.2, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: false, charger: steady, chargerVolts: 3.574, liftVolts: 0.033, sagVolts: 0.036, peakVolts: 0, settling: 0.337, emptyVolts: 3.129, fullVolts: 3.395, work: 389m, charge: 88m } }
  - { robot: r2, charging: { emptyAt: 9 }, battery: { chemistry: li-ion, rest: 0.4, fullAt: 81, emptyAt: 9, gauge: voltage, step: 10, sensor: false, charger: steady, chargerVolts: 4.17, liftVolts: 0.079, sagVolts: 0.042, peakVolts: 0, settling: 0.158, emptyVolts: 3.608, fullVolts: 4.141, work: 3.8h, charge: 92m }, jobs: { work: 20m, idle: 10m, need: 42, report: true } }
  - { robot: r3, charging: { emptyAt: 8 }, battery: { chemistry: lifepo4, rest: 0.7, fullAt: 100, emptyAt: 8, gauge: voltage, step: 25, sensor: false, charger: steady, chargerVolts: 3.637, liftVolts: 0.044, sagVolts: 0.018, peakVolts: 0, settling: 0.355, emptyVolts: 3.195, fullVolts: 3.392, work: 301m, charge: 66m } }
  - { robot: r4, charging: { emptyAt: 12 }, battery: { chemistry: lifepo4, rest: 0.7, fullAt: 100, emptyAt: 12, gauge: voltage, step: 25, sensor: false, charger: slowing, chargerVolts: 3.599, liftVolts: 0.042, sagVolts: 0.041, peakVolts: 0, settling: 0.389, work: 327m, charge: 58m } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 12.952397180953994s, lose-gauge: r2, for: 2.366971280425787s }
  - { at: 36.939882862055676s, lose-gauge: r3, for: 14.669174860906788s }
  - { at: 39.445607139403s, lose-gauge: r1, for: 17.642857906362043s }
  - { at: 54.86080705006607s, plug-in: r2, for: 11.574836493027396s }
  - { at: 55.067041140422226s, plug-in: r3, for: 6.779579040408135s }
  - { at: 55.37267300700769s, carry: r2, pad: p1 }
  - { at: 55.64646886722185s, travel: r3, for: 15.712554175872356s }
  - { at: 58.98060252838768s, travel: r4, for: 12.164215311454608s }
  - { at: 60.71477150120772s, lose-gauge: r2, for: 17.11619903803803s }
  - { at: 1.149748551787343m, crash: r2, for: 3.0303543011764993s }
  - { at: 80.90480236806907s, lose-gauge: r1, for: 9.033332897652873s }
  - { at: 1.866257547858016m, travel: r3, for: 1.3685969257028774s }
  - { at: 1.9109338891979617m, crash: r2, for: 1.5707053777130786s }
  - { at: 124.9787793545518s, deafen: r3, for: 2.006677920729853s }
  - { at: 2.0979832089863097m, park-robot: r4, for: 26.68014063176233s }
  - { at: 2.247148668813364m, crash: r4, for: 3.8908977043619375s }
  - { at: 2.340142426333235m, crash: r4, for: 2.3023127218130974s }
  - { at: 3.016888978075391m, lose-disk: r3, for: 153.10186364524998ms }
  - { at: 186.6690312950406s, heal: all }
