/** Describes trace events as text that follows the member's name. */

import { formatSeconds } from '../../src/common/format.ts';
import { nOf } from '../../src/protocol/index.ts';
import { exitText, readWait, waitText } from '../../src/runtime/reason-text.ts';
import { rowOf, type WordTable } from '../../src/runtime/received.ts';
import type { TraceEvent, TraceRecord, WorldEvent } from '../../src/runtime/trace.ts';
import { fenceOf, numberOf, textOf, textsOf } from './fields.ts';

type EventFormatter = (record: TraceRecord) => string;

const MEMBER_EVENTS: WordTable<TraceEvent['event'], EventFormatter> = {
  boot: (record) => `initializes (boot ${record.boot}, reason: ${text(record, 'reason')})`,
  stop: (record) => `shuts down gracefully (reason: ${text(record, 'reason')})`,
  request: (record) =>
    `requests ${text(record, 'pad')} (request ${formatRequestNumber(record.number)}, ${formatUrgency(numberOf(record, 'urgency') ?? 0)})`,
  token: (record) =>
    `passes the token for ${text(record, 'pad')} to ${text(record, 'to')}${fence(record)}${then(textsOf(record, 'queue'))}`,
  mint: (record) =>
    `creates a new token for ${text(record, 'pad')}${fence(record)}: ${MINTS[text(record, 'reason')] ?? text(record, 'reason')}`,
  enter: (record) => `acquires the lease on ${text(record, 'pad')}${fence(record)}${until(record)}`,
  renew: (record) => `renews its lease on ${text(record, 'pad')}${fence(record)}${until(record)}`,
  exit: (record) =>
    `releases ${text(record, 'pad')}${fence(record)}: ${formatExitReason(text(record, 'reason'))}`,
  waiting: describeWait,
  wake: (record) =>
    record.seconds === 0
      ? 'stops waking a robot with an empty battery'
      : `switches on power for up to ${numberOf(record, 'seconds') ?? '?'} s to wake a robot with an empty battery`,
  readmit: (record) =>
    `renews the lease that ${text(record, 'robot')} held on ${text(record, 'pad')} before the restart${fence(record)}`,
  admit: (record) => `admits ${text(record, 'robot')} to ${text(record, 'pad')}${fence(record)}`,
  refuse: (record) =>
    `refuses to admit ${text(record, 'robot')} to ${text(record, 'pad')}${fence(record)}: ${REFUSALS[text(record, 'reason')] ?? text(record, 'reason')}`,
  release: (record) =>
    `ends ${text(record, 'robot')}'s lease on ${text(record, 'pad')}${fence(record)}: ${RELEASES[text(record, 'reason')] ?? text(record, 'reason')}`,
  suspect: (record) => `suspects that ${text(record, 'member')} is offline`,
  trust: (record) => `detects that ${text(record, 'member')} is back online`,
  election: (record) => `starts an election (last epoch: ${numberOf(record, 'epoch') ?? '?'})`,
  leader: (record) =>
    record.leader === record.from
      ? `becomes the leader of epoch ${numberOf(record, 'epoch') ?? '?'}`
      : `accepts ${text(record, 'leader')} as the leader of epoch ${numberOf(record, 'epoch') ?? '?'}`,
  service: (record) =>
    `reports that ${text(record, 'pad')} is ${SERVICES[text(record, 'service')] ?? text(record, 'service')}`,
  body: (record) =>
    `changes state to ${text(record, 'phase')}${battery(numberOf(record, 'battery'))}`,
  roster: (record) =>
    `switches to version ${numberOf(record, 'version') ?? '?'} of the member list (${text(record, 'change')} ${text(record, 'who')})`,
  alarm: (record) => `raises an alarm: ${text(record, 'reason')}`,
  drop: (record) =>
    `drops a frame of ${numberOf(record, 'bytes') ?? '?'} bytes: ${text(record, 'reason')}`,
  persist: (record) => `saves its state to disk: ${JSON.stringify(record.change ?? {})}`,
  reboot: (record) => `changes its boot number to ${numberOf(record, 'next') ?? '?'}`,
  twin: (record) => `detects a duplicate ID: ${text(record, 'reason')}`,
  finished: () => 'has stopped',
};

