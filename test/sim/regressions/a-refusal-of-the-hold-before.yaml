# The refusal of an earlier hold waits for a slow disk, and is sent during the last hold. That one is
# neither stored nor announced when p1 crashes, so p1 may forget it.

seed: 1
robots: 6
pads: 1
guard: controller
radio: lan
for: 60s
speed: 30
faults: none
script:
  - { at: 10s, slow-disk: p1, by: 1200ms, for: 10s }
  - { at: 13s, hold-pad: p1, for: 100ms }
  - { at: 13.2s, hold-pad: p1, for: 200ms }
  - { at: 13.25s, charge-robot: r2 }
  - { at: 13.25s, charge-robot: r3 }
  - { at: 15.35s, hold-pad: p1, for: 10s }
  - { at: 15.45s, crash: p1, for: 100ms }
