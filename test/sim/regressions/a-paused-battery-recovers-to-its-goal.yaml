# r1 docks while its charge is paused. Without the load of the motors, its voltage gauge rises to
# `chargeTo` within seconds, which must not count as a complete charge (L6).

seed: 1
robots: 2
minimalPrograms: true
timing: wifi
speed: 1
for: 5m
battery: { chemistry: li-ion, gauge: voltage, sensor: false, emptyVolts: 3.3, fullVolts: 4.1, sagVolts: 0.1 }
script:
  - { at: 1s, set-batteries: all, to: 80 }
  - { at: 2s, pause-charge: r1, how: paused }
  - { at: 5s, charge-robot: r1 }
