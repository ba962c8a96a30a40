# S2: r2 hears epoch 3014, restarts, and makes two repairs from the epoch on its disk.

seed: 8700100
robots: 4
pads: 1
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 2.2629876127965223m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
program: { sensors: [contacts, pad, lane] }
help: 1h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 847.4207588005811ms, switch-off: r1, for: 35.99002230281476s }
  - { at: 847.4207588005811ms, switch-off: r3, for: 35.99002230281476s }
  - { at: 847.4207588005811ms, switch-off: r2, for: 47.7330431425944s }
  - { at: 847.4207588005811ms, ignore-leave: r4, count: 3 }
  - { at: 2.9994445615215226s, repair: r1, how: remove, by: r4 }
  - { at: 6.5631860895780845s, repair: r3, how: remove, by: r4 }
  - { at: 9.079153202823363s, carry: r4 }
  - { at: 9.079153202823363s, release-pad: p1, moved: r4 }
  - { at: 10.126927617634646s, repair: r2, how: remove, by: r4 }
  - { at: 20.02365106572397s, carry: r1 }
  - { at: 20.02365106572397s, release-pad: p1, moved: r1 }
  - { at: 20.30042935514357s, offset-gauge: r2, by: -36, for: 19.798841934651136s }
  - { at: 24.92539977715351s, stick: r2, for: 42.227539288811386s }
  - { at: 31.17456837893663s, freeze-gauge: r4, percent: 100, for: 8.722038091742434s }
  - { at: 31.190507014841135s, offset-gauge: r4, by: 34, for: 33.50534098921344ms }
  - { at: 35.01214197077788s, charge-robot: r3 }
  - { at: 36.53744306161534s, switch-off: r4, for: 12.043020839779638s }
  - { at: 37.1673028907273s, repair: r4, how: remove, by: r1 }
  - { at: 50.9184777429601s, switch-off: r4, for: 103.5936230899766s }
  - { at: 50.9184777429601s, charge-robot: r4 }
  - { at: 50.9184777429601s, charge-robot: r2 }
  - { at: 51.0684777429601s, carry: r4 }
  - { at: 56.227823418052864s, charge-robot: r3 }
  - { at: 59.25891873768997s, drive-off: r4 }
  - { at: 60.204661882864315s, switch-off: r2, for: 49.56699954487849s }
  - { at: 60.204661882864315s, switch-off: r3, for: 97.51070653439965s }
  - { at: 60.83534447805491s, repair: r2, how: remove, by: r1 }
  - { at: 63.20824168059043s, read-only-disk: r4, for: 5.1496886044740675s }
  - { at: 1.6866742397402412m, charge-robot: r4 }
  - { at: 1.8033519294043072m, ignore-leave: r3 }
  - { at: 1.82452769046238m, switch-off: r1, for: 48.24370698952116s }
  - { at: 1.82452769046238m, crash: r4, for: 48.24370698952116s }
  - { at: 109.7766162767075s, charge-robot: r1 }
  - { at: 1.8459478011350923m, carry: r3 }
  - { at: 1.8683004135294663m, repair: r1, how: remove, by: r2 }
  - { at: 1.8765397390420548m, plug-in: r3, for: 9.673764935974031s }
  - { at: 1.8918603754229844m, release-robot: r3 }
  - { at: 1.9083169193918972m, new-program: r3 }
  - { at: 1.9218449573447773m, park-robot: r3, for: 9.784746742527933s }
  - { at: 1.9272734495024972m, repair: r3, how: remove, by: r2 }
  - { at: 1.9379780916450544m, carry: r3, pad: p1 }
