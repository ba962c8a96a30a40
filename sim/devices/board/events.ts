/** The events of `roost board`, and their output as text or as JSON lines. */
import { formatSeconds, plural } from '../../../src/runtime/format.ts';
import type { Change } from './physics/world.ts';

export interface BoardStatistics {
  readonly id: string;
  /** How often a program has opened the port. */
  readonly opened: number;
  readonly resets: number;
  readonly bytesFromHost: number;
  readonly bytesToHost: number;
  /** Bytes that came too fast for the firmware, since its last start. */
  readonly overruns: number;
}

export interface Statistics {
  readonly elapsedMs: number;
  /** Time that the boards missed because this process stalled. */
  readonly missedMs: number;
  /** Robots that ran into one that stood on a pad. */
  readonly bumps: number;
  readonly boards: readonly BoardStatistics[];
  readonly robots: readonly {
    readonly id: string;
    readonly percent: number;
    readonly chargedAh: number;
    readonly drainedAh: number;
  }[];
  readonly pads: readonly {
    readonly id: string;
    readonly closures: number;
    readonly closedMs: number;
  }[];
}

interface ReadyBoard {
  readonly id: string;
  readonly role: 'robot' | 'pad';
  readonly path: string;
}

/** An event of the bench. `board` is the id of a member. */
export type BoardBenchEvent =
  | { readonly event: 'ready'; readonly boards: readonly ReadyBoard[] }
  | Physical
  | { readonly event: 'coil'; readonly board: string; readonly on: boolean }
  | { readonly event: 'led'; readonly board: string; readonly lit: boolean }
  | { readonly event: 'open' | 'closed' | 'start'; readonly board: string }
  /** The process stalled for too long to catch up, so the boards missed this much time. */
  | { readonly event: 'missed'; readonly ms: number }
  | { readonly event: 'trouble'; readonly board: string; readonly reason: string }
  | {
      readonly event: 'answer';
      readonly command: string;
      readonly ok: boolean;
      readonly text: string;
      readonly statistics?: Statistics;
    }
  | { readonly event: 'end'; readonly statistics: Statistics };

/** A change in the physical world. */
type Physical =
  | { readonly event: 'relay' | 'contact'; readonly board: string; readonly closed: boolean }
  | {
      readonly event: 'motors';
      readonly board: string;
      /** From -100 (full reverse) to 100 (full forward). */
      readonly left: number;
      readonly right: number;
    }
  | {
      readonly event: 'charging';
      readonly board: string;
      readonly pad: string | null;
      readonly on: boolean;
      readonly percent: number;
    }
  | {
      readonly event: 'stand';
      readonly board: string;
      readonly at: 'outside' | 'pad' | 'beside';
      readonly pad: string | null;
    }
  | { readonly event: 'bump'; readonly board: string; readonly into: string }
  | { readonly event: 'empty'; readonly board: string };

/** Converts a change in the world to an event. */
export function eventOfChange(change: Change): BoardBenchEvent {
  switch (change.what) {
    case 'relay':
      return { event: 'relay', board: change.pad, closed: change.closed };
    case 'contact':
      return { event: 'contact', board: change.id, closed: change.closed };
    case 'motors':
      return { event: 'motors', board: change.robot, left: change.left, right: change.right };
    case 'charging': {
      const { robot, pad, on } = change;
      return { event: 'charging', board: robot, pad, on, percent: change.percent };
    }
    case 'stand': {
      const { stand } = change;
      const pad = stand.at === 'outside' ? null : stand.pad;
      return { event: 'stand', board: change.robot, at: stand.at, pad };
    }
    case 'bump':
      return { event: 'bump', board: change.robot, into: change.into };
    case 'empty':
      return { event: 'empty', board: change.robot };
  }
}

