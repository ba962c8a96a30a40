# L5: r5 cannot leave, gets a turn, and then has to leave again, with the deadline of its sixth repeat.

seed: 9100376
robots: 5
pads: 1
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 30000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 180000 }
zones: 1
for: 6.100333333333334m
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 1h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 4.152912927162833s, switch-off: r3, for: 70.98737264515367s }
  - { at: 4.152912927162833s, switch-off: r2, for: 70.98737264515367s }
  - { at: 4.152912927162833s, switch-off: r5, for: 70.98737264515367s }
  - { at: 6.006705890013836s, stick: r5, both: true, for: 9.995471706246025m }
  - { at: 9.658314069779589s, repair: r2, how: remove, by: r1 }
  - { at: 14.865226755919867s, plug-in: r3, for: 13.552379391202702s }
  - { at: 74.8402855723165s, switch-off: r1, for: 3.7270367561117745m }
  - { at: 74.8402855723165s, switch-off: r4, for: 3.7270367561117745m }
