/**
 * Judges a run of real processes by their traces alone (docs/protocol.md, "Guarantees").
 *
 * All processes of a run share one host, so the `mono` of their lines lies on one time line. Each
 * check is a pure function over trace lines and returns what is wrong, in words; nothing is fine.
 */

import { readFileSync } from 'node:fs';
import { type AlarmCode, type ExitReason, isControllerFence } from '../../../src/protocol/index.ts';

/** A line of a trace, as docs have it; further fields depend on the event. */
export interface TraceLine {
  readonly t: number;
  readonly mono: number;
  readonly from: string;
  readonly boot: number;
  readonly seq: number;
  readonly event: string;
  readonly pad?: string;
  readonly epoch?: number;
  readonly fence?: readonly [epoch: number, counter: number];
  readonly until?: number;
  readonly reason?: string;
  readonly code?: string;
  readonly robot?: string;
  readonly leader?: string;
  readonly member?: string;
  readonly to?: string;
  readonly kind?: string;
  readonly phase?: string;
  readonly version?: number;
  readonly battery?: number | null;
}

/** While it lasts, a robot believes that it may occupy the pad. */
interface Stay {
  readonly robot: string;
  readonly pad: string;
  readonly fence: readonly [number, number];
  readonly fromMs: number;
  readonly untilMs: number;
}

export function byTime<Line extends { readonly mono: number }>(lines: readonly Line[]): Line[] {
  return [...lines].sort((a, b) => a.mono - b.mono);
}

/**
 * The stays of all robots, by their begin. A stay ends with its `exit`; with its lease, whatever the
 * trace says later; or with the next life of its robot, which knows nothing of it.
 */
export function stays(lines: readonly TraceLine[]): Stay[] {
  const found: Stay[] = [];
  const open = new Map<string, Stay>();
  const close = (key: string, atMs: number) => {
    const stay = open.get(key);
    if (!stay) return;
    open.delete(key);
    found.push({ ...stay, untilMs: Math.min(stay.untilMs, atMs) });
  };
  for (const line of byTime(lines)) {
    const { event, from, mono, pad } = line;
    const key = `${from}/${pad}`;
    if (event === 'enter') {
      close(key, mono);
      const { fence, until } = line;
      open.set(key, {
        robot: from,
        pad: pad!,
        fence: fence!,
        fromMs: mono,
        untilMs: until!,
      });
    } else if (event === 'renew') {
      const stay = open.get(key);
      if (stay) open.set(key, { ...stay, untilMs: Math.max(stay.untilMs, line.until!) });
    } else if (event === 'exit') close(key, mono);
    else if (event === 'boot')
      for (const other of [...open.keys()]) if (other.startsWith(`${from}/`)) close(other, mono);
  }
  for (const key of [...open.keys()]) close(key, Number.POSITIVE_INFINITY);
  return found.sort((a, b) => a.fromMs - b.fromMs);
}

/** S1: no two stays on one pad overlap. */
export function overlaps(lines: readonly TraceLine[]): string[] {
  const violations: string[] = [];
  const last = new Map<string, Stay>();
  for (const stay of stays(lines)) {
    const before = last.get(stay.pad);
    if (before && stay.fromMs < before.untilMs)
      violations.push(
        `S1: ${stay.robot} entered ${stay.pad} with ${show(stay.fence)} at ${stay.fromMs.toFixed(3)}, ` +
          `${(before.untilMs - stay.fromMs).toFixed(3)} ms before ${before.robot} with ` +
          `${show(before.fence)} was out`,
      );
    if (!before || stay.untilMs > before.untilMs) last.set(stay.pad, stay);
  }
  return violations;
}

/** S3: what one acceptor admits to one pad strictly increases, across its restarts. */
function fencesThatFall(lines: readonly TraceLine[]): string[] {
  return falling(lines, 'admit', (line) => `${line.from} at ${line.pad}`, 'S3');
}

/** S3: a restarted acceptor takes up only a lease that it has granted before. */
function unknownReadmits(lines: readonly TraceLine[]): string[] {
  const violations: string[] = [];
  const granted = new Set<string>();
  for (const { event, from, pad, robot, fence } of byTime(lines)) {
    if (event !== 'admit' && event !== 'readmit') continue;
    const lease = `${from} at ${pad}: readmit of ${show(fence!)} (${robot})`;
    if (event === 'admit') granted.add(lease);
    else if (!granted.has(lease)) violations.push(`S3: ${lease}, which it never admitted`);
  }
  return violations;
}

