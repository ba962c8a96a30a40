/** The conditions of a robot's transitions that are no matter of battery or queue. They change nothing. */
import type { LeaveReason, PadIndex } from '../../protocol/index.ts';
import { mayClaim } from '../decisions/pad.ts';
import { isFull } from '../decisions/situation.ts';
import type { RobotParts } from './parts.ts';
import type { RobotState, Staying } from './robot-state.ts';

/** After leaving for these reasons, the robot keeps its turn. */
const INTERRUPTED: readonly LeaveReason[] = ['not-renewed', 'pad-occupied', 'slipped'];
/** After leaving for these reasons, the robot returns regardless of its battery level. */
const RESUMED: readonly LeaveReason[] = [...INTERRUPTED, 'paused', 'fault'];
/** After `gauge-lost`, the next reading decides whether the robot returns. */
const PLANNED: readonly LeaveReason[] = ['done', 'released', 'shutdown', 'gauge-lost'];

export class Guards {
  private readonly parts: RobotParts;
  private readonly machine: { readonly stopping: string | null };

  constructor(parts: RobotParts, machine: Guards['machine']) {
    this.parts = parts;
    this.machine = machine;
  }

  /** The robot must neither request nor wait for a pad. */
  get mustKeepOff(): boolean {
    const { sensors, cable, doubt, hold, demand } = this.parts;
    if (doubt.isOpen) return true;
    if (cable.isAttached || sensors.filtered.alarmCode === 'charging-off-dock') return true;
    return (hold.isOn && demand.current.command !== 'standing') || this.machine.stopping !== null;
  }

  get mayRequest(): boolean {
    const { sensors, cable } = this.parts;
    return !this.mustKeepOff && !sensors.hasNoLevel && !cable.mayBeAttached;
  }

  /** The robot stands still between its turns. */
  get mustStandStill(): boolean {
    const { sensors, parking, motion, cable, doubt, situation } = this.parts;
    if (doubt.isOpen) return true;
    const isOnCable = motion.isWorking ? cable.isAttached : cable.mayBeAttached;
    return sensors.hasNoLevel || parking.isOn || isOnCable || situation.battery.needsRest;
  }

  /** The body is docked, and the robot is not shutting down. */
  private get couldCharge(): boolean {
    return this.parts.sensors.filtered.place === 'docked' && this.machine.stopping === null;
  }

  /** The pad under a robot without a turn, if it may ask for one there. */
  get claimablePad(): PadIndex | null {
    const { situation, sensors, occupancy } = this.parts;
    const { pad } = occupancy;
    const isAble = pad !== null && this.couldCharge && !sensors.hasNoLevel;
    return isAble && mayClaim(situation, pad) ? pad : null;
  }

  /** A stranded body is not on its way to the pad, and cannot get there. */
  isOutOfReach(pad: PadIndex): boolean {
    const { isStranded = false, place, reachablePad } = this.parts.sensors.filtered;
    return isStranded && reachablePad !== pad && place !== 'approaching';
  }

  /** Neither the robot nor its pad is needed. */
  mayStandBy(pad: PadIndex): boolean {
    const { member, sensors, parking, hold } = this.parts;
    if (sensors.filtered.activity !== 'idle' || (hold.isOn && !parking.isOn)) return false;
    const isOpen = member.pads[pad]!.service === 'open' && !member.isTurnedAway(pad);
    return isOpen && !member.isAwaited(pad);
  }

  /** The pad keeps the others out whether or not this robot leaves, and charge still flows. */
  mayOutstayLease(state: RobotState): boolean {
    const { member, record, session, sensors } = this.parts;
    if (state.name !== 'charging' || !this.couldCharge) return false;
    const { pad } = state.turn;
    if (!member.facts.roster.pads[pad]!.waitUntilClear || !member.isReserved(pad)) return false;
    if (record.isOnStandby || member.isTurnedAway(pad)) return false;
    return sensors.filtered.charging ?? !session.isStalling;
  }

  /** The charge of the previous incarnation can still continue. */
  mayContinue({ charge, untilMs, hasAsked }: Staying): boolean {
    const { member, sensors, occupancy, nowMs } = this.parts;
    if (!this.couldCharge || occupancy.pad !== charge?.pad) return false;
    if (sensors.hasNoLevel || nowMs() >= untilMs) return false;
    return !hasAsked || member.isContinuing(charge.pad);
  }

  /** A needed visit resumes if an external or transient cause ended it, or if it had begun. */
  mustReturn(reason: LeaveReason): boolean {
    const { demand, session } = this.parts;
    if (demand.isTopUp) return reason === 'slipped';
    const hadBegun = demand.current.isUnfinished || session.hasGained;
    return RESUMED.includes(reason) || (!PLANNED.includes(reason) && hadBegun);
  }

  keepsTurn(pad: PadIndex, reason: LeaveReason): boolean {
    const { situation } = this.parts;
    if (!INTERRUPTED.includes(reason) || !this.mustReturn(reason) || !this.mayRequest) return false;
    // A charge that was kept across a restart may be on a pad that the robot no longer fits.
    const fits = situation.pads.some((fitting) => fitting.pad === pad);
    return fits && !situation.defect && !isFull(situation) && situation.report.activity !== 'busy';
  }
}
