# S9: a defect drives the disabled r1 off the pad, and its program has no sensor that would show it.

seed: 8200073
robots: 2
visitors: 1
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 30000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 180000 }
zones: 1
for: 2.494931953107004m
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
program: { sensors: [], ignoresMoved: true }
help: 3h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 114.0897119063884s, disable-robot: r1, for: 34.09701860114001s }
  - { at: 131.4713062426541s, drive-off: r1 }
