# The board r4 holds the slot r1 and gets stuck on the pad. Its alarm names r1, which satisfies L5.

seed: 165
robots: 5
pads: 1
guard: controller
anonymous: true
radio: xbee
timing: xbee
zones: 1
for: 51.22200000000001s
speed: 60
drift: 0.001
charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10 }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 35.10985178454313s, stick: r4, both: true, for: 43.8573760651052s }
  - { at: 39.71025746258721s, release-pad: p1 }
