# S10: r1 sets out again while MOVED is on its way, so the statement is no longer true.

seed: 7100004
robots: 3
pads: 2
guard: controller
padSensors: false
padRelays: false
minimalPrograms: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 6000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 36000 }
zones: 1
for: 41.898328482919645s
speed: 30
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
program: { sensors: [contacts, pad] }
help: 1h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 16.083754207519814s, carry: r1 }
  - { at: 16.469027317283906s, stick: r1, both: true, for: 35379.9632888753ms }
  - { at: 16.469027317283906s, hold-pad: p2, for: 35.0799632888753s }
  - { at: 33.5397129684221s, carry: r1 }
  - { at: 33.5397129684221s, release-pad: p1, moved: r1 }
