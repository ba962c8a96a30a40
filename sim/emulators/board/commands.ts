/**
 * Parses the commands of `roost board`, one per line. Most name a part, its owner and a state, such
 * as `relay p1 welded` or `relay p1 ok`.
 */
import type { ContactFault } from './physics/contact.ts';
import type { RelayFault } from './physics/relay.ts';
import type { GaugeFault } from './sensors/gauge.ts';

/** Commands whose only argument is a board. */
const BOARD_VERBS = ['unplug', 'plug', 'cut', 'reset', 'hang', 'resume'] as const;

export type Command =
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
  | { readonly do: 'power'; readonly id: string; readonly on: boolean }
  | { readonly do: 'garbage'; readonly id: string; readonly bytes: number }
  | { readonly do: 'firmware'; readonly id: string; readonly name: string }
  | { readonly do: 'take'; readonly id: string }
  | { readonly do: (typeof BOARD_VERBS)[number]; readonly id: string }
  | { readonly do: 'stats' }
  | { readonly do: 'help' | 'quit' };

/** A line that failed to parse, with the error and a hint. */
interface ParseFailure {
  readonly do: 'none';
  readonly wrong: string;
}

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
type Parse = (args: readonly string[], names: Names) => Parsed;

export function parseCommand(line: string, names: Names): Parsed {
  const [verb = '', ...args] = line.trim().split(/\s+/);
  const parse = VERBS.get(verb);
  return (
    parse?.(args, names) ??
    parseFailure(`unknown command '${verb}'; type help to list the commands`)
  );
}

/** A parser for a command whose first argument is an id. `form` is the usage shown on error. */
function targetedParser(
  who: keyof Names,
  form: string,
  rest: (id: string, args: readonly string[], names: Names) => Parsed | null,
): Parse {
  return ([id, ...args], names) => {
    if (id === undefined) return parseFailure(`usage: ${form}`);
    if (!names[who].includes(id)) return unknown(id, who, names);
    return rest(id, args, names) ?? parseFailure(`usage: ${form}`);
  };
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

/** Parses one of `faults`. Null for `ok`, and undefined for anything else. */
function faultOf<Fault extends string>(args: readonly string[], faults: readonly Fault[]) {
  if (args.length !== 1) return undefined;
  return args[0] === 'ok' ? null : faults.find((fault) => fault === args[0]);
}

/** Parses a number within bounds, which is optional if it has a default. Null if invalid. */
function numberOf(args: readonly string[], min: number, max: number, fallback?: number) {
  if (args.length === 0) return fallback ?? null;
  const text = args[0]!;
  const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  return args.length === 1 && value >= min && value <= max ? value : null;
}

const CONTACT_FAULTS = ['open', 'closed', 'flapping'] as const;

const VERBS: ReadonlyMap<string, Parse> = new Map<string, Parse>([
  [
    'relay',
    targetedParser('pads', 'relay PAD welded|dead|ok', (id, args) => {
      const fault = faultOf(args, ['welded', 'dead']);
      return fault === undefined ? null : { do: 'relay', id, fault };
    }),
  ],
  [
    'feedback',
    targetedParser('pads', 'feedback PAD open|closed|flapping|ok', (id, args) => {
      const fault = faultOf(args, CONTACT_FAULTS);
      return fault === undefined ? null : { do: 'feedback', id, fault };
    }),
  ],
  [
    'contact',
    targetedParser('everybody', 'contact ID open|closed|flapping|ok', (id, args) => {
      const fault = faultOf(args, CONTACT_FAULTS);
      return fault === undefined ? null : { do: 'contact', id, fault };
    }),
  ],
  [
    'amps',
    targetedParser('pads', `amps PAD AMPS|ok (0 to ${MAX_AMPS} A)`, (id, args) => {
      if (args.length === 1 && args[0] === 'ok') return { do: 'amps', id, amps: null };
      const amps = numberOf(args, 0, MAX_AMPS);
      return amps === null ? null : { do: 'amps', id, amps };
    }),
  ],
  [
    'ina219',
    targetedParser('boards', 'ina219 ID absent|ok', (id, args) => {
      const fault = faultOf(args, ['absent']);
      return fault === undefined ? null : { do: 'ina219', id, isThere: fault === null };
    }),
  ],
  [
    'battery',
    targetedParser('robots', 'battery ROBOT stuck|jumping|off|ok', (id, args) => {
      const fault = faultOf(args, ['stuck', 'jumping', 'off']);
      return fault === undefined ? null : { do: 'battery', id, fault };
    }),
  ],
  [
    'charge',
    targetedParser('robots', 'charge ROBOT PERCENT (0 to 100)', (id, args) => {
      const percent = numberOf(args, 0, 100);
      return percent === null ? null : { do: 'charge', id, percent };
    }),
  ],
  [
    'miss',
    targetedParser('robots', `miss ROBOT [COUNT] (0 to ${MAX_MISSES} approaches)`, (id, args) => {
      const times = numberOf(args, 0, MAX_MISSES, 1);
      return times === null || !Number.isInteger(times) ? null : { do: 'miss', id, times };
    }),
  ],
  [
    'aim',
    targetedParser('robots', 'aim ROBOT PAD|any', (id, args, names) => {
      if (args.length !== 1) return null;
      if (args[0] === 'any') return { do: 'aim', id, pad: null };
      return toPad(args[0]!, names, (pad) => ({ do: 'aim', id, pad }));
    }),
  ],
  [
    'put',
    targetedParser('robots', 'put ROBOT PAD', (id, args, names) =>
      args.length === 1 ? toPad(args[0]!, names, (pad) => ({ do: 'put', id, pad })) : null,
    ),
  ],
  [
    'power',
    targetedParser('switches', 'power PAD on|off', (id, args) =>
      args.length === 1 && (args[0] === 'on' || args[0] === 'off')
        ? { do: 'power', id, on: args[0] === 'on' }
        : null,
    ),
  ],
  [
    'garbage',
    targetedParser('boards', `garbage ID [BYTES] (1 to ${MAX_BYTES})`, (id, args) => {
      const bytes = numberOf(args, 1, MAX_BYTES, DEFAULT_BYTES);
      return bytes === null ? null : { do: 'garbage', id, bytes: Math.floor(bytes) };
    }),
  ],
  [
    'firmware',
    targetedParser('boards', 'firmware ID standard|roost|FILE.hex', (id, args) =>
      args.length === 1 ? { do: 'firmware', id, name: args[0]! } : null,
    ),
  ],
  [
    'take',
    targetedParser('robots', 'take ROBOT', (id, args) => withoutArgs(args, { do: 'take', id })),
  ],
  ...BOARD_VERBS.map(
    (verb) =>
      [
        verb,
        targetedParser('boards', `${verb} ID`, (id, args) => withoutArgs(args, { do: verb, id })),
      ] as const,
  ),
  ...(['stats', 'help', 'quit'] as const).map(
    (verb) =>
      [
        verb,
        (args: readonly string[]) =>
          args.length === 0 ? { do: verb } : parseFailure(`${verb} takes no arguments`),
      ] as const,
  ),
]);

function toPad(pad: string, names: Names, made: (pad: string) => Command): Parsed {
  return names.pads.includes(pad) ? made(pad) : unknown(pad, 'pads', names);
}

function withoutArgs(args: readonly string[], command: Command): Command | null {
  return args.length === 0 ? command : null;
}

function parseFailure(what: string): ParseFailure {
  return { do: 'none', wrong: what };
}
