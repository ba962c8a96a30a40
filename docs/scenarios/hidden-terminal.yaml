# The hidden terminal problem on HC-12 radios. r1 and r4 are at opposite ends of a long hall. Both
# can reach the members in the middle, but they are out of range of each other, so their frames can
# collide at the members in between.
#
# Run it with: roost sim docs/scenarios/hidden-terminal.yaml

robots: 4
radio: hc12
for: 1h

hidden:
  - [r1, r4]

# r2 is closer to r1, so it still receives r1 when r1 and r4 send at the same time. At p1, both
# signals are equally strong.
gains:
  - { from: r4, to: r2, gainDb: -12 }
  - { from: r2, to: r4, gainDb: -12 }
