/** Every message that can be said, at every extreme that the wire allows. */
import * as fc from 'fast-check';
import {
  type Fence,
  MAX_OVERTAKES,
  type Message,
  type MessageKind,
  type Queue,
  type RefuseReason,
  type RequestNumber,
  type RosterChange,
  requestNumber,
  type Urgency,
  WHEREABOUTS,
} from '../../../src/protocol/index.ts';
import type { Content } from '../../../src/wire/codec.ts';
import type { Bounds } from '../../../src/wire/fields.ts';

export const BOUNDS: Bounds = { robots: 64, served: 64, members: 66, pads: 2 };
const MAX_UINT = 0xffffffff;
const MAX_BOOT = 0xffff;

/** Small numbers, the steps of CBOR's lengths, and the largest. */
export const uint = (max = MAX_UINT): fc.Arbitrary<number> =>
  fc.oneof(
    fc.nat({ max: Math.min(max, 30) }),
    fc.nat({ max }),
    fc.constantFrom(
      ...[0, 23, 24, 255, 256, 65535, 65536, MAX_UINT - 1, max].filter((n) => n <= max),
    ),
  );
const boot = uint(MAX_BOOT);
const attempt = uint(2 ** 28 - 1);
const robot = fc.nat({ max: BOUNDS.robots - 1 });
const member = fc.nat({ max: BOUNDS.members - 1 });
const pad = fc.nat({ max: BOUNDS.pads - 1 });
const urgency = fc.constantFrom<Urgency>(0, 1, 2, 3);
const fence: fc.Arbitrary<Fence> = fc.record({ epoch: uint(), counter: uint() });

export const queue = (robots = BOUNDS.robots): fc.Arbitrary<Queue> =>
  fc.uniqueArray(
    fc.record({
      robot: fc.nat({ max: robots - 1 }),
      life: fc.nat({ max: 3 }),
      urgency,
      overtaken: fc.nat({ max: MAX_OVERTAKES }),
    }),
    { selector: (entry) => entry.robot, maxLength: robots, size: 'max' },
  );

const served: fc.Arbitrary<RequestNumber> = fc.oneof(
  fc.constant(0),
  fc.tuple(boot, uint()).map(([b, n]) => requestNumber(b, n)),
  fc.tuple(fc.constant(7), fc.nat({ max: 200 })).map(([b, n]) => requestNumber(b, n)),
);
export const lastServed = (robots = BOUNDS.robots): fc.Arbitrary<RequestNumber[]> =>
  fc.array(served, { minLength: robots, maxLength: robots });

/** A fence with an older one of the same token, or none. */
const fenceAndReleased = fc
  .tuple(fence, uint(), fc.boolean())
  .map(([newer, back, none]): { fence: Fence; released: Fence | null } => {
    const counter = newer.counter - Math.min(newer.counter, back);
    const older = none || counter === newer.counter ? null : { epoch: newer.epoch, counter };
    return { fence: newer, released: older };
  });

const reason = fc.constantFrom<RefuseReason>(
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
);

type Of<K extends MessageKind> = Extract<Message, { kind: K }>;
const of = <K extends MessageKind>(
  kind: K,
  fields: { [F in keyof Omit<Of<K>, 'kind' | 'roster'>]: fc.Arbitrary<Of<K>[F & keyof Of<K>]> },
): fc.Arbitrary<Of<K>> =>
  fc.record(fields as Record<string, fc.Arbitrary<unknown>>).map((m) => ({ kind, ...m }) as Of<K>);

/** At the end of a body, where the roster has changed. */
const roster = fc.option(
  fc
    .record({ version: uint(), agreed: uint() })
    .filter(({ version, agreed }) => version + agreed > 0),
  { nil: undefined },
);
const withRoster = <T extends object>(said: fc.Arbitrary<T>): fc.Arbitrary<T> =>
  fc.tuple(said, roster).map(([fields, known]) => (known ? { ...fields, roster: known } : fields));

const id = fc.stringMatching(/^[A-Za-z0-9_-]{1,32}$/);
const rank = fc.nat({ max: 2 ** 48 - 1 });
const change: fc.Arbitrary<RosterChange> = fc.oneof(
  fc.record({ do: fc.constant('add' as const), place: robot, id, rank, disk: uint() }),
  fc.record({ do: fc.constant('replace' as const), place: robot, disk: uint() }),
  fc.record({ do: fc.constant('remove' as const), place: robot }),
  fc.record({ do: fc.constant('rank' as const), place: robot, rank }),
);

const perPad = <T>(one: fc.Arbitrary<T>) =>
  fc.array(one, { minLength: BOUNDS.pads, maxLength: BOUNDS.pads });
const holder = fc.option(robot, { nil: null });
const somePads = fc.subarray(Array.from({ length: BOUNDS.pads }, (_, index) => index));

