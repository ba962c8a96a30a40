/** What an operator's commands do to a robot. */
import type { PadIndex } from '../../protocol/index.ts';
import type { BodyReport } from '../body.ts';
import type { ChargeOrder } from '../charging/requests.ts';
import { needOf } from '../decisions/request.ts';
import { isFull } from '../decisions/situation.ts';
import type { OrderedRobot } from '../member/orders.ts';
import type { View } from '../member/step.ts';
import type { Cable } from './cable.ts';
import type { StateView } from './current-state.ts';
import type { DemandRecord } from './demand.ts';
import type { DockDoubt } from './dock-doubt.ts';
import type { Hold } from './hold.ts';
import type { SituationView } from './live-situation.ts';
import type { Parking } from './parking.ts';
import type { Pursuit } from './pursuit.ts';
import type { RobotMotion } from './robot-motion.ts';
import { isAtPad } from './robot-state.ts';
import type { RobotStateMachine } from './robot-state-machine.ts';
import type { Sensors } from './sensors.ts';

interface Parts {
  readonly current: StateView;
  readonly situation: SituationView;
  readonly sensors: View<Sensors, 'hasNoLevel'>;
  readonly machine: Pick<RobotStateMachine, 'giveUp' | 'leave' | 'endStay' | 'disable'>;
  readonly demand: View<DemandRecord, 'current' | 'isTopUp' | 'update'>;
  readonly hold: View<Hold, 'isOn' | 'begin' | 'end'>;
  readonly parking: Pick<Parking, 'command' | 'endWindow'>;
  readonly cable: View<Cable, 'isAttached' | 'dismiss'>;
  readonly doubt: View<DockDoubt, 'isOpen' | 'undock' | 'forgetAnswer'>;
  readonly pursuit: Pick<Pursuit, 'accept' | 'whyNotAccept' | 'cancel'>;
  readonly motion: Pick<RobotMotion, 'acknowledgeFault'>;
}

function whyNotRelease({ isStranded, place, alarm, reachablePad }: BodyReport): string {
  const isAtPad = place !== 'away' && (isStranded || reachablePad !== undefined);
  if (!isAtPad) return 'the robot is not on a pad';
  return `the robot cannot leave its pad: ${alarm ?? 'its way is blocked'}`;
}

export function commandsOf(parts: Parts): OrderedRobot['commands'] {
  return {
    charge: (order) => charge(parts, order),
    unpark: () => unpark(parts),
    cancel: () => cancel(parts),
    release: () => release(parts),
    hold: (lasts) => putOnHold(parts, lasts),
    // A hold stays in effect, because its robot may be on a workbench.
    park: () => void parts.parking.command(true),
    disable: () => parts.machine.disable(),
    resume: () => resume(parts),
  };
}

/** The reason for a refusal, or null if the robot obeys. */
type Refusal = string | null;

function whyNotCharge({ current, situation, sensors }: Parts, order?: ChargeOrder): Refusal {
  const { fault, alarm } = situation.report;
  if (current.stopping !== null) return 'the robot is stopping';
  // There is time to remove an obstacle before a deadline.
  if (order?.inMs) return null;
  if (current.phase === 'fault') return `the robot has a fault: ${fault}`;
  if (sensors.hasNoLevel)
    return `the robot cannot charge without a battery level: ${alarm ?? 'its gauge is silent'}`;
  return !order?.to && isFull(situation) ? 'the battery is full' : null;
}

function charge(parts: Parts, order: ChargeOrder | undefined): Refusal {
  const { current, demand, pursuit } = parts;
  const refusal = (order && pursuit.whyNotAccept(order)) ?? whyNotCharge(parts, order);
  if (refusal !== null) return refusal;
  if (order && !pursuit.accept(order)) return null;
  const isUnderWay = isAtPad(current.state) || current.request !== null;
  if (isUnderWay && demand.isTopUp) demand.update({ reason: 'command' });
  demand.update({ command: isAtPad(current.state) ? 'this-turn' : 'standing' });
  return null;
}

/** Without its deadline, a robot withdraws or leaves by itself. */
function cancel(parts: Parts): Refusal {
  const hadDeadline = parts.pursuit.cancel('deadlines');
  if (hadDeadline && parts.demand.current.command === null) return null;
  const refusal = endCommand(parts);
  if (refusal === null || hadDeadline) parts.pursuit.cancel('immediate');
  return hadDeadline ? null : refusal;
}

function endCommand(parts: Parts): Refusal {
  const { current, machine, demand } = parts;
  const { request } = current;
  const { reason, isUnfinished } = demand.current;
  demand.update({ command: null });
  const isOptional = reason === 'command' || reason === 'top-up';
  const pad = padOfOwnWish(parts);
  if (pad !== undefined && (isUnfinished || !isOptional || needsCharge(parts, pad))) {
    // Example: the robot was sent to charge at 50 %, and has sunk to 30 % in the queue.
    if (isOptional) demand.update({ reason: 'low' });
    return 'the battery needs this charge, so the request cannot be canceled';
  }
  if (request) machine.giveUp(request);
  else machine.leave('released');
  return null;
}

/** The pad that the robot uses or awaits. A robot on hold waits only because of the command. */
function padOfOwnWish({ current: { state, request }, hold }: Parts): PadIndex | undefined {
  if (isAtPad(state)) return state.turn.pad;
  return hold.isOn ? undefined : request?.pad;
}

function needsCharge({ situation }: Parts, pad: PadIndex): boolean {
  return !!needOf(situation, situation.outlookOf(pad));
}

function release(parts: Parts): Refusal {
  const { current, machine, situation, hold, cable, doubt } = parts;
  const { report, nowMs } = situation;
  if (isAtPad(current.state)) machine.leave('released');
  else if (report.isPlugged) return 'the robot reports a cable; unplug it';
  else if (doubt.isOpen) return undockInDoubt(parts);
  // A shutdown holds and releases every robot, which says nothing about a cable.
  else if (cable.isAttached && !hold.isOn) cable.dismiss(report, nowMs);
  else if (!machine.endStay()) return whyNotRelease(report);
  return null;
}

/** The robot does not know whether it is on a pad, and the operator's `release` says that it is. */
function undockInDoubt({ current, hold, doubt }: Parts): Refusal {
  if (hold.isOn || current.phase === 'fault')
    return 'the robot is on hold or has a fault, so it cannot undock; resume it first';
  doubt.undock();
  return null;
}

/** A turn that has begun continues on hold. */
function putOnHold({ current, demand, hold }: Parts, lasts: boolean): undefined {
  hold.begin(lasts);
  const command = isAtPad(current.state) && demand.current.command ? 'this-turn' : null;
  demand.update({ command, isUnfinished: false });
}

function unpark({ current, hold, parking }: Parts): Refusal {
  if (hold.isOn || current.phase === 'fault')
    return 'the robot is on hold or has a fault; use roost resume';
  parking.endWindow();
  parking.command(false);
  return null;
}

function resume({ current, hold, parking, doubt, motion }: Parts): undefined {
  // A repair during the night must not send the robot to work.
  if (current.phase === 'fault') motion.acknowledgeFault();
  else if (!hold.isOn) parking.endWindow();
  hold.end();
  doubt.forgetAnswer();
  parking.command(false);
}
