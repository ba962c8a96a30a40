# L4: r2 hears no robot, and reports r1 as left on the pad. No person should follow that alarm.

seed: 9000271
robots: 3
pads: 2
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 6.446197888996961m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 3h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 4.8889832502373025m, deafen: r2, to: r1 }
  - { at: 4.8889832502373025m, deafen: r2, to: r3 }
  - { at: 5.032633696388453m, settle: all }
