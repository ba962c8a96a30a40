# L5: r1 docks while it is leaving, cannot name its pad, and waited silently for its old lease.

seed: 9000467
robots: 3
pads: 2
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 4.334833333333334m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 3h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 28.74716393686831s, ignore-stop: r1 }
  - { at: 28.82667214435653s, ignore-leave: r2 }
  - { at: 116.7269626582507s, crash: p2, for: 23.115392964659257s }
  - { at: 1.9663732592637255m, ignore-leave: r1, count: 3 }
  - { at: 2.175928565028589m, charge-robot: r1 }
  - { at: 2.1809795949518835m, switch-off: r1, for: 54.57542911290657s }
  - { at: 3.767320887988899m, charge-robot: r1 }
  - { at: 3.768178512302173m, drive-fault: r1, for: 59.259629060397856ms }
