# L4 was broken: r5 cannot hear r3, so it missed the TOKEN for a robot that had requested on its
# behalf. It kept that helper listed as critical, and ended three charges early to make room.

seed: 647061
robots: 5
visitors: 2
pads: 1
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
anonymous: false
radio: lan
timing: lan
zones: 1
for: 409.679165911405s
speed: 600
drift: 0.001
charging: { policy: urgency, topUpBelow: 68, requestBelow: 35, chargeTo: 90, criticalBelow: 10, schedule: [{ from: "19:00", to: "07:30", days: [mon, tue, sat], requestBelow: 62, topUpBelow: 77, chargeTo: 92 }, { from: "10:00", to: "11:30", requestBelow: 52, topUpBelow: 85, chargeTo: 96 }] }
starts: "tue 03:12"
jobs: { work: 30m, idle: 11m, shift: { from: "02:00", to: "04:30" }, report: true }
padRates: [0.9]
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: lead-acid, rest: 0.6, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: false, charger: steady, chargerVolts: 2.371, liftVolts: 0.098, sagVolts: 0.033, peakVolts: 0, settling: 0.541, emptyVolts: 1.907, fullVolts: 2.098, work: 301m, charge: 79m }, jobs: { work: 30m, idle: 30m, report: true } }
  - { robot: r2, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.2, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: false, charger: slowing, chargerVolts: 3.641, liftVolts: 0.049, sagVolts: 0.037, peakVolts: 0, settling: 0.16, work: 335m, charge: 100m }, jobs: { work: 9m, idle: 0s, shift: { from: "14:00", to: "15:30" }, need: 37, report: false } }
  - { robot: r3, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.4, fullAt: 94, emptyAt: 0, gauge: intermittent, step: 5, sensor: false, charger: pausing, work: 340m, charge: 91m } }
  - { robot: r4, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.1, fullAt: 100, emptyAt: 0, gauge: intermittent, step: 10, sensor: false, charger: steady, work: 297m, charge: 79m } }
  - { robot: r5, charging: { emptyAt: 0 }, battery: { chemistry: lead-acid, rest: 0.7, fullAt: 88, emptyAt: 0, gauge: voltage, step: 10, sensor: false, charger: steady, chargerVolts: 2.356, liftVolts: 0.103, sagVolts: 0.04, peakVolts: 0, settling: 0.578, emptyVolts: 1.901, fullVolts: 2.095, work: 184m, charge: 54m } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 4.811994980233023m, link-down: 1, of: r5, for: 5.919592555761337s }
  - { at: 4.813870792240448m, update: r3, for: 5.2570907907839866s }
  - { at: 4.831828737660621m, charge-robot: r5 }
  - { at: 4.874783527998487m, heal: all }
  - { at: 4.874783527998487m, deafen: r3, to: r5 }
  - { at: 4.874783527998487m, deafen: r5, to: r3 }
  - { at: 4.874783527998487m, deafen: r4, to: r1 }
  - { at: 4.874783527998487m, slow: r4, by: 208.1809990438633ms }
  - { at: 4.944726202080027m, settle: all }
