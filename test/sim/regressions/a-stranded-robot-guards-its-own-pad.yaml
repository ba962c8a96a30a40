# r1 restarts on one of two pads, and only the pad's record says on which. Its own grant hides that
# record, which must not make it cancel and repeat its request without end.

seed: 5
robots: 1
pads: 2
guard: robots
for: 500s
bodies: { drive: 4m, rest: 0.5 }
script:
  - { at: 100ms, swap-battery: r1, size: 1 }
  - { at: 3s, swap-battery: r1, size: 1, to: 30 }
  - { at: 15s, lose-navigation: r1 }
  - { at: 50s, crash: r1, for: 10s }
