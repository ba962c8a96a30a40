/** The conditions of a robot's transitions that are no matter of battery or queue. They change nothing. */
import type { LeaveReason, Member, PadIndex } from '../../protocol/index.ts';
import { SAME_LEVEL } from '../battery/gauge.ts';
import type { BodyReport } from '../body.ts';
import type { Obstacle } from '../charging/requests.ts';
import { mayClaim } from '../decisions/pad.ts';
import { isFull, type Situation } from '../decisions/situation.ts';
import type { View } from '../member/step.ts';
import { sensesPad } from '../whereabouts.ts';
import type { Cable } from './cable.ts';
import type { ChargeSession } from './charge-session.ts';
import type { StateView } from './current-state.ts';
import type { DockDoubt } from './dock-doubt.ts';
import type { DockingAlarms } from './docking-alarms.ts';
import type { Hold } from './hold.ts';
import type { SituationView } from './live-situation.ts';
import type { Occupancy } from './occupancy.ts';
import { type Departing, isFree, isQueued, type Staying, type Stray } from './robot-state.ts';
import type { Sensors } from './sensors.ts';
import type { TurnRecord } from './turn-record.ts';

/** All that the guards read. Nothing can be changed through it. */
export interface Facts {
  readonly current: StateView;
  readonly situation: SituationView;
  readonly member: Readonly<Omit<Member, 'step' | 'layers'>>;
  readonly sensors: View<Sensors, 'filtered' | 'hasNoLevel' | 'hasDockedUnbidden'>;
  readonly cable: View<Cable, 'isAttached' | 'mayBeAttached'>;
  readonly doubt: View<DockDoubt, 'isOpen'>;
  readonly hold: View<Hold, 'isOn' | 'lasts' | 'isDisabled'>;
  readonly occupancy: View<Occupancy, 'pad'>;
  readonly record: View<TurnRecord, 'isOnStandby'>;
  readonly session: View<ChargeSession, 'hasGained' | 'isStalling' | 'hasEnough'>;
  readonly dockingAlarms: View<DockingAlarms, 'hasFailedToDock'>;
}

/** After leaving for these reasons, the robot keeps its turn. */
const INTERRUPTED: readonly LeaveReason[] = ['not-renewed', 'pad-occupied', 'slipped'];
/** After leaving for these reasons, the robot returns regardless of its battery level. */
const RESUMED: readonly LeaveReason[] = [...INTERRUPTED, 'paused', 'fault'];
/** For these reasons, a robot leaves a pad that it has failed to reach. */
const MISSED: readonly LeaveReason[] = ['missed-dock', 'timed-out', 'fault'];
/** After `gauge-lost`, the next reading decides whether the robot returns. */
const PLANNED: readonly LeaveReason[] = ['done', 'released', 'shutdown', 'gauge-lost'];

/** The robot must neither request nor wait for a pad. */
export function mustKeepOff({ current, situation, sensors, cable, doubt, hold }: Facts): boolean {
  if (doubt.isOpen) return true;
  if (cable.isAttached || sensors.filtered.alarmCode === 'charging-off-dock') return true;
  return (hold.isOn && situation.demand.command !== 'standing') || current.stopping !== null;
}

export function obstacleOf({ current, sensors, cable, doubt, hold }: Facts): Obstacle | null {
  const { isStarting, isStranded, alarmCode } = sensors.filtered;
  if (hold.isDisabled) return 'disabled';
  if (current.stopping !== null) return 'stopping';
  if (current.phase === 'fault') return isStarting ? 'starting' : 'fault';
  if (doubt.isOpen || cable.isAttached || alarmCode === 'charging-off-dock') return 'cable';
  if (sensors.hasNoLevel) return 'battery-unknown';
  if (isStranded) return 'stranded';
  return hold.isOn ? 'held' : null;
}

export function mayRequest(facts: Facts): boolean {
  return !mustKeepOff(facts) && !facts.sensors.hasNoLevel && !facts.cable.mayBeAttached;
}

/** The robot stands still between its turns. `isWorking`: its body has been told to work. */
export function mustStandStill(facts: Facts, isWorking: boolean): boolean {
  const { situation, sensors, cable, doubt } = facts;
  if (doubt.isOpen) return true;
  const isOnCable = isWorking ? cable.isAttached : cable.mayBeAttached;
  return sensors.hasNoLevel || situation.isParked || isOnCable || situation.battery.needsRest;
}

/** Nothing requires the robot to stay exactly where it is. */
export function mayMakeWay(facts: Facts): boolean {
  const { state } = facts.current;
  // An approach may still wait for a corridor.
  const isResting = isFree(state) || isQueued(state) || state.name === 'approaching';
  return isResting && !mustKeepOff(facts) && !facts.cable.mayBeAttached;
}

/** The body is docked, and the robot is not shutting down. */
function couldCharge({ sensors, current }: Facts): boolean {
  return sensors.filtered.place === 'docked' && current.stopping === null;
}

/** The pad under a robot without a turn, if it may ask for one there. */
export function claimablePad(facts: Facts, isPlaced = false): PadIndex | null {
  const { pad } = facts.occupancy;
  const isAble = pad !== null && couldCharge(facts) && !facts.sensors.hasNoLevel;
  return isAble && mayClaim(facts.situation, pad, isPlaced) ? pad : null;
}

function isLow({ battery, levels }: Situation): boolean {
  return (battery.percent ?? 100) <= levels.requestBelow;
}

/** A robot that starts on a pad asks for it, if it needs the charge and is really there. */
export function mayClaimAfterStart(facts: Facts): boolean {
  const { situation, sensors } = facts;
  const { isPlaceRemembered, isPlaceGuessed, charging } = sensors.filtered;
  const isThere = !isPlaceGuessed && (!isPlaceRemembered || !!charging);
  const isNeeded = situation.isCritical || (isLow(situation) && isThere);
  return isNeeded && claimablePad(facts) !== null;
}

