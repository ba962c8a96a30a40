# S9: a gauge goes blank while the program pauses, so the robot learns of that only afterward.

seed: 8300945
robots: 4
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 1.7373160018912719m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
program: { sensors: [] }
help: 10m
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 3.1815671678166835s, crash: p1, for: 18.42395603887271s }
  - { at: 3.1815671678166835s, misalign: r3, for: 22.64738860493526s }
  - { at: 4.873441385547631s, release-robot: r3 }
  - { at: 15.78558512579184s, hold-pad: p1, for: 1.7415135377362214m }
  - { at: 16.562475940282457s, hold-robot: r1, for: 49.14784656052944s }
  - { at: 16.783629549178293s, switch-off: r1, for: 20.66875034798868s }
  - { at: 36.878642441588454s, carry: r4, pad: p1 }
  - { at: 36.8877745709505s, freeze-gauge: r4, for: 16.987342145992443s }
  - { at: 37.04980467259534s, ignore-stop: r4 }
  - { at: 37.0541212610784s, update: r4, for: 19.43079159189947s }
  - { at: 37.1114729478996s, stick: r4, both: true, for: 7.247588970279321s }
  - { at: 37.1114729478996s, hold-pad: p1, for: 6.947588970279321s }
  - { at: 39.37034164122306s, hold-pad: p1, for: 8.408192572928964s }
  - { at: 40.5646348121576s, put-on-pad: r3, pad: p1 }
  - { at: 42.73682284203824s, carry: r4, pad: p1 }
  - { at: 42.96107287847606s, put-on-pad: r3, pad: p1 }
  - { at: 43.588345846561715s, crash: p1, for: 3.507877536979504s }
  - { at: 44.05906191817892s, switch-off: r4, for: 2.36042404465843s }
  - { at: 44.20367251085118s, travel: r4, for: 7.526593884429895s }
  - { at: 45.37829808595124s, stick: r4, both: true, for: 4.840967099345289s }
  - { at: 45.37829808595124s, hold-pad: p1, for: 4.5409670993452895s }
  - { at: 46.97547034474555s, jam: r4, for: 15.961522227223032s }
  - { at: 46.97547034474555s, charge-robot: r4 }
  - { at: 47.19670604663901s, crash: p1, for: 2.492248403839767s }
  - { at: 65274.43170963905ms, ignore-stop: r3 }
  - { at: 1.088028548811369m, drive-fault: r3, for: 42.17969659832306ms }
  - { at: 65.28204851818504s, stick: r3, both: true, for: 27.638245806097984s }
  - { at: 65.36722618054831s, put-on-pad: r3, pad: p1, named: true }
  - { at: 65.69384288657457s, charge-robot: r1 }
  - { at: 71.5839302268112s, hold-robot: r4, for: 1.9304379464957553m }
  - { at: 72.6007752317004s, switch-off: r3, for: 9.129058039397933s }
  - { at: 72.6007752317004s, charge-robot: r4 }
  - { at: 72.6007752317004s, charge-robot: r2 }
  - { at: 73.4806548046181s, park-robot: r1, for: 8.802845564787276s }
  - { at: 73.4806548046181s, park-robot: r2, for: 8.802845564787276s }
  - { at: 73.4806548046181s, park-robot: r3, for: 8.802845564787276s }
  - { at: 77.84328895509243s, flicker-dock: r3, for: 2.559957650140859ms }
  - { at: 77.85578895509244s, flicker-dock: r3, for: 2.261523515800946ms }
  - { at: 77.86828895509242s, flicker-dock: r3, for: 3.1726382062770426ms }
  - { at: 77.88078895509243s, flicker-dock: r3, for: 3.6499542479868974ms }
  - { at: 77.88207758701174s, update: r4, for: 3.789731644256972s }
  - { at: 84.94226541507058s, crash: p1, for: 14.787050810060464s }
  - { at: 85.49806137396345s, blank-gauge: r3, for: 21.60388905729633s }
