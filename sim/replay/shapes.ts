/** Schemas for the inputs in a trace, so that malformed data never reaches the replayed code. */

import * as z from 'zod';
import { Mismatch } from '../../src/common/shape.ts';
import {
  type AlarmCode,
  type Durable,
  GUARD_NAMES,
  isRobot,
  memberCount,
  type Roster,
} from '../../src/protocol/index.ts';
import {
  CHARGING_NUMBERS,
  OFF_DOCK_SOURCES,
  POLICY_NAMES,
} from '../../src/roles/charging/index.ts';
import type { Learned, RoleInput } from '../../src/roles/index.ts';
import { GAUGE_KINDS, VERBS, WAY_STATES } from '../../src/roles/index.ts';
import { LEARNED } from '../../src/runtime/battery-file.ts';
import { DURABLE } from '../../src/runtime/durable-file.ts';
import type { Incarnation } from '../../src/runtime/incarnation.ts';

const word = z.int().min(0).max(0xffffffff);
const count = z.int().min(0);
const duration = z.number().min(0);
const percent = z.number().min(0).max(100);
/** Any string, because a newer release may have recorded a code that this one does not know. */
const alarmCode = z.custom<AlarmCode>((value) => typeof value === 'string', 'expected string');

const durable = z.custom<Durable>().superRefine((value, context) => {
  const problem = DURABLE.check(value);
  if (problem instanceof Mismatch)
    context.addIssue({ code: 'custom', path: [...problem.path], message: problem.what });
});

const robot = z.object({
  id: z.string(),
  rank: z.number(),
  out: z.literal(true).optional(),
  visitor: z.literal(true).optional(),
  unlisted: z.literal(true).optional(),
  disk: word.optional(),
});

const roster = z.object({
  robots: z.array(robot),
  later: z.array(robot).optional(),
  pads: z.array(
    z.object({
      id: z.string(),
      guard: z.enum(GUARD_NAMES),
      corridor: z.literal(true).optional(),
      through: z.array(z.string()).optional(),
      out: z.literal(true).optional(),
      unlisted: z.literal(true).optional(),
      addedAt: word.optional(),
    }),
  ),
}) satisfies z.ZodType<Roster>;

const timing = z.object({
  beatMs: duration,
  idleFactor: duration,
  slotMs: duration,
  // Missing in traces that predate shared-channel radios.
  staggerMs: duration.default(0),
  retryMs: duration,
  leaseMs: duration,
  dockedLeaseMs: duration.exactOptional(),
  stableMs: duration,
  drift: duration,
});

const bodyReport = z.object({
  place: z.enum(['away', 'approaching', 'docked', 'leaving']),
  pad: count.optional(),
  isPlugged: z.boolean().optional(),
  isSimulated: z.boolean().optional(),
  isPlaceGuessed: z.boolean().optional(),
  isPlaceRemembered: z.boolean().optional(),
  hasContact: z.boolean().optional(),
  isStranded: z.boolean().optional(),
  reachablePad: count.optional(),
  batteryPercent: z.number().nullable(),
  paused: z.boolean().optional(),
  fault: z.string().nullable(),
  // Missing in older traces.
  charging: z.boolean().nullable().default(null),
  alarm: z.string().nullable().default(null),
  faultCode: alarmCode.optional(),
  alarmCode: alarmCode.optional(),
  isStarting: z.boolean().optional(),
  reachMs: z.record(z.string(), duration).optional(),
  leaveMs: duration.optional(),
  activity: z.enum(['idle', 'busy']).optional(),
  needPercent: z.number().optional(),
  gauge: z.enum(GAUGE_KINDS).optional(),
  way: z.enum(WAY_STATES).optional(),
});

const chargingNumbers = Object.fromEntries(
  Object.keys(CHARGING_NUMBERS).map((name) => [
    name,
    (name.endsWith('Ms') ? duration : percent).optional(),
  ]),
) as Record<keyof typeof CHARGING_NUMBERS, z.ZodOptional<z.ZodNumber>>;
const charging = z.object({
  ...chargingNumbers,
  requestBelow: percent,
  chargeTo: percent,
  criticalBelow: percent,
  pads: z.array(count).optional(),
  policy: z.enum(POLICY_NAMES).optional(),
  standbyPower: z.boolean().optional(),
  offDock: z.enum(OFF_DOCK_SOURCES).optional(),
  battery: z
    .object({ gauge: z.enum(GAUGE_KINDS).optional(), chargeMs: duration.optional() })
    .optional(),
  staleMs: count.optional(),
});
const levelOverrides = z.object({ ...chargingNumbers, park: z.boolean().optional() });

const padReport = z.object({
  contact: z.boolean().nullable(),
  byPower: z.boolean().optional(),
  isNoLoad: z.boolean().optional(),
  fault: z.string().nullable(),
  alarm: z.string().nullable().default(null),
  faultCode: alarmCode.optional(),
  alarmCode: alarmCode.optional(),
  isStarting: z.boolean().optional(),
});

const start = {
  roost: z.string(),
  config: z
    .object({ roster, timing, self: count, maxOvertakes: count, undockMs: duration })
    .refine(({ roster, self }) => self < memberCount(roster), {
      error: 'must be the index of a member in the roster',
      path: ['self'],
    }),
  durable,
  seed: word,
};

