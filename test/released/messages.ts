/** All that members say to each other, each thing once, in a swarm of four robots and two pads. */

import {
  type Fence,
  type Queue,
  type RefuseReason,
  type Roster,
  type RosterChange,
  requestNumber,
} from '../../src/protocol/index.ts';
import type { Content } from '../../src/wire/codec.ts';
import type { FrameHeader } from '../../src/wire/frame.ts';
import { ADMINISTRATOR, NEWCOMER } from '../../src/wire/service-frames.ts';

export const ROSTER: Roster = {
  robots: [1, 2, 3, 4].map((rank) => ({ id: `r${rank}`, rank })),
  pads: [
    { id: 'p1', guard: 'controller' },
    { id: 'p2', guard: 'robots' },
  ],
};

export const KEY = Uint8Array.from({ length: 32 }, (_, at) => at + 1);
export const kekOf = (member: number): Uint8Array => new Uint8Array(32).fill(member + 100);

const HEADER: FrameHeader = { source: 1, boot: 3, sequence: 70_000 };
const FROM_ADMINISTRATOR = { ...HEADER, source: ADMINISTRATOR };
const FROM_NEWCOMER = { ...HEADER, source: NEWCOMER };

const fence: Fence = { epoch: 7, counter: 300 };
const released: Fence = { epoch: 7, counter: 298 };
const older: Fence = { epoch: 6, counter: 2 };
const queue: Queue = [
  { robot: 2, life: 1, urgency: 3, overtaken: 0 },
  { robot: 0, life: 3, urgency: 0, overtaken: 2 },
];
const bytes = Uint8Array.of(0, 1, 127, 128, 255);
const REASONS: readonly RefuseReason[] = [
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
const CHANGES: readonly RosterChange[] = [
  { do: 'add', place: 6, id: 'newcomer-1', rank: 12, disk: 0xfedcba98 },
  { do: 'replace', place: 2, disk: 5 },
  { do: 'remove', place: 3 },
  { do: 'rank', place: 0, rank: 2 ** 40 },
];

/** By what they are called in the list of a release. */
export const MESSAGES: Readonly<Record<string, readonly [FrameHeader, Content]>> = {
  hello: [HEADER, { kind: 'hello', nonce: 0xdeadbeef, disk: 99, offPad: true }],
  'hello to some': [HEADER, { kind: 'hello', nonce: 1, disk: 2, offPad: false, asks: [0, 4] }],
  welcome: [
    HEADER,
    {
      kind: 'welcome',
      answers: [
        { to: 0, nonce: 5, boot: 2, otherDisk: false },
        { to: 4, nonce: 0xffffffff, boot: 0, otherDisk: true },
      ],
    },
  ],
  request: [HEADER, { kind: 'request', pad: 1, epoch: 7, n: 4, urgency: 2 }],
  token: [
    HEADER,
    {
      ...{ kind: 'token', pad: 0, to: 2, toBoot: 9, fence, released, queue },
      lastServed: [0, requestNumber(3, 1), requestNumber(9, 40), 0],
    },
  ],
  hold: [HEADER, { kind: 'hold', pad: 0, fence, asking: [0, 3] }],
  passed: [HEADER, { kind: 'passed', pad: 0, fence }],
  stuck: [HEADER, { kind: 'stuck', pad: 0, fence, disk: 77 }],
  enter: [HEADER, { kind: 'enter', pad: 0, fence, attempt: 2, released: null }],
  'enter after changes': [
    HEADER,
    { kind: 'enter', pad: 1, fence, attempt: 1, released, roster: 4 },
  ],
  admit: [HEADER, { kind: 'admit', pad: 0, robot: 3, fence, attempt: 2, leaseMs: 2000 }],
  ...Object.fromEntries(
    REASONS.map((reason): [string, [FrameHeader, Content]] => [
      `refuse: ${reason}`,
      [
        HEADER,
        {
          ...{ kind: 'refuse', pad: 0, robot: 3, fence, attempt: 2, reason },
          ...{ highest: older, waitMs: 150 },
        },
      ],
    ]),
  ),
  exit: [HEADER, { kind: 'exit', pad: 0, fence }],
  docking: [
    HEADER,
    { kind: 'docking', pad: 0, robot: 1, boot: 2, fence: { epoch: 3, counter: 4 }, hasLeft: false },
  ],
  history: [
    HEADER,
    {
      kind: 'history',
      version: 2,
      name: 0x9e3779b9,
      joinEpoch: 65_536,
      conflict: 'open',
      conflictAgoMs: 1500,
      wants: 1,
    },
  ],
  copy: [
    HEADER,
    {
      kind: 'copy',
      joinEpoch: 65_536,
      version: 1,
      committed: { epoch: 1002, change: { do: 'remove', place: 1 }, forced: true },
    },
  ],
  present: [HEADER, { kind: 'present', pads: [1] }],
  waiting: [HEADER, { kind: 'waiting', pads: [0, 1] }],
  obstructed: [HEADER, { kind: 'obstructed' }],
  resting: [HEADER, { kind: 'resting', isResting: true }],
  moved: [
    HEADER,
    {
      kind: 'moved',
      id: 7,
      robot: 1,
      left: 0,
      boot: 2,
      fence: { epoch: 3, counter: 4 },
      sequence: 9,
      ageMs: 1500,
    },
  ],
  mandate: [HEADER, { kind: 'mandate', pad: 0, history: 7 }],
  recall: [HEADER, { kind: 'recall', pad: 0, id: 7 }],
  whereabouts: [HEADER, { kind: 'whereabouts', id: 7, answer: 'contacts' }],
  deadline: [
    HEADER,
    {
      kind: 'deadline',
      stage: 'due',
      inMs: 7_200_000,
      needsMs: 60_000,
      rankMs: 7_000_000,
      pads: [1],
    },
  ],
  forecast: [HEADER, { kind: 'forecast', charging: true, lastsMs: 7_200_000, needsMs: 60_000 }],
  election: [HEADER, { kind: 'election', epoch: 8 }],
  answer: [HEADER, { kind: 'answer', epoch: 8 }],
  claim: [HEADER, { kind: 'claim', epoch: 8 }],
  'claim of the appointed, after changes': [
    HEADER,
    { kind: 'claim', epoch: 8, appointed: true, roster: { version: 2, agreed: 7 } },
  ],
  vote: [
    HEADER,
    {
      ...{ kind: 'vote', epoch: 8, candidate: 3 },
      pads: [
        { fence, holder: 2, holds: false, queue },
        { fence: older, holder: null, holds: false, queue: [] },
      ],
    },
  ],
  coordinator: [HEADER, { kind: 'coordinator', epoch: 8, disk: 77 }],
  beat: [
    HEADER,
    {
      ...{ kind: 'beat', epoch: 8, idle: false },
      pads: [
        { fence, holder: 2 },
        { fence: older, holder: null },
      ],
    },
  ],
  'slow beat of the appointed, after changes': [
    HEADER,
    {
      ...{ kind: 'beat', epoch: 8, idle: true, appointed: true },
      pads: [
        { fence, holder: 0 },
        { fence: older, holder: 1 },
      ],
      roster: { version: 2, agreed: 0 },
    },
  ],
  ...Object.fromEntries(
    CHANGES.map((change): [string, [FrameHeader, Content]] => [
      `change: ${change.do}`,
      [HEADER, { kind: 'change', version: 3, epoch: 7, made: change.do === 'add', change }],
    ]),
  ),
  have: [HEADER, { kind: 'have', version: 3, agreed: 7 }],
  closed: [HEADER, { kind: 'closed', at: fence, held: [0], draining: [1] }],
  report: [HEADER, { kind: 'report', number: 12, part: 1, parts: 3, bytes }],
  command: [HEADER, { kind: 'command', to: 2, ticket: 41, verb: bytes }],
  reply: [HEADER, { kind: 'reply', to: 2, ticket: 41, error: bytes }],
  key: [FROM_ADMINISTRATOR, { kind: 'key', to: 1, ticket: 5, wrapped: bytes }],
  keyed: [HEADER, { kind: 'keyed', ticket: 5, newest: 3, sending: 2, refused: true }],
  roll: [FROM_ADMINISTRATOR, { kind: 'roll', keyId: 1 }],
  'seat of a robot': [
    FROM_NEWCOMER,
    {
      ...{ kind: 'seat', guard: null, disk: 0xcafe, turn: 2, place: 3, settled: true, asks: false },
      given: [{ place: 1, disk: 8, turn: 1, settled: false }],
    },
  ],
  'seat of a pad': [
    FROM_NEWCOMER,
    {
      ...{ kind: 'seat', guard: 1, disk: 0, turn: 0, place: null, settled: false, asks: true },
      given: [],
    },
  ],
};