export const MESSAGES: { readonly [K in MessageKind]: fc.Arbitrary<Of<K>> } = {
  hello: fc
    .tuple(uint(), uint(), fc.boolean(), fc.option(fc.uniqueArray(member)))
    .map(([nonce, disk, offPad, asks]) => {
      const hello = { kind: 'hello' as const, nonce, disk, offPad };
      return asks === null ? hello : { ...hello, asks: asks.toSorted((a, b) => a - b) };
    }),
  welcome: of('welcome', {
    answers: fc.array(fc.record({ to: member, nonce: uint(), boot, otherDisk: fc.boolean() }), {
      maxLength: 12,
    }),
  }),
  request: of('request', { pad, epoch: uint(), n: uint(), urgency }),
  token: fc
    .tuple(pad, robot, boot, fenceAndReleased, lastServed(), queue())
    .map(([p, to, toBoot, fences, ln, q]) => ({
      kind: 'token' as const,
      pad: p,
      to,
      toBoot,
      ...fences,
      lastServed: ln,
      queue: q,
    })),
  hold: of('hold', { pad, fence, asking: fc.array(robot, { maxLength: BOUNDS.robots }) }),
  passed: of('passed', { pad, fence }),
  stuck: of('stuck', { pad, fence, disk: uint() }),
  enter: fc
    .tuple(pad, attempt, fenceAndReleased, fc.option(uint(), { nil: undefined }))
    .map(([p, attempt, fences, version]) => {
      const enter = { kind: 'enter' as const, pad: p, attempt, ...fences };
      return !version ? enter : { ...enter, roster: version };
    }),
  admit: fc.oneof(
    of('admit', { pad, robot, fence, attempt, leaseMs: uint() }),
    of('admit', {
      pad,
      robot,
      fence,
      attempt,
      leaseMs: uint(),
      needsController: fc.constant(true as const),
    }),
  ),
  refuse: of('refuse', {
    pad,
    robot,
    fence,
    attempt,
    reason,
    highest: fence,
    waitMs: uint(),
  }),
  exit: of('exit', { pad, fence }),
  election: of('election', { epoch: uint() }),
  answer: of('answer', { epoch: uint() }),
  claim: withRoster(
    fc.tuple(uint(), fc.boolean()).map(([epoch, appointed]) => ({
      ...{ kind: 'claim' as const, epoch },
      ...(appointed ? { appointed } : {}),
    })),
  ),
  vote: of('vote', {
    epoch: uint(),
    candidate: robot,
    pads: perPad(fc.record({ fence, holder, holds: fc.boolean(), queue: queue() })),
  }),
  coordinator: of('coordinator', { epoch: uint(), disk: uint() }),
  beat: withRoster(
    fc
      .tuple(uint(), fc.boolean(), fc.boolean(), perPad(fc.record({ fence, holder })))
      .map(([epoch, idle, appointed, pads]) => ({
        ...{ kind: 'beat' as const, epoch, idle },
        ...(appointed ? { appointed } : {}),
        pads,
      })),
  ),
  change: of('change', { version: uint(), epoch: uint(), made: fc.boolean(), change }),
  have: of('have', { version: uint(), agreed: uint(2 ** 31 - 1) }),
  history: of('history', {
    version: uint(),
    name: uint(),
    joinEpoch: uint(),
    conflict: fc.constantFrom('none', 'settled', 'open'),
    conflictAgoMs: uint(),
    wants: uint(),
  }),
  copy: of('copy', {
    joinEpoch: uint(),
    version: uint(),
    committed: fc.record(
      { epoch: uint(), change, forced: fc.constant(true as const) },
      { requiredKeys: ['epoch', 'change'], noNullPrototype: true },
    ),
  }),
  closed: of('closed', { at: fence, held: somePads, draining: somePads }),
  obstructed: of('obstructed', {}),
  moved: of('moved', {
    id: uint(0xffff),
    robot,
    left: uint(11),
    boot: uint(0xffff),
    fence,
    sequence: fc.option(uint(2 ** 24 - 1)),
    ageMs: fc.option(uint(2 ** 31 - 1)),
  }),
  mandate: of('mandate', { pad, history: uint() }),
  recall: of('recall', { pad, id: uint() }),
  whereabouts: of('whereabouts', { id: uint(0xffff), answer: fc.constantFrom(...WHEREABOUTS) }),
  resting: of('resting', { isResting: fc.boolean() }),
  forecast: of('forecast', { charging: fc.boolean(), lastsMs: uint(), needsMs: uint() }),
  docking: of('docking', { pad, robot, boot: uint(0xffff), fence, hasLeft: fc.boolean() }),
  present: of('present', { pads: somePads }),
  deadline: of('deadline', {
    stage: fc.constantFrom('planned', 'due', 'docked'),
    inMs: uint(),
    needsMs: uint(),
    rankMs: uint(),
    pads: somePads,
  }),
  waiting: of('waiting', { pads: somePads }),
};

export const KINDS = Object.keys(MESSAGES) as MessageKind[];
export const message: fc.Arbitrary<Message> = fc.oneof(...KINDS.map((kind) => MESSAGES[kind]));

export const padOfMessage = (value: Content): number => ('pad' in value ? value.pad : 0xff);
