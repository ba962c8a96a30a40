# L3: p1 wakes a robot, and hears r2 and r3 only through others. A statement must clear them.

seed: 8300541
robots: 4
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 426926.32073905ms
speed: 10
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
padRates: [0.8]
help: 1h
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: li-ion, rest: 0.1, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: pausing, chargerVolts: 4.057, liftVolts: 0.233, sagVolts: 0.13, peakVolts: 0, settling: 0.406, emptyVolts: 3.435, fullVolts: 3.927, work: 5h, charge: 70m } }
  - { robot: r2, charging: { emptyAt: 7 }, battery: { chemistry: lifepo4, rest: 0.4, fullAt: 100, emptyAt: 7, gauge: noisy, step: 10, sensor: false, charger: slowing, work: 4.5h, charge: 52m } }
  - { robot: r3, charging: { emptyAt: 0 }, battery: { chemistry: lifepo4, rest: 0.7, fullAt: 91, emptyAt: 0, gauge: noisy, step: 25, sensor: true, charger: steady, work: 457m, charge: 48m }, jobs: { work: 20m, idle: 10m, need: 44, report: true } }
  - { robot: r4, charging: { emptyAt: 12 }, battery: { chemistry: li-ion, rest: 0.2, fullAt: 81, emptyAt: 12, gauge: voltage, step: 10, sensor: true, charger: steady, chargerVolts: 4.056, liftVolts: 0.196, sagVolts: 0.035, peakVolts: 0.312, settling: 0.319, emptyVolts: 3.614, fullVolts: 4.055, work: 447m, charge: 61m } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 19.588904220387338s, crash: r4, for: 1.0577410263384226s }
  - { at: 21.49499224182218s, lose-disk: r2, for: 1.2808385837862737s }
  - { at: 21.986445415704512s, replay: r1/2/81, to: all }
  - { at: 250.81090615396388s, switch-off: r2, for: 11.251571535528637s }
  - { at: 4.247998074220959m, switch-off: r2, for: 12.135766723682172s }
  - { at: 4.247998074220959m, charge-robot: r3 }
  - { at: 4.247998074220959m, charge-robot: r1 }
  - { at: 255.02988445325755s, carry: r2 }
  - { at: 4.371809044429101m, charge-robot: r3 }
  - { at: 4.41964444847079m, update: r2, for: 42.67684930781834s }
  - { at: 4.604687674025073m, lead: r3 }
  - { at: 4.649385765748098m, router-restart: all, for: 28.826030182186514s }
  - { at: 4.6613926338001175m, crash: r1, for: 2.768564170449972s }
  - { at: 4.682284904291853m, exhaust: r4 }
  - { at: 4.707540864190124m, crash: r1, for: 2.2624392112211793s }
  - { at: 282.4958818516228s, charge-robot: r1 }
  - { at: 282.4958818516228s, switch-off: r3, for: 40.773310882179075s }
  - { at: 4.713264697527047m, carry: r3, pad: p1 }
  - { at: 4.713264697527047m, charge-pad: p1, for: 15.040285445004702s }
  - { at: 4.741278595209121m, drift: r2, rate: -0.00027703715115785603 }
  - { at: 4.753408168872818m, lose-gauge: r1, for: 7.301968371053226s }
  - { at: 4.759016454020515m, drift: r1, rate: -0.0009197769155725836 }
  - { at: 5.012917858785018m, heal: all }
  - { at: 5.012917858785018m, deafen: r1, to: r2 }
  - { at: 5.012917858785018m, deafen: r3, to: p1 }
  - { at: 5.012917858785018m, deafen: p1, to: r3 }
  - { at: 5.012917858785018m, deafen: r2, to: p1 }
  - { at: 5.012917858785018m, deafen: p1, to: r2 }
  - { at: 5.012917858785018m, deafen: r3, to: p1 }
  - { at: 5.012917858785018m, deafen: p1, to: r3 }
  - { at: 5.012917858785018m, deafen: p1, to: r3 }
  - { at: 5.097823041500757m, settle: all }
