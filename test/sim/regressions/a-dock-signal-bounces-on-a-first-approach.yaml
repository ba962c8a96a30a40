# r1 is stuck on its first approach, and its dock signal bounces. That is no measured trip, so the
# approach keeps its deadline of ten minutes (L5).

seed: 5
robots: 1
pads: 1
speed: 1
for: 15m
script:
  - { at: 10s, charge-robot: r1 }
  - { at: 11s, stick: r1, for: 12m }
  - { at: 15s, flicker-dock: r1, for: 350ms }
