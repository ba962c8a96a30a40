/** Validates messages on the state topic. Fields that the view does not use are omitted. */

import { isDisplayName } from '../../src/common/display-name.ts';
import { parseJson, valueAt } from '../../src/common/json.ts';
import {
  FLAG,
  fields,
  list,
  matching,
  oneOf,
  orNull,
  TEXT,
  WHOLE,
} from '../../src/common/shape.ts';
import { MAX_PADS, MAX_ROBOTS, REQUEST_RESULTS } from '../../src/protocol/index.ts';
import { type BatteryFacts, GAUGE_KINDS, type RequestStatus } from '../../src/roles/index.ts';
import type { BridgeStatus, LinkStatus } from '../../src/runtime/member-state.ts';
import type { WaitReport } from '../../src/runtime/reason-text.ts';
import type { ProgramError, Software } from '../../src/runtime/software.ts';
import type { AlarmReport, MemberState, PadReport, Reported } from '../view/telemetry.ts';
import {
  FENCE,
  ID,
  LINE,
  lenient,
  NUMBER,
  PERCENT,
  SPOT,
  someFields,
  TIME,
  table,
  WORD,
} from './fields.ts';

/** More than the number of frame kinds or drop reasons. */
const MAX_KINDS = 64;

/** More than a swarm file may list. */
const MAX_LINKS = 16;

/** More than a member can have at once. */
const MAX_ALARMS = 32;

const counts = table(WORD, WHOLE, MAX_KINDS);
const byPad = table(ID, NUMBER, MAX_PADS);

const pad = someFields<PadReport>(
  {
    pad: ID,
    fence: FENCE,
    holder: orNull(ID),
    queue: list(ID, MAX_ROBOTS),
    occupied: FLAG,
    lease: orNull(ID),
    needsController: FLAG,
    cleared: list(ID, MAX_ROBOTS),
    service: WORD,
  },
  ['pad'],
);

const waiting = someFields<WaitReport>(
  { pad: ID, reason: WORD, position: WHOLE, secondsLeft: orNull(WHOLE) },
  ['pad', 'reason', 'position'],
);

const alarm = someFields<AlarmReport>(
  // A pad with an older swarm file may know a robot only by its number, such as `#4`.
  {
    code: WORD,
    reason: LINE,
    pad: ID,
    robot: lenient(ID),
    resting: list(ID, MAX_ROBOTS),
  },
  ['code'],
);

const link = fields<LinkStatus>({ name: LINE, transport: WORD, up: FLAG, reason: orNull(LINE) });

const checksum = matching(/^[0-9a-f]{1,64}$/);
const VERSION = /^\d{1,9}\.\d{1,9}\.\d{1,9}(?:[-+][\w.+-]{1,40})?$/;

const software = someFields<Software>(
  {
    version: matching(VERSION),
    deployment: WHOLE,
    installedAtMs: TIME,
    programAtMs: TIME,
    settingsAtMs: TIME,
    program: checksum,
    programGroup: checksum,
    settings: checksum,
    trial: FLAG,
    rolledBack: LINE,
  },
  ['version'],
);

const programError = fields<ProgramError>({ text: LINE, atMs: TIME });

const batteryFacts = someFields<BatteryFacts>({
  gauge: oneOf(...GAUGE_KINDS),
  gaugeFrom: oneOf('file', 'body', 'learned'),
  statedChargeSeconds: WHOLE,
  estimatedChargeSeconds: WHOLE,
  fullPercent: PERCENT,
});

const MAX_REQUESTS = 16;
const request = someFields<RequestStatus>(
  {
    transaction: orNull(LINE),
    to: orNull(PERCENT),
    status: oneOf('open', 'late', ...REQUEST_RESULTS),
    cause: WORD,
    secondsLeft: WHOLE,
    battery: orNull(PERCENT),
  },
  ['transaction', 'to', 'status'],
);

export const MEMBER_STATE = someFields<MemberState>({
  // A member is still monitored if only its name is unusable.
  name: lenient(TEXT.map((name) => (isDisplayName(name) ? name : null))),
  zone: ID,
  t: TIME,
  mono: TIME,
  phase: WORD,
  battery: orNull(PERCENT),
  place: WORD,
  at: SPOT,
  charging: orNull(FLAG),
  power: FLAG,
  contact: orNull(FLAG),
  fault: orNull(LINE),
  faultCode: WORD,
  isStarting: FLAG,
  admittedAtMs: byPad,
  alarm: orNull(LINE),
  alarmCode: WORD,
  alarmPad: ID,
  alarms: list(alarm, MAX_ALARMS),
  held: FLAG,
  disabled: FLAG,
  parkedBy: WORD,
  standby: FLAG,
  runSeconds: WHOLE,
  chargeSeconds: WHOLE,
  batteryFacts: lenient(batteryFacts),
  chargeSecondsLeft: WHOLE,
  available: FLAG,
  unavailableReason: WORD,
  availableInSeconds: WHOLE,
  availableForSeconds: WHOLE,
  requests: lenient(list(request, MAX_REQUESTS)),
  working: FLAG,
  restReason: lenient(WORD),
  waiting: orNull(waiting),
  waking: FLAG,
  boot: WHOLE,
  standing: WORD,
  leader: orNull(ID),
  epoch: WHOLE,
  via: ID,
  member: FLAG,
  history: ID,
  roster: someFields<Reported<'roster'>>({
    version: WHOLE,
    join: someFields<NonNullable<Reported<'roster'>['join']>>({
      epoch: WHOLE,
      out: list(ID, MAX_ROBOTS + MAX_PADS),
    }),
    removed: list(ID, MAX_ROBOTS),
    retired: list(ID, MAX_PADS),
    robots: table(ID, NUMBER, MAX_ROBOTS),
  }),
  pads: list(pad, MAX_PADS),
  links: list(link, MAX_LINKS),
  software: lenient(software),
  programError: lenient(programError),
  frames: someFields<Reported<'frames'>>({ sent: counts, heard: counts, dropped: counts }),
  health: someFields<Reported<'health'>>({
    retries: WHOLE,
    roundTripMs: orNull(NUMBER),
    tokenAgeMs: byPad,
    queueLengths: byPad,
    unsent: WHOLE,
  }),
});

/** A monitor publishes at most a quarter of this. */
const MAX_BYTES = 1024 * 1024;

const BRIDGE = fields<BridgeStatus>({ up: FLAG, reason: orNull(LINE) });

/** Undefined if the view is invalid, or has no bridge. */
export function readBridge(payload: Uint8Array): BridgeStatus | undefined {
  if (payload.length > MAX_BYTES) return undefined;
  return BRIDGE.read(valueAt(parseJson(Buffer.from(payload).toString()), ['hub', 'bridge']));
}
