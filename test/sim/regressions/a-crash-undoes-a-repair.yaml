# L7 failed wrongly: r1 crashes before it has saved the removal of r2, which then loses its disk.
# The two have no majority, and say so, but the check still took r1 for the only member.

seed: 720340
robots: 2
late: 1
pads: 2
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 6000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 36000 }
zones: 1
for: 7.460208333333334m
speed: 30
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
program: { sensors: [], ignoresMoved: true }
help: 1h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 43.34337129383814s, change-members: r2, how: add }
  - { at: 43.34337129383814s, link-down: 1, of: r1, for: 4.7365275906957685s }
  - { at: 43.53345537344622s, crash: r1, for: 2.2367202928920746s }
  - { at: 43.730743948859164s, hold-pad: p2, for: 2.900342352677835m }
  - { at: 94.83368897119071s, carry: r2 }
  - { at: 1.60461917920496m, partition: [r2], for: 713.042745469138ms }
  - { at: 96.98403928678017s, switch-off: r2, for: 38.62273911901284s }
  - { at: 98.1356483375188s, repair: r2, how: remove, by: r1 }
  - { at: 98.31885650448967s, misalign: r1, for: 59.645868776366115s }
  - { at: 98.46730509995949s, change-members: r2, how: rank, rank: 57 }
  - { at: 98.46730509995949s, link-freeze: 1, for: 1.630640575136058s }
  - { at: 99.54738993443083s, exhaust: r2 }
  - { at: 99.54738993443083s, link-down: 1, of: r1, for: 9.918673858791589s }
  - { at: 99.57164444055098s, switch-off: r2, for: 16.55814096785616s }
  - { at: 1.674864720852968m, change-members: r1, how: rank, rank: 35 }
  - { at: 1.6856545931056328m, crash: r1, for: 2.8694611544120123s }
  - { at: 1.701287455702123m, link-down: 1, of: r2, for: 8.996714626858012s }
  - { at: 1.701287455702123m, partition: [r1], for: 88.89061270281672ms }
  - { at: 1.7081087951566247m, router-restart: all, for: 15.809154641814528s }
  - { at: 1.7081087951566247m, link-freeze: 1, for: 10.857879686350934s }
  - { at: 2.233683034108253m, miss-dock: r1 }
  - { at: 135.306778405793s, switch-off: r1, for: 1.104282711483538m }
  - { at: 2.2584570229679812m, crash: r1, for: 62.26769623160363ms }
  - { at: 2.2605634493113844m, crash: r1, for: 222.33849068032578ms }
  - { at: 2.271308625686215m, hold-pad: p2, for: 16.35498740449548s }
  - { at: 2.271308625686215m, link-freeze: 1, for: 2.1497308083437385s }
  - { at: 2.277283593118936m, crash: r1, for: 15.570629500318319ms }
  - { at: 2.288510559790733m, crash: r1, for: 121.54006186430344ms }
  - { at: 137.9030107962666s, link-down: 1, for: 4.955795750613325s }
  - { at: 137.9030107962666s, partition: [r1], for: 650.4906350397505ms }
  - { at: 2.3041609488807153m, crash: r1, for: 167.74530211673118ms }
  - { at: 2.307051082737045m, lose-disk: r2, for: 1.4284171635573732s }
  - { at: 2.3093617168806184m, repair: r1, how: remove, by: r2 }
  - { at: 2.310650455787545m, put-on-pad: r2, pad: p2, named: true }
  - { at: 2.3170317597916195m, charge-robot: r1 }
  - { at: 139.1029402481555s, partition: [r1], for: 656.0704515944235ms }
