# r1 docks while its battery is too hot to charge, and gives way to r2. Its voltage has recovered at
# rest and its timer has run, but it has gained nothing, so the visit must not end as done (L6).

seed: 1
robots: 2
minimalPrograms: true
speed: 10
for: 90s
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, battery: { gauge: voltage } }
battery: { chemistry: li-ion, gauge: voltage, sensor: false, emptyVolts: 3.3, fullVolts: 4.1, sagVolts: 0.1 }
script:
  - { at: 0.1s, set-batteries: all, to: 20 }
  - { at: 0.2s, charge-robot: r1 }
  - { at: 2s, pause-charge: r1, how: alarm }
  - { at: 12s, swap-battery: r2, size: 1, to: 8 }
