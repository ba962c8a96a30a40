# S10: r2 announces the pad after a false --moved, and stops before it has answered. The pad must
# not take it for a silent robot.

seed: 7000128
robots: 5
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 32.08691593435209s
speed: 60
drift: 0.001
charging: { policy: fifo, topUpBelow: 50, requestBelow: 30, chargeTo: 90, criticalBelow: 10, offDock: cable, schedule: [{ from: "18:00", to: "19:30", requestBelow: 52, topUpBelow: 53, chargeTo: 93 }] }
starts: "mon 19:42"
program: { sensors: [contacts] }
help: 3h
fleet:
  - { robot: r1, jobs: { work: 0s, idle: 58m, need: 67, report: true } }
  - { robot: r2, jobs: { work: 35m, idle: 37m, need: 74, report: true } }
  - { robot: r3, jobs: { work: 0s, idle: 27m, report: true } }
  - { robot: r4, charging: { requestBelow: 50, topUpBelow: 55, chargeTo: 92, criticalBelow: 9 } }
  - { robot: r5, jobs: { work: 54m, idle: 0s, report: true } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 20.327754537621512s, hold-robot: r2, for: 11.193881861469709s }
  - { at: 21.668252843106167s, release-pad: p1, moved: r2 }
  - { at: 22.454950652387925s, update: r2, for: 4.635062958602793s }
