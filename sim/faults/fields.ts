/**
 * The field types of script events. A field defines the syntax of one key in a scenario file, its
 * error hint and its conversion. Events (./kind.ts) are composed of fields, which drive
 * parsing, formatting and validation.
 */

import { DURATION_PATTERNS, durationAmbiguity, parseTime } from '../../src/common/duration.ts';
import { MAX_LINKS } from '../../src/radio/duplicate-filter.ts';
import type { Impairments } from '../air/impairments.ts';
import { formatExactDuration } from './duration.ts';

/** The largest rate error of a clock, as a fraction. */
export const MAX_DRIFT = 0.5;
/** The most frames that one `replay` event sends. */
export const MAX_REPLAYS = 1000;

export interface ScriptField<Property extends string | null = string | null, Value = unknown> {
  /** The event property that holds the value; null for a field that carries no information. */
  readonly property: Property;
  readonly shape: Shape;
  /** A description for editors and messages. */
  readonly help: string;
  readonly example: unknown;
  /** The default value. A field without one is required. */
  readonly absent?: Value;
  /** Converts a value that has been validated against `shape`. */
  // biome-ignore lint/suspicious/noExplicitAny: the value has been validated.
  read(given: any): Value;
  write(value: Value): FieldText;
  /** The members that the value names. */
  names?(value: Value): readonly string[];
  /** The value may also name a passive pad. */
  readonly anyPad?: boolean;
}

// biome-ignore lint/suspicious/noExplicitAny: each field has its own value type.
export type AnyField = ScriptField<string | null, any>;
export type ScriptFields = Readonly<Record<string, AnyField>>;
type FieldText = string | number | boolean;

export type Shape =
  | {
      readonly is: 'text';
      readonly pattern: RegExp;
      readonly fix: string | ((given: string) => string);
    }
  | { readonly is: 'number'; readonly whole: boolean; readonly min: number; readonly max: number }
  | { readonly is: 'flag' }
  | { readonly is: 'choice'; readonly of: readonly string[] }
  | { readonly is: 'list'; readonly of: AnyField }
  | {
      readonly is: 'mapping';
      readonly fields: ScriptFields;
      /** Validates the fields together. Returns an error message, or null. */
      readonly lacks?: (given: Readonly<Record<string, unknown>>) => string | null;
    };

/** The values of a set of fields, by property name. One that may be undefined may be omitted. */
export type FieldValues<Given extends ScriptFields> = WithOptional<AllValues<Given>>;

type WithOptional<Values> = Partial<Values> & {
  [Key in keyof Values as undefined extends Values[Key] ? never : Key]: Values[Key];
};

type AllValues<Given extends ScriptFields> = {
  readonly [Key in keyof Given as Given[Key]['property'] extends string
    ? Given[Key]['property']
    : never]: ReturnType<Given[Key]['read']>;
};

export function readFields(fields: ScriptFields, given: Readonly<Record<string, unknown>>): object {
  const said = Object.entries(fields).flatMap(([key, field]) => {
    const value = given[key] === undefined ? field.absent : field.read(given[key]);
    return field.property === null ? [] : [[field.property, value]];
  });
  return Object.fromEntries(said);
}

/** The key-value pairs for a file, without default values. */
export function writeFields(
  fields: ScriptFields,
  said: object,
): (readonly [key: string, text: FieldText])[] {
  return Object.entries(fields).flatMap(([key, field]) => {
    const value = field.property === null ? null : said[field.property as never];
    const isLeftOut = 'absent' in field && (value ?? null) === (field.absent ?? null);
    return isLeftOut ? [] : [[key, field.write(value)] as const];
  });
}

export function mappingText(pairs: readonly (readonly [key: string, value: FieldText])[]): string {
  return `{ ${pairs.map(([key, value]) => `${key}: ${value}`).join(', ')} }`;
}

export function listText(names: readonly string[]): string {
  return `[${names.join(', ')}]`;
}

/** Makes a field optional, with `absent` as its default. */
export function optional<Property extends string | null, Value, Absent>(
  field: ScriptField<Property, Value>,
  absent: Absent,
): ScriptField<Property, Value | Absent> {
  return { ...(field as ScriptField<Property, Value | Absent>), absent };
}

const same = <Value>(value: Value): Value => value;

function text<Property extends string>(
  property: Property,
  pattern: RegExp,
  fix: string | ((given: string) => string),
  usual: string,
  names?: (value: string) => readonly string[],
) {
  return (help: string, example = usual): ScriptField<Property, string> => ({
    property,
    help,
    example,
    shape: { is: 'text', pattern, fix },
    read: same<string>,
    write: same<string>,
    ...(names && { names }),
  });
}

