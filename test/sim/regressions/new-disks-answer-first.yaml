# S5 was violated: p1 and p2 have new disks and answer first, so the new disk of r2 passes as its
# first. r2 then ignored the robots that reported its lost disk, and claimed an epoch.

seed: 9940119
robots: 4
late: 2
pads: 2
guard: controller
padSensors: false
padRelays: false
minimalPrograms: false
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 3.039371531924626m
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 2.185001998996129m, partition: [r1, p2, r3], for: 7.377505290471017s }
  - { at: 2.2173313440957574m, lose-disk: p2, for: 1.7273379712784664s }
  - { at: 2.3009506922883447m, crash: p2, for: 3.054507751358673s }
  - { at: 2.34250828458718m, partition: [p1, p2], for: 3.6931003001891076s }
  - { at: 141194.018348814ms, partition: [p2, r4], for: 7.529196896273643s }
  - { at: 2.365758348623058m, partition: [p1], for: 3.5537163685262203s }
  - { at: 2.36682495807088m, crash: r3, for: 3.254863826480694s }
  - { at: 2.3747090256453958m, lose-disk: p1, for: 2.598506827474572s }
  - { at: 145.285670417198s, switch-off: r2, for: 56.342924069194126s }
  - { at: 145.285670417198s, crash: p1, for: 56.342924069194126s }
  - { at: 2.62385607634834m, lose-disk: r2, for: 1.3479736561656466s }
  - { at: 2.6858952866641337m, heal: all }
