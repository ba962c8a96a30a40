/** How a robot's state relates to the protocol and to its other parts, once it has decided. */
import { isCorridor, type Member } from '../../protocol/index.ts';
import type { Step, View } from '../member/step.ts';
import type { ChargeSession } from './charge-session.ts';
import type { StateView } from './current-state.ts';
import type { Hold } from './hold.ts';
import type { RobotMotion } from './robot-motion.ts';
import { isAtPad, isFree, leasedTurnOf } from './robot-state.ts';
import type { Sensors } from './sensors.ts';
import type { TurnRecord } from './turn-record.ts';

interface Parts {
  readonly step: Step;
  readonly current: StateView;
  readonly member: View<Member, 'facts' | 'pads' | 'isOutOfBoots'>;
  readonly sensors: View<Sensors, 'filtered'>;
  readonly motion: View<RobotMotion, 'lastCommand' | 'boundFor'>;
  readonly session: View<ChargeSession, 'plan'>;
  readonly record: View<TurnRecord, 'start'>;
  readonly hold: View<Hold, 'isOn' | 'lasts' | 'isDisabled'>;
}

export function assertInvariants(parts: Parts): void {
  // A robot that has stopped has left its lease to expire, or to its next incarnation.
  if (parts.current.isFinished) return;
  if (!parts.member.isOutOfBoots) assertProtocol(parts);
  assertBody(parts);
  assertRecords(parts);
}

function assertProtocol({ step, current, member }: Parts): void {
  const { state, request, turn } = current;
  const leased = leasedTurnOf(state)?.pad;
  for (const { index: pad, turn: own } of member.pads) {
    if (isCorridor(member.facts.roster, pad)) continue;
    const isAdmitted = (own.entry?.untilMs ?? null) !== null;
    step.assert(isAdmitted === (pad === leased), 'the role and the protocol agree on the lease');
    if (pad === request?.pad || pad === request?.second)
      step.assert(own.want !== null, 'the protocol requests each pad that the robot waits for');
    else if (pad !== turn?.pad && state.name !== 'stranded')
      step.assert(own.want === null, 'the protocol requests no pad that the robot has given up');
  }
}

function assertBody({ step, current: { state, turn }, sensors, motion }: Parts): void {
  const { lastCommand: command, boundFor } = motion;
  const { fault, place } = sensors.filtered;
  step.assert(!!fault === (state.name === 'fault'), 'a robot has a fault while its body has one');
  if (state.name === 'fault' || state.name === 'staying')
    step.assert(command.do === 'stop', 'a robot that has a fault, or stays, is told to stop');
  if (state.name === 'charging') step.assert(place === 'docked', 'a charging robot is docked');
  if (state.name === 'approaching') {
    step.assert(state.turn.lease === 'live', 'an approach lasts no longer than its lease');
    step.assert(boundFor === state.turn.pad, 'the body approaches the pad of its turn');
  }
  if (command.do === 'approach')
    step.assert(turn?.pad === command.pad, 'no body is on its way to a pad without a turn');
}

function assertRecords({ step, current: { state }, session, record, hold }: Parts): void {
  step.assert(hold.isOn || !hold.lasts, 'a saved hold is in effect');
  const isStill = state.name === 'staying' || state.name === 'fault';
  step.assert(isStill || !hold.isDisabled, 'a disabled robot stands still');
  step.assert(!session.plan || state.name === 'charging', 'only a charging robot plans to leave');
  if (isAtPad(state)) step.assert(record.start !== null, 'each turn is recorded');
  if (isFree(state)) step.assert(record.start === null, 'the record of a turn ends with the turn');
}
