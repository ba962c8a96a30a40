# With a slow disk, a leader's earlier proposal loops back to it after it has made the next one.
seed: 391
robots: 2
late: 1
pads: 1
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 8m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 75.05002122255974s, plug-in: r1, for: 76.49228897779248s }
  - { at: 2.00231432035837m, crash: r2, for: 300ms }
  - { at: 123.8901807228336s, restore: r2, for: 811.217067224672ms }
  - { at: 128209.48268000502ms, crash: r2, for: 206.26448390912262ms }
  - { at: 2.4316125225644405m, travel: r2, for: 32.78184204092249s }
  - { at: 2.9667036941525557m, switch-off: r1, for: 7.022262060828507s }
  - { at: 191.1790408132365s, hold-pad: p1, for: 5.655498014483601s }
  - { at: 3.199524424878958m, change-members: r1, how: rank, rank: 61 }
  - { at: 3.199524424878958m, slow-disks: all, by: 5.779560751793906s, for: 43.12601745617576s }
  - { at: 196.8345388277201s, switch-off: r1, for: 11.248475192394107s }
  - { at: 3.469407272667818m, switch-off: r1, for: 8.376123817893676s }
  - { at: 3.7696732537902427m, link-down: 1, of: r1, for: 5.08348185593728s }
  - { at: 233.9323468693765s, change-members: r2, how: add }
  - { merge: r1/2/1, to: r2 }
  - { merge: r1/2/27, to: r2 }
