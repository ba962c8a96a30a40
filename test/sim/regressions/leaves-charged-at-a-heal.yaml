# L1: r1 is leaving its pad when the faults end, and has enough charge for the rest of the run.

robots: 2
speed: 60
for: 8m
queue: { maxOvertakes: 0 }
fleet: [{ robot: r1, battery: { work: 100h } }]
script:
  - { at: 1s, set-batteries: all, to: 80 }
  - { at: 2s, charge-robot: r1 }
  - { at: 5s, release-robot: r1 }
  - { at: 5.001s, heal: all }