/** S4: entries to a pad strictly increase, whoever makes them. */
function entriesThatFall(lines: readonly TraceLine[]): string[] {
  return falling(lines, 'enter', (line) => line.pad!, 'S4');
}

function falling(
  lines: readonly TraceLine[],
  event: string,
  keyOf: (line: TraceLine) => string,
  promise: string,
): string[] {
  const violations: string[] = [];
  const last = new Map<string, TraceLine>();
  for (const line of byTime(lines)) {
    if (line.event !== event) continue;
    const key = keyOf(line);
    const before = last.get(key);
    // After an update, a robot resumes its own entry under the same fence.
    const mayRepeat = 'resumed' in line && line.from === before?.from;
    if (before && compare(line.fence!, before.fence!) < (mayRepeat ? 0 : 1))
      violations.push(
        `${promise}: ${key}: ${event} of ${show(line.fence!)} (${line.robot ?? line.from}) after ` +
          `${show(before.fence!)} (${before.robot ?? before.from})`,
      );
    last.set(key, line);
  }
  return violations;
}

/**
 * S2: in an epoch a pad has at most one token from a leader and one from its controller, each with
 * counters of its own. A controller that dies before its save has sent nothing, and may use the epoch again.
 */
function doubleMints(lines: readonly TraceLine[]): string[] {
  const violations: string[] = [];
  const minters = new Map<string, string>();
  for (const line of byTime(lines)) {
    if (line.event !== 'mint') continue;
    const { from, pad, boot, fence } = line;
    const isOfController = from === pad;
    if (isOfController !== isControllerFence({ epoch: fence![0], counter: fence![1] }))
      violations.push(`S2: ${from} minted ${show(fence!)}, outside its own counters`);
    const what = `${pad}, epoch ${line.epoch}`;
    const key = isOfController ? `${what}, boot ${boot}` : what;
    const before = minters.get(key);
    if (before) violations.push(`S2: two tokens for ${what}: by ${before} and by ${from}`);
    minters.set(key, from);
  }
  return violations;
}

/** S2: all who know the leader of an epoch know the same one. */
function doubleLeaders(lines: readonly TraceLine[]): string[] {
  const violations: string[] = [];
  const leaders = new Map<number, string>();
  for (const line of byTime(lines)) {
    if (line.event !== 'leader') continue;
    const before = leaders.get(line.epoch!);
    if (before !== undefined && before !== line.leader)
      violations.push(
        `S2: two leaders of epoch ${line.epoch}: ${before}, and ${line.leader} says ${line.from}`,
      );
    leaders.set(line.epoch!, line.leader!);
  }
  return violations;
}

/** S5: boot numbers of a member strictly increase, unless its disk was lost. */
function bootsThatFall(lines: readonly TraceLine[], lostDisks: readonly string[] = []): string[] {
  const violations: string[] = [];
  const boots = new Map<string, number>();
  for (const { event, from, boot } of byTime(lines)) {
    if (event !== 'boot') continue;
    const before = boots.get(from);
    if (before !== undefined && boot <= before && !lostDisks.includes(from))
      violations.push(`S5: ${from} booted as ${boot} after ${before}`);
    boots.set(from, boot);
  }
  return violations;
}

/** An alarm's code. A pattern matches its text, and is only for causes that share a code. */
type ExpectedAlarm = AlarmCode | RegExp;

/** For tests that freeze a robot on its pad, which then may really take longer than its `leaveMs`. */
export const FROZEN_ON_PAD: readonly AlarmCode[] = ['blocking-pad'];

/** For tests that start a robot before they add it, which takes any time on a busy machine. */
export const ADDED_LATE: readonly AlarmCode[] = ['not-a-member'];

/**
 * Correct on any busy machine: its disk may be slow, and a member may start before the other
 * processes or its own program.
 */
function isCausedByLoad(code: string, hasBodyReported: boolean): boolean {
  if (code === 'program-unavailable') return !hasBodyReported;
  return code === 'join-incomplete' || code === 'disk-slow';
}

