/**
 * When each robot believed that it may be on a pad, and where two beliefs overlap, violating S1.
 *
 * A belief begins with `enter` and is extended by `renew`. It ends with `exit`, with the expiry of
 * its lease, or with the robot's process.
 */

import { fenceOf, isOfWorld, numberOf, textOf, WORLD } from '../../monitor/viewer/fields.ts';
import type { Span } from '../../monitor/viewer/span.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';

export interface Belief extends Span {
  readonly pad: string;
  readonly robot: string;
  readonly fence: string;
  readonly renewals: number;
  /** `none`: it lasts to the end of the trace, or beyond. */
  readonly end: 'exit' | 'lease over' | 'robot down' | 'none';
  /** Index of the record that began the belief. */
  readonly record: number;
}

export interface Clash extends Span {
  readonly pad: string;
  readonly robots: readonly [string, string];
}

interface Held {
  readonly fromMs: number;
  readonly fence: string;
  readonly record: number;
  untilMs: number;
  renewals: number;
}

/** In order of their ends. */
export function beliefsOf(records: readonly TraceRecord[], endMs: number): readonly Belief[] {
  const held = new Map<string, Held>();
  const beliefs: Belief[] = [];
  const close = (key: string, atMs: number, end: Belief['end']): void => {
    const belief = held.get(key);
    if (!belief) return;
    held.delete(key);
    const [robot, pad] = key.split('\n') as [string, string];
    const { fromMs, fence, renewals, record } = belief;
    const over = belief.untilMs < atMs;
    const toMs = Math.max(fromMs, over ? belief.untilMs : atMs);
    beliefs.push({ pad, robot, fence, renewals, record, fromMs, toMs, end: over ? LAPSED : end });
  };
  records.forEach((record, index) => {
    const { mono: atMs, from, event } = record;
    if (from === WORLD) {
      if (!isOfWorld(record, 'down')) return;
      const start = `${textOf(record, 'member')}\n`;
      for (const key of [...held.keys()]) if (key.startsWith(start)) close(key, atMs, 'robot down');
      return;
    }
    const key = `${from}\n${textOf(record, 'pad')}`;
    if (event === 'exit') close(key, atMs, 'exit');
    if (event !== 'enter' && event !== 'renew') return;
    const untilMs = numberOf(record, 'until') ?? atMs;
    const fence = fenceOf(record) ?? '';
    const belief = held.get(key);
    if (belief && belief.fence === fence && belief.untilMs >= atMs) {
      belief.untilMs = untilMs;
      belief.renewals += 1;
      return;
    }
    close(key, atMs, 'exit');
    held.set(key, { fromMs: atMs, fence, record: index, untilMs, renewals: 0 });
  });
  for (const key of [...held.keys()]) close(key, endMs, 'none');
  return beliefs;
}

const LAPSED = 'lease over';

/**
 * Where two robots believed that they may be on the same pad. A clash may have zero length, because
 * the run ends at the instant at which S1 is violated.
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
