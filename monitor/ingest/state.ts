/** Validates messages on the state topic. Fields that the view does not use are omitted. */

import { isDisplayName } from '../../src/common/display-name.ts';
import { MAX_PADS, MAX_ROBOTS } from '../../src/protocol/index.ts';
import { type BatteryFacts, GAUGE_KINDS } from '../../src/roles/index.ts';
import type { LinkStatus } from '../../src/runtime/member-state.ts';
import type { WaitReport } from '../../src/runtime/reason-text.ts';
import type { ProgramError, Software } from '../../src/runtime/software.ts';
import type { AlarmReport, MemberState, PadReport, Reported } from '../view/telemetry.ts';
import * as read from './fields.ts';

/** More than the number of frame kinds or drop reasons. */
const MAX_KINDS = 64;

/** More than a swarm file may list. */
const MAX_LINKS = 16;

/** More than a member can have at once. */
const MAX_ALARMS = 32;

const counts = read.table(read.word, read.count, MAX_KINDS);
const byPad = read.table(read.id, read.number, MAX_PADS);

const pad = read.fields<PadReport>(
  {
    pad: read.id,
    fence: read.fence,
    holder: read.orNull(read.id),
    queue: read.list(read.id, MAX_ROBOTS),
    occupied: read.flag,
    lease: read.orNull(read.id),
    needsController: read.flag,
    cleared: read.list(read.id, MAX_ROBOTS),
    service: read.word,
  },
  ['pad'],
);

const waiting = read.fields<WaitReport>(
  { pad: read.id, reason: read.word, position: read.count, secondsLeft: read.orNull(read.count) },
  ['pad', 'reason', 'position'],
);

const alarm = read.fields<AlarmReport>(
  // A pad with an older swarm file may know a robot only by its number, such as `#4`.
  {
    code: read.word,
    reason: read.text,
    pad: read.id,
    robot: (value) => read.id(value) ?? null,
    resting: read.list(read.id, MAX_ROBOTS),
  },
  ['code'],
);

const link = read.fields<LinkStatus>(
  { name: read.text, transport: read.word, up: read.flag, reason: read.orNull(read.text) },
  ['name', 'transport', 'up', 'reason'],
);

const VERSION = /^\d{1,9}\.\d{1,9}\.\d{1,9}(?:[-+][\w.+-]{1,40})?$/;

const software = read.fields<Software>(
  {
    version: (value) => (typeof value === 'string' && VERSION.test(value) ? value : undefined),
    deployment: read.count,
    installedAtMs: read.time,
    programAtMs: read.time,
    settingsAtMs: read.time,
    program: checksum,
    programGroup: checksum,
    settings: checksum,
    trial: read.flag,
    rolledBack: read.text,
  },
  ['version'],
);

const programError = read.fields<ProgramError>({ text: read.text, atMs: read.time }, [
  'text',
  'atMs',
]);

const batteryFacts = read.fields<BatteryFacts>({
  gauge: (value) => GAUGE_KINDS.find((kind) => kind === value),
  gaugeFrom: (value) => (['file', 'body', 'learned'] as const).find((from) => from === value),
  statedChargeSeconds: read.count,
  estimatedChargeSeconds: read.count,
  fullPercent: read.percent,
});

function checksum(value: unknown): string | undefined {
  return typeof value === 'string' && /^[0-9a-f]{1,64}$/.test(value) ? value : undefined;
}

/** Returns undefined for an invalid state. */
export const readState = read.fields<MemberState>({
  // A member is still monitored if only its name is unusable.
  name: (value) => (typeof value === 'string' && isDisplayName(value) ? value : null),
  zone: read.id,
  t: read.time,
  mono: read.time,
  phase: read.word,
  battery: read.orNull(read.percent),
  place: read.word,
  at: read.spot,
  charging: read.orNull(read.flag),
  power: read.flag,
  contact: read.orNull(read.flag),
  fault: read.orNull(read.text),
  faultCode: read.word,
  isStarting: read.flag,
  admittedAtMs: byPad,
  alarm: read.orNull(read.text),
  alarmCode: read.word,
  alarmPad: read.id,
  alarms: read.list(alarm, MAX_ALARMS),
  held: read.flag,
  disabled: read.flag,
  parkedBy: read.word,
  standby: read.flag,
  runSeconds: read.count,
  chargeSeconds: read.count,
  batteryFacts: (value) => batteryFacts(value) ?? null,
  chargeSecondsLeft: read.count,
  working: read.flag,
  restReason: (value) => read.word(value) ?? null,
  waiting: read.orNull(waiting),
  waking: read.flag,
  boot: read.count,
  standing: read.word,
  leader: read.orNull(read.id),
  epoch: read.count,
  via: read.id,
  member: read.flag,
  history: read.id,
  roster: read.fields<Reported<'roster'>>({
    version: read.count,
    join: read.fields<NonNullable<Reported<'roster'>['join']>>({
      epoch: read.count,
      out: read.list(read.id, MAX_ROBOTS + MAX_PADS),
    }),
    removed: read.list(read.id, MAX_ROBOTS),
    retired: read.list(read.id, MAX_PADS),
    robots: read.table(read.id, read.number, MAX_ROBOTS),
  }),
  pads: read.list(pad, MAX_PADS),
  links: read.list(link, MAX_LINKS),
  software: (value) => software(value) ?? null,
  programError: (value) => programError(value) ?? null,
  frames: read.fields<Reported<'frames'>>({ sent: counts, heard: counts, dropped: counts }),
  health: read.fields<Reported<'health'>>({
    retries: read.count,
    roundTripMs: read.orNull(read.number),
    tokenAgeMs: byPad,
    queueLengths: byPad,
    unsent: read.count,
  }),
});