/** The alarms that neither the run nor the load of the machine explains. */
export function alarms(
  lines: readonly TraceLine[],
  expected: readonly ExpectedAlarm[] = [],
): string[] {
  const ordered = byTime(lines);
  const ledMs = ordered.findLast(({ event }) => event === 'leader')?.mono ?? 0;
  const reporting = new Set<string>();
  const unexplained: string[] = [];
  const expiredPads = new Set<string | undefined>();
  for (const line of ordered) {
    const { event, from, mono, reason = '' } = line;
    if (event === 'boot') reporting.delete(from);
    if (event === 'admit' || typeof line.battery === 'number') reporting.add(from);
    if (event === 'release' && reason === 'lease-over') expiredPads.add(line.pad);
    // Only members of the first releases send no code, and they are not under test.
    const { code } = line;
    if (event !== 'alarm' || code === undefined) continue;
    if (code === 'robot-left-on-pad' && expiredPads.has(line.pad)) continue;
    if (expected.some((one) => (one instanceof RegExp ? one.test(reason) : one === code))) continue;
    // A missing majority is correct until the next election succeeds.
    if (isCausedByLoad(code, reporting.has(from)) || (code === 'no-majority' && mono < ledMs))
      continue;
    unexplained.push(`alarm ${code} of ${from}: ${reason}`);
  }
  return unexplained;
}

/** Whether a run without broken hardware may end a stay for this reason. */
const USUAL_EXITS: Readonly<Record<ExitReason, boolean>> = {
  done: true,
  released: true,
  shutdown: true,
  restart: true,
  stopped: true,
  // A busy machine may miss renewals.
  'not-renewed': true,
  'lease-over': true,
  'no-charge': false,
  paused: false,
  slipped: false,
  'missed-dock': false,
  'timed-out': false,
  // A robot that thaws on the pad calls off the one that was admitted meanwhile.
  'pad-occupied': true,
  fault: false,
  'gauge-lost': false,
};

/** Stays that ended for an unknown reason, or for a failure that the run does not provoke. */
function oddExits(lines: readonly TraceLine[], expected: readonly ExitReason[] = []): string[] {
  const isKnown = (reason: ExitReason) => USUAL_EXITS[reason] || expected.includes(reason);
  return lines
    .filter(({ event, reason }) => event === 'exit' && !isKnown(reason as ExitReason))
    .map(({ from, pad, reason }) => `exit of ${from} from ${pad}: ${reason}`);
}

/** Robots that never got in. */
function neverIn(lines: readonly TraceLine[], robots: readonly string[]): string[] {
  const inside = new Set(lines.filter(({ event }) => event === 'enter').map(({ from }) => from));
  return robots.filter((robot) => !inside.has(robot)).map((robot) => `L1: ${robot} never got in`);
}

export interface JudgeOptions {
  /** Robots of which each must have got in. */
  readonly robots: readonly string[];
  readonly expectedAlarms?: readonly ExpectedAlarm[];
  readonly expectedExits?: readonly ExitReason[];
  /** Members whose durable state the run has damaged. */
  readonly lostDisks?: readonly string[];
}

/** Everything that is wrong with a run. */
export function judge(lines: readonly TraceLine[], options: JudgeOptions): string[] {
  return [
    ...overlaps(lines),
    ...fencesThatFall(lines),
    ...unknownReadmits(lines),
    ...entriesThatFall(lines),
    ...doubleMints(lines),
    ...doubleLeaders(lines),
    ...bootsThatFall(lines, options.lostDisks),
    ...alarms(lines, options.expectedAlarms),
    ...oddExits(lines, options.expectedExits),
    ...neverIn(lines, options.robots),
  ];
}

export function compare(a: readonly [number, number], b: readonly [number, number]): number {
  return a[0] - b[0] || a[1] - b[1];
}

function show([epoch, counter]: readonly [number, number]): string {
  return `(${epoch},${counter})`;
}

/** The whole lines that these traces have so far, by time. */
export function readTraces(paths: readonly string[]): TraceLine[] {
  const lines = paths.flatMap((path) => readFileSync(path, 'utf8').split('\n').slice(0, -1));
  return byTime(lines.map((line) => JSON.parse(line) as TraceLine));
}