const itself = (id: string): readonly string[] => [id];

const MEMBER = /^[rpw][1-9]\d?$/;
const MEMBERS =
  'use the ID of a robot (r1, r2, ...), a pad (p1, p2, ...) or a corridor (w1, w2, ...)';
const ROBOT = /^r[1-9]\d?$/;
const ROBOTS = 'use a robot ID, for example r1';
const PAD = /^p[1-9]\d?$/;
const PADS = 'use a pad ID, for example p1';

export const member = text('member', MEMBER, MEMBERS, 'r2', itself);
export const robot = text('robot', ROBOT, ROBOTS, 'r2', itself);
/** A robot, for events that treat it like any member. */
export const robotMember = text('member', ROBOT, ROBOTS, 'r2', itself);
/** A pad that has a controller. */
export const controller = text('member', PAD, PADS, 'p1', itself);

/** Any pad, with or without a controller. */
export function pad(help: string): ScriptField<'pad', string> {
  return { ...text('pad', PAD, PADS, 'p1', itself)(help), anyPad: true };
}

/** The second member of an event. */
export const otherMember = text('to', MEMBER, MEMBERS, 'r3', itself);
export const receiver = text(
  'to',
  /^([rpw][1-9]\d?|all)$/,
  'use all or a member ID, for example r1 or p1',
  'r3',
  (id) => (id === 'all' ? [] : [id]),
);

const FRAME = 'sender/boot/sequence, for example r2/3/17';

/** The sender in a frame name. A member id is returned unchanged. */
export function senderOf(name: string): string {
  return name.split('/')[0]!;
}

const sender = (name: string): readonly string[] => [senderOf(name)];

export const frame = text(
  'frame',
  /^[rpw][1-9]\d?\/[1-9]\d{0,15}\/\d{1,16}$/,
  `use a frame name from a trace: ${FRAME}`,
  'r2/3/17',
  sender,
);

/** One frame, or the latest ones of a member. */
export const recorded = text(
  'recorded',
  /^[rpw][1-9]\d?(\/[1-9]\d{0,15}\/\d{1,16})?$/,
  `use a member ID such as r2, or a frame name: ${FRAME}`,
  'r2',
  sender,
);

export function members(help: string, of: string): ScriptField<'side', readonly string[]> {
  return {
    property: 'side',
    help,
    example: ['r1', 'r2'],
    shape: { is: 'list', of: member(of) },
    read: same<readonly string[]>,
    write: listText,
    names: same<readonly string[]>,
  };
}

export function everybody(help: string): ScriptField<null, null> {
  const shape = { is: 'choice', of: ['all'] } as const;
  return { property: null, help, example: 'all', shape, read: () => null, write: () => 'all' };
}

const UNITS = 'use a duration such as 500ms, 12.5s, 10m or 2h';

function timeHint(given: string): string {
  const ambiguity = durationAmbiguity(given);
  if (ambiguity !== null) return ambiguity;
  if (/^-/.test(given)) return 'it must not be negative, so remove the minus sign';
  return /^\d+(\.\d+)?$/.test(given) ? `the unit is missing: ${UNITS}` : UNITS;
}

function spanHint(given: string): string {
  return parseTime(given) === 0 && !given.startsWith('-')
    ? 'it must be greater than 0'
    : timeHint(given);
}

function shiftHint(given: string): string {
  return durationAmbiguity(given) ?? `${UNITS}, with a minus sign to go back in time`;
}

function time<Property extends string>(...syntax: Parameters<typeof text<Property>>) {
  return (help: string, example?: string): ScriptField<Property, number> => ({
    ...(text(...syntax)(help, example) as AnyField & { property: Property }),
    read: (given: string) => parseTime(given) ?? 0,
    write: formatExactDuration,
  });
}

const { nonNegative: MOMENT, positive: SPAN, signed: SHIFT } = DURATION_PATTERNS;

export const moment = time('atMs', MOMENT, timeHint, '12.5s');
export const span = time('forMs', SPAN, spanHint, '3s');
export const late = time('byMs', SPAN, spanHint, '200ms');
export const delay = time('afterMs', MOMENT, timeHint, '5m');
/** A signed duration. */
export const shift = time('byMs', SHIFT, shiftHint, '3s');

