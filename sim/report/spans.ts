/** Extracts what lasts from a trace: faults, downtimes, epochs, beliefs and leases. */

import {
  fenceOf,
  isOfWorld,
  numberOf,
  textOf,
  textsOf,
  WORLD,
} from '../../monitor/viewer/fields.ts';
import type { Span } from '../../monitor/viewer/span.ts';
import type { TraceRecord, WorldEvent } from '../../src/runtime/trace.ts';
import { lastsUntil } from '../faults/faults.ts';

export interface TracedSpan extends Span {
  /** Index of the record that began the span; -1 if it was open before the first record. */
  readonly record: number;
}

/** Spans of which at most one is open for each key. */
class SpanLog<Open, End = { readonly toMs: number }> {
  readonly open = new Map<string, Open>();
  /** In order of their ends. */
  readonly closed: (Open & End)[] = [];

  close(key: string, end: End): void {
    const span = this.open.get(key);
    this.open.delete(key);
    if (span) this.closed.push({ ...span, ...end });
  }

  closeAll(end: End, applies = (_: Open) => true): void {
    for (const [key, span] of this.open) if (applies(span)) this.close(key, end);
  }
}

export interface FaultSpan extends TracedSpan {
  readonly fault: string;
  readonly members: readonly string[];
  readonly what: string;
  /** Whether it lasts; if not, `toMs` is `fromMs`. */
  readonly lasts: boolean;
}

/** The injected faults and their durations, in order of injection. */
export function faultsOf(records: readonly TraceRecord[], endMs: number): readonly FaultSpan[] {
  const heals = timesOf(records, 'heal');
  const starts = timesOf(records, 'start');
  const weathers = records.filter((record) => record.fault === 'weather');
  return records.flatMap((record, index): FaultSpan[] => {
    if (!isOfWorld(record, 'fault')) return [];
    const { mono: fromMs } = record;
    const fault = textOf(record, 'fault') ?? 'fault';
    const forMs = numberOf(record, 'forMs');
    const members = membersOf(record);
    const after = (times: readonly { readonly mono: number }[]): number =>
      times.find(({ mono }) => mono > fromMs)?.mono ?? endMs;
    const until = lastsUntil(fault);
    let toMs = fromMs;
    if (forMs !== null) toMs = Math.min(fromMs + forMs, endMs);
    else if (until === 'start')
      toMs = after(starts.filter((start) => members.includes(textOf(start, 'member') ?? '')));
    else if (until === 'heal') toMs = after(heals);
    // A heal ends all faults except downtime. Weather also ends with the next weather.
    if (until !== 'start') toMs = Math.min(toMs, Math.max(fromMs, after(heals)));
    if (fault === 'weather') toMs = Math.min(toMs, after(weathers));
    const what = textOf(record, 'what') ?? fault;
    return [{ fault, members, what, lasts: toMs > fromMs, fromMs, toMs, record: index }];
  });
}

export function timesOf(
  records: readonly TraceRecord[],
  event: WorldEvent['event'],
): readonly TraceRecord[] {
  return records.filter((record) => isOfWorld(record, event));
}

interface DowntimeSpan extends TracedSpan {
  readonly member: string;
  readonly state: 'down' | 'frozen';
  /** The reason, if the trace has one. */
  readonly reason: string;
}

/**
 * When each member was down or frozen, in order of the ends. A member counts as running at all other
 * times, including before its first record, because the trace may begin in the middle of a run.
 */
