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
    thawed-holder-out thawed-turned-away token-repeated token-stuck torn-state unprotected-pad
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
