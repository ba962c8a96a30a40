# A robot that is stuck in the lane of an unknown pad must be recorded despite the open sensor.

seed: 602100
robots: 6
pads: 3
guard: controller
padSensors: true
padRelays: true
minimalPrograms: false
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 2000, stableMs: 3000, drift: 0.05 }
zones: 1
for: 2.0952055374330247m
speed: 300
drift: 0.05
charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10 }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 98.78753929437603s, park-robot: r2, for: 4.763810696187429s }
  - { at: 99.19586239218944s, charge-robot: r2 }
  - { at: 99.87192147210706s, crash: p3, for: 4.2740808119103315s }
  - { at: 1.66951899713759m, carry: r6, pad: p3 }
  - { at: 1.6760095825816195m, switch-off: r6, for: 2.1084811294218526s }
  - { at: 1.6980984727814794m, remove-sensor: p1 }
  - { at: 1.7111689257137912m, stick: r6, both: true }
  - { at: 1.7384276008165906m, crash: r4, for: 3.694109864226775s }
  - { at: 1.7969646514549387m, crash: r6, for: 3.324677273074631s }
