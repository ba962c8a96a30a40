/**
 * Encodes a message as a frame body: one CBOR array of unsigned integers and byte strings
 * (docs/inside/wire.md, "Bodies").
 *
 * Each kind has a number and a pair of inverse functions. Decoding is strict: it checks length,
 * types and ranges, and accepts only the canonical encoding.
 */
import { Encoder } from 'cbor-x';
import {
  CONFLICTS,
  DEADLINE_STAGES,
  MAX_PADS,
  type Message,
  type MessageKind,
  type PadKnowledge,
  packAttempt,
  type RefuseReason,
  type RosterState,
  STATEMENT_AGES,
  type Urgency,
  unpackAttempt,
  WHEREABOUTS,
} from '../protocol/index.ts';
import { packChange, unpackChange } from './change-fields.ts';
import {
  type Bounds,
  type Codec,
  earlierField,
  type Field,
  FieldReader,
  fenceFields,
  indexOrNullField,
  MAX_BOOT,
  Malformed,
} from './fields.ts';
import {
  BLOCKED_BITS,
  packAgreement,
  packBlocked,
  unpackAgreement,
  unpackBlocked,
} from './marks.ts';
import {
  packLastServed,
  packMembers,
  packQueue,
  unpackLastServed,
  unpackMembers,
  unpackQueue,
} from './packing.ts';
import { SERVICE_FRAME_CODECS, type ServiceFrame } from './service-frames.ts';
import { WELCOME_CODEC } from './welcome-fields.ts';

/** Any message that a frame can carry. */
export type Content = Message | ServiceFrame;
export type ContentKind = Content['kind'];

type Of<K extends MessageKind> = Extract<Message, { kind: K }>;

const REFUSE_REASONS: readonly RefuseReason[] = [
  'occupied',
  'stale',
  'quarantine',
  'contact',
  'lost-disk',
  'fault',
  'released',
  'roster',
  'held',
  'draining',
];

/** A frame's sequence number has three bytes. */
const SEQUENCES = 2 ** 24;

/** Trailing fields, omitted if the roster has never changed. */
function rosterFields(roster: RosterState | undefined): Field[] {
  return roster === undefined ? [] : [roster.version, roster.agreed];
}

function readRoster(fields: FieldReader): { roster?: RosterState } {
  if (fields.left === 0) return {};
  const roster = { version: fields.uint(), agreed: fields.uint() };
  if (roster.version === 0 && roster.agreed === 0) throw new Malformed();
  return { roster };
}

/**
 * How many pads the rest of a body describes. The sender's swarm file may list more or fewer pads
 * than ours while a pad is being added, so the count follows from the length.
 */
function padCount(fields: FieldReader, fieldsPerPad: number): number {
  const count = Math.floor(fields.left / fieldsPerPad);
  if (count < 1 || count > MAX_PADS) throw new Malformed();
  return count;
}

