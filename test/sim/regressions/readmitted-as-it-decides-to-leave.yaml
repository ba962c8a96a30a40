# r5 keeps charging without a lease, and asks for a new one. When its link returns, it decides to
# give way, while p1 admits it where it stands. No other robot is involved, so S1 holds.

seed: 410142
robots: 6
visitors: 2
pads: 3
guard: controller
padSensors: true
padRelays: true
minimalPrograms: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 2000, stableMs: 3000, drift: 0.05, dockedLeaseMs: 4000 }
zones: 1
for: 1.7541323203401953m
speed: 150
drift: 0.05
charging: { policy: urgency, topUpBelow: 64, requestBelow: 35, chargeTo: 90, criticalBelow: 10, approachMs: 2000, schedule: [{ from: "05:00", to: "13:30", topUpBelow: 79, chargeTo: 92 }] }
starts: "mon 13:17"
jobs: { work: 0s, idle: 48m, report: true }
padRates: [1, 0.8, 0.8]
fleet:
  - { robot: r1, charging: { emptyAt: 6 }, battery: { chemistry: li-ion, rest: 0.3, fullAt: 100, emptyAt: 6, gauge: noisy, step: 5, sensor: false, charger: slowing, work: 6.2h, charge: 54m } }
  - { robot: r2, charging: { emptyAt: 9 }, pads: [p1], battery: { chemistry: lead-acid, rest: 0.1, fullAt: 100, emptyAt: 9, gauge: smooth, step: 10, sensor: true, charger: slowing, work: 253m, charge: 66m }, jobs: { work: 32m, idle: 48m, report: true } }
  - { robot: r3, charging: { emptyAt: 0 }, battery: { chemistry: lead-acid, rest: 0.3, fullAt: 94, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: steady, work: 5.1h, charge: 77m } }
  - { robot: r4, charging: { emptyAt: 0, requestBelow: 49, topUpBelow: 78, chargeTo: 92, criticalBelow: 13 }, battery: { chemistry: lead-acid, rest: 0.3, fullAt: 100, emptyAt: 0, gauge: intermittent, step: 5, sensor: true, charger: pausing, work: 193m, charge: 69m } }
  - { robot: r5, charging: { emptyAt: 0 }, battery: { chemistry: lead-acid, rest: 0.7, fullAt: 100, emptyAt: 0, gauge: smooth, step: 10, sensor: false, charger: pausing, work: 447m, charge: 85m } }
  - { robot: r6, charging: { emptyAt: 0 }, battery: { chemistry: lead-acid, rest: 0.4, fullAt: 100, emptyAt: 0, gauge: stepped, step: 10, sensor: true, charger: steady, work: 448m, charge: 72m }, jobs: { work: 51m, idle: 53m, shift: { from: "01:00", to: "20:30" }, report: true } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 1.1766419290797785s, hold-pad: p1, for: 8.320195918134413s }
  - { at: 2.3258718641305807s, jump-gauge: r4, by: 13, for: 32.56500873423647s }
  - { at: 7.180661400337703s, break-pad: p2, for: 10.26173703353852s }
  - { at: 10.50036390221212s, ignore-alarms: all, for: 28.70035601593554s }
  - { at: 10.50036390221212s, switch-off: r2, for: 2.1777880060020833s }
  - { at: 10.905943031464703s, plug-in: r2, for: 5.000579937510192s }
  - { at: 11.68819982488174s, hold-pad: p3, for: 7.160578189003282s }
  - { at: 12.406352717191913s, travel: r2, for: 3.5586454104213043s }
  - { at: 28.236860954691657s, travel: r5, for: 16.428253166447394s }
  - { at: 31.697260849107987s, crash: r1, for: 8.209762071445585s }
  - { at: 31.697260849107987s, crash: r2, for: 8.209762071445585s }
  - { at: 31.697260849107987s, crash: r3, for: 8.209762071445585s }
  - { at: 34.29581633389462s, release-robot: r1 }
  - { at: 34.43360405547079s, hold-robot: r1, for: 47.35580180112272s }
  - { at: 34.733604055470785s, switch-off: r1, for: 42.33827002628706s }
  - { at: 83.10793276496698s, lose-disk: r3, for: 359.8072079604026ms }
  - { at: 83.10793276496698s, link-freeze: 1, for: 8.026557435407303s }
  - { at: 88.2153373047011s, mute: r1, for: 5.197857430265285s }
