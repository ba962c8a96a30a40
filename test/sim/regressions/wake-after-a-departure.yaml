# L7 must accept the alarm for r2: it has reported its departure, but may be the robot being woken.

seed: 7100219
robots: 4
pads: 1
guard: controller
padSensors: false
padRelays: false
minimalPrograms: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 6000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 36000 }
zones: 1
for: 4.274278539723368m
speed: 30
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 10m
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 214.2884178299648s, switch-off: r4, for: 7.5430198712740095s }
  - { at: 3.7027199945253475m, switch-off: r2, for: 17681.6111643333ms }
  - { at: 3.7077199945253474m, charge-pad: p1, for: 6.133811586117373s }
