# S10: r3 starts on the pad that is waking it, and repeats a departure from before the wake.

seed: 8300174
robots: 3
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 5.131861181768071m
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 3h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 3.6557218918344008s, switch-off: r1, for: 27.303535715094768s }
  - { at: 3.6557218918344008s, switch-off: r2, for: 27.303535715094768s }
  - { at: 3.6557218918344008s, crash: p1, for: 8.591107162437401s }
  - { at: 6.526365475310013s, repair: r1, how: remove, by: r3 }
  - { at: 9.91021701581776s, repair: r2, how: remove, by: r3 }
  - { at: 13.453123805536888s, crash: p1, for: 16035.734682250768ms }
  - { at: 30.659257606929167s, switch-off: r3, for: 29.309032444632614s }
  - { at: 30.659257606929167s, crash: p1, for: 29.309032444632614s }
  - { at: 70.53613407188561s, crash: p1, for: 13.854108599550091s }
  - { at: 1.276186616813473m, switch-off: r3, for: 4.2129301347222645m }
  - { at: 3.2165439661091657m, new-program: r3 }
  - { at: 3.221543966109166m, carry: r3, pad: p1 }
  - { at: 3.221543966109166m, charge-pad: p1, for: 8.283503973553888s }
  - { at: 257.33536884327884s, heal: all }
  - { at: 257.33536884327884s, reconcile: r2 }
  - { at: 4.393922814054648m, heal: all }
