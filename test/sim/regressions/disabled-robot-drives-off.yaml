# S9: the body of a disabled robot leaves the pad by itself, and needs another stop.

seed: 7000388
robots: 3
pads: 1
guard: controller
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 6000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 36000 }
zones: 1
for: 4.339918427367375m
speed: 30
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 1h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 3.427711559094799m, park-robot: r2, for: 10.999441277189181s }
  - { at: 3.6932990479407213m, put-on-pad: r3, pad: p1 }
  - { at: 221.6078526265909s, disable-robot: r3, for: 27.767900481820107s }
  - { at: 3.7013020982917904m, drive-off: r3 }
