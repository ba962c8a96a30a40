# An operator resumes a parked robot whose top-up has paused. The robot may leave for its work.

seed: 75
robots: 5
pads: 2
guard: controller
padSensors: true
padRelays: true
minimalPrograms: false
anonymous: false
radio: lan
timing: lan
zones: 1
for: 2.812920294224538m
speed: 150
drift: 0.001
charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10 }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 2.3901025508204476m, park-robot: r5, for: 5.473599541801959s }
  - { at: 2.3962651243115154m, stick: r1, both: true, for: 4.930029961345717s }
  - { at: 2.4002664850346993m, pause-charge: r5, how: paused, for: 9.342788325995206s }
  - { at: 2.4042034796390994m, carry: r1, pad: p2 }
  - { at: 2.413751737810361m, carry: r1 }
  - { at: 2.418541635602402m, travel: r1, for: 14.786187631380745s }
