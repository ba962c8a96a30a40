# A repair and an addition each start a quarantine. Between them, r3 is admitted for only a moment,
# which L7 must notice.

seed: 560615
robots: 4
visitors: 2
pads: 1
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 30000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 180000 }
zones: 1
for: 10m
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 3.511142975706607s, switch-off: r2, for: 3.700485613787314m }
  - { at: 66.06024770722725s, charge-robot: r4 }
  - { at: 3.7540046633824242m, switch-off: r1, for: 103.0896087927511s }
  - { at: 3.7540046633824242m, crash: r4, for: 103.0896087927511s }
  - { at: 3.8058552219495176m, repair: r1, how: remove, by: r2 }
  - { at: 3.9627447220939214m, travel: r3, for: 75.45562088456936s }
  - { at: 244.28545921426266s, plug-in: r1, for: 24.13234775543679s }
  - { at: 4.462486376820598m, drive-off: r3 }
  - { at: 5.014735525462776m, heal: all }
  - { at: 5.014735525462776m, reconcile: r4 }
  - { at: 6.869735525462777m, heal: all }
