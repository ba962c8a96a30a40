# At the heal, r1 is full on its pad and r2 is finishing a job, so L3 may expect no admission.

seed: 580577
robots: 2
pads: 2
guard: robots
padSensors: false
padRelays: false
minimalPrograms: false
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 6.815422621228567m
speed: 10
drift: 0.001
charging: { policy: fifo, topUpBelow: 50, requestBelow: 30, chargeTo: 90, criticalBelow: 10, offDock: cable, schedule: [{ from: "03:00", to: "05:30", requestBelow: 57, topUpBelow: 73, chargeTo: 100 }, { from: "20:00", to: "20:30", topUpBelow: 76, chargeTo: 99 }] }
starts: "tue 13:40"
fleet:
  - { robot: r2, jobs: { work: 41m, idle: 57m, report: true } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 4.485793948053675s, stick: r1, both: true, for: 5.826333388020284m }
  - { at: 5.229897236879915m, heal: all }