export function downtimesOf(
  records: readonly TraceRecord[],
  { fromMs, toMs }: Span,
): readonly DowntimeSpan[] {
  const log = new SpanLog<Omit<DowntimeSpan, 'toMs'>>();
  const { open } = log;
  const heardOf = new Set<string>();
  records.forEach((record, index) => {
    const { mono: atMs } = record;
    const begin = (member: string, state: 'down' | 'frozen', reason: string): void => {
      heardOf.add(member);
      if (open.get(member)?.state === state) return;
      log.close(member, { toMs: atMs });
      open.set(member, { member, state, reason, fromMs: atMs, record: index });
    };
    if (record.from !== WORLD) heardOf.add(record.from);
    else if (isOfWorld(record, 'fault') && record.fault === 'freeze')
      for (const member of membersOf(record)) begin(member, 'frozen', 'frozen');
    const member = record.from === WORLD ? textOf(record, 'member') : null;
    if (member === null) return;
    if (record.event === 'down') begin(member, 'down', textOf(record, 'reason') ?? 'stopped');
    else if (record.event === 'freeze') begin(member, 'frozen', 'frozen');
    else if (record.event === 'start' || record.event === 'thaw') {
      // A member whose first record is its start has been down since the beginning.
      if (record.event === 'start' && !heardOf.has(member))
        open.set(member, { member, state: 'down', reason: 'not started yet', fromMs, record: -1 });
      heardOf.add(member);
      log.close(member, { toMs: atMs });
    }
  });
  log.closeAll({ toMs });
  return log.closed.filter((span) => span.fromMs < span.toMs);
}

function membersOf(record: TraceRecord): string[] {
  const member = textOf(record, 'member');
  return member === null ? textsOf(record, 'members') : [member];
}

export interface EpochSpan extends TracedSpan {
  readonly member: string;
  /** The leader according to this member; the member itself while it leads. */
  readonly leader: string;
  readonly epoch: number;
}

/**
 * The leader and epoch that each member follows over time. They differ during a partition.
 * The spans of all members, ordered by their ends.
 */
export function epochsOf(records: readonly TraceRecord[], endMs: number): readonly EpochSpan[] {
  const log = new SpanLog<Omit<EpochSpan, 'toMs'>>();
  records.forEach((record, index) => {
    const { mono: atMs, from } = record;
    if (isOfWorld(record, 'down')) log.close(textOf(record, 'member') ?? '', { toMs: atMs });
    if (from === WORLD || record.event !== 'leader') return;
    const leader = textOf(record, 'leader') ?? '?';
    const epoch = numberOf(record, 'epoch') ?? 0;
    const before = log.open.get(from);
    if (before?.leader === leader && before.epoch === epoch) return;
    log.close(from, { toMs: atMs });
    log.open.set(from, { member: from, leader, epoch, fromMs: atMs, record: index });
  });
  log.closeAll({ toMs: endMs });
  return log.closed;
}

/** The spans in which a member believed itself to be the leader. */
export function leadershipsOf(spans: readonly EpochSpan[]): readonly EpochSpan[] {
  return spans.filter(({ member, leader }) => member === leader);
}

export interface Belief extends TracedSpan {
  readonly pad: string;
  readonly robot: string;
  readonly fence: string;
  readonly renewals: number;
  /** `none`: it lasts to the end of the trace, or beyond. */
  readonly end: 'exit' | 'lease over' | 'robot down' | 'none';
}

export interface Clash extends Span {
  readonly pad: string;
  readonly robots: readonly [string, string];
}

interface Held extends Omit<Belief, 'toMs' | 'end' | 'renewals'> {
  untilMs: number;
  renewals: number;
}

/**
 * When each robot believed that it may be on a pad, in order of the ends. A belief begins with
 * `enter` and is extended by `renew`. It ends with `exit`, with the expiry of its lease, or with the
 * robot's process.
 */
export function beliefsOf(records: readonly TraceRecord[], endMs: number): readonly Belief[] {
  const log = new SpanLog<Held, Pick<Belief, 'toMs' | 'end'>>();
  records.forEach((record, index) => {
    const { mono: atMs, from: robot, event } = record;
    if (isOfWorld(record, 'down'))
      log.closeAll({ toMs: atMs, end: 'robot down' }, (one) => one.robot === record.member);
    if (robot === WORLD) return;
    const pad = `${textOf(record, 'pad')}`;
    const key = `${robot}\n${pad}`;
    if (event === 'exit') log.close(key, { toMs: atMs, end: 'exit' });
    if (event !== 'enter' && event !== 'renew') return;
    const untilMs = numberOf(record, 'until') ?? atMs;
    const fence = fenceOf(record) ?? '';
    const belief = log.open.get(key);
    if (belief && belief.fence === fence && belief.untilMs >= atMs) {
      belief.untilMs = untilMs;
      belief.renewals += 1;
      return;
    }
    log.close(key, { toMs: atMs, end: 'exit' });
    log.open.set(key, { robot, pad, fromMs: atMs, fence, record: index, untilMs, renewals: 0 });
  });
  log.closeAll({ toMs: endMs, end: 'none' });
  return log.closed.map(({ untilMs, ...belief }) => ({
    ...belief,
    toMs: Math.max(belief.fromMs, Math.min(untilMs, belief.toMs)),
    end: untilMs < belief.toMs ? 'lease over' : belief.end,
  }));
}

