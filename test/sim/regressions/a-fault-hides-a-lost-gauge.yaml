# S9 was violated: r1 has lost its gauge, and then pauses between failed undockings. That fault
# seemed to explain the missing level, so r1 went back to work once a person had moved it.

robots: 2
speed: 30
timing: wifi
for: 30s
padSensors: false
padRelays: false
program: { sensors: [contacts] }
script:
  - { at: 1s, set-batteries: all, to: 50 }
  - { at: 2s, charge-robot: r1 }
  - { at: 2600ms, jam: r1, for: 12s }
  - { at: 3s, blank-gauge: r1 }
  - { at: 4s, release-robot: r1 }
  - { at: 12s, carry: r1 }
  - { at: 12100ms, release-pad: p1, moved: r1 }
