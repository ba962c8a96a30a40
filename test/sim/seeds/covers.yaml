# Written by select.ts.
--mix large --faults all:
  seeds: 11 26 28 31 33 34 44 49 50
  states: alarm:battery-critical alarm:battery-sensor-failed alarm:gauge-frozen alarm:other-fault
    alarm:pad-blocked alarm:robot-left-on-pad alarm:state-lost approaching>charging
    approaching>leaving charge-resumed charging>leaving contact-refused controller-token died-on-pad
    docked-lease-resumed fault-refused fault:break-pad fault:crash fault:deafen fault:die-on-pad
    fault:drift fault:exhaust fault:freeze fault:heal fault:lose-disk fault:lose-gauge
    fault:miss-dock fault:mute fault:partition fault:release-pad fault:replay fault:slow fault:step
    fault:weather forged-dropped gauge-lost-parked lease-outlived leaving>parked leaving>working
    lost-disk-entered lost-disk-refused lost-disk-stays-out mint-again mint-beside-holder
    occupied-refused old-boot-dropped parked>requesting parked>working quarantine-refused
    released-minted released-refused renewed-after-mint replay-dropped requesting>approaching
    requesting>waiting restart-frees-pad robot-empty split-vote stale-refused take-over
    thawed-holder-out thawed-turned-away token-repeated token-stuck torn-state
    waiting>approaching working>leaving working>parked working>requesting wrong-suspicion
--mix large --faults bodies:
  seeds: 11 12 16 18 22 24 25 30 31 33
  states: alarm:approach-timeout alarm:battery-critical alarm:battery-sensor-failed alarm:blocking-pad
    alarm:dock-missed alarm:dock-signal-erratic alarm:docked-out-of-turn alarm:gauge-biased
    alarm:gauge-frozen alarm:gauge-not-rising alarm:gauge-silent alarm:navigation-unavailable
    alarm:no-charge alarm:other-alarm alarm:other-fault approaching>charging approaching>fault
    approaching>leaving charging>approaching charging>fault charging>leaving contact-refused
    fault:blank-gauge fault:crash fault:drive-fault fault:drive-off fault:flicker-charging
    fault:flicker-dock fault:freeze-gauge fault:heal fault:ignore-leave fault:ignore-stop
    fault:jump-gauge fault:loosen-contacts fault:lose-gauge fault:lose-navigation fault:misalign
    fault:offset-gauge fault:pause-charge fault:put-on-pad fault:remove-sensor fault:self-dock
    fault:slip-off fault:stick fault>charging fault>leaving fault>parked fault>working
    gauge-lost-parked leaving>fault leaving>parked leaving>stranded leaving>working
    lost-disk-refused mint-again mint-beside-holder no-charge-left parked>fault parked>requesting
    parked>working quarantine-refused renewed-after-mint requesting>approaching requesting>fault
    requesting>stray requesting>waiting requesting>working robot-empty split-vote stale-refused
    stranded>approaching stranded>fault stranded>leaving stray>charging stray>leaving stray>working
    take-over token-repeated token-stuck waiting>approaching waiting>fault waiting>parked
    waiting>stray waiting>working working>fault working>parked working>requesting working>stray
    wrong-suspicion