const MESSAGE_CODECS: { readonly [K in MessageKind]: Codec<Of<K>> } = {
  hello: {
    number: 1,
    write: (m) => [
      m.nonce,
      m.disk,
      m.offPad ? 1 : 0,
      ...(m.asks === undefined ? [] : [packMembers(m.asks)]),
    ],
    read: (f, bounds) => {
      const hello = { kind: 'hello', nonce: f.uint(), disk: f.uint(), offPad: f.flag() } as const;
      return f.left === 0 ? hello : { ...hello, asks: unpackMembers(f.bytes(), bounds.members) };
    },
  },
  welcome: WELCOME_CODEC,
  request: {
    number: 3,
    write: (m) => [m.epoch, m.n, m.urgency],
    read: (f, _, pad) => ({
      kind: 'request',
      pad,
      epoch: f.uint(),
      n: f.uint(),
      urgency: f.uint(3) as Urgency,
    }),
  },
  token: {
    number: 4,
    write: (m) => [
      m.to,
      m.toBoot,
      ...fenceFields(m.fence),
      earlierField(m.fence, m.released),
      packLastServed(m.lastServed),
      packQueue(m.queue),
    ],
    read: (f, bounds, pad) => {
      const to = f.index(bounds.robots);
      const toBoot = f.uint(MAX_BOOT);
      const fence = f.fence();
      return {
        kind: 'token',
        pad,
        to,
        toBoot,
        fence,
        released: f.earlier(fence),
        lastServed: unpackLastServed(f.bytes(), bounds.robots, bounds.served),
        queue: unpackQueue(f.bytes(), bounds.robots),
      };
    },
  },
  hold: {
    number: 5,
    write: (m) => [...fenceFields(m.fence), ...m.asking],
    read: (f, bounds, pad) => {
      const fence = f.fence();
      const asking: number[] = [];
      if (f.left > bounds.robots) throw new Malformed();
      while (f.left > 0) asking.push(f.index(bounds.robots));
      return { kind: 'hold', pad, fence, asking };
    },
  },
  passed: {
    number: 6,
    write: (m) => fenceFields(m.fence),
    read: (f, _, pad) => ({ kind: 'passed', pad, fence: f.fence() }),
  },
  stuck: {
    number: 7,
    write: (m) => [...fenceFields(m.fence), m.disk],
    read: (f, _, pad) => ({ kind: 'stuck', pad, fence: f.fence(), disk: f.uint() }),
  },
  enter: {
    number: 8,
    write: (m) => [
      ...fenceFields(m.fence),
      packAttempt(m),
      earlierField(m.fence, m.released),
      ...(m.roster === undefined ? [] : [m.roster]),
    ],
    read: (f, _, pad) => {
      const fence = f.fence();
      const attempt = unpackAttempt(f.uint());
      const enter = { kind: 'enter', pad, fence, ...attempt, released: f.earlier(fence) } as const;
      if (f.left === 0) return enter;
      const roster = f.uint();
      if (roster === 0) throw new Malformed();
      return { ...enter, roster };
    },
  },
  admit: {
    number: 9,
    write: (m) => [
      m.robot,
      ...fenceFields(m.fence),
      packAttempt(m),
      m.leaseMs,
      ...(m.needsController ? [1] : []),
    ],
    read: (f, bounds, pad) => ({
      kind: 'admit',
      pad,
      robot: f.index(bounds.robots),
      fence: f.fence(),
      ...unpackAttempt(f.uint()),
      leaseMs: f.uint(),
      ...(f.left > 0 && f.flag() && { needsController: true }),
    }),
  },
  refuse: {
    number: 10,
    write: (m) => [
      m.robot,
      ...fenceFields(m.fence),
      packAttempt(m),
      REFUSE_REASONS.indexOf(m.reason),
      ...fenceFields(m.highest),
      Math.ceil(m.waitMs),
    ],
    read: (f, bounds, pad) => ({
      kind: 'refuse',
      pad,
      robot: f.index(bounds.robots),
      fence: f.fence(),
      ...unpackAttempt(f.uint()),
      reason: REFUSE_REASONS[f.index(REFUSE_REASONS.length)]!,
      highest: f.fence(),
      waitMs: f.uint(),
    }),
  },
  exit: {
    number: 11,
    write: (m) => fenceFields(m.fence),
    read: (f, _, pad) => ({ kind: 'exit', pad, fence: f.fence() }),
  },
  election: {
    number: 12,
    write: (m) => [m.epoch],
    read: (f) => ({ kind: 'election', epoch: f.uint() }),
  },
  answer: {
    number: 13,
    write: (m) => [m.epoch],
    read: (f) => ({ kind: 'answer', epoch: f.uint() }),
  },
  claim: {
    number: 14,
    write: (m) => [m.epoch, ...rosterFields(m.roster), ...(m.appointed ? [1] : [])],
    read: (f) => {
      const epoch = f.uint();
      // One trailing field is `appointed`, two are the roster state, and three are both.
      const roster = f.left >= 2 ? readRoster(f) : {};
      if (f.left === 0) return { kind: 'claim', epoch, ...roster };
      if (!f.flag()) throw new Malformed();
      return { kind: 'claim', epoch, appointed: true, ...roster };
    },
  },
  vote: {
    number: 15,
    write: (m) => [
      m.epoch,
      m.candidate,
      ...m.pads.flatMap((pad) => [
        ...fenceFields(pad.fence),
        indexOrNullField(pad.holder),
        pad.holds ? 1 : 0,
        packQueue(pad.queue),
      ]),
    ],
    read: (f, bounds) => {
      const epoch = f.uint();
      const candidate = f.index(bounds.robots);
      const pads: PadKnowledge[] = [];
      for (let left = padCount(f, 5); left > 0; left -= 1)
        pads.push({
          fence: f.fence(),
          holder: f.indexOrNull(bounds.robots),
          holds: f.flag(),
          queue: unpackQueue(f.bytes(), bounds.robots),
        });
      return { kind: 'vote', epoch, candidate, pads };
    },
  },
  coordinator: {
    number: 16,
    write: (m) => [m.epoch, m.disk],
    read: (f) => ({ kind: 'coordinator', epoch: f.uint(), disk: f.uint() }),
  },
  beat: {
    number: 17,
    write: (m) => {
      // Most frames are beats, and `flatMap` is several times slower than this loop.
      const fields: Field[] = [m.epoch, (m.idle ? 1 : 0) + (m.appointed ? 2 : 0)];
      for (const { fence, holder } of m.pads)
        fields.push(fence.epoch, fence.counter, indexOrNullField(holder));
      return m.roster ? [...fields, ...rosterFields(m.roster)] : fields;
    },
    read: (f, bounds) => {
      const epoch = f.uint();
      const flags = f.uint(3);
      const idle = (flags & 1) !== 0;
      const pads: { fence: { epoch: number; counter: number }; holder: number | null }[] = [];
      for (let left = padCount(f, 3); left > 0; left -= 1)
        pads.push({ fence: f.fence(), holder: f.indexOrNull(bounds.robots) });
      const appointed = flags & 2 ? { appointed: true as const } : {};
      return { kind: 'beat', epoch, idle, ...appointed, pads, ...readRoster(f) };
    },
  },
  change: {
    number: 30,
    write: (m) => [
      m.version,
      m.epoch,
      m.made ? 1 : 0,
      ...packChange(m.change),
      ...(m.forced ? [1] : []),
    ],
    read: (f, bounds) => ({
      kind: 'change',
      version: f.uint(),
      epoch: f.uint(),
      made: f.flag(),
      change: unpackChange(f, bounds.members),
      ...(f.left > 0 && f.flag() && { forced: true }),
    }),
  },
  have: {
    number: 31,
    write: (m) => [m.version, packAgreement(m)],
    read: (f) => ({ kind: 'have', version: f.uint(), ...unpackAgreement(f.uint()) }),
  },
  history: {
    number: 36,
    write: (m) => [
      m.version,
      m.name,
      m.joinEpoch,
      CONFLICTS.indexOf(m.conflict),
      m.conflictAgoMs,
      m.wants,
    ],
    read: (f) => ({
      kind: 'history',
      version: f.uint(),
      name: f.uint(),
      joinEpoch: f.uint(),
      conflict: CONFLICTS[f.index(CONFLICTS.length)]!,
      conflictAgoMs: f.uint(),
      wants: f.uint(),
    }),
  },
  copy: {
    number: 37,
    write: ({ joinEpoch, version, committed: { epoch, change, forced } }) => [
      joinEpoch,
      version,
      epoch,
      ...packChange(change),
      forced ? 1 : 0,
    ],
    read: (f, bounds) => ({
      kind: 'copy',
      joinEpoch: f.uint(),
      version: f.uint(),
      committed: {
        epoch: f.uint(),
        change: unpackChange(f, bounds.members),
        ...(f.flag() && { forced: true }),
      },
    }),
  },
  closed: {
    number: 32,
    write: (m) => [...fenceFields(m.at), packMembers(m.held), packMembers(m.draining)],
    read: (f) => ({
      kind: 'closed',
      at: f.fence(),
      held: unpackMembers(f.bytes(), MAX_PADS),
      draining: unpackMembers(f.bytes(), MAX_PADS),
    }),
  },
  present: {
    number: 33,
    write: (m, { pads }) => [packMembers(packBlocked(m, pads))],
    read: (f, { pads }) => ({
      kind: 'present',
      ...unpackBlocked(unpackMembers(f.bytes(), BLOCKED_BITS), pads),
    }),
  },
  docking: {
    number: 35,
    write: (m) => [m.robot, m.boot, ...fenceFields(m.fence), m.hasLeft ? 1 : 0],
    read: (f, bounds, pad) => ({
      kind: 'docking',
      pad,
      robot: f.index(bounds.robots),
      boot: f.uint(MAX_BOOT),
      fence: f.fence(),
      hasLeft: f.flag(),
    }),
  },
  waiting: {
    number: 38,
    write: (m) => [packMembers(m.pads)],
    read: (f) => ({ kind: 'waiting', pads: unpackMembers(f.bytes(), MAX_PADS) }),
  },
  forecast: {
    number: 34,
    write: (m) => [m.charging ? 1 : 0, m.lastsMs, m.needsMs],
    read: (f) => ({ kind: 'forecast', charging: f.flag(), lastsMs: f.uint(), needsMs: f.uint() }),
  },
  deadline: {
    number: 47,
    write: (m) => [
      DEADLINE_STAGES.indexOf(m.stage),
      m.inMs,
      m.needsMs,
      m.rankMs,
      packMembers(m.pads),
    ],
    read: (f) => ({
      kind: 'deadline',
      stage: DEADLINE_STAGES[f.index(DEADLINE_STAGES.length)]!,
      inMs: f.uint(),
      needsMs: f.uint(),
      rankMs: f.uint(),
      pads: unpackMembers(f.bytes(), MAX_PADS),
    }),
  },
  obstructed: { number: 41, write: () => [], read: () => ({ kind: 'obstructed' }) },
  resting: {
    number: 42,
    write: (m) => [m.isResting ? 1 : 0],
    read: (f) => ({ kind: 'resting', isResting: f.flag() }),
  },
  moved: {
    number: 43,
    write: (m) => [
      m.id,
      m.robot,
      m.left,
      m.boot,
      ...fenceFields(m.fence),
      indexOrNullField(m.sequence),
      indexOrNullField(m.ageMs),
    ],
    read: (f, bounds) => ({
      kind: 'moved',
      id: f.uint(),
      robot: f.index(bounds.robots),
      left: f.index(MAX_PADS),
      boot: f.uint(MAX_BOOT),
      fence: f.fence(),
      sequence: f.indexOrNull(SEQUENCES),
      ageMs: f.indexOrNull(STATEMENT_AGES),
    }),
  },
  whereabouts: {
    number: 44,
    write: (m) => [m.id, WHEREABOUTS.indexOf(m.answer)],
    read: (f) => ({
      kind: 'whereabouts',
      id: f.uint(),
      answer: WHEREABOUTS[f.index(WHEREABOUTS.length)]!,
    }),
  },
  mandate: {
    number: 45,
    write: (m) => [m.history],
    read: (f, _, pad) => ({ kind: 'mandate', pad, history: f.uint() }),
  },
  recall: {
    number: 46,
    write: (m) => [m.id],
    read: (f, _, pad) => ({ kind: 'recall', pad, id: f.uint() }),
  },
};

