# L3: a join leaves r3 out of the roster while it charges. The pad must still hear that it has left.

robots: 3
late: 1
pads: 1
padSensors: false
speed: 10
for: 6m
faults: none
script:
  - { at: 5s, crash: r1, for: 60s }
  - { at: 10s, repair: r1, how: remove, by: r2 }
  - { at: 40s, change-members: r3, how: add }
  - { at: 64s, crash: r2, for: 30s }
  - { at: 64s, crash: r3, for: 30s }
  - { at: 64s, crash: p1, for: 30s }
  - { at: 70s, repair: r2, how: remove, by: r1 }
  - { at: 93s, partition: [r1], for: 40s }
  - { at: 120s, set-batteries: all, to: 40 }
  - { at: 120s, charge-robot: r3 }
  - { at: 140s, reconcile: r1 }
  - { at: 141s, heal: all }
  - { at: 142s, settle: all }