/** A pad that is on hold or has a fault will grant no turn, however long the robot waits on it. */
export function mayAwaitOldLease(facts: Facts): boolean {
  const pad = claimablePad(facts, true);
  return pad !== null && (facts.situation.isCritical || !facts.member.isOutOfOrder(pad));
}

/** A stranded body stays anyway, and gets its lease through stranding.ts. */
export function mayAcceptHelp(facts: Facts): boolean {
  return couldCharge(facts) && !facts.sensors.filtered.isStranded;
}

/** A body that has docked during this state was helped onto a pad that its robot wants. */
export function isHelped(facts: Facts, { turn, reason }: Departing, isStuck: boolean): boolean {
  if (!mayAcceptHelp(facts) || reason === 'released') return false;
  const hasMissed = turn ? !turn.hasDocked && MISSED.includes(reason) : reason === 'fault';
  return (
    hasMissed ||
    (isStuck && mustStayPlaced(facts)) ||
    (isStuck && reason === 'done' && isLow(facts.situation))
  );
}

/**
 * A robot that cannot dock by itself would run empty after leaving. Without a turn, which needs the
 * pad's name and its answer, it therefore stays for as long as it charges and is low.
 */
export function mayStayWithoutTurn(facts: Facts, { dockedPercent }: Stray): boolean {
  const { sensors, occupancy, session, dockingAlarms } = facts;
  const { batteryPercent, charging } = sensors.filtered;
  if (!dockingAlarms.hasFailedToDock || session.hasEnough || !couldCharge(facts)) return false;
  if (occupancy.pad !== null && claimablePad(facts, true) === null) return false;
  if (batteryPercent === null || dockedPercent === null) return false;
  return charging !== false && batteryPercent > dockedPercent - SAME_LEVEL;
}

/** A robot without a turn stays where it is. One that is only on hold works away from the pads. */
export function mustStay({ hold, situation, sensors }: Facts): boolean {
  const isAtPad = sensors.filtered.place !== 'away';
  return hold.isDisabled || (hold.isOn && isAtPad && situation.demand.command === null);
}

/** A robot on hold never drives off a pad that it was put on, except on command. */
export function mustStayPlaced(facts: Facts, reason?: LeaveReason): boolean {
  const { hold, situation, sensors } = facts;
  const isCommanded = situation.demand.command !== null || reason === 'released';
  const isPlaced = sensors.filtered.place === 'docked' && !sensors.hasDockedUnbidden;
  return hold.lasts && isPlaced && !isCommanded;
}

/** A stranded body is not on its way to the pad, and cannot get there. */
export function isOutOfReach(report: BodyReport, pad: PadIndex): boolean {
  const { isStranded = false, place, reachablePad } = report;
  return isStranded && reachablePad !== pad && place !== 'approaching';
}

/** Another robot waits for a pad or a corridor, and may be able to use the one of this robot. */
export function othersWait({ member, situation }: Facts): boolean {
  return member.pads.some(({ index }) => situation.outlookOf(index).queue.length > 0);
}

/** Neither the robot nor its pad is needed. */
export function mayStandBy({ situation, member, hold }: Facts, pad: PadIndex): boolean {
  const rests = situation.report.activity === 'idle' || situation.demand.deadline !== undefined;
  if (!rests || (hold.isOn && !situation.isParked)) return false;
  const isOpen = member.pads[pad]!.service === 'open' && !member.isTurnedAway(pad);
  return isOpen && !member.isAwaited(pad);
}

/** The pad keeps the others out whether or not this robot leaves, and charge still flows. */
export function mayOutstayLease(facts: Facts): boolean {
  const { current, member, record, session, sensors } = facts;
  if (current.state.name !== 'charging' || !couldCharge(facts)) return false;
  const { pad } = current.state.turn;
  if (!member.isReserved(pad)) return false;
  if (record.isOnStandby || member.isTurnedAway(pad)) return false;
  return sensors.filtered.charging ?? !session.isStalling;
}

/** The charge of the previous incarnation can still continue. */
export function mayContinue(facts: Facts, { charge, untilMs, hasAsked }: Staying): boolean {
  const { situation, member, sensors, occupancy, hold } = facts;
  if (hold.isDisabled || !couldCharge(facts) || occupancy.pad !== charge?.pad) return false;
  if (sensors.hasNoLevel || situation.nowMs >= untilMs) return false;
  // The robot may have been carried away meanwhile. Its other sensors start no later than its gauge.
  if (sensors.filtered.batteryPercent !== null && !sensesPad(sensors.filtered)) return false;
  return !hasAsked || member.isContinuing(charge.pad);
}

/** A needed visit resumes if an external or transient cause ended it, or if it had begun. */
export function mustReturn({ situation, session }: Facts, reason: LeaveReason): boolean {
  const { demand } = situation;
  if (demand.reason === 'top-up') return reason === 'slipped';
  const hadBegun = demand.isUnfinished || session.hasGained;
  return RESUMED.includes(reason) || (!PLANNED.includes(reason) && hadBegun);
}

export function keepsTurn(facts: Facts, pad: PadIndex, reason: LeaveReason): boolean {
  const { situation } = facts;
  if (!INTERRUPTED.includes(reason) || !mustReturn(facts, reason) || !mayRequest(facts))
    return false;
  // A charge that was kept across a restart may be on a pad that the robot no longer fits.
  const fits = situation.pads.some((fitting) => fitting.pad === pad);
  return fits && !situation.defect && !isFull(situation) && situation.report.activity !== 'busy';
}