/** Events of the simulated world. Those about a member's process also follow its name. */
const WORLD_EVENTS: WordTable<WorldEvent['event'], EventFormatter> = {
  lost: (record) =>
    `a transmission from ${textOf(record, 'sender') ?? 'an unknown sender'} to ${textOf(record, 'to') ?? 'all members'} is lost: ${text(record, 'reason')}`,
  fault: (record) => `fault: ${text(record, 'what')}`,
  heal: (record) => `recovery: ${textOf(record, 'what') ?? 'all faults are cleared'}`,
  start: () => 'starts',
  down: (record) => `goes down (${textOf(record, 'reason') ?? 'stopped'})`,
  freeze: () => 'freezes',
  thaw: () => 'resumes',
  broken: (record) =>
    record.promise === 'crash'
      ? `internal error: ${text(record, 'what')}`
      : `guarantee ${text(record, 'promise')} is violated: ${text(record, 'what')}`,
};

/** Null for records that only a replay needs, which would crowd out the others. */
export function describeEvent(record: TraceRecord, ofWorld: boolean): string | null {
  const format = ofWorld ? rowOf(WORLD_EVENTS, record.event) : rowOf(MEMBER_EVENTS, record.event);
  return format ? format(record) : null;
}

const URGENCIES = ['routine', 'low urgency', 'high urgency', 'critical urgency'] as const;

export function formatUrgency(urgency: number): string {
  return URGENCIES[urgency] ?? `urgency ${urgency}`;
}

/** Formats a request number, given in trace form (a pair) or in the members' packed form. */
function formatRequestNumber(number: unknown): string {
  if (Array.isArray(number)) return `${number[1]}`;
  return typeof number === 'number' ? `${nOf(number)}` : '?';
}

const SERVICES: Readonly<Record<string, string>> = {
  open: 'back in service',
  draining: 'draining and accepts no new requests',
  held: 'on hold and admits no robots',
};

/** `done` also ends a drive through a corridor, where no robot charges. */
function formatExitReason(reason: string): string {
  return reason === 'done' ? 'it has finished' : exitText(reason);
}

function describeWait(record: TraceRecord): string {
  const wait = readWait(record);
  if (wait === null) return 'is waiting';
  return `is waiting for ${wait.pad} (position ${wait.position}): ${waitText(wait).label}`;
}

const MINTS: Readonly<Record<string, string>> = {
  'first-token': 'no token exists yet',
  'holder-silent': 'the token holder is not responding',
  'holder-restarted': 'the token holder restarted',
  'token-stuck': 'the previous token could not be handed over',
  'last-resort': 'no robot passed the token on, so the pad controller issues one',
  'pad-lost-disk': 'the pad controller started for the first time, or lost its saved state',
  released: 'an operator released the pad',
  roster: 'the set of robots that guard the pad has changed',
};

const REFUSALS: Readonly<Record<string, string>> = {
  occupied: 'another lease is still active',
  stale: 'the fencing token is out of date',
  quarantine: 'leases from before the last restart may still be active',
  contact: 'something is on the pad without a lease',
  'lost-disk': 'the stored state was lost, so a new epoch is required',
  fault: 'the pad has a fault and is not safe to use',
  roster: 'the two members have different versions of the member list',
  held: 'an operator has taken the pad out of service',
  draining: 'the pad is draining and admits only robots that were already waiting',
  released: 'an operator revoked the lease',
};

const RELEASES: Readonly<Record<string, string>> = {
  released: 'the robot has left',
  'lease-over': 'the lease expired',
  restarted: 'the robot restarted and is no longer on the pad',
};

function text(record: TraceRecord, field: keyof TraceRecord): string {
  return textOf(record, field) ?? '?';
}

function fence(record: TraceRecord): string {
  const label = fenceOf(record);
  return label === null ? '' : ` with fencing token ${label}`;
}

function until(record: TraceRecord): string {
  const untilMs = numberOf(record, 'until');
  return untilMs === null ? '' : `, valid until ${formatSeconds(untilMs, 3)}`;
}

function then(queue: readonly string[]): string {
  return queue.length === 0 ? '; the queue is empty' : `; next in the queue: ${queue.join(', ')}`;
}

function battery(percent: number | null): string {
  return percent === null ? '' : ` (battery ${Math.round(percent)} %)`;
}
