/** Parses bench commands, one per line. */

import type { Wheels } from '../../hardware/drivers/drive.ts';
import { LED_BEATS, type LedPattern } from '../../hardware/drivers/led-patterns.ts';
import { durationAmbiguity, parseDuration } from '../../src/common/duration.ts';

export type Role = 'robot' | 'pad';

export interface MotorCommand {
  readonly do: 'motor';
  readonly wheels: Wheels;
  readonly drive: 'forward' | 'backward';
  readonly speedPercent: number;
  readonly forMs: number;
}

export type BenchCommand =
  | MotorCommand
  | { readonly do: 'relay'; readonly closed: true; readonly forMs: number }
  | { readonly do: 'relay'; readonly closed: false }
  | { readonly do: 'led'; readonly pattern: LedPattern }
  | { readonly do: 'calibrate'; readonly volts: number }
  | { readonly do: 'read' | 'calibrate-work' | 'zero' | 'dock' | 'deadman' | 'help' }
  | { readonly do: 'stop' }
  | { readonly do: 'quit' };

/** An invalid line. The message explains the error and the correct form. */
interface InvalidCommand {
  readonly do: 'none';
  readonly wrong: string;
}

/** The longest time for which a command can switch anything on. */
export const MAX_ON_SECONDS = 10;

const PATTERNS = Object.keys(LED_BEATS) as LedPattern[];

const COMMON = [
  ['read', 'show all readings once'],
  ['led fast', `set the LED: ${PATTERNS.join(', ')}`],
] as const;

const OF_ROLE = {
  robot: [
    ['motor both forward 60 2', 'run left|right|both forward|back at PERCENT for SECONDS'],
    ['dock', 'test docking and undocking step by step'],
    ['calibrate 7.62', 'calibrate the battery voltage to a voltmeter reading'],
    ['calibrate work', 'measure the voltage at work after a full charge'],
    ['zero', 'calibrate the zero point of the motor current sensor'],
    ['deadman', 'run the motors and time the dead-man switch'],
  ],
  pad: [
    ['relay close 5', `power the pad for up to ${MAX_ON_SECONDS} s, or until relay open`],
    ['dock', 'test the contact, relay and current step by step'],
    ['zero', 'calibrate the zero point of the current sensor'],
    ['deadman', 'close the relay and time the dead-man switch'],
  ],
} as const;

const ENDS = [
  ['stop', 'switch all outputs off immediately (or press Esc)'],
  ['quit', 'switch all outputs off and exit (or press Ctrl-C)'],
] as const;

const FORM_CELLS = 24;

export function helpLines(role: Role): string[] {
  const rows = [...COMMON, ...OF_ROLE[role], ...ENDS];
  return rows.map(([form, what]) => `${form.padEnd(FORM_CELLS)} ${what}`);
}

export function isCommandName(word: string): boolean {
  const rows = [...COMMON, ...OF_ROLE.robot, ...OF_ROLE.pad, ...ENDS];
  return word === 'help' || rows.some(([form]) => form.split(' ')[0] === word);
}

export function parseBench(line: string, role: Role): BenchCommand | InvalidCommand {
  const [verb = '', ...args] = line.trim().split(/\s+/);
  switch (verb) {
    case 'relay':
      return role === 'pad'
        ? relay(args)
        : invalid('a robot has no relay; type help to list the commands');
    case 'motor':
    case 'calibrate':
      if (role === 'pad')
        return invalid(`a pad has no ${OF_ROBOT[verb]}; type help to list the commands`);
      return verb === 'motor' ? motor(args) : calibrate(args);
    case 'led':
      return led(args);
    case 'read':
    case 'zero':
    case 'dock':
    case 'deadman':
    case 'stop':
    case 'help':
    case 'quit':
      return args.length === 0 ? { do: verb } : invalid(`${verb} takes no arguments`);
    case 'exit':
      return { do: 'quit' };
    default:
      return invalid(`unknown command '${verb}'; type help to list the commands`);
  }
}

const OF_ROBOT = { motor: 'motors', calibrate: 'battery' } as const;

function relay([what, ...time]: readonly string[]): BenchCommand | InvalidCommand {
  if (what === 'open' && time.length === 0) return { do: 'relay', closed: false };
  const forMs = time.length === 0 ? MAX_ON_SECONDS * 1000 : durationOf(time);
  if (what === 'close' && forMs !== null) return { do: 'relay', closed: true, forMs };
  return invalid(
    durationAmbiguity(time.join(' ')) ??
      `usage: relay open, or relay close [SECONDS] (at most ${MAX_ON_SECONDS} s)`,
  );
}

function motor([wheels, way, percent, ...time]: readonly string[]) {
  const speedPercent = numberOf(percent);
  const forMs = durationOf(time);
  const drive = way === 'back' || way === 'backward' ? 'backward' : way;
  const isRight =
    (wheels === 'left' || wheels === 'right' || wheels === 'both') &&
    (drive === 'forward' || drive === 'backward') &&
    speedPercent !== null &&
    speedPercent >= 1 &&
    speedPercent <= 100;
  if (!isRight || forMs === null) {
    return invalid(
      durationAmbiguity(time.join(' ')) ??
        `usage: motor left|right|both forward|back PERCENT SECONDS (1 to 100 %, at most ${MAX_ON_SECONDS} s)`,
    );
  }
  return { do: 'motor', wheels, drive, speedPercent, forMs } as const;
}

function calibrate([volts, ...rest]: readonly string[]): BenchCommand | InvalidCommand {
  if (volts === 'work' && rest.length === 0) return { do: 'calibrate-work' };
  const value = numberOf(volts?.replace(/V$/i, ''));
  if (value === null || rest.length > 0)
    return invalid(
      'usage: calibrate VOLTS (the voltage measured at the battery, for example 7.62), or calibrate work',
    );
  return { do: 'calibrate', volts: value };
}

function led([name, ...rest]: readonly string[]): BenchCommand | InvalidCommand {
  const pattern = PATTERNS.find((known) => known === name);
  if (pattern === undefined || rest.length > 0) return invalid(`usage: led ${PATTERNS.join('|')}`);
  return { do: 'led', pattern };
}

/** Returns milliseconds. A number without a unit means seconds. */
function durationOf(args: readonly string[]): number | null {
  const ms = parseDuration(args.join(' ').replace(/^[\d.,]+$/, '$&s'));
  return ms !== null && ms <= MAX_ON_SECONDS * 1000 ? ms : null;
}

function numberOf(text: string | undefined): number | null {
  return text !== undefined && /^\d+(\.\d+)?$/.test(text) ? Number(text) : null;
}

function invalid(text: string): InvalidCommand {
  return { do: 'none', wrong: text };
}
