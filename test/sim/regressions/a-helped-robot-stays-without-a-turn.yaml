# L5 was violated: r1 misses in one turn, and is put on a dock that it cannot name. It stayed there
# without a turn, and blocked both docks without an alarm.

robots: 2
pads: 2
speed: 30
timing: wifi
for: 60s
padSensors: false
padRelays: false
program: { sensors: [contacts] }
script:
  - { at: 1s, set-batteries: all, to: 50 }
  - { at: 2s, misalign: r1 }
  - { at: 3s, charge-robot: r1 }
  - { at: 15s, put-on-pad: r1, pad: p2 }