--mix owners --faults everything:
  seeds: 33 37 41 42 44 45 48 50 51 54 55 65 68 78 83 86 87 91 92 96 99 100 102 105 109 110 111 115
    117 119 125 134
  states: alarm:battery-critical alarm:blocking-pad alarm:cannot-make-way alarm:disk-failed
    alarm:disk-slow alarm:dock-missed alarm:dock-signal-erratic alarm:docked-out-of-turn
    alarm:gauge-biased alarm:gauge-silent alarm:held-on-pad alarm:members-disagree alarm:no-majority
    alarm:not-a-member alarm:other-fault alarm:program-alarm alarm:program-fault
    alarm:robot-left-on-pad alarm:state-lost alarm:state-restored approaching>charging
    approaching>leaving charge-resumed charging>approaching charging>leaving contact-refused
    controller-token died-on-pad docked-lease-resumed docked-unaware fault:back-up fault:blank-gauge
    fault:break-pad fault:carry fault:change-members fault:charge-robot fault:crash fault:deafen
    fault:die-on-pad fault:drain-pad fault:drift fault:drive-fault fault:drive-off fault:exhaust
    fault:flicker-charging fault:flicker-dock fault:freeze fault:freeze-gauge fault:full-disk
    fault:heal fault:hold-pad fault:hold-robot fault:ignore-leave fault:ignore-stop fault:jam
    fault:jump-gauge fault:lead fault:link-down fault:link-freeze fault:loosen-contacts
    fault:lose-disk fault:lose-gauge fault:misalign fault:miss-dock fault:mute fault:new-program
    fault:offset-gauge fault:pad-coverage fault:park-robot fault:partition fault:pause-charge
    fault:plug-in fault:put-on-pad fault:read-only-disk fault:reconcile fault:release-pad
    fault:release-robot fault:remove-sensor fault:repair fault:replay fault:restore
    fault:router-restart fault:self-dock fault:settle fault:shut-down fault:slip-off fault:slow
    fault:slow-disk fault:slow-disks fault:step-wall-clock fault:stick fault:switch-off fault:travel
    fault:update fault:weather fault>leaving fault>working forged-dropped gauge-lost-parked
    lease-outlived leaving>fault leaving>parked leaving>requesting leaving>working lost-disk-entered
    lost-disk-refused lost-disk-stays-out mint-again mint-beside-holder no-dock-signal
    occupied-refused old-boot-dropped parked>requesting parked>stray parked>working
    placed-or-released quarantine-refused released-minted released-refused renewed-after-mint
    replay-dropped requesting>approaching requesting>fault requesting>parked requesting>stray
    requesting>waiting requesting>working restart-frees-pad robot-empty split-vote stale-refused
    staying>charging staying>leaving staying>parked stray>charging stray>leaving take-over
    token-repeated token-stuck torn-state waiting>approaching waiting>parked waiting>working
    working>fault working>leaving working>parked working>requesting working>staying working>stray
    wrong-suspicion
--mix large --faults everything:
  seeds: 2 3 4 5 7 8 10 12 13 14 15 16 17 19 20
  states: alarm:approach-timeout alarm:battery-critical alarm:blocking-pad alarm:disk-failed
    alarm:docked-out-of-turn alarm:held-on-pad alarm:no-majority alarm:program-alarm
    alarm:program-fault alarm:robot-left-on-pad approaching>charging approaching>leaving
    charge-resumed charging>leaving contact-refused controller-token fault:blank-gauge fault:carry
    fault:change-members fault:charge-robot fault:crash fault:drive-fault fault:drive-off
    fault:flicker-charging fault:flicker-dock fault:freeze-gauge fault:full-disk fault:heal
    fault:hold-pad fault:hold-robot fault:ignore-alarms fault:ignore-leave fault:ignore-stop
    fault:jump-gauge fault:loosen-contacts fault:lose-gauge fault:misalign fault:offset-gauge
    fault:park-robot fault:partition fault:pause-charge fault:plug-in fault:put-on-pad
    fault:read-only-disk fault:release-robot fault:self-dock fault:settle fault:slip-off
    fault:slow-disks fault:stick fault:switch-off fault:travel fault:update fault>leaving
    gauge-lost-parked lease-outlived leaving>parked leaving>working lost-disk-refused mint-again
    mint-beside-holder occupied-refused parked>requesting parked>working quarantine-refused
    released-minted renewed-after-mint requesting>approaching requesting>parked requesting>stray
    requesting>waiting requesting>working restart-frees-pad robot-empty split-vote stale-refused
    staying>leaving stray>leaving take-over token-repeated token-stuck waiting>approaching
    waiting>parked waiting>stray waiting>working working>leaving working>parked working>requesting
    working>staying working>stray wrong-suspicion