const incarnation = z
  .discriminatedUnion('role', [
    z.object({
      ...start,
      role: z.literal('robot'),
      charging,
      report: bodyReport,
      learned: z
        .custom<Learned>((value) => LEARNED.fits(value), 'not a valid battery record')
        .optional(),
    }),
    z.object({
      ...start,
      role: z.literal('pad'),
      report: padReport,
      standbyPower: z.boolean().optional(),
      approachMs: z.number().optional(),
    }),
  ])
  .refine(({ role, config }) => (role === 'robot') === isRobot(config.roster, config.self), {
    error: 'does not match the role of the member in config.self',
    path: ['role'],
  }) satisfies z.ZodType<Incarnation>;

const subject = { id: z.string(), repairs: count.optional() };
const memberOrder = z.discriminatedUnion('how', [
  z.object({ how: z.literal('add'), ...subject, place: count, rank: count }),
  z.object({ how: z.enum(['remove', 'replace', 'probe', 'join']), ...subject }),
  z.object({ how: z.literal('rank'), ...subject, rank: count }),
]);

const calendar = z.object({
  wallMs: z.number(),
  deadline: z.object({ name: z.string(), untilMs: z.number(), to: z.number() }).optional(),
  parkedUntilMs: z.number().optional(),
});
const chargeOrder = z.object({
  transaction: z.string().nullable(),
  to: z.number().nullable(),
  inMs: z.number().nullable(),
});

const input = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('start'),
    levels: levelOverrides.optional(),
    calendar: calendar.optional(),
    offPad: z.boolean(),
    isGuessed: z.boolean().exactOptional(),
    reason: z.string(),
  }),
  z.object({ type: z.literal('body'), report: bodyReport }),
  z.object({ type: z.literal('pad-body'), report: padReport }),
  z.object({
    type: z.literal('command'),
    verb: z.enum(VERBS),
    ticket: z.number(),
    pad: count.optional(),
    moved: z.string().optional(),
    member: memberOrder.optional(),
    charge: chargeOrder.optional(),
  }),
  z.object({
    type: z.literal('stop'),
    reason: z.string(),
    now: z.boolean(),
    keepsCharge: z.boolean().optional(),
  }),
  z.object({ type: z.literal('charging'), charging }),
  z.object({ type: z.literal('levels'), levels: levelOverrides.nullable() }),
  z.object({
    type: z.literal('disk'),
    report: z.object({
      saved: z.number(),
      isSlow: z.boolean(),
      saveMs: z.number(),
      error: z.string().nullable(),
    }),
  }),
  z.object({ type: z.literal('calendar'), calendar }),
  z.object({ type: z.literal('call') }),
  z.object({ type: z.literal('rest') }),
  z.object({ type: z.literal('new-program') }),
]) satisfies z.ZodType<RoleInput>;

/** Frames and timers have records of their own (inputs.ts). */
export type RecordedInput = Exclude<
  RoleInput,
  { type: 'message' | 'stranger' | `own-${string}` | 'tick' | 'all-saved' }
>;

// A schema drops the fields that it lacks, so the replay would differ. The compiler names them here.
assertNone<Omitted<RecordedInput, z.output<typeof input>>>();
assertNone<Omitted<Incarnation, z.output<typeof incarnation>>>();

/** The value, or an error such as `config.timing.leaseMs: expected number, received string`. */
type Checked<T> = { readonly value: T } | { readonly problem: string };

export function validateIncarnation(record: unknown): Checked<Incarnation> {
  return check(incarnation, record);
}

export function validateInput(value: unknown): Checked<RoleInput> {
  return check(input, value);
}

function check<T>(schema: z.ZodType<T>, value: unknown): Checked<T> {
  const result = schema.safeParse(value);
  if (result.success) return { value: result.data };
  const [issue] = result.error.issues;
  const path = issue?.path.join('.') ?? '';
  const message = (issue?.message ?? 'invalid value').replace(/^Invalid input: /, '');
  return { problem: path === '' ? message : `${path}: ${message}` };
}

/** Each field and each literal value of `T`, such as `(command).member.how=probe`. */
type Paths<T, Prefix extends string = ''> = T extends string
  ? string extends T
    ? never
    : `${Prefix}=${T}`
  : T extends readonly (infer Item)[]
    ? Paths<Item, `${Prefix}[]`>
    : T extends object
      ? FieldPaths<T, `${Prefix}${VariantOf<T>}`>
      : never;

type FieldPaths<T, Prefix extends string> = {
  [Key in keyof T & string]-?: `${Prefix}.${Key}` | Paths<T[Key], `${Prefix}.${Key}`>;
}[keyof T & string];

type VariantOf<T> = T extends { type: infer Name extends string }
  ? `(${Name})`
  : T extends { role: infer Name extends string }
    ? `(${Name})`
    : '';

/** The paths of `Type` that `Parsed` lacks. */
type Omitted<Type, Parsed> = Exclude<Paths<Type>, Paths<Parsed>>;

/**
 * Lets the compiler compare a schema with its type. `satisfies` misses optional fields and variants.
 * Fails to compile unless its type argument is `never`.
 */
function assertNone<_Paths extends never>(): void {}
