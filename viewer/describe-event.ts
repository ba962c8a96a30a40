/** Describes trace events as text that follows the member's name. */

import { nOf } from '../src/protocol/index.ts';
import { formatSeconds } from '../src/runtime/format.ts';
import { exitText, readWait, waitText } from '../src/runtime/reason-text.ts';
import type { TraceRecord } from '../src/runtime/trace.ts';
import { fenceOf, numberOf, textOf, textsOf } from './fields.ts';

type EventFormatter = (record: TraceRecord) => string;

const MEMBER_EVENTS: Readonly<Record<string, EventFormatter>> = {
  boot: (record) => `begins boot ${record.boot} (${text(record, 'reason')})`,
  stop: (record) => `ends in order (${text(record, 'reason')})`,
  request: (record) =>
    `asks for ${text(record, 'pad')}: request ${formatRequestNumber(record.number)}, ${formatUrgency(numberOf(record, 'urgency') ?? 0)}`,
  token: (record) =>
    `passes the token of ${text(record, 'pad')} to ${text(record, 'to')}${fence(record)}${then(textsOf(record, 'queue'))}`,
  mint: (record) =>
    `makes a new token for ${text(record, 'pad')}${fence(record)}: ${MINTS[text(record, 'reason')] ?? text(record, 'reason')}`,
  enter: (record) => `may be on ${text(record, 'pad')}${fence(record)}${until(record)}`,
  renew: (record) => `may stay on ${text(record, 'pad')}${fence(record)}${until(record)}`,
  exit: (record) =>
    `gives up ${text(record, 'pad')}${fence(record)}: ${formatExitReason(text(record, 'reason'))}`,
  waiting: describeWait,
  wake: (record) =>
    record.seconds === 0
      ? 'stops waking a flat robot'
      : `powers a flat robot for up to ${numberOf(record, 'seconds') ?? '?'} s`,
  readmit: (record) =>
    `renews the lease that ${text(record, 'robot')} had for ${text(record, 'pad')} before the restart${fence(record)}`,
  admit: (record) => `admits ${text(record, 'robot')} to ${text(record, 'pad')}${fence(record)}`,
  refuse: (record) =>
    `refuses ${text(record, 'robot')} at ${text(record, 'pad')}${fence(record)}: ${REFUSALS[text(record, 'reason')] ?? text(record, 'reason')}`,
  release: (record) =>
    `ends the lease of ${text(record, 'robot')} for ${text(record, 'pad')}${fence(record)}: ${RELEASES[text(record, 'reason')] ?? text(record, 'reason')}`,
  suspect: (record) => `takes ${text(record, 'member')} for dead`,
  trust: (record) => `hears ${text(record, 'member')} again`,
  election: (record) => `calls an election after epoch ${numberOf(record, 'epoch') ?? '?'}`,
  leader: (record) =>
    record.leader === record.from
      ? `leads epoch ${numberOf(record, 'epoch') ?? '?'} now`
      : `follows ${text(record, 'leader')} in epoch ${numberOf(record, 'epoch') ?? '?'}`,
  service: (record) =>
    `says of ${text(record, 'pad')}: ${SERVICES[text(record, 'service')] ?? text(record, 'service')}`,
  body: (record) => `is ${text(record, 'phase')}${battery(numberOf(record, 'battery'))}`,
  roster: (record) =>
    `goes by version ${numberOf(record, 'version') ?? '?'} of the roster: ${text(record, 'change')} ${text(record, 'who')}`,
  alarm: (record) => `raises an alarm: ${text(record, 'reason')}`,
  drop: (record) =>
    `refuses ${numberOf(record, 'bytes') ?? '?'} bytes that are no good: ${text(record, 'reason')}`,
  persist: (record) => `writes to disk: ${JSON.stringify(record.change ?? {})}`,
  reboot: (record) => `goes on as boot ${numberOf(record, 'next') ?? '?'}`,
  twin: (record) => `believes that another process speaks for it: ${text(record, 'reason')}`,
  finished: () => 'has finished',
};

