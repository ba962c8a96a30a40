# S8 was broken: an operator released the pad while its occupant was cut off. Back in range, r2 still
# believed in its lease, so it did not announce itself, and the pad admitted others.

seed: 800300167
robots: 5
late: 2
pads: 1
guard: controller
padSensors: false
padRelays: false
minimalPrograms: false
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 6000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 36000 }
zones: 1
for: 43.843537120155396s
speed: 30
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 1.4454077889456456s, stick: r2, both: true, for: 48.13558472471777s }
  - { at: 1.4454077889456456s, partition: [r2], for: 9.632712386082858s }
  - { at: 10.30041031104047s, release-pad: p1 }
