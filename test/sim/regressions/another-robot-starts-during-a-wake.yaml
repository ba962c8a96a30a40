# S10: r1 starts while p1 is waking r3, and suspects that it is on the pad. That must not clear r3.

seed: 7100233
robots: 3
pads: 1
guard: controller
padSensors: false
padRelays: false
minimalPrograms: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 2.511679562545012m
speed: 10
drift: 0.001
charging: { policy: fifo, topUpBelow: 50, requestBelow: 30, chargeTo: 90, criticalBelow: 10, offDock: cable, schedule: [{ from: "06:00", to: "21:30", days: [tue, thu, sat], chargeTo: 99 }, { from: "13:00", to: "00:30", requestBelow: 52, chargeTo: 98 }] }
starts: "tue 09:02"
program: { sensors: [contacts], ignoresMoved: true }
help: 1h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 4.0530256943777205s, carry: r1 }
  - { at: 7.094635771634057s, jam: r1, for: 43.472850460396145s }
  - { at: 17.582198930159212s, release-pad: p1, moved: r1 }
  - { at: 19.527039451450108s, step-wall-clock: r2, by: 2172m }
  - { at: 70.4208903355524s, hold-robot: r2, for: 45.45880511740688s }
  - { at: 1.17868150559254m, switch-off: r2, for: 11.038657764648088s }
  - { at: 70.95532120540739s, exhaust: p1 }
  - { at: 71.0208903355524s, carry: r2 }
  - { at: 1.6868704307135194m, step-wall-clock: r1, by: -7152m }
  - { at: 1.9323325712242294m, switch-off: r1, for: 13.507964228326454s }
  - { at: 1.9348325712242294m, carry: r1 }
  - { at: 125.5670730122365s, switch-off: r3, for: 615.9994799874723s }
  - { at: 2.097784550203942m, carry: r3, pad: p1 }
  - { at: 2.097784550203942m, charge-pad: p1, for: 5.619524029195309m }
