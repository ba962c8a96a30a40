# A person states that a robot was moved, and then puts it on another pad while it is still off.
# The statement stops it as it undocks, and it has no sensor that could object.
seed: 881064
robots: 4
pads: 2
guard: controller
minimalPrograms: true
makesWay: true
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
for: 342.26s
speed: 10
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 1h
script:
  - { at: 1.6982m, hold-robot: r3, for: 20.1001m }
  - { at: 1.6982m, charge-robot: r4 }
  - { at: 1.7032m, switch-off: r3, for: 620.2324s }
  - { at: 3.6319m, charge-robot: r2 }
  - { at: 3.6718m, charge-robot: r1 }
  - { at: 3.6956m, switch-off: r2, for: 1.3301m }
  - { at: 4.8558m, carry: r2 }
  - { at: 4.8558m, release-pad: p1, moved: r2 }
  - { at: 5.0030m, carry: r2, pad: p2 }
  - { at: 5.0149m, heal: all }