--mix large --faults all,bodies:
  seeds: 1 4 5 8 10 12 13 14 19
  states: admitted-in-place alarm:approach-timeout alarm:battery-critical alarm:battery-sensor-failed
    alarm:blocking-pad alarm:dock-signal-erratic alarm:docked-out-of-turn alarm:gauge-silent
    alarm:navigation-unavailable alarm:no-charge alarm:other-alarm alarm:other-fault
    alarm:pad-blocked alarm:robot-left-on-pad alarm:state-lost approaching>charging
    approaching>fault approaching>leaving charge-resumed charging>approaching charging>fault
    charging>leaving contact-refused died-on-pad docked-lease-resumed fault-refused
    fault:blank-gauge fault:break-pad fault:crash fault:deafen fault:die-on-pad fault:drift
    fault:drive-fault fault:drive-off fault:exhaust fault:flicker-charging fault:flicker-dock
    fault:freeze fault:freeze-gauge fault:heal fault:ignore-leave fault:ignore-stop fault:jump-gauge
    fault:loosen-contacts fault:lose-disk fault:lose-gauge fault:lose-navigation fault:misalign
    fault:miss-dock fault:mute fault:offset-gauge fault:partition fault:pause-charge
    fault:put-on-pad fault:release-pad fault:remove-sensor fault:replay fault:self-dock
    fault:slip-off fault:slow fault:step fault:stick fault:weather fault>charging fault>leaving
    fault>parked fault>working forged-dropped gauge-lost-parked lease-outlived leaving>fault
    leaving>parked leaving>requesting leaving>stranded leaving>working lost-disk-entered
    lost-disk-refused lost-disk-stays-out mint-again mint-beside-holder no-charge-left
    occupied-refused old-boot-dropped parked>requesting parked>working quarantine-refused
    released-minted released-refused renewed-after-mint replay-dropped requesting>approaching
    requesting>fault requesting>parked requesting>stray requesting>waiting requesting>working
    restart-frees-pad robot-empty split-vote stale-refused stranded>leaving stray>charging
    stray>fault stray>leaving stray>working take-over token-repeated token-stuck torn-state
    waiting>approaching waiting>fault waiting>parked waiting>stray waiting>working
    working>fault working>leaving working>parked working>requesting working>stray wrong-suspicion
--mix large --faults all,charging-rules:
  seeds: 3 9 10 12 14 16 17
  states: alarm:battery-critical alarm:battery-sensor-failed alarm:gauge-frozen alarm:other-fault
    alarm:robot-left-on-pad alarm:state-lost approaching>charging approaching>leaving charge-resumed
    charging>leaving died-on-pad docked-lease-resumed fault-refused fault:break-pad fault:crash
    fault:deafen fault:die-on-pad fault:drift fault:exhaust fault:freeze fault:heal fault:lose-disk
    fault:lose-gauge fault:miss-dock fault:mute fault:partition fault:release-pad fault:replay
    fault:slow fault:step fault:step-wall-clock fault:weather forged-dropped gauge-lost-parked
    leaving>parked leaving>working lost-disk-entered lost-disk-refused lost-disk-stays-out
    mint-again mint-beside-holder occupied-refused old-boot-dropped parked>requesting parked>working
    quarantine-refused released-minted released-refused renewed-after-mint replay-dropped
    requesting>approaching requesting>parked requesting>waiting requesting>working restart-frees-pad
    robot-empty split-vote stale-refused take-over thawed-holder-out token-repeated token-stuck
    torn-state waiting>approaching waiting>parked waiting>working working>leaving working>parked
    working>requesting wrong-suspicion
--mix large --faults all,disks:
  seeds: 1 2 3 5 6 9 15 16
  states: alarm:battery-critical alarm:battery-sensor-failed alarm:disk-failed alarm:disk-slow
    alarm:no-majority alarm:other-fault alarm:pad-blocked alarm:robot-left-on-pad alarm:state-lost
    approaching>charging charge-resumed charging>leaving controller-token died-on-pad fault-refused
    fault:break-pad fault:crash fault:deafen fault:die-on-pad fault:drift fault:exhaust fault:freeze
    fault:full-disk fault:heal fault:lose-disk fault:lose-gauge fault:miss-dock fault:mute
    fault:partition fault:read-only-disk fault:release-pad fault:replay fault:slow fault:slow-disks
    fault:step fault:weather forged-dropped gauge-lost-parked leaving>parked leaving>working
    lost-disk-entered lost-disk-refused lost-disk-stays-out mint-again mint-beside-holder
    occupied-refused old-boot-dropped parked>requesting parked>working quarantine-refused
    released-minted released-refused replay-dropped requesting>approaching requesting>waiting
    restart-frees-pad robot-empty split-vote stale-refused take-over token-repeated token-stuck
    torn-state waiting>approaching working>leaving working>parked working>requesting wrong-suspicion
