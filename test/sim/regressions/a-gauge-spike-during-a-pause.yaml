# r2 reports an alarm for a paused charge, and its gauge spikes once. The spike is no gain, so the
# alarm still explains the pause, and r2 must not blame the pad.

seed: 7006
robots: 5
pads: 2
guard: robots
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 2000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 6000 }
zones: 1
for: 83.63571113818834s
speed: 150
drift: 0.001
charging: { policy: level, topUpBelow: 88, requestBelow: 35, chargeTo: 90, criticalBelow: 10, schedule: [{ from: "21:00", to: "03:30", chargeTo: 96 }, { from: "06:00", to: "07:30", days: [wed, thu, fri, sat], requestBelow: 63, topUpBelow: 89, chargeTo: 97 }, { from: "13:00", to: "20:30", requestBelow: 62, chargeTo: 92 }] }
starts: "sun 01:06"
fleet:
  - { robot: r1, charging: { requestBelow: 36, topUpBelow: 69, chargeTo: 87, criticalBelow: 5 }, pads: [p1], jobs: { work: 39m, idle: 51m, report: true } }
  - { robot: r2, charging: { requestBelow: 38, topUpBelow: 61, chargeTo: 71, criticalBelow: 9 } }
  - { robot: r3, charging: { requestBelow: 35, topUpBelow: 80, chargeTo: 85, criticalBelow: 6 }, pads: [p1], jobs: { work: 29m, idle: 30m, need: 98, report: true } }
  - { robot: r5, pads: [p1], jobs: { work: 0s, idle: 45m, report: false } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 52.550757408387774s, pause-charge: r2, how: alarm }
  - { at: 56.53428043106105s, offset-gauge: r2, by: 17, for: 20.372110270196572ms }
