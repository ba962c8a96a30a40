/**
 * Compresses states and events for the radio by omitting what the gateway can restore: fields with
 * default values, ids that follow from the roster, the epoch that is already in the fence, and
 * timestamps of the sender's own clock.
 */
import {
  type AlarmCode,
  alarmText,
  isRobot,
  type MemberIndex,
  memberId,
  type PadIndex,
  type Roster,
} from '../protocol/index.ts';
import { packBattery, unpackBattery } from './battery-fields.ts';
import { type Plain, type PlainFields, plainFields, plainOf } from './report.ts';

const MEMBER_DEFAULTS = { boot: 0, standing: 'member', leader: null, epoch: 0 } as const;

/** The default fields, in the order of the state topic. */
const ROBOT_DEFAULTS: PlainFields = {
  phase: 'working',
  battery: null,
  place: 'away',
  charging: null,
  fault: null,
  alarm: null,
  held: false,
  ...MEMBER_DEFAULTS,
};
const PAD_DEFAULTS: PlainFields = {
  phase: 'free',
  power: false,
  contact: null,
  fault: null,
  alarm: null,
  ...MEMBER_DEFAULTS,
};

function defaultsOf(roster: Roster, member: MemberIndex): PlainFields {
  return isRobot(roster, member) ? ROBOT_DEFAULTS : PAD_DEFAULTS;
}

function padDefaults(roster: Roster, pad: PadIndex): PlainFields {
  return { pad: roster.pads[pad]!.id, fence: [0, 0], holder: null, queue: [], occupied: false };
}

/** Packs the result of `Role.describe`. A missing field is unpacked with its default value. */
export function packState(
  roster: Roster,
  member: MemberIndex,
  described: Readonly<Record<string, unknown>>,
): PlainFields {
  const { pads, ...own } = plainFields(packBattery(described));
  const packed = without(defaultsOf(roster, member), withAlarms(own, packAlarm));
  if (!Array.isArray(pads) || pads.length !== roster.pads.length) return packed;
  return { ...packed, pads: pads.map((pad, index) => packPad(roster, index, pad)) };
}

function withAlarms(
  state: PlainFields,
  convert: (alarm: PlainFields, index: number) => PlainFields,
): PlainFields {
  const { alarms } = state;
  return Array.isArray(alarms) ? { ...state, alarms: alarms.filter(isFields).map(convert) } : state;
}

/** Gateways restore these texts from the code. Add none, because an older gateway would not know it. */
const RESTORED_TEXTS: readonly AlarmCode[] = [
  'no-majority',
  'state-lost',
  'state-restored',
  'state-unverified',
  'not-a-member',
  'members-disagree',
  'join-incomplete',
  'disk-slow',
  'boot-limit',
  'battery-critical',
  'no-charge',
  'charge-paused',
  'charger-weak',
  'gauge-not-rising',
  'dock-missed',
  'blocking-pad',
  'held-on-pad',
  'may-be-on-pad',
  'docked-out-of-turn',
  'gauge-biased',
  'gauge-erratic',
  'gauge-frozen',
  'dock-signal-erratic',
  'pad-blocked',
  'robot-not-docked',
  'lifted-off-pad',
];

/** The first alarm's text is in `alarm`, and most others follow from the code. */
function packAlarm(alarm: PlainFields, index: number): PlainFields {
  const { reason: _, ...rest } = alarm;
  return index === 0 || RESTORED_TEXTS.includes(alarm.code as never) ? rest : alarm;
}

function packPad(roster: Roster, index: PadIndex, pad: Plain): Plain {
  return isFields(pad) ? without(padDefaults(roster, index), pad) : pad;
}

/** Fields of the state topic that only the gateway may set. */
const GATEWAY_FIELDS: ReadonlySet<string> = new Set(['v', 'id', 'frames', 'via']);

/** Restores the full state. Returns null if the fields are not a valid state. */
export function unpackState(
  roster: Roster,
  member: MemberIndex,
  packed: PlainFields,
): PlainFields | null {
  const { pads, ...own } = packed;
  const defaults = defaultsOf(roster, member);
  if (!Array.isArray(pads) || pads.length !== roster.pads.length) return null;
  if (!pads.every(isFields) || !fits(defaults, own) || hasAny(own, GATEWAY_FIELDS)) return null;
  const whole: PlainFields[] = [];
  for (const [index, pad] of pads.entries()) {
    const usualOne = padDefaults(roster, index);
    if (!fits(usualOne, pad)) return null;
    whole.push({ ...usualOne, ...pad });
  }
  const restored = withAlarms(own, (alarm, index) => {
    const pad = typeof alarm.pad === 'string' ? alarm.pad : undefined;
    const code = typeof alarm.code === 'string' ? alarm.code : 'other-alarm';
    const text = (index === 0 && own.alarm) || alarmText(code, memberId(roster, member), pad);
    return { code, reason: text, ...alarm };
  });
  return { ...defaults, ...unpackBattery(restored), pads: whole };
}

