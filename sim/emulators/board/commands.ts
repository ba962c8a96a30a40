/**
 * Parses the commands of `roost board`, one per line. Most name a part, its owner and a state, such
 * as `relay p1 welded` or `relay p1 ok`.
 */

import { type ParseFailure, parseFailure, plainCommand } from '../pty/console.ts';
import type { ContactFault } from './physics/contact.ts';
import type { RelayFault } from './physics/relay.ts';
import type { GaugeFault } from './sensors/gauge.ts';

/** Commands whose only argument is a board. */
const BOARD_VERBS = ['unplug', 'plug', 'cut', 'reset', 'hang', 'resume'] as const;

/** The commands that affect the world, as opposed to a board's electronics or the emulator. */
export type WorldCommand =
  | { readonly do: 'relay'; readonly id: string; readonly fault: RelayFault | null }
  | {
      readonly do: 'contact' | 'feedback';
      readonly id: string;
      readonly fault: ContactFault | null;
    }
  | { readonly do: 'amps'; readonly id: string; readonly amps: number | null }
  | { readonly do: 'ina219'; readonly id: string; readonly isThere: boolean }
  | { readonly do: 'battery'; readonly id: string; readonly fault: GaugeFault | null }
  | { readonly do: 'charge'; readonly id: string; readonly percent: number }
  | { readonly do: 'miss'; readonly id: string; readonly times: number }
  | { readonly do: 'aim'; readonly id: string; readonly pad: string | null }
  | { readonly do: 'put'; readonly id: string; readonly pad: string }
  | { readonly do: 'take'; readonly id: string }
  | { readonly do: 'power'; readonly id: string; readonly on: boolean };

export type Command =
  | WorldCommand
  | { readonly do: 'garbage'; readonly id: string; readonly bytes: number }
  | { readonly do: 'firmware'; readonly id: string; readonly name: string }
  | { readonly do: (typeof BOARD_VERBS)[number]; readonly id: string }
  | { readonly do: 'stats' | 'help' | 'quit' };

/** The valid ids for each kind of command target. */
export interface Names {
  readonly robots: readonly string[];
  readonly pads: readonly string[];
  readonly everybody: readonly string[];
  /** Members with an Arduino. */
  readonly boards: readonly string[];
  /** Pads without a board, whose power is switched by command. */
  readonly switches: readonly string[];
}

export const HELP = [
  'relay p1 welded|dead|ok              make the relay stick closed (welded) or open (dead)',
  "feedback p1 open|closed|flapping|ok  override the relay's feedback contact",
  "contact r1 open|closed|flapping|ok   override a robot's dock contact or a pad's contact",
  'amps p1 4.5|ok                       force this current while the pad is powered',
  'ina219 r1 absent|ok                  disconnect the INA219 from the I2C bus',
  'battery r1 stuck|jumping|off|ok      make the battery sensor fail',
  'charge r1 40                         set the battery level to 40 %',
  'miss r1 [2]                          make the next approaches miss the contacts (default: 1)',
  'aim r1 p2|any                        choose the pad that the robot drives to',
  'put r1 p1, take r1                   place a robot on a pad, or remove it',
  'power pad on|off                     switch the power of a pad that has no board',
  'unplug r1, cut r1, plug r1           unplug USB (power and data), cut only the data, or reconnect',
  'garbage r1 [100]                     send random bytes in both directions on the serial line',
  'reset r1, hang r1, resume r1         press the reset button, freeze the processor, or resume it',
  'firmware r1 standard|roost|FILE.hex  flash this firmware',
  'stats, help, quit                    print statistics, print this help, or exit',
  'The value ok clears a fault.',
].join('\n');

const MAX_AMPS = 100;
const MAX_BYTES = 10_000;
const MAX_MISSES = 1000;
const DEFAULT_BYTES = 100;

type Parsed = Command | ParseFailure;
/** Returns null if the arguments after the id are wrong. */
type Parse = (id: string, args: readonly string[], names: Names) => Parsed | null;
/** What the first argument names, the usage that is shown on error, and the parser of the rest. */
type Verb = readonly [who: keyof Names, form: string, parse: Parse];

export function parseCommand(line: string, names: Names): Parsed {
  const [verb = '', ...args] = line.trim().split(/\s+/);
  if (!Object.hasOwn(VERBS, verb)) return plainCommand(['stats', 'help', 'quit'], verb, args);
  const [who, form, parse] = VERBS[verb]!;
  const [id, ...rest] = args;
  if (id !== undefined && !names[who].includes(id)) return unknown(id, who, names);
  return (id !== undefined && parse(id, rest, names)) || parseFailure(`usage: ${verb} ${form}`);
}

