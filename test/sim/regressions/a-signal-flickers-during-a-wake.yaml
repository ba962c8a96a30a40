# S10: the dock signal of a running robot flickers while p1 is waking r2. That must not clear r2.

seed: 8301597
robots: 5
visitors: 2
pads: 1
guard: hub
padSensors: false
padRelays: false
minimalPrograms: true
remembersPlace: true
makesWay: true
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 3.1943386971738494m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
help: 1h
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 1.8748839047038928s, disable-robot: r4, for: 22.68522695521824s }
  - { at: 3.1060303331790338s, charge-robot: r4 }
  - { at: 3.2029707166040318s, router-restart: all, for: 7.621633295668289s }
  - { at: 3.2029707166040318s, link-down: 1, of: r1, for: 7.014870700361208s }
  - { at: 4.484430222907104s, switch-off: r2, for: 50.92236832464114s }
  - { at: 4.484430222907104s, switch-off: r1, for: 50.92236832464114s }
  - { at: 4.8559397489810365s, slow: r1, by: 200.98761390522125ms, for: 8.443772549321874s }
  - { at: 5.155401758966036s, loosen-contacts: r4, for: 27.00999970443081s }
  - { at: 6.016865021386184s, back-up: p1 }
  - { at: 6.016865021386184s, link-down: 1, of: r2, for: 7.776342147015966s }
  - { at: 6.016865021386184s, crash: p1, for: 300ms }
  - { at: 7.00605429973919s, repair: r2, how: remove, by: r3 }
  - { at: 9.598160348902457s, crash: p1, for: 300ms }
  - { at: 10.325277261198499s, repair: r1, how: remove, by: r3 }
  - { at: 13.434763964498416s, release-robot: r1 }
  - { at: 86.46650716117583s, disable-robot: r1, for: 25.71521548135206s }
  - { at: 90.09637150953058s, travel: r4, for: 5.138859746139497s }
  - { at: 90.09637150953058s, link-down: 1, of: r1, for: 10.538955403659493s }
  - { at: 1.510382899515719m, mute: r1, for: 3.1847273272136225s }
  - { at: 1.510382899515719m, link-freeze: 1, for: 9.56107940722257s }
  - { at: 90.99945594775025s, freeze: r2, for: 3.8654353509941144s }
  - { at: 90.99945594775025s, link-down: 1, of: r4, for: 8.317850613361225s }
  - { at: 90.99945594775025s, slow-disks: all, by: 5.959947586432099s, for: 20.74984566180501s }
  - { at: 1.6746402539514627m, charge-robot: r1 }
  - { at: 1.7049464823674256m, freeze-gauge: r3, percent: 99, for: 8.091736184433103s }
  - { at: 1.8056624865252524m, disable-robot: r1, for: 11.549545113928616s }
  - { at: 1.8197084874124372m, switch-off: r1, for: 2.887386278482154s }
  - { at: 1.856998173835765m, link-freeze: 1, for: 2.2042511840164662s }
  - { at: 1.862915898586701m, crash: r3, for: 5.287122847046703s }
  - { at: 112.4222638446698s, link-down: 1, for: 1.662518119448796s }
  - { at: 1.884475049841761m, disable-robot: r5, for: 25.37576953927055s }
  - { at: 1.900533219917755m, partition: [r2, r4], for: 599.5726814679801ms }
  - { at: 1.900533219917755m, link-down: 1, of: r3, for: 11.896670402409509s }
  - { at: 114.1262563899625s, ignore-leave: r4, count: 4 }
  - { at: 1.9510453439564677m, crash: r3, for: 1.4590833742283287s }
  - { at: 1.9626887115677043m, hold-robot: r5, for: 20.476199003029613s }
  - { at: 1.9646386045345572m, lose-disk: r1, for: 1.1709158128949348s }
  - { at: 1.9703606985835358m, jam: r5, for: 5.159388274070807s }
  - { at: 1.9703606985835358m, charge-robot: r5 }
  - { at: 1.9863271782917435m, router-restart: all, for: 8.344545183470473s }
  - { at: 2.035251634179071m, back-up: p1 }
  - { at: 2.035251634179071m, crash: p1, for: 300ms }
  - { at: 2.037091760094045m, flicker-dock: r5, for: 5.888351993984543ms }
  - { at: 2.037300093427378m, flicker-dock: r5, for: 5.179854322108439ms }
  - { at: 123.44556996336672s, lose-disk: r4, for: 1.465038108502049s }
  - { at: 123.44556996336672s, release-pad: p1 }
  - { at: 123.44556996336672s, link-down: 1, of: r3, for: 10.742996868593618s }
  - { at: 123.44556996336672s, slow-disks: all, by: 8.191963330842555s, for: 36.58935805934016s }
  - { at: 2.0596253506153976m, miss-dock: r2 }
  - { at: 124.07550728298285s, carry: r5 }
  - { at: 2.095435518505207m, park-robot: r3, for: 4.696095623937436s }
  - { at: 126.7480922893621s, jam: r3, for: 118.8027373440098s }
  - { at: 126.7480922893621s, charge-robot: r3 }
  - { at: 2.125444527322737m, charge-robot: r3 }
  - { at: 2.125444527322737m, switch-off: r2, for: 19.35879305026028s }
  - { at: 2.130444527322737m, carry: r2, pad: p1 }
  - { at: 2.130444527322737m, charge-pad: p1, for: 17.790747942891905s }
  - { at: 2.130444527322737m, charge-robot: r5 }
  - { at: 2.130444527322737m, charge-robot: r3 }
  - { at: 127.82725163261871s, flicker-dock: r2, for: 3.4294731304980814ms }
  - { at: 127.82827963083506s, offset-gauge: r2, by: 11, for: 57.9983507306315ms }
  - { at: 2.132765482362835m, flicker-charging: r2, for: 3.7161955729825418ms }
  - { at: 127.9784289417701s, flicker-charging: r2, for: 3.578888850985095ms }
  - { at: 2.142286149534685m, switch-off: r2, for: 4.568830005184282s }
  - { at: 128.5706812090706s, carry: r3 }
  - { at: 2.172659539355526m, charge-robot: r2 }
  - { at: 2.2131032486415156m, charge-robot: r2 }
  - { at: 2.2181291366946727m, misalign: r3 }
  - { at: 2.225530962732155m, misalign: r1, for: 31.602534925565124s }
  - { at: 2.237869497492599m, change-members: r2, how: add, rank: 2 }
  - { at: 2.237869497492599m, charge-robot: r5 }
  - { at: 2.237869497492599m, charge-robot: r1 }
  - { at: 2.28248548241565m, switch-off: r2, for: 11.909446645155548s }
  - { at: 2.28248548241565m, charge-robot: r1 }
  - { at: 2.28248548241565m, charge-robot: r3 }
  - { at: 2.288002053287734m, remove-sensor: p1 }
  - { at: 2.3152731568862994m, flicker-dock: r3, for: 4.029021083610132ms }