/** An event received over the radio. */
export interface ShownEvent {
  readonly event: string;
  readonly boot: number;
  readonly seq: number;
  /** The time from the event until it was handed to the radio. */
  readonly ageMs: number;
  /** The time from the event to its `until`; null if it has none. */
  readonly leftMs: number | null;
  /** All other fields, as on the event topic. */
  readonly fields: PlainFields;
}

/** Time and origin fields, which the gateway sets itself. */
const STAMP: ReadonlySet<string> = new Set(['v', 't', 'mono', 'from', 'until', 'via']);

/** Packs a record of the event topic (docs/reference/mqtt.md). */
export function packEvent(
  record: Readonly<Record<string, unknown>> & { readonly mono: number },
  ageMs: number,
): PlainFields {
  const { mono, until, fence } = record;
  const kept = Object.entries(record).filter(
    ([field]) => !STAMP.has(field) && !(field === 'epoch' && fence !== undefined),
  );
  const left = typeof until === 'number' ? { left: Math.max(0, until - mono) } : {};
  return plainFields({ ...Object.fromEntries(kept), ...left, age: Math.max(0, ageMs) });
}

/** Valid event names. Only these are published to a topic. */
const EVENT_NAME = /^[a-z][a-z-]{0,31}$/;

/** Returns null if the fields are not a valid event. */
export function unpackEvent(packed: PlainFields): ShownEvent | null {
  const { event, boot, seq, age, left = null, fence, ...others } = packed;
  if (typeof event !== 'string' || !EVENT_NAME.test(event)) return null;
  if (typeof boot !== 'number' || typeof seq !== 'number' || typeof age !== 'number') return null;
  if (left !== null && typeof left !== 'number') return null;
  if (hasAny(others, STAMP)) return null;
  const { pad, ...rest } = others;
  const padField = pad === undefined ? {} : { pad };
  if (fence === undefined)
    return { event, boot, seq, ageMs: age, leftMs: left, fields: { ...padField, ...rest } };
  if (!isFence(fence)) return null;
  const fields = { ...padField, epoch: fence[0], fence, ...rest };
  return { event, boot, seq, ageMs: age, leftMs: left, fields };
}

function hasAny(fields: PlainFields, names: ReadonlySet<string>): boolean {
  return Object.keys(fields).some((field) => names.has(field));
}

function isFence(value: Plain): value is readonly [number, number] {
  return (
    Array.isArray(value) && value.length === 2 && value.every((part) => typeof part === 'number')
  );
}

function isFields(value: Plain | undefined): value is PlainFields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The fields that differ from their defaults. */
function without(defaults: PlainFields, fields: PlainFields): PlainFields {
  return Object.fromEntries(
    Object.entries(fields).filter(([field, value]) => !isSame(defaults[field], value)),
  );
}

/** Whether each known field has the type of its default. Null is compatible with any scalar. */
function fits(defaults: PlainFields, fields: PlainFields): boolean {
  return Object.entries(fields).every(([field, value]) => {
    const known = Object.hasOwn(defaults, field) ? defaults[field] : undefined;
    if (known === undefined) return true;
    if (Array.isArray(known)) return field === 'fence' ? isFence(value) : Array.isArray(value);
    if (known === null || value === null) return !isFields(value) && !Array.isArray(value);
    return typeof value === typeof known;
  });
}

function isSame(a: Plain | undefined, b: Plain): boolean {
  if (a === b) return true;
  if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
  return a.every((item: Plain, index) => isSame(item, b[index] ?? null));
}

/** Packs frame counts by kind or drop reason. */
export function packCounts(counts: object): PlainFields {
  return plainFields(counts);
}

const COUNT_GROUPS = ['sent', 'heard', 'dropped'] as const;

/** Returns `{sent, heard, dropped}`, each a map of numbers, or null for any other shape. */
export function unpackCounts(packed: PlainFields): PlainFields | null {
  const groups = COUNT_GROUPS.map((group) => packed[group]);
  const sound = groups.every(
    (group) =>
      isFields(group) && Object.values(group).every((count: Plain) => typeof count === 'number'),
  );
  if (!sound || Object.keys(packed).length !== COUNT_GROUPS.length) return null;
  return Object.fromEntries(COUNT_GROUPS.map((group) => [group, plainOf(packed[group])]));
}
