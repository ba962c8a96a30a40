/** The events of `roost ether`, and their output as text or as JSON lines. */
import { formatSeconds, plural } from '../../../src/common/format.ts';
import { type Answer, timeText } from '../pty/console.ts';
import type { EtherEvent, Statistics } from './ether.ts';

/** An event of the emulator. The output replaces the station numbers of an EtherEvent with names. */
export type EtherEmulatorEvent =
  | { readonly event: 'ready'; readonly ports: readonly Port[] }
  | { readonly event: 'open' | 'closed'; readonly port: string }
  | { readonly event: 'trouble'; readonly port: string; readonly reason: string }
  | { readonly event: 'air'; readonly what: EtherEvent }
  | Answer<Statistics>
  | { readonly event: 'end'; readonly statistics: Statistics };

export interface Port {
  readonly id: string;
  readonly path: string;
}

/** One line of JSON. `atMs` is relative to the start of the ether. */
export function jsonLine(
  event: EtherEmulatorEvent,
  atMs: number,
  names: readonly string[],
): string {
  const body = event.event === 'air' ? named(event.what, names) : event;
  return JSON.stringify({ schemaVersion: 1, atMs: rounded(atMs), ...body });
}

/** One or more lines of text. */
export function textLine(
  event: EtherEmulatorEvent,
  atMs: number,
  names: readonly string[],
): string {
  const at = timeText(atMs);
  switch (event.event) {
    case 'ready':
      return event.ports.map(({ id, path }) => `${id}  ${path}`).join('\n');
    case 'open':
      return `${at}${event.port} opened its serial port`;
    case 'closed':
      return `${at}${event.port} closed its serial port`;
    case 'trouble':
      return `${at}${event.port}: ${event.reason}`;
    case 'air':
      return `${at}${airText(event.what, names)}`;
    case 'answer':
      return event.text;
    case 'end':
      return statisticsText(event.statistics);
  }
}

export function statisticsText(statistics: Statistics): string {
  const { frames, bytes, collisions, heard, lost, unsent, overrunBytes } = statistics;
  const lines = [
    `${plural(frames, 'frame')} (${bytes} bytes) sent in ${formatSeconds(statistics.elapsedMs, 1)}`,
    plural(collisions, 'collision'),
    `${plural(heard, 'frame')} received, counted per receiver${reasons('; lost: ', lost)}`,
    `channel utilization ${(100 * statistics.airShare).toFixed(1)} %`,
  ];
  const neverSent = reasons('not sent: ', unsent);
  if (neverSent !== '') lines.push(neverSent);
  if (overrunBytes > 0) lines.push(`${overrunBytes} bytes lost to UART overruns`);
  return lines.join('\n');
}

/** Text for the `reason` values of lost and unsent frames. */
const CAUSES: Readonly<Record<string, string>> = {
  cut: 'link cut',
  faded: 'weak signal',
  deaf: 'receiver transmitting or off',
  broken: 'sender lost power',
  overrun: 'receive buffer full',
  struck: 'random loss',
  merged: 'merged with the next frame',
  'queue-full': 'send queue full',
  'duty-cycle': 'duty cycle limit',
  'channel-busy': 'channel busy',
  'power-off': 'module powered off',
  'too-long': 'frame too long',
};

function causeOf(reason: string): string {
  return CAUSES[reason] ?? reason;
}

function reasons(head: string, counts: Readonly<Record<string, number>>): string {
  const parts = Object.entries(counts).map(([reason, count]) => `${count} (${causeOf(reason)})`);
  return parts.length === 0 ? '' : head + parts.join(', ');
}

function airText(event: EtherEvent, names: readonly string[]): string {
  switch (event.event) {
    case 'frame': {
      const collision = event.collision ? ', collision' : '';
      return `${names[event.from]} sent ${event.bytes} bytes, ${event.airMs.toFixed(1)} ms on air${collision}`;
    }
    case 'lost':
      return `${names[event.to]} missed a frame from ${names[event.from]}: ${causeOf(event.reason)}`;
    case 'unsent':
      return `${names[event.from]} could not send a frame: ${causeOf(event.reason)}`;
    case 'jam':
      return event.on ? 'jamming started' : 'jamming stopped';
  }
}

function named(event: EtherEvent, names: readonly string[]): Readonly<Record<string, unknown>> {
  if (event.event === 'jam') return event;
  return {
    ...event,
    from: names[event.from],
    ...('to' in event && { to: names[event.to] }),
    ...('airMs' in event && { airMs: rounded(event.airMs) }),
  };
}

/** Rounds to microseconds, since timers are no more precise than that. */
function rounded(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}
