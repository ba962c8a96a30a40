# The gauge of r1 sags once by 14 points, and later drops by 50 to the critical level. That is no
# sag, so r1 must stop working.

seed: 33
robots: 6
pads: 1
guard: controller
anonymous: false
radio: lan
timing: { beatMs: 300, idleFactor: 4, slotMs: 25, retryMs: 60, staggerMs: 0, leaseMs: 2000, stableMs: 3000, drift: 0.001, dockedLeaseMs: 20000 }
zones: 1
for: 84.2s
speed: 600
drift: 0.001
charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10, approachMs: 500 }
queue: { maxOvertakes: 4 }
faults: none
script:
  - { at: 6.618627475590911s, pause-charge: r6, how: alarm, for: 4.2286681885831054s }
  - { at: 6.660809590995777s, misalign: r4, for: 1.1147280842065812s }
  - { at: 7.3969277086458165s, ignore-stop: r4 }
  - { at: 7.697463245526888s, drive-off: r4 }
  - { at: 7.979902855111286s, ignore-leave: r4 }
  - { at: 8.25880874607712s, flicker-charging: r3, for: 0.5803141796728596ms }
  - { at: 8.895627324322705s, jump-gauge: r5, by: 34, for: 2.359185220906511s }
  - { at: 8.971145087664482s, lose-gauge: r4, for: 6.667328755953349ms }
  - { at: 9.241834457085934s, lose-gauge: r4, for: 4.424969669803977s }
  - { at: 16.687132307775318s, blank-gauge: r4, for: 7.437390650156885ms }
  - { at: 17.330522522153334s, flicker-dock: r4, for: 0.15897902227006852ms }
  - { at: 17.331772522153333s, flicker-dock: r4, for: 0.21013151009101422ms }
  - { at: 17.333022522153332s, flicker-dock: r4, for: 0.49422811656258997ms }
  - { at: 19.10456927547697s, self-dock: r5, pad: p1 }
  - { at: 19.970223106229678s, jump-gauge: r1, by: 29, for: 43.919967415742576s }
  - { at: 20.24473008654546s, self-dock: r2, pad: p1, named: true }
  - { at: 20.24483643064184s, ignore-leave: r2, count: 2 }
  - { at: 20.245178895684s, ignore-leave: r2, count: 4 }
  - { at: 20.245526221271774s, flicker-dock: r2, for: 0.08782515130005776ms }
  - { at: 20.246681374393674s, drive-fault: r2, for: 7.215497037163004ms }
  - { at: 20.24707196091872s, flicker-charging: r2, for: 0.5113363624317571ms }
  - { at: 20.248249125643447s, loosen-contacts: r2, for: 469.9549143202603ms }
  - { at: 20.24830654419055s, jump-gauge: r2, by: 11, for: 392.91552575305104ms }
  - { at: 20.248321960918723s, flicker-charging: r2, for: 0.2108036210993305ms }
  - { at: 20.249107591422042s, drive-off: r2 }
  - { at: 20.249571960918722s, flicker-charging: r2, for: 0.3910116468323394ms }
  - { at: 20.250053712640774s, ignore-stop: r2 }
  - { at: 30.472566612635273s, ignore-stop: r5 }
  - { at: 31.881164228150155s, flicker-dock: r5, for: 0.34782248422270634ms }
  - { at: 31.882414228150154s, flicker-dock: r5, for: 0.28986405236646534ms }
  - { at: 32021.937549889553ms, self-dock: r6, pad: p1 }
  - { at: 32021.971327964602ms, slip-off: r6 }
  - { at: 32022.16397561592ms, put-on-pad: r2, pad: p1, named: true }
  - { at: 32.022186872467394s, blank-gauge: r6, for: 1.2970161468256265ms }
  - { at: 32.022286056153646s, misalign: r6, for: 19.583822265733033s }
  - { at: 32022.632721764137ms, flicker-dock: r6, for: 0.5020201461389661ms }
  - { at: 32.022740554573915s, self-dock: r1, pad: p1 }
  - { at: 32.02291407724328s, jump-gauge: r6, by: 55, for: 1.5812388745136559s }
  - { at: 32.02297618374595s, put-on-pad: r4, pad: p1, named: true }
  - { at: 32.02357168368745s, flicker-charging: r6, for: 0.14465273126261308ms }
  - { at: 32.02390080610161s, flicker-dock: r6, for: 0.4715286924154497ms }
  - { at: 32.02407338966341s, freeze-gauge: r6, percent: 0, for: 1.8811633934266865s }
  - { at: 32025.33497082229ms, flicker-dock: r6, for: 0.28054531617090106ms }
  - { at: 32026.05555653935ms, drive-fault: r6, for: 4.668833687494043ms }
  - { at: 32026.58497082229ms, flicker-dock: r6, for: 0.1035793922492303ms }
  - { at: 37.21340237996774s, jump-gauge: r4, by: 65, for: 638.8124860823154ms }
  - { at: 37.680893043216784s, drive-off: r5 }
  - { at: 37.930055159516634s, ignore-leave: r5, count: 2 }
  - { at: 38.82232603116892s, ignore-leave: r5 }
  - { at: 39.26144942874089s, ignore-leave: r4, count: 3 }
  - { at: 39.79231718309922s, flicker-dock: r5, for: 0.2628154761856422ms }
  - { at: 40.36864934359212s, lose-gauge: r5, for: 1.4659889967180788s }
  - { at: 40.601822235239666s, flicker-dock: r4, for: 0.563006145390682ms }
  - { at: 40.60307223523967s, flicker-dock: r4, for: 0.5400216264766641ms }
  - { at: 40.60432223523967s, flicker-dock: r4, for: 0.4859449779381975ms }
  - { at: 41.910895540686326s, put-on-pad: r4, pad: p1 }
  - { at: 42.189815188465595s, misalign: r4, for: 3.4073196554090828s }
  - { at: 42.18994100567463s, flicker-charging: r4, for: 0.512607371271588ms }
  - { at: 42.19050072615177s, offset-gauge: r4, by: 6, for: 3.418069922365248s }
  - { at: 42.19119100567463s, flicker-charging: r4, for: 0.44513788000913335ms }
  - { at: 42.191544822268185s, freeze-gauge: r4, for: 33.921182940364815s }
  - { at: 42.191569851452066s, self-dock: r1, pad: p1, named: true }
  - { at: 42.19405929876595s, ignore-stop: r4 }
  - { at: 44.827086666246615s, stick: r3, both: true, for: 335.15034820884466ms }
  - { at: 45.02678446890156s, drive-off: r1 }
  - { at: 46.53602801598763s, offset-gauge: r1, by: -14, for: 5.3422642446821555ms }
  - { at: 46.53671994182991s, flicker-charging: r1, for: 0.40262658750871194ms }
  - { at: 46.53796994182991s, flicker-charging: r1, for: 0.3685294374590739ms }
  - { at: 46.539219941829906s, flicker-charging: r1, for: 0.34350435408996416ms }
  - { at: 46.554820793865126s, lose-gauge: r1, for: 21.242058953619562s }
  - { at: 46.68646239717025s, stick: r6, both: true, for: 4.203470865543932s }
  - { at: 46.83898648750037s, ignore-leave: r6, count: 3 }
  - { at: 47.50247926092241s, drive-off: r6 }
  - { at: 49.80513652272523s, flicker-charging: r4, for: 0.2248320598038845ms }
  - { at: 49.80638652272523s, flicker-charging: r4, for: 0.22321670083329082ms }
  - { at: 49.98265541185858s, ignore-leave: r3 }
  - { at: 50.890159622515306s, flicker-dock: r6, for: 0.1500632469309494ms }
  - { at: 50.890808635787636s, flicker-charging: r6, for: 0.5687387135461904ms }
  - { at: 50.8913401109777s, flicker-dock: r6, for: 0.15615073784720154ms }
  - { at: 50.89141423398078s, drive-fault: r6, for: 6.521952153008897ms }
  - { at: 50.89205863578764s, flicker-charging: r6, for: 0.4564488286967389ms }
  - { at: 1.0678028973133498m, flicker-dock: r3, for: 0.31091232193866747ms }
  - { at: 64.06942383880099s, flicker-dock: r3, for: 0.5967665471485816ms }
  - { at: 64069.6405514903ms, lose-gauge: r3, for: 11.328992068301886s }
  - { at: 64.19771494257729s, pause-charge: r6, how: alarm, for: 3.72998620653525s }
  - { at: 64.57501246209489s, lose-gauge: r4, for: 3.9816909042419866ms }
  - { at: 64.92834655547514s, pause-charge: r1, how: silent, for: 3.8039990748278796s }
  - { at: 66.53017446277198s, drive-off: r6 }
  - { at: 67.61719994838117s, freeze-gauge: r3, for: 42.223898707539774s }
  - { at: 67.91428882303647s, put-on-pad: r2, pad: p1, named: true }
  - { at: 1.135006110079082m, offset-gauge: r1, by: 50, for: 3.669577129278332s }
  - { at: 69.46247575085377s, flicker-charging: r6, for: 0.3874057392124086ms }
  - { at: 69.46372575085377s, flicker-charging: r6, for: 0.34334305777447294ms }
  - { at: 1.157749595847563m, flicker-charging: r6, for: 0.5188281364622526ms }
  - { at: 70.37198828964262s, ignore-leave: r6 }
  - { at: 70.60263995151502s, misalign: r3, for: 2.4885791590204462s }
  - { at: 71.4914698914485s, drive-off: r3 }
  - { at: 71.77682987449458s, jump-gauge: r3, by: 49, for: 447.6981956511736ms }
  - { at: 71.9107652566419s, freeze-gauge: r2, for: 24.981014149845578s }
