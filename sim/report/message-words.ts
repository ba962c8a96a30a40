/** Describes the content of a protocol message in a phrase that follows its kind. */
import {
  type Change,
  DOCKED_ATTEMPTS,
  type Fence,
  isControllerFence,
  isSame,
  type LeaseReport,
  type Message,
  NO_FENCE,
} from '../../src/protocol/index.ts';
import { urgencyWords } from '../../viewer/event-words.ts';
import type { Cast } from './cast.ts';

export function messageWords(message: Message, cast: Cast): string {
  const pad = 'pad' in message ? (cast.pads[message.pad] ?? `pad ${message.pad}`) : '';
  const fence = 'fence' in message ? show(message.fence) : '';
  switch (message.kind) {
    case 'hello':
      return message.offPad ? 'has started, and is not on a pad' : 'has started';
    case 'welcome':
      return `to ${names(
        message.answers.map(({ to }) => to),
        cast,
      )}${leaseReportWords(message.leases, cast)}`;
    case 'request':
      return `for ${pad}, number ${message.n}, ${urgencyWords(message.urgency)}, knows epoch ${message.epoch}`;
    case 'token':
      return `of ${pad} to ${cast.nameOf(message.to)}, fence ${fence}${issuerWords(message.fence)}${released(message.released)}${queueWords(
        message.queue.map(({ robot }) => robot),
        cast,
      )}`;
    case 'hold':
      return `the token of ${pad}, fence ${fence}${
        message.asking.length > 0 ? `, heard ${names(message.asking, cast)} asking` : ''
      }`;
    case 'passed':
      return `on the token of ${pad}, newest fence ${fence}`;
    case 'stuck':
      return message.disk === 0
        ? `token of ${pad}, fence ${fence}: the next robot does not take it`
        : `${pad} has lost its disk and needs a newer epoch`;
    case 'enter':
      return `${pad}? Fence ${fence}, ${attemptWords(message.attempt)}${released(message.released)}`;
    case 'admit':
      return `${cast.nameOf(message.robot)} to ${pad}, fence ${fence}, ${attemptWords(message.attempt)}, for ${durationWords(message.leaseMs)}`;
    case 'refuse':
      return `${cast.nameOf(message.robot)} at ${pad}: ${message.reason}; fence ${fence}, highest ${show(message.highest)}, again in ${durationWords(message.waitMs)}`;
    case 'exit':
      return `from ${pad}, fence ${fence}`;
    case 'election':
      return `after epoch ${message.epoch}`;
    case 'answer':
      return `a higher rank is here, epoch ${message.epoch}`;
    case 'claim':
      return `asks for votes in epoch ${message.epoch}`;
    case 'vote':
      return `for ${cast.nameOf(message.candidate)} in epoch ${message.epoch}${message.pads
        .map((known, index) => (known.holds ? `, holds the token of ${cast.pads[index]}` : ''))
        .join('')}`;
    case 'coordinator':
      return `leads epoch ${message.epoch}`;
    case 'beat':
      return `of epoch ${message.epoch}${message.pads
        .map(({ fence: newest, holder }, index) =>
          // A pad that the BEAT leaves out, as while its holder is docked, has no fence.
          isSame(newest, NO_FENCE)
            ? ''
            : `, ${cast.pads[index]}: ${show(newest)} with ${holder === null ? 'nobody' : cast.nameOf(holder)}`,
        )
        .join('')}`;
    case 'change':
      return `${message.made ? 'made' : 'proposed'} under epoch ${message.epoch}: version ${message.version} of the roster, ${changeWords(message, cast)}`;
    case 'have':
      return `version ${message.version} of the roster${message.agreed === 0 ? '' : ', and agrees to the next'}`;
    case 'present':
      return message.pads.length === 0
        ? 'is off the pads'
        : `stands on ${message.pads.map((pad) => cast.pads[pad]).join(' or ')} without a lease`;
    case 'closed': {
      const pads = (some: readonly number[]) => some.map((pad) => cast.pads[pad]).join(', ');
      const held = message.held.length === 0 ? '' : `, on hold: ${pads(message.held)}`;
      const draining = message.draining.length === 0 ? '' : `, drained: ${pads(message.draining)}`;
      return `pads, as said at ${show(message.at)}${held}${draining}`;
    }
  }
}

function changeWords({ change }: Change, cast: Cast): string {
  return change.do === 'add' ? `add ${change.id}` : `${change.do} ${cast.nameOf(change.place)}`;
}

function leaseReportWords(leases: LeaseReport | undefined, cast: Cast): string {
  if (leases === undefined) return '';
  if (leases.pads.length === 0) return '; holds no lease';
  return `; may hold a lease for ${leases.pads.map((pad) => cast.pads[pad]).join(', ')}`;
}

function issuerWords(fence: Fence): string {
  return isControllerFence(fence) ? ', issued by its controller' : '';
}

function attemptWords(attempt: number): string {
  if (attempt < DOCKED_ATTEMPTS) return `attempt ${attempt}`;
  return `attempt ${attempt - DOCKED_ATTEMPTS} (docked)`;
}

/** From here on a duration is easier to read in seconds. */
const LONG_MS = 10_000;

function durationWords(ms: number): string {
  return ms < LONG_MS ? `${Math.round(ms)} ms` : `${Number((ms / 1000).toFixed(1))} s`;
}

function show(fence: Fence): string {
  return `(${fence.epoch},${fence.counter})`;
}

function released(fence: Fence | null): string {
  return fence === null ? '' : `, released ${show(fence)}`;
}

function names(members: readonly number[], cast: Cast): string {
  return members.length === 0 ? 'nobody' : members.map((member) => cast.nameOf(member)).join(', ');
}

function queueWords(queue: readonly number[], cast: Cast): string {
  return queue.length === 0 ? '' : `, then ${names(queue, cast)}`;
}
