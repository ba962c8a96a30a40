# r6 restarts on a pad without knowing it, and is told to leave. Its dock signal bounces, and it gets
# stuck, so it must announce that it is still there (S10).

seed: 18
robots: 7
pads: 3
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 2000, stableMs: 3000, drift: 0.05, dockedLeaseMs: 10000 }
zones: 1
for: 35.83631716620689s
speed: 150
drift: 0.05
charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10, approachMs: 2000 }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 5.442269181386981s, self-dock: r1, pad: p2, named: true }
  - { at: 6.681608249666169s, read-only-disk: r4, for: 6.323620151635259s }
  - { at: 6.681608249666169s, charge-robot: r4 }
  - { at: 7.967284937147051s, read-only-disk: r6, for: 3.2828676537144927s }
  - { at: 10.573182320185005s, update: r5, for: 51.485997467408886s }
  - { at: 10.950152590861544s, switch-off: r6, for: 7.497655172385276s }
  - { at: 11.875249769771472s, hold-pad: p1, for: 11.226213520299643s }
  - { at: 12.70522840130143s, switch-off: r4, for: 18.435169371580706s }
  - { at: 20.048192391571895s, flicker-dock: r6, for: 2.2505963737145067ms }
  - { at: 20.048834700449593s, stick: r6, both: true, for: 13.647617779299617s }
  - { at: 20.054365708897848s, misalign: r6, for: 35.65702159598004s }
  - { at: 20.055415887665262s, drive-fault: r6, for: 9.426871809642762ms }