/** One line of JSON; `monoMs` is time of CLOCK_MONOTONIC, as in the traces of members. */
export function jsonLine(benchEvent: BoardBenchEvent, monoMs: number): string {
  return JSON.stringify({
    schemaVersion: 1,
    mono: Math.round(monoMs * 1000) / 1000,
    ...benchEvent,
  });
}

/** One or more lines of text. `atMs` is relative to the start. */
export function textLine(benchEvent: BoardBenchEvent, atMs: number): string {
  switch (benchEvent.event) {
    case 'ready':
      return benchEvent.boards.map(({ id, path }) => `${id}  ${path}`).join('\n');
    case 'answer':
      return benchEvent.text;
    case 'end':
      return statisticsText(benchEvent.statistics);
    case 'missed':
      return `${timeText(atMs)}this machine is busy: all boards have missed ${benchEvent.ms} ms`;
    default:
      return `${timeText(atMs)}${benchEvent.board} ${describeEvent(benchEvent)}`;
  }
}

type Line = Exclude<BoardBenchEvent, { readonly event: 'ready' | 'answer' | 'missed' | 'end' }>;

function timeText(atMs: number): string {
  return `${(atMs / 1000).toFixed(3).padStart(9)}  `;
}

function describeEvent(benchEvent: Line): string {
  switch (benchEvent.event) {
    case 'relay':
      return benchEvent.closed ? 'closes its relay' : 'opens its relay';
    case 'coil':
      return benchEvent.on ? 'switches its relay on' : 'switches its relay off';
    case 'contact':
      return benchEvent.closed ? 'has contact' : 'has no contact';
    case 'motors':
      return driving(benchEvent.left, benchEvent.right);
    case 'charging':
      return `${benchEvent.on ? 'charges' : 'no longer charges'} at ${benchEvent.percent} %`;
    case 'stand':
      return standing(benchEvent.at, benchEvent.pad);
    case 'bump':
      return `runs into ${benchEvent.into}, which stands on the pad`;
    case 'empty':
      return 'has an empty battery';
    case 'led':
      return benchEvent.lit ? 'lights its LED' : 'puts out its LED';
    case 'open':
      return 'has its port opened';
    case 'closed':
      return 'has its port closed';
    case 'start':
      return 'starts anew';
    case 'trouble':
      return `has trouble: ${benchEvent.reason}`;
  }
}

function driving(left: number, right: number): string {
  if (left === 0 && right === 0) return 'stops its motors';
  return `drives: left ${left} %, right ${right} %`;
}

function standing(at: 'outside' | 'pad' | 'beside', pad: string | null): string {
  if (at === 'outside') return 'is clear of the pad';
  return at === 'pad' ? `enters ${pad}` : `misses ${pad}`;
}

export function statisticsText(statistics: Statistics): string {
  const { elapsedMs, missedMs, bumps } = statistics;
  const lines = [`${formatSeconds(elapsedMs, 1)}, ${plural(bumps, 'bump')}`];
  if (missedMs >= 1)
    lines.push(`held up for ${missedMs.toFixed(0)} ms that the boards have missed`);
  for (const { id, percent, chargedAh, drainedAh } of statistics.robots) {
    lines.push(`${id} at ${percent} %, ${ampHours(chargedAh)} in, ${ampHours(drainedAh)} out`);
  }
  for (const { id, closures, closedMs } of statistics.pads) {
    lines.push(`${id} closed its relay ${times(closures)}, for ${formatSeconds(closedMs, 1)}`);
  }
  for (const board of statistics.boards) {
    const { id, opened, resets, bytesFromHost, bytesToHost, overruns } = board;
    const lost = overruns > 0 ? `, ${overruns} bytes came too fast` : '';
    lines.push(
      `${id} was opened ${times(opened)}, started anew ${times(resets)}; ` +
        `${bytesFromHost} bytes in, ${bytesToHost} out${lost}`,
    );
  }
  return lines.join('\n');
}

const ampHours = (value: number) => `${value.toFixed(3)} Ah`;
const times = (count: number) => (count === 1 ? 'once' : `${count} times`);