/** Events of the simulated world. Those about a member's process also follow its name. */
const WORLD_EVENTS: Readonly<Record<string, EventFormatter>> = {
  lost: (record) =>
    `bytes of ${textOf(record, 'sender') ?? 'somebody'} are lost on the way to ${textOf(record, 'to') ?? 'all'}: ${text(record, 'reason')}`,
  fault: (record) => `fault: ${text(record, 'what')}`,
  heal: (record) => `heal: ${textOf(record, 'what') ?? 'all faults end'}`,
  start: () => 'starts',
  down: (record) => `goes down (${textOf(record, 'reason') ?? 'stopped'})`,
  freeze: () => 'stands still',
  thaw: () => 'goes on',
  broken: (record) =>
    record.promise === 'crash'
      ? `the code failed: ${text(record, 'what')}`
      : `${text(record, 'promise')} is broken: ${text(record, 'what')}`,
};

/** Null for records that only a replay needs, which would crowd out the others. */
export function describeEvent(record: TraceRecord, ofWorld: boolean): string | null {
  const formatters = ofWorld ? WORLD_EVENTS : MEMBER_EVENTS;
  const format = Object.hasOwn(formatters, record.event) ? formatters[record.event] : undefined;
  return format ? format(record) : null;
}

const URGENCIES = ['routine', 'soon', 'urgent', 'about to run empty'] as const;

export function formatUrgency(urgency: number): string {
  return URGENCIES[urgency] ?? `urgency ${urgency}`;
}

/** Formats a request number, given in trace form (a pair) or in the members' packed form. */
function formatRequestNumber(number: unknown): string {
  if (Array.isArray(number)) return `${number[1]}`;
  return typeof number === 'number' ? `${nOf(number)}` : '?';
}

const SERVICES: Readonly<Record<string, string>> = {
  open: 'it is in service again',
  draining: 'it takes nobody new',
  held: 'it is on hold, and admits nobody',
};

/** `done` also ends a drive through a corridor, where no robot charges. */
function formatExitReason(reason: string): string {
  return reason === 'done' ? 'it has left' : exitText(reason);
}

function describeWait(record: TraceRecord): string {
  const wait = readWait(record);
  if (wait === null) return 'waits';
  return `waits for ${wait.pad} at position ${wait.position}: ${waitText(wait).label}`;
}

const MINTS: Readonly<Record<string, string>> = {
  'first-token': 'the first one',
  'holder-silent': 'nothing was heard of the holder',
  'holder-restarted': 'the holder has started anew',
  'token-stuck': 'the old one could not be handed over',
  'last-resort': 'no robot passed one on, so the controller issues it',
  'pad-lost-disk': 'the pad has lost its disk',
  released: 'a person took the pad from whoever had it',
  roster: 'robots guard the pad, and there are others than before',
};

const REFUSALS: Readonly<Record<string, string>> = {
  occupied: 'the lease of another is live',
  stale: 'the fence is too old',
  quarantine: 'it has just started and waits until old leases are over',
  contact: 'something stands on the pad without a lease',
  'lost-disk': 'it has lost its disk and waits for a newer epoch',
  fault: 'it is not safe to use',
  roster: 'one of the two has an older roster',
  held: 'a person has taken the pad out of service',
  draining: 'it serves only those who waited when it was to be drained',
  released: 'a person took the pad from the robot',
};

const RELEASES: Readonly<Record<string, string>> = {
  released: 'the robot has left',
  'lease-over': 'its time is up',
  restarted: 'the robot has started anew, off the pad',
};

function text(record: TraceRecord, field: string): string {
  return textOf(record, field) ?? '?';
}

function fence(record: TraceRecord): string {
  const label = fenceOf(record);
  return label === null ? '' : ` with fence ${label}`;
}

function until(record: TraceRecord): string {
  const untilMs = numberOf(record, 'until');
  return untilMs === null ? '' : `, until ${formatSeconds(untilMs, 3)}`;
}

function then(queue: readonly string[]): string {
  return queue.length === 0 ? '; nobody waits behind it' : `; then ${queue.join(', ')}`;
}

function battery(percent: number | null): string {
  return percent === null ? '' : `, battery ${Math.round(percent)} %`;
}
