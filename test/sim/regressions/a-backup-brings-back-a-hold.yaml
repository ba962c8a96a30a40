# The backup of p1 contains a hold that the operator has since ended. When the faults end, the
# operator must resume the pad again, or no robot is admitted.

seed: 1
robots: 3
pads: 1
guard: controller
radio: lan
for: 300s
speed: 600
faults: none
script:
  - { at: 10s, hold-pad: p1, for: 5s }
  - { at: 12s, back-up: p1 }
  - { at: 13s, crash: p1, for: 300ms }
  - { at: 20s, restore: p1, for: 300ms }
  - { at: 30s, heal: all }
