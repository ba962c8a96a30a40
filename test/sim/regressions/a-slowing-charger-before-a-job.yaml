# L4: r1 leaves for a job by its timed level, which a slowing charger has made too high.

seed: 8200024
robots: 2
pads: 2
guard: robots
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 6000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 36000 }
zones: 1
for: 10m
speed: 30
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
battery: { gauge: voltage }
padRates: [0.8, 0.7]
help: 1h
fleet:
  - { robot: r1, charging: { emptyAt: 0 }, battery: { chemistry: nimh, rest: 0.4, fullAt: 100, emptyAt: 0, gauge: voltage, step: 10, sensor: true, charger: slowing, chargerVolts: 1.531, liftVolts: 0.069, sagVolts: 0.048, peakVolts: 0, settling: 0.564, emptyVolts: 1.083, fullVolts: 1.366, work: 369m, charge: 88m }, jobs: { work: 20m, idle: 10m, need: 48, report: true } }
  - { robot: r2, charging: { emptyAt: 9 }, battery: { chemistry: nimh, rest: 0.1, fullAt: 100, emptyAt: 9, gauge: voltage, step: 10, sensor: true, charger: steady, chargerVolts: 1.548, liftVolts: 0.055, sagVolts: 0.047, peakVolts: 0, settling: 0.357, emptyVolts: 1.165, fullVolts: 1.396, work: 200m, charge: 96m }, jobs: { work: 20m, idle: 10m, need: 77, report: true } }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 19.52806828816654s, switch-off: r2, for: 12.484476747433655s }
  - { at: 19.52806828816654s, charge-robot: r1 }
  - { at: 19.678068288166543s, carry: r2 }
  - { at: 27.372219432378188s, carry: r1 }
  - { at: 28.010403635492548s, hold-pad: p1, for: 28.2836344540352s }
  - { at: 30.888810204854234s, hold-robot: r1, for: 129.120089247101s }
  - { at: 31.188810204854235s, switch-off: r1, for: 1.6798707612433161m }
  - { at: 31.488810204854236s, carry: r1 }
  - { at: 33.80362642966211s, charge-robot: r2 }
  - { at: 33889.634039253ms, travel: r1, for: 86.47352084913291s }
  - { at: 36.2095028932672s, park-robot: r1, for: 33.958758328226395s }
  - { at: 2.106895070114018m, jam: r1, for: 10.613119826093316s }
  - { at: 2.106895070114018m, charge-robot: r1 }
  - { at: 2.1352680289985924m, hold-robot: r2, for: 124.8427048436366s }
  - { at: 2.161923829684189m, carry: r1, pad: p2 }
  - { at: 129719.10360399024ms, hold-pad: p1, for: 32.778754815249705s }
  - { at: 2.16349157702735m, charge-robot: r1 }
  - { at: 2.164581689435113m, carry: r1 }
  - { at: 2.165876377142054m, carry: r1 }
  - { at: 130189.64864530368ms, switch-off: r1, for: 150.6109918087721s }
  - { at: 130189.64864530368ms, charge-robot: r2 }
  - { at: 2.172327477421728m, carry: r1 }
  - { at: 131.2788484395016s, plug-in: r1, for: 24.78939581711311s }
  - { at: 2.195572728245364m, hold-robot: r2, for: 29.21034925363492s }
  - { at: 2.2115703295861993m, switch-off: r1, for: 4.656589842657558s }
  - { at: 2.214070329586199m, carry: r1 }
  - { at: 2.2879624737791406m, charge-robot: r2 }
  - { at: 2.520719043849191m, charge-robot: r1 }
  - { at: 2.6451176264113747m, carry: r1, pad: p2 }
  - { at: 2.645274211177191m, switch-off: r1, for: 51.16391467321664s }
  - { at: 2.645274211177191m, charge-robot: r1 }
  - { at: 2.6589405398008723m, charge-robot: r2 }
  - { at: 161.6694951113779s, hold-robot: r1, for: 9.324933717376553s }
  - { at: 2.7082976403206653m, switch-off: r1, for: 25.249600997939705s }
  - { at: 163.6270310445223s, switch-off: r1, for: 9.41523778650444s }
  - { at: 2.7517969264245283m, plug-in: r1, for: 2.614907700869565m }
  - { at: 2.7863130002010923m, park-robot: r1, for: 18.430036396486685s }
  - { at: 2.796292812106355m, read-only-disk: r2, for: 7.830730199534446s }
  - { at: 3.089664986909531m, charge-robot: r2 }
  - { at: 3.0897423815499905m, switch-off: r1, for: 3.3663791164006884m }
  - { at: 3.0897423815499905m, charge-robot: r1 }
  - { at: 3.1203462255443446m, jam: r1, for: 10.251552726374939s }
  - { at: 3.1203462255443446m, charge-robot: r1 }
  - { at: 3.1427153353618147m, park-robot: r1, for: 2.242539099285302m }
  - { at: 3.1427153353618147m, park-robot: r2, for: 2.242539099285302m }
  - { at: 3.152399518295036m, carry: r1 }
  - { at: 3.152399518295036m, release-pad: p2, moved: r1 }
  - { at: 3.1793750833611316m, plug-in: r1, for: 6.320286319334992s }
  - { at: 3.181657206287297m, plug-in: r1, for: 4.311991803417913s }
  - { at: 3.426349951963251m, charge-robot: r2 }
  - { at: 3.4331677171525854m, stick: r2, both: true, for: 85.85492201931774s }
  - { at: 3.4331677171525854m, hold-pad: p1, for: 1.425915366988629m }
  - { at: 3.486099656987159m, switch-off: r2, for: 27.139238249976184s }
  - { at: 3.488599656987159m, carry: r2 }
  - { at: 3.4957914581894873m, travel: r2, for: 12.548852878645993s }
  - { at: 3.6490307276936558m, charge-robot: r2 }
  - { at: 3.826126223290339m, charge-robot: r2 }
  - { at: 3.9407505710870407m, switch-off: r1, for: 3.656645676199502m }
  - { at: 3.9407505710870407m, charge-robot: r1 }
  - { at: 3.9413555615291713m, switch-off: r1, for: 25.24556091085542s }
  - { at: 260.8562773133628s, park-robot: r1, for: 4.8559402583166955s }
  - { at: 4.35101056887613m, release-robot: r1 }
  - { at: 4.397960606300427m, park-robot: r2, for: 136.1925111440709s }
  - { at: 4.435011668452838m, update: r2, for: 11.779276275262237s }
  - { at: 4.461395232661162m, switch-off: r1, for: 12.26194681879133s }
  - { at: 4.564765457715839m, plug-in: r1, for: 7.960249373828992s }
  - { at: 4.617822687778001m, travel: r2, for: 5.896057096985169s }
  - { at: 4.673258520568877m, charge-robot: r2 }
  - { at: 4.840831874568636m, charge-robot: r1 }
  - { at: 4.859083084141215m, switch-off: r2, for: 5.704858191264793s }
  - { at: 5.007055319702098m, charge-robot: r1 }
  - { at: 301.323811011035s, heal: all }