/** The optional duration of a fault. */
export const lasting = optional(
  span('The duration of the fault. By default, it lasts until a heal event or the end of the run.'),
  null,
);
export const down = optional(
  span('The time until the member restarts. By default, it stays down.'),
  null,
);

function number<Property extends string>(
  property: Property,
  help: string,
  example: number,
  [min, max]: readonly [number, number],
  whole = false,
): ScriptField<Property, number> {
  const shape: Shape = { is: 'number', whole, min, max };
  return { property, help, example, shape, read: same<number>, write: same<number> };
}

/** Default: 1. */
export function count<Property extends string>(property: Property, help: string, max: number) {
  return optional(number(property, help, 2, [1, max], true), 1);
}

/** The number of a link, counted from 1. */
export function link(help: string): ScriptField<'link', number> {
  return number('link', help, 1, [1, MAX_LINKS], true);
}

export function rank(help: string): ScriptField<'rank', number | null> {
  return optional(number('rank', help, 9, [0, 1000], true), null);
}

export function rate(help: string, max: number): ScriptField<'rate', number> {
  return number('rate', help, 0.001, [-max, max]);
}

/** Percentage points, up or down. */
export function points(help: string, example: number): ScriptField<'points', number> {
  return number('points', help, example, [-100, 100], true);
}

/** A battery level. */
export function level(help: string, min = 1): ScriptField<'percent', number> {
  return number('percent', help, 15, [min, 100], true);
}

/** A multiple of a usual value. */
export function factor<Property extends string>(property: Property, help: string, max: number) {
  return number(property, help, 0.5, [0.01, max]);
}

export function flag<Property extends string>(property: Property, help: string) {
  const field: ScriptField<Property, boolean> = {
    property,
    help,
    example: true,
    shape: { is: 'flag' },
    read: same<boolean>,
    write: same<boolean>,
  };
  return optional(field, false);
}

export function choice<Property extends string, Name extends string>(
  property: Property,
  of: readonly Name[],
  help: string,
  example: Name,
): ScriptField<Property, Name> {
  const shape = { is: 'choice', of } as const;
  return { property, help, example, shape, read: same<Name>, write: same<Name> };
}

/** From 0 to 1. */
export function probability<Property extends string>(
  property: Property,
  help: string,
  example: number,
) {
  return number(property, help, example, [0, 1]);
}

function share<Property extends string>(property: Property, help: string, example: number) {
  return optional(probability(property, help, example), 0);
}

function mapping<Property extends string, Value extends object>(
  property: Property,
  help: string,
  example: object,
  shape: Omit<Shape & { readonly is: 'mapping' }, 'is'>,
): ScriptField<Property, Value> {
  return {
    property,
    help,
    example,
    shape: { is: 'mapping', ...shape },
    read: (given) => readFields(shape.fields, given) as Value,
    write(value) {
      const pairs = writeFields(shape.fields, value);
      return pairs.length === 0 ? '{}' : mappingText(pairs);
    },
  };
}

const burst = mapping<'burst', NonNullable<Impairments['burst']>>(
  'burst',
  'The probabilities that define bursts of frame loss.',
  { begin: 0.02, end: 0.3, loss: 0.9 },
  {
    fields: {
      begin: probability('begin', 'The probability, per frame, that a burst begins.', 0.02),
      end: probability('end', 'The probability, per frame, that a burst ends.', 0.3),
      loss: probability('loss', 'The probability that a frame is lost during a burst.', 0.9),
    },
  },
);

export const weather = mapping<'weather', Readonly<Impairments>>(
  'weather',
  'Sets the rates of frame errors. It replaces any earlier weather event.',
  { loss: 0.2 },
  {
    fields: {
      loss: share('loss', 'The fraction of frames that are lost, at each receiver.', 0.2),
      duplication: share('duplication', 'The fraction of frames that are duplicated.', 0.1),
      late: share(
        'late',
        'The fraction of frames that are delayed, and so arrive out of order.',
        0.1,
      ),
      flips: share('flips', 'The fraction of frames in which a bit is flipped.', 0.01),
      cuts: share('cuts', 'The fraction of frames that are truncated.', 0.01),
      merges: share('merges', 'The fraction of frames that are merged with the next frame.', 0.01),
      lateBy: optional(
        time('lateMs', SPAN, spanHint, '300ms')('The maximum delay of a late frame.'),
        0,
      ),
      burst: optional(burst, null),
    },
    lacks: ({ late = 0, lateBy }) =>
      late === 0 || lateBy !== undefined
        ? null
        : 'late requires a maximum delay, for example lateBy: 300ms',
  },
);
