# Only r1 remembers the lost disk of r2, and is out of range until r2 has joined and restarted.
# r2 cannot know of the loss before r1 answers, and must not vote afterwards (S5).

seed: 1
robots: 2
pads: 2
guard: controller
radio: lan
for: 60s
speed: 100
faults: none
script:
  - { at: 19s, partition: [r2], for: 11.5s }
  - { at: 20s, lose-disk: p1, for: 1s }
  - { at: 23s, lose-disk: p2, for: 1s }
  - { at: 30s, lose-disk: r2, for: 1s }
  - { at: 30.6s, partition: [r1], for: 10s }
  - { at: 36s, crash: r2, for: 1s }
  - { at: 48s, crash: r1, for: 5s }
