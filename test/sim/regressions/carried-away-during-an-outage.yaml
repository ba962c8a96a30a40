# S10: r2 is carried away and declared moved during an outage, and must not drive back.

seed: 8600428
robots: 4
pads: 2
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
for: 34.65312208156715s
speed: 30
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 10m
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 18.378761755116283s, link-down: 1, for: 8.039912761081942s }
  - { at: 20.98919939333573s, carry: r2 }
  - { at: 20.98919939333573s, release-pad: p2, moved: r2 }
  - { at: 21.083721215757773s, switch-off: r2, for: 2.033921179630173m }
