# p1 raises pad-blocked while r1 is off. The program of r1 then starts without knowing its place, and
# the operator must still follow that alarm (L3).

seed: 1
robots: 2
speed: 60
for: 3m
minimalPrograms: true
script:
  - { at: 1s, set-batteries: all, to: 90 }
  - { at: 5s, switch-off: r1, for: 10s }
  - { at: 6s, carry: r1, pad: p1 }
  - { at: 20s, heal: all }
