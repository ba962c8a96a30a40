# An assumption was broken: r3 learned of its removal while it was a candidate, and a late vote
# then made it the leader.

seed: 800600048
robots: 4
pads: 2
guard: robots
padSensors: false
padRelays: false
minimalPrograms: false
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 3000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 18000 }
zones: 1
for: 5.606457245837183m
speed: 60
drift: 0.001
charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10, topUpBelow: 50, offDock: cable }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 4.010684919686057m, switch-off: r2, for: 27.8872701250948s }
  - { at: 4.010684919686057m, switch-off: r3, for: 27.8872701250948s }
  - { at: 4.010684919686057m, switch-off: r1, for: 27.8872701250948s }
  - { at: 4.080585079556409m, carry: r1 }
  - { at: 244.85736549778517s, stick: r1, both: true, for: 68.2008547920268s }
  - { at: 244.85736549778517s, hold-pad: p2, for: 67.9008547920268s }
  - { at: 244.85736549778517s, charge-robot: r4 }
  - { at: 244.85736549778517s, charge-robot: r2 }
  - { at: 244.90915708344428s, repair: r3, how: remove, by: r4 }
  - { at: 4.119163977866294m, read-only-disk: r2, for: 6.589121803361922s }
  - { at: 4.119163977866294m, charge-robot: r2 }
  - { at: 4.13772817228036m, repair: r1, how: remove, by: r4 }
  - { at: 249.71424881292506s, charge-robot: r2 }
  - { at: 4.207033618262969m, switch-off: r4, for: 13.300269335554912s }
  - { at: 252.82221731241327s, charge-robot: r4 }
  - { at: 4.412955062144969m, charge-robot: r2 }
  - { at: 4.413361787180704m, carry: r2 }
  - { at: 4.416135313501271m, freeze: r4, for: 4.167599297898822s }
  - { at: 4.418832146709009m, travel: r4, for: 36.148134928918445s }
  - { at: 4.420909362315821m, link-down: 1, of: r3, for: 8.974421923351475s }
  - { at: 4.421727395838903m, release-robot: r2 }
  - { at: 4.44184761667399m, carry: r2, pad: p1 }
  - { at: 4.444118440782652m, hold-robot: r4, for: 2.494924912252464s }
  - { at: 4.444730404272365m, crash: r4, for: 8.631650498625822s }
  - { at: 4.444730404272365m, crash: r2, for: 8.631650498625822s }
  - { at: 4.466826980047704m, plug-in: r4, for: 3.856758786737919s }
  - { at: 268.2283653062582s, switch-off: r4, for: 25.922348702070302s }
  - { at: 4.671609438684614m, plug-in: r4, for: 14.251010629953816s }
  - { at: 4.69446306396594m, hold-robot: r2, for: 2.023505456581867m }
  - { at: 4.69946306396594m, switch-off: r2, for: 1.890188010155301m }
  - { at: 4.70446306396594m, carry: r2 }
  - { at: 4.705055384304421m, partition: [r2], for: 1.7978566080091212m }
  - { at: 4.705055384304421m, charge-robot: r4 }
  - { at: 4.705055384304421m, charge-robot: r2 }
  - { at: 4.72314070041726m, switch-off: r2, for: 8.827114988863467s }
  - { at: 4.748171411112494m, hold-pad: p1, for: 14.87436202110257s }
  - { at: 4.753478003016285m, switch-off: r3, for: 73.17727300263941s }
  - { at: 4.755978003016285m, carry: r3 }
  - { at: 4.772472145366172m, carry: r3, pad: p1 }
  - { at: 4.838359924104375m, crash: r1, for: 6.108664577594027s }
  - { at: 4.838710630765495m, hold-robot: r3, for: 22.871416348428465s }
  - { at: 4.843710630765496m, switch-off: r3, for: 3.367715079989284s }
  - { at: 290.9226378459297s, carry: r3 }
  - { at: 4.849907476875698m, update: r2, for: 2.1082393160508945m }
  - { at: 4.850892607507791m, stick: r3, both: true, for: 83.24672794016078s }
  - { at: 4.850892607507791m, partition: [r3], for: 21.476974201551638s }
  - { at: 4.850892607507791m, charge-robot: r4 }
  - { at: 4.850892607507791m, charge-robot: r2 }
  - { at: 4.887201845484941m, ignore-alarms: all, for: 92.35558119951747s }
  - { at: 4.909860315128229m, crash: r2, for: 4.270393047644757s }
  - { at: 4.909860315128229m, link-down: 1, of: r1, for: 4.955104375798255s }
  - { at: 4.934749258828349m, link-freeze: 1, for: 1.8449832030991091s }
  - { at: 4.940802113496699m, back-up: r4 }
  - { at: 4.940802113496699m, crash: r4, for: 300ms }
  - { at: 4.952514607513323m, charge-robot: r3 }
  - { at: 4.969138121982105m, freeze: r1, for: 5.6109138183631s }
  - { at: 5.00364238485368m, crash: r4, for: 300ms }
  - { at: 5.018053423393518m, heal: all }
