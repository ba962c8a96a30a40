/** The events of `roost board`, and their output as text or as JSON lines. */
import { formatSeconds, plural } from '../../../src/common/format.ts';
import { type Answer, timeText } from '../pty/console.ts';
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

/** An event of the emulator. `board` is the id of a member. */
export type BoardEmulatorEvent =
  | { readonly event: 'ready'; readonly boards: readonly ReadyBoard[] }
  | Change
  | { readonly event: 'coil'; readonly board: string; readonly on: boolean }
  | { readonly event: 'led'; readonly board: string; readonly lit: boolean }
  | { readonly event: 'open' | 'closed' | 'start'; readonly board: string }
  /** The process stalled for too long to catch up, so the boards missed this much time. */
  | { readonly event: 'missed'; readonly ms: number }
  | { readonly event: 'trouble'; readonly board: string; readonly reason: string }
  | Answer<Statistics>
  | { readonly event: 'end'; readonly statistics: Statistics };

/** One line of JSON; `monoMs` is time of CLOCK_MONOTONIC, as in the traces of members. */
export function jsonLine(event: BoardEmulatorEvent, monoMs: number): string {
  return JSON.stringify({ schemaVersion: 1, mono: Math.round(monoMs * 1000) / 1000, ...event });
}

/** One or more lines of text. `atMs` is relative to the start. */
export function textLine(event: BoardEmulatorEvent, atMs: number): string {
  switch (event.event) {
    case 'ready':
      return event.boards.map(({ id, path }) => `${id}  ${path}`).join('\n');
    case 'answer':
      return event.text;
    case 'end':
      return statisticsText(event.statistics);
    case 'missed':
      return `${timeText(atMs)}this machine is overloaded: the emulation skipped ${event.ms} ms`;
    default:
      return `${timeText(atMs)}${event.board} ${describeEvent(event)}`;
  }
}

type Line = Exclude<BoardEmulatorEvent, { readonly event: 'ready' | 'answer' | 'missed' | 'end' }>;

function describeEvent(event: Line): string {
  switch (event.event) {
    case 'relay':
      return event.closed ? 'relay closed' : 'relay opened';
    case 'coil':
      return event.on ? 'relay coil on' : 'relay coil off';
    case 'contact':
      return event.closed ? 'contact closed' : 'contact opened';
    case 'motors':
      if (event.left === 0 && event.right === 0) return 'motors stopped';
      return `motors running: left ${event.left} %, right ${event.right} %`;
    case 'charging':
      return `${event.on ? 'started' : 'stopped'} charging at ${event.percent} %`;
    case 'stand':
      if (event.at === 'outside') return 'is clear of the pad';
      return event.at === 'pad' ? `arrived at ${event.pad}` : `missed the contacts of ${event.pad}`;
    case 'bump':
      return `collided with ${event.into}, which is on the pad`;
    case 'empty':
      return 'battery empty';
    case 'led':
      return event.lit ? 'LED on' : 'LED off';
    case 'open':
      return 'serial port opened';
    case 'closed':
      return 'serial port closed';
    case 'start':
      return 'restarted';
    case 'trouble':
      return `error: ${event.reason}`;
  }
}

export function statisticsText(statistics: Statistics): string {
  const { elapsedMs, missedMs, bumps } = statistics;
  const lines = [`${formatSeconds(elapsedMs, 1)}, ${plural(bumps, 'robot collision')}`];
  if (missedMs >= 1)
    lines.push(
      `the emulation skipped ${missedMs.toFixed(0)} ms because this machine was overloaded`,
    );
  for (const { id, percent, chargedAh, drainedAh } of statistics.robots) {
    lines.push(
      `${id} battery at ${percent} %, ${ampHours(chargedAh)} charged, ${ampHours(drainedAh)} used`,
    );
  }
  for (const { id, closures, closedMs } of statistics.pads) {
    lines.push(`${id} relay closed ${times(closures)}, for ${formatSeconds(closedMs, 1)} in total`);
  }
  for (const board of statistics.boards) {
    const { id, opened, resets, bytesFromHost, bytesToHost, overruns } = board;
    const lost = overruns > 0 ? `, ${overruns} lost to UART overruns` : '';
    lines.push(
      `${id} serial port opened ${times(opened)}, board restarted ${times(resets)}, ` +
        `${bytesFromHost} bytes received, ${bytesToHost} sent${lost}`,
    );
  }
  return lines.join('\n');
}

const ampHours = (value: number) => `${value.toFixed(3)} Ah`;
const times = (count: number) => (count === 1 ? 'once' : `${count} times`);