const KINDS: Readonly<Record<keyof Names, string>> = {
  robots: 'robot',
  pads: 'pad',
  everybody: 'robot or pad',
  boards: 'virtual board',
  switches: 'pad without a board',
};

function unknown(id: string, who: keyof Names, names: Names): ParseFailure {
  const known = names[who].length === 0 ? 'there are none' : `use one of ${names[who].join(', ')}`;
  return parseFailure(`'${id}' is not a ${KINDS[who]}; ${known}`);
}

/** A command whose last argument is one of `faults`, or `ok` for null. */
function faultVerb<Name extends Extract<Command, { fault: unknown }>['do']>(
  name: Name,
  who: keyof Names,
  target: string,
  faults: readonly NonNullable<(Extract<Command, { fault: unknown }> & { do: Name })['fault']>[],
): Verb {
  const parse: Parse = (id, args) => {
    const fault = args[0] === 'ok' ? null : faults.find((one) => one === args[0]);
    return args.length !== 1 || fault === undefined ? null : ({ do: name, id, fault } as Command);
  };
  return [who, `${target} ${faults.join('|')}|ok`, parse];
}

/** Parses a number within bounds, which is optional if it has a default. Null if invalid. */
function numberOf(args: readonly string[], min: number, max: number, fallback?: number) {
  if (args.length === 0) return fallback ?? null;
  const text = args[0]!;
  const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  return args.length === 1 && value >= min && value <= max ? value : null;
}

const CONTACT_FAULTS = ['open', 'closed', 'flapping'] as const;

const VERBS: Readonly<Record<string, Verb>> = {
  relay: faultVerb('relay', 'pads', 'PAD', ['welded', 'dead']),
  feedback: faultVerb('feedback', 'pads', 'PAD', CONTACT_FAULTS),
  contact: faultVerb('contact', 'everybody', 'ID', CONTACT_FAULTS),
  battery: faultVerb('battery', 'robots', 'ROBOT', ['stuck', 'jumping', 'off']),
  ina219: [
    'boards',
    'ID absent|ok',
    (id, args) =>
      /^(absent|ok)$/.test(args.join(' ')) ? { do: 'ina219', id, isThere: args[0] === 'ok' } : null,
  ],
  amps: [
    'pads',
    `PAD AMPS|ok (0 to ${MAX_AMPS} A)`,
    (id, args) => {
      if (args.length === 1 && args[0] === 'ok') return { do: 'amps', id, amps: null };
      const amps = numberOf(args, 0, MAX_AMPS);
      return amps === null ? null : { do: 'amps', id, amps };
    },
  ],
  charge: [
    'robots',
    'ROBOT PERCENT (0 to 100)',
    (id, args) => {
      const percent = numberOf(args, 0, 100);
      return percent === null ? null : { do: 'charge', id, percent };
    },
  ],
  miss: [
    'robots',
    `ROBOT [COUNT] (0 to ${MAX_MISSES} approaches)`,
    (id, args) => {
      const times = numberOf(args, 0, MAX_MISSES, 1);
      return times === null || !Number.isInteger(times) ? null : { do: 'miss', id, times };
    },
  ],
  aim: [
    'robots',
    'ROBOT PAD|any',
    (id, args, names) =>
      args.join(' ') === 'any' ? { do: 'aim', id, pad: null } : toPad('aim', id, args, names),
  ],
  put: ['robots', 'ROBOT PAD', (id, args, names) => toPad('put', id, args, names)],
  power: [
    'switches',
    'PAD on|off',
    (id, args) =>
      /^(on|off)$/.test(args.join(' ')) ? { do: 'power', id, on: args[0] === 'on' } : null,
  ],
  garbage: [
    'boards',
    `ID [BYTES] (1 to ${MAX_BYTES})`,
    (id, args) => {
      const bytes = numberOf(args, 1, MAX_BYTES, DEFAULT_BYTES);
      return bytes === null ? null : { do: 'garbage', id, bytes: Math.floor(bytes) };
    },
  ],
  firmware: [
    'boards',
    'ID standard|roost|FILE.hex',
    (id, args) => (args.length === 1 ? { do: 'firmware', id, name: args[0]! } : null),
  ],
  take: ['robots', 'ROBOT', withoutArgs('take')],
  ...Object.fromEntries(BOARD_VERBS.map((verb) => [verb, ['boards', 'ID', withoutArgs(verb)]])),
};

function toPad(verb: 'aim' | 'put', id: string, args: readonly string[], names: Names) {
  if (args.length !== 1) return null;
  const pad = args[0]!;
  return names.pads.includes(pad) ? { do: verb, id, pad } : unknown(pad, 'pads', names);
}

function withoutArgs(verb: 'take' | (typeof BOARD_VERBS)[number]): Parse {
  return (id, args) => (args.length === 0 ? { do: verb, id } : null);
}
