# L4 was reported wrongly: r3 froze on its way to a top-up, and left before it had announced the
# docking. The check took the visit for a needed charge, which must resume.

seed: 800200187
robots: 3
pads: 1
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
for: 13.135209226175233s
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 2.915061737643555s, miss-dock: r3 }
  - { at: 4.575328907864169s, freeze: r2, for: 2.9647263321247883s }
  - { at: 4.765221053855494s, freeze: r3, for: 2.5730014681066384s }
