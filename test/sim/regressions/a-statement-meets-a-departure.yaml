# A person states that a robot was moved, just before it enters with a fence that the pad knew.
# The statement arrives when the robot starts to undock, and must not stop it there.

seed: 920800072
robots: 5
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 267.68s
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 1h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 1.6963040538066223m, switch-off: r3, for: 33.488155676051974s }
  - { at: 1.6963040538066223m, switch-off: r4, for: 33.488155676051974s }
  - { at: 1.6963040538066223m, switch-off: r1, for: 65.76250990347471s }
  - { at: 1.6963040538066223m, switch-off: r5, for: 65.76250990347471s }
  - { at: 1.7346898215151547m, repair: r3, how: remove, by: r2 }
  - { at: 1.7954558561606488m, repair: r4, how: remove, by: r2 }
  - { at: 1.856221890806143m, repair: r1, how: remove, by: r2 }
  - { at: 1.9169879254516369m, repair: r5, how: remove, by: r2 }
  - { at: 134.9663989044493s, switch-off: r2, for: 32.57435422742274s }
  - { at: 134.9663989044493s, crash: p1, for: 32.57435422742274s }
  - { at: 2.272723899212821m, repair: r2, how: remove, by: r3 }
  - { at: 2.3310791562513136m, repair: r1, how: remove, by: r3 }
  - { at: 143.1419116191333s, router-restart: all, for: 6.673893400467932s }
  - { at: 2.466730258807462m, hold-pad: p1, for: 4.3933268207591025s }
  - { at: 2.4998964893262987m, switch-off: r3, for: 17.79485937971622s }
  - { at: 2.5023964893262987m, carry: r3 }
  - { at: 2.514677375291552m, release-pad: p1, moved: r3 }
  - { at: 2.624134502876162m, drift: r4, rate: -0.0009232177310623229 }
  - { at: 168.7794663704699s, crash: r2, for: 4.669145107174291s }
  - { at: 2.856075466970991m, charge-robot: r5 }
  - { at: 2.931368538904547m, router-restart: all, for: 7.7401385474950075s }
  - { at: 3.225061724373372m, jam: r1, for: 6.549047495308332s }
  - { at: 3.225061724373372m, charge-robot: r1 }
  - { at: 3.3375607701635452m, router-restart: all, for: 30.84105298994109s }