const CODECS = Object.entries({
  ...MESSAGE_CODECS,
  ...SERVICE_FRAME_CODECS,
}) as unknown as readonly (readonly [ContentKind, Codec<Content>])[];

// Separate maps: reading these properties from the codec objects repeatedly deoptimizes V8.
const NUMBERS = new Map(CODECS.map(([kind, { number }]) => [kind, number]));
const WRITERS = new Map(CODECS.map(([kind, { write }]) => [kind, write]));
const READERS = new Map(CODECS.map(([kind, { read }]) => [kind, read]));
const KINDS = new Map(CODECS.map(([kind, { number }]) => [number, kind]));

const encoder = new Encoder({ useRecords: false, tagUint8Array: false });

export function kindNumber(kind: ContentKind): number {
  return NUMBERS.get(kind)!;
}

export function kindOf(number: number): ContentKind | null {
  return KINDS.get(number) ?? null;
}

export function encodeBody(message: Content, bounds: Bounds): Uint8Array {
  return encoder.encode(WRITERS.get(message.kind)!(message, bounds));
}

/** Decodes a body. Returns null if it is malformed, and never throws. */
export function decodeBody(
  kind: ContentKind,
  body: Uint8Array,
  pad: number,
  bounds: Bounds,
): Content | null {
  try {
    const fields = new FieldReader(body);
    const message = READERS.get(kind)!(fields, bounds, pad);
    fields.end();
    // A packed list or an optional field may have several encodings, of which one is canonical.
    return fields.equals(WRITERS.get(kind)!(message, bounds)) ? message : null;
  } catch {
    return null;
  }
}
