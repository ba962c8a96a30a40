# S9: r2 reads in one burst that it was carried off its pad, and then plugged in.

seed: 8900021
robots: 3
late: 2
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: false
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 3.463781548275654m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 10m
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 17.328099853051825s, crash: r2, for: 300ms }
  - { at: 17.524872611155732s, miss-dock: r2 }
  - { at: 17.799380939705298s, miss-dock: r3 }
  - { at: 17.799380939705298s, change-members: r2, how: add }
  - { at: 17.799380939705298s, crash: p1, for: 9.847421282040887s }
  - { at: 18.155760455979035s, change-members: r3, how: add }
  - { at: 2.8207357527642745m, partition: [r3], for: 42.405371794011444ms }
  - { at: 2.823454014447052m, crash: p1 }
  - { at: 170.0589485551184s, partition: [r3], for: 695.5506819393486ms }
  - { at: 2.93353997675376m, release-pad: p1 }
  - { at: 2.958861108065117m, update: r1, for: 1.7656508277752436s }
  - { at: 178.2821580179315s, partition: [r1, p1, r3], for: 198.18772350903598ms }
  - { at: 2.981009909745306m, partition: [r1, p1, r3], for: 64.42054081941023ms }
  - { at: 2.9854405696877513m, partition: [r1, p1, r3], for: 766.626341866795ms }
  - { at: 2.9963078551762736m, freeze: r2, for: 4.315570771318395s }
  - { at: 3.034775494772087m, carry: r2 }
  - { at: 3.0353022088156063m, lose-navigation: r2, near: true, docks: true }
  - { at: 3.0437770068032357m, plug-in: r2, for: 6.11961282028351s }
  - { at: 182.8102202353291s, park-robot: r1, for: 4.386286174005363s }
  - { at: 3.050002555946121m, park-robot: r1, for: 9.254481105715968s }
  - { at: 3.0515348130844067m, partition: [r1, p1, r3], for: 644.0299644274637ms }
  - { at: 3.0659908610163256m, carry: r1 }
  - { at: 3.0659908610163256m, release-pad: p1, moved: r1 }
  - { at: 184.0059050000226s, partition: [r1, p1, r3], for: 824.3090205593035ms }