/**
 * Where two robots believed that they may be on the same pad, which violates S1. A clash may have
 * zero length, because the run ends at the instant of the violation.
 */
export function clashesOf(beliefs: readonly Belief[]): readonly Clash[] {
  const clashes: Clash[] = [];
  const ordered = [...beliefs].sort((a, b) => a.fromMs - b.fromMs);
  ordered.forEach((one, index) => {
    for (const other of ordered.slice(index + 1)) {
      if (other.fromMs > one.toMs) break;
      if (other.pad !== one.pad || other.robot === one.robot) continue;
      // Touching beliefs are a hand-over, unless the end of the trace has cut the first one off.
      if (other.fromMs === one.toMs && one.end !== 'none') continue;
      const toMs = Math.min(one.toMs, other.toMs);
      clashes.push({
        pad: one.pad,
        robots: [one.robot, other.robot],
        fromMs: other.fromMs,
        toMs,
      });
    }
  });
  return clashes;
}

interface Lease extends TracedSpan {
  readonly pad: string;
  readonly acceptor: string;
  readonly robot: string;
  readonly fence: string;
  /** Why the lease ended; null if it is still live. */
  readonly end: string | null;
}

/** The leases that each acceptor has granted, in order of their ends. */
export function leasesOf(records: readonly TraceRecord[], endMs: number): readonly Lease[] {
  const log = new SpanLog<Omit<Lease, 'toMs' | 'end'>, Pick<Lease, 'toMs' | 'end'>>();
  records.forEach((record, index) => {
    const { mono: atMs, from: acceptor, event } = record;
    if (isOfWorld(record, 'down'))
      log.closeAll({ toMs: atMs, end: 'acceptor down' }, (one) => one.acceptor === record.member);
    if (acceptor === WORLD) return;
    const pad = textOf(record, 'pad') ?? '';
    const key = `${acceptor}\n${pad}`;
    if (event === 'release')
      log.close(key, { toMs: atMs, end: textOf(record, 'reason') ?? 'released' });
    if (event !== 'admit' && event !== 'readmit') return;
    const robot = textOf(record, 'robot') ?? '?';
    const fence = fenceOf(record) ?? '';
    const lease = log.open.get(key);
    if (lease?.robot === robot && lease.fence === fence) return;
    log.close(key, { toMs: atMs, end: 'another admitted' });
    log.open.set(key, { pad, acceptor, robot, fence, fromMs: atMs, record: index });
  });
  log.closeAll({ toMs: endMs, end: null });
  return log.closed;
}

/** A span in which the same acceptors have granted the pad to a robot. */
interface Grant extends Omit<Lease, 'acceptor' | 'end'> {
  readonly acceptors: number;
}

/** Merges the leases of all acceptors into counts over time, by robot and fence. */
export function grantsOf(leases: readonly Lease[]): readonly Grant[] {
  const groups = Map.groupBy(leases, ({ pad, robot, fence }) => `${pad}\n${robot}\n${fence}`);
  return [...groups.values()].flatMap((group) => {
    const edges = [...new Set(group.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))];
    edges.sort((a, b) => a - b);
    const { pad, robot, fence, record } = group[0]!;
    return edges.slice(1).flatMap((toMs, index) => {
      const fromMs = edges[index]!;
      const acceptors = group.filter((lease) => lease.fromMs <= fromMs && lease.toMs >= toMs);
      if (acceptors.length === 0) return [];
      return [{ pad, robot, fence, fromMs, toMs, acceptors: acceptors.length, record }];
    });
  });
}
