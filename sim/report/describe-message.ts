/** Describes the content of a protocol message in a phrase that follows its kind. */

import { formatUrgency } from '../../monitor/viewer/describe-event.ts';
import {
  type Attempt,
  type Change,
  type Fence,
  hasAgreed,
  isControllerFence,
  isSame,
  type LeaseReport,
  type Message,
  NO_FENCE,
} from '../../src/protocol/index.ts';
import { formatFence } from '../checks/check.ts';
import type { Participants } from './participants.ts';

export function describeMessage(message: Message, participants: Participants): string {
  const pad = 'pad' in message ? (participants.pads[message.pad] ?? `pad ${message.pad}`) : '';
  const fence = 'fence' in message ? formatFence(message.fence) : '';
  const names = (members: readonly number[]): string =>
    members.length === 0 ? 'no member' : members.map(participants.nameOf).join(', ');
  switch (message.kind) {
    case 'hello':
      return message.offPad ? 'after starting, not on a pad' : 'after starting';
    case 'welcome':
      return `to ${names(message.answers.map(({ to }) => to))}${describeLeaseReport(message.leases, participants)}`;
    case 'request':
      return `for ${pad}, number ${message.n}, ${formatUrgency(message.urgency)}, known epoch ${message.epoch}`;
    case 'token': {
      const queue = message.queue.map(({ robot }) => robot);
      const issuer = isControllerFence(message.fence) ? ', issued by its controller' : '';
      return `of ${pad} to ${participants.nameOf(message.to)}, fencing token ${fence}${issuer}${released(message.released)}${queue.length === 0 ? '' : `, queue: ${names(queue)}`}`;
    }
    case 'hold':
      return `the token of ${pad}, fencing token ${fence}${
        message.asking.length > 0 ? `, requested by ${names(message.asking)}` : ''
      }`;
    case 'passed':
      return `the token of ${pad}, newest fencing token ${fence}`;
    case 'stuck':
      return message.disk === 0
        ? `token of ${pad}, fencing token ${fence}: the next robot is not accepting it`
        : `${pad} has lost its disk and needs a newer epoch`;
    case 'enter':
      return `${pad}, fencing token ${fence}, ${describeAttempt(message)}${released(message.released)}`;
    case 'admit':
      return `${participants.nameOf(message.robot)} to ${pad}, fencing token ${fence}, ${describeAttempt(message)}, for ${formatDuration(message.leaseMs)}${message.needsController ? ', only with the hub' : ''}`;
    case 'refuse':
      return `${participants.nameOf(message.robot)} at ${pad}: ${message.reason}, fencing token ${fence}, highest ${formatFence(message.highest)}, retry in ${formatDuration(message.waitMs)}`;
    case 'exit':
      return `from ${pad}, fencing token ${fence}`;
    case 'election':
      return `after epoch ${message.epoch}`;
    case 'answer':
      return `from a higher-ranked robot, epoch ${message.epoch}`;
    case 'claim':
      return `for leadership of epoch ${message.epoch}`;
    case 'vote':
      return `for ${participants.nameOf(message.candidate)} in epoch ${message.epoch}${message.pads
        .map((known, index) =>
          known.holds ? `, holds the token of ${participants.pads[index]}` : '',
        )
        .join('')}`;
    case 'coordinator':
      return `of epoch ${message.epoch}`;
    case 'beat':
      return `of epoch ${message.epoch}${message.pads
        .map(({ fence: newest, holder }, index) =>
          // A pad that the BEAT leaves out, as while its holder is docked, has no fence.
          isSame(newest, NO_FENCE)
            ? ''
            : `, ${participants.pads[index]}: ${formatFence(newest)} ${holder === null ? 'with no holder' : `held by ${participants.nameOf(holder)}`}`,
        )
        .join('')}`;
    case 'change':
      return `${message.made ? 'committed' : 'proposed'} in epoch ${message.epoch}: version ${message.version} of the member list, ${describeChange(message, participants)}`;
    case 'have':
      return `version ${message.version} of the member list${hasAgreed(message) ? ', agrees to the next version' : ''}`;
    case 'history':
      return `version ${message.version} of the member list is named ${message.name.toString(16)}${message.conflict === 'none' ? '' : ', hears a conflicting list'}`;
    case 'copy':
      return `version ${message.version} of the prevailing member list, ${describeChange(message.committed, participants)}`;
    case 'forecast': {
      const time = (ms: number): string => (ms === 0 ? 'an unknown time' : `${ms} ms`);
      return `${message.charging ? 'charging' : 'waiting'}, needs the pad for ${time(message.needsMs)}, battery lasts ${time(message.lastsMs)}`;
    }
    case 'deadline':
      return `${message.stage}, needs a pad for ${message.needsMs} ms within ${message.inMs} ms`;
    case 'obstructed':
      return 'keeps failing at a pad, and asks which robots rest';
    case 'resting':
      return message.isResting ? 'rests without having made way' : 'has moved on';
    case 'moved':
      return `a person has moved ${participants.nameOf(message.robot)} off ${participants.pads[message.left] ?? 'a new pad'}`;
    case 'whereabouts':
      return `answers that statement: ${message.answer}`;
    case 'mandate':
      return `all robots together may admit to ${pad}`;
    case 'recall':
      return `only the hub and a robot may admit to ${pad}`;
    case 'waiting':
      return `waits for ${message.pads.map((one) => participants.pads[one] ?? 'a new pad').join(' or ') || 'no pad'}`;
    case 'docking':
      return `${participants.nameOf(message.robot)} ${message.hasLeft ? 'has left' : 'may still be on'} ${pad}`;
    case 'present': {
      if (message.pads.length === 0) return 'not on a pad';
      const known = message.pads.flatMap((pad) => participants.pads[pad] ?? []);
      const where = message.isGuess || message.isInFront ? 'on or near' : 'on';
      return `${where} ${known.join(' or ') || 'a pad'} without a lease`;
    }
    case 'closed': {
      const pads = (some: readonly number[]) =>
        some.map((pad) => participants.pads[pad]).join(', ');
      const held = message.held.length === 0 ? '' : `, on hold: ${pads(message.held)}`;
      const draining = message.draining.length === 0 ? '' : `, draining: ${pads(message.draining)}`;
      return `pads as of ${formatFence(message.at)}${held}${draining}`;
    }
  }
}

function describeChange({ change }: Pick<Change, 'change'>, participants: Participants): string {
  return change.do === 'add'
    ? `add ${change.id}`
    : `${change.do} ${participants.nameOf(change.place)}`;
}

function describeLeaseReport(leases: LeaseReport | undefined, participants: Participants): string {
  if (leases === undefined) return '';
  if (leases.pads.length === 0) return ', holds no lease';
  return `, may hold a lease for ${leases.pads.map((pad) => participants.pads[pad]).join(', ')}`;
}

function describeAttempt({ attempt, isDocked, use }: Attempt): string {
  const notes = [...(isDocked ? ['docked'] : []), ...(use ? [use] : [])];
  return `attempt ${attempt}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}`;
}

/** From here on a duration is easier to read in seconds. */
const LONG_MS = 10_000;

function formatDuration(ms: number): string {
  return ms < LONG_MS ? `${Math.round(ms)} ms` : `${Number((ms / 1000).toFixed(1))} s`;
}

function released(fence: Fence | null): string {
  return fence === null ? '' : `, released ${formatFence(fence)}`;
}
