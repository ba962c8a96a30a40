# r1 is put on the pad while it backs off after a restart, and leaves without a turn. Its next
# approach has only the short lease, so an outage may end it (L4).

seed: 5
robots: 1
pads: 1
speed: 1
for: 3m
script:
  - { at: 10s, charge-robot: r1 }
  - { at: 45s, crash: r1, for: 5s }
  - { at: 50.6s, put-on-pad: r1, pad: p1 }
  - { at: 65s, partition: [r1], for: 5s }
