/**
 * The fold's internal state: one mutable record per member, pad and zone, from which the views are
 * built. Times are on the monitor's clock, except those named `mono`, which are on the member's.
 *
 * Any module may read a field, but only one writes it. The architecture test checks this.
 */

import type { Fix } from '../../../src/protocol/fix.ts';
import type { GuardName } from '../../../src/protocol/index.ts';
import type { BatteryFacts } from '../../../src/roles/index.ts';
import type { LinkStatus, Position } from '../../../src/runtime/member-state.ts';
import type { WaitReport } from '../../../src/runtime/reason-text.ts';
import type { ProgramError } from '../../../src/runtime/software.ts';
import type { AlarmId } from '../alarm-records.ts';
import type {
  MemberKind,
  PadReport,
  Reported,
  ReportedPhase,
  ReportedService,
} from '../telemetry.ts';
import type {
  HealthView,
  OccupantView,
  PadView,
  ReportedAlarm,
  SoftwareView,
  WaitingView,
  WaitView,
} from '../view.ts';
import { ClockEstimator } from './clock.ts';

export type FencePair = readonly [epoch: number, counter: number];

/** A member listed in the swarm file. */
export interface ExpectedMember {
  readonly kind: MemberKind;
  readonly id: string;
  readonly zone: string;
  /** Pads only. A pad that robots guard has no process. */
  readonly guard?: GuardName;
  /** Pads only. Robots drive through a corridor and do not charge there. */
  readonly corridor?: boolean | undefined;
  /** Pads only: the position. */
  readonly at?: Position | undefined;
  readonly lane?: PadView['lane'];
}

export interface ListedAlarm extends ReportedAlarm {
  readonly text: string;
  readonly fix: Fix;
  /** Null if another condition reports this alarm. */
  readonly id: AlarmId | null;
  /** A `kept` alarm is about a pad that the robot has given up on (visits.ts). */
  readonly from: 'fault' | 'state' | 'event' | 'kept';
  /** When an event or a kept alarm is no longer shown. */
  readonly untilMs?: number;
}

export interface MemberFacts {
  readonly kind: MemberKind;
  readonly id: string;
  /** Listed in the swarm file, and therefore never removed. */
  readonly expected: boolean;
  /** It belongs to the swarm (membership.ts). */
  member: boolean;
  /** It was removed, deleted from the swarm file and switched off, so the view omits it. */
  isGone: boolean;
  /** What its own last state says about the swarm's members, and about itself. */
  roster: Reported<'roster'> | null;
  history: string | null;
  claimsMembership: boolean;
  zone: string | null;
  online: boolean | null;
  onlineSinceMs: number | null;
  heardAtMs: number | null;
  /** The time of the last live message of any kind. */
  signAtMs: number | null;
  stale: boolean;
  /** The member is not known to be offline, but has sent nothing for too long (presence.ts). */
  isOverdue: boolean;
  /** Its retained state seemed `ageMs` old when it arrived, and nothing has followed it. */
  doubt: { readonly sinceMs: number; readonly ageMs: number } | null;
  /** It appears to be down only because its gateway is, or recently was. */
  isBehindGateway: boolean;
  /** `isDown` at the last evaluation, and when that last ended. */
  wasDown: boolean;
  backAtMs: number | null;
  /** When the retained state was written, by the member's wall clock. */
  keptFromMs: number | null;
  /** That time on the monitor's clock, while a running member need not have replaced the state yet. */
  recentAtMs: number | null;
  /**
   * When an operator acknowledged the member's silence (monitor's wall clock). Reset by a new message.
   */
  lookedAtMs: number | null;
  /** The `t` of the state that was acknowledged, so that two clocks need not be compared. */
  lookedStateT: number | null;
  at: Position | null;
  boot: number | null;
  standing: Reported<'standing'> | null;
  leader: string | null;
  epoch: number | null;
  /** When it was seen to change `leader` or `epoch`. */
  leaderChangedAtMs: number | null;
  /** Since when the member has claimed leadership in this epoch. */
  leadsSinceMs: number | null;
  fault: string | null;
  isStarting: boolean;
  /** The fault and the alarms of its state, and recent alarm events (take-alarms.ts). */
  alarms: readonly ListedAlarm[];
  /** The reason for a graceful stop, until the member is back online. */
  stopped: string | null;
  via: string | null;
  /** The `mono` of the last live state, if a gateway has relayed it. */
  relayedMono: number | null;
  /** When the last live state arrived that was not a gateway's repetition. */
  newStateAtMs: number | null;
  /** The member has written that state at this time, or later. */
  saidAtMs: number | null;
  health: HealthView;
  /** Null unless the member reports several links. */
  links: readonly LinkStatus[] | null;
  software: SoftwareView | null;
  /** `key` identifies the occurrence, so that a repeated state does not change its time. */
  programError: { readonly key: number | string | null; readonly view: ProgramError } | null;
  frames: Reported<'frames'> | null;
  /** Recent counts of received frames: those with a mismatched key, and those accepted. */
  readonly hearing: { readonly atMs: number; readonly misfits: number; readonly taken: number }[];
  readonly clock: ClockEstimator;
  pads: readonly PadReport[];
}

export interface RobotFacts extends MemberFacts {
  readonly kind: 'robots';
  phase: ReportedPhase | null;
  phaseSinceMs: number | null;
  /** When the monitor first saw the phase, which may have begun before the monitor started. */
  phaseSeenAtMs: number | null;
  /** When the robot entered its phase, by its own clock. An older state does not override it. */
  phaseMono: number | null;
  battery: number | null;
  place: Reported<'place'> | null;
  charging: boolean | null;
  held: boolean;
  disabled: boolean;
  parkedBy: Reported<'parkedBy'> | null;
  /** As reported, so it may be anything. */
  restReason: unknown;
  /** When its parking last ended. The statistics count a wait only from then on. */
  resumedAtMs: number;
  standby: boolean;
  /** By pad: its admissions according to its state, on the monitor's clock. */
  admittedAtMs: ReadonlyMap<string, number>;
  runSeconds?: number | undefined;
  chargeSeconds?: number | undefined;
  batteryFacts?: BatteryFacts | undefined;
  /** The last reported countdown of the current charge, and when it runs out. */
  chargeEnd?: { readonly secondsLeft: number; readonly atMs: number } | undefined;
  /** As last reported, and when that is expected to change. */
  availability?:
    | {
        readonly reason: string | null;
        readonly seconds: number | undefined;
        readonly untilMs: number;
      }
    | undefined;
  requests?: Reported<'requests'> | undefined;
  /** It keeps working while it is in a queue. */
  working: boolean;
  stay: ReportedStay | null;
  /** The robot's last pad, until it reports being elsewhere. This outlasts any lease. */
  lastPad: string | null;
  /** Another robot has used `lastPad` while this one was down. */
  isDisplaced: boolean;
  /** It stays docked while Roost restarts, as during an update. */
  isRestarting: boolean;
  /** The corridors that it has entered and not left. */
  readonly corridors: Set<string>;
  /** Where it last docked, and its level there once the gauge had settled. */
  visit: { readonly pad: string; readonly fromPercent: number | null } | null;
  /** The pads that it has confused, according to their contact sensors. */
  mixUp: readonly [intended: string, reached: string] | null;
  /** The first free pad that it requested during this wait, with the pad's `entries` then. */
  firstChoice: { readonly pad: PadFacts; readonly entries: number } | null;
  ask: PendingRequest | null;
  /** The wait in progress. Unlike `ask`, it lasts while a robot with a turn waits for a corridor. */
  waitTimer: WaitTimer | null;
  wait: WaitView | null;
  /** The wait reason from the last state, and when its countdown began. */
  waitReport: (WaitReport & { readonly atMs: number }) | null;
  waiting: WaitingView | null;
  entries: number;
}

/** A robot's stay on a pad, as the robot reports it. */
export interface ReportedStay {
  readonly pad: string;
  readonly fence: FencePair | null;
  readonly sinceMs: number;
  /** The robot's clock at the first report; null if that clock is no longer comparable. */
  readonly mono: number | null;
  /** `sinceMs` is the admission, and not just the first sign of the stay. */
  readonly isEntrySeen: boolean;
  /** The `enter` event was seen, and the stay's length has yet to be recorded. */
  isWhole: boolean;
  /** The end of the robot's lease, on the monitor's clock; null if not reported. */
  readonly untilMs: number | null;
  /** The length of the last lease; 0 if not reported. */
  readonly leaseMs: number;
  /** When it last renewed, or has since reported being on the pad. Null before the first renewal. */
  confirmedAtMs: number | null;
}

/** A robot's pending request for a pad. */
export interface PendingRequest {
  readonly pad: string;
  readonly sinceMs: number;
  /** As in `ReportedStay`. */
  mono: number | null;
  readonly urgency: number | null;
}

interface WaitTimer {
  readonly isForCorridor: boolean;
  readonly sinceMs: number;
  readonly boot: number;
  /** The robot's latest event. */
  heard: { readonly seq: number; readonly atMs: number };
  /** The robot may have withdrawn and requested again unnoticed. */
  hasGap: boolean;
  /** When the robot left the queue, perhaps only to join another. */
  withdrawnMono: number | null;
}

export interface PadFacts extends MemberFacts {
  readonly kind: 'pads';
  guard: GuardName | null;
  readonly corridor: boolean;
  readonly lane: PadView['lane'];
  phase: ReportedPhase | null;
  power: boolean | null;
  contact: boolean | null;
  /** When `contact` last changed; null if that was not seen. */
  contactSinceMs: number | null;
  /** When robots have requested this pad in vain and then used another, since its last use. */
  passedOver: { readonly firstMs: number; readonly lastMs: number } | null;
  waking: boolean;
  service: ReportedService;
  token: TokenReport | null;
  /** The robot that each acceptor has admitted. */
  readonly grants: Map<string, string | null>;
  /** The last admission known to have ended. Later messages with this fence were delayed. */
  released: FencePair | null;
  /** Robots that report being on the pad. */
  readonly guests: Set<string>;
  /** Robots whose `lastPad` is this pad. */
  readonly lastOn: Set<string>;
  /** Those of `lastOn` that are offline and not acknowledged. */
  lost: readonly string[];
  /** The guard's report of a robot that never left (left-behind.ts). */
  leftBehind: { readonly robot: string | null; readonly reporter: MemberFacts } | null;
  deputy: string | null;
  /** Robots that have requested the pad. */
  readonly askers: Set<string>;
  occupant: OccupantView | null;
  queue: readonly WaitView[];
  /** Durations of recent stays, oldest first. */
  pastStays: { readonly robot: string; readonly ms: number }[];
  /** Since when robots have been waiting while the pad is empty, or null. */
  stalledSinceMs: number | null;
  /** Since when two robots have both claimed the pad, or null. */
  overlapSinceMs: number | null;
  /** The last time that such an overlap lasted too long, and the robots involved. */
  crowded: { readonly atMs: number; readonly robots: readonly string[] } | null;
  entries: number;
}

/** The newest report of a pad's token from any member. */
interface TokenReport {
  readonly fence: FencePair;
  readonly holder: string | null;
  readonly queue: readonly string[];
  readonly reporter: string;
  /** When this fence was first reported. */
  readonly sinceMs: number;
}

export interface ZoneFacts {
  readonly id: string;
  readonly members: Set<RobotFacts | PadFacts>;
  /** Set while all members are down, and briefly afterwards. Lists those that failed together. */
  outage: {
    readonly members: ReadonlySet<MemberFacts>;
    readonly isOrderly: boolean;
    endedAtMs: number | null;
  } | null;
  leader: string | null;
  epoch: number;
  leaderSinceMs: number | null;
  online: number;
  /** The zone's robots according to its members; null if the roster was never changed. */
  roster: ReadonlySet<string> | null;
  /** Members have conflicting histories. They close their passive pads only if they have `heard` that. */
  fork: 'heard' | 'unheard' | null;
  /** The first and the last step of the latest maintenance (maintenance.ts). */
  maintenance: { readonly sinceMs: number; readonly stepAtMs: number } | null;
}

const NO_HEALTH: HealthView = {
  sent: null,
  heard: null,
  dropped: {},
  retries: null,
  roundTripMs: null,
  tokenAgeMs: {},
};

function newMember<Kind extends MemberKind>(kind: Kind, id: string, expected: boolean) {
  return {
    kind,
    id,
    expected,
    member: true,
    isGone: false,
    roster: null,
    history: null,
    claimsMembership: true,
    zone: null,
    online: null,
    onlineSinceMs: null,
    heardAtMs: null,
    signAtMs: null,
    stale: false,
    isOverdue: false,
    doubt: null,
    isBehindGateway: false,
    wasDown: false,
    backAtMs: null,
    keptFromMs: null,
    recentAtMs: null,
    lookedAtMs: null,
    lookedStateT: null,
    at: null,
    boot: null,
    standing: null,
    leader: null,
    epoch: null,
    leaderChangedAtMs: null,
    leadsSinceMs: null,
    fault: null,
    isStarting: false,
    alarms: [],
    stopped: null,
    via: null,
    relayedMono: null,
    newStateAtMs: null,
    saidAtMs: null,
    health: NO_HEALTH,
    links: null,
    software: null,
    programError: null,
    frames: null,
    hearing: [],
    clock: new ClockEstimator(),
    pads: [],
  };
}

export function newRobot(id: string, listed?: ExpectedMember): RobotFacts {
  return {
    ...newMember('robots', id, listed !== undefined),
    phase: null,
    phaseSinceMs: null,
    phaseSeenAtMs: null,
    phaseMono: null,
    battery: null,
    place: null,
    charging: null,
    held: false,
    disabled: false,
    parkedBy: null,
    restReason: null,
    resumedAtMs: 0,
    standby: false,
    admittedAtMs: new Map(),
    working: false,
    stay: null,
    lastPad: null,
    isDisplaced: false,
    isRestarting: false,
    corridors: new Set(),
    visit: null,
    mixUp: null,
    firstChoice: null,
    ask: null,
    waitTimer: null,
    wait: null,
    waitReport: null,
    waiting: null,
    entries: 0,
  };
}

export function newPad(id: string, listed?: ExpectedMember): PadFacts {
  return {
    ...newMember('pads', id, listed !== undefined),
    guard: listed ? (listed.guard ?? 'controller') : null,
    corridor: listed?.corridor ?? false,
    at: listed?.at ?? null,
    lane: listed?.lane,
    phase: null,
    power: null,
    contact: null,
    contactSinceMs: null,
    passedOver: null,
    waking: false,
    service: 'open',
    token: null,
    grants: new Map(),
    released: null,
    guests: new Set(),
    lastOn: new Set(),
    lost: [],
    leftBehind: null,
    deputy: null,
    askers: new Set(),
    occupant: null,
    queue: [],
    pastStays: [],
    stalledSinceMs: null,
    overlapSinceMs: null,
    crowded: null,
    entries: 0,
  };
}

export function newZone(id: string): ZoneFacts {
  const nobody = {
    leader: null,
    epoch: 0,
    leaderSinceMs: null,
    online: 0,
    roster: null,
    fork: null,
    maintenance: null,
  };
  return { id, members: new Set(), outage: null, ...nobody };
}

/** Positive if `one` is the higher fence. */
export function compareFences(one: FencePair, other: FencePair): number {
  return one[0] - other[0] || one[1] - other[1];
}

export function isSameFence(one: FencePair | null, other: FencePair | null): boolean {
  if (one === null || other === null) return one === other;
  return compareFences(one, other) === 0;
}

/** Whether an operator has acknowledged the member's silence since its last message. */
export function isAcknowledged({ lookedAtMs, lookedStateT, keptFromMs }: MemberFacts): boolean {
  if (lookedAtMs === null) return false;
  if (keptFromMs === null) return true;
  return lookedStateT === null ? keptFromMs <= lookedAtMs : keptFromMs === lookedStateT;
}

/** `pad p1`, `corridor way-1` */
export function nameOf({ id, corridor }: PadFacts): string {
  return `${corridor ? 'corridor' : 'pad'} ${id}`;
}

/** Whether the member's data is current: it is not offline, and its state is not a retained one. */
export function isLive(member: MemberFacts): boolean {
  return member.online !== false && !member.isOverdue && !member.stale && member.signAtMs !== null;
}

/** Whether the member is known to be offline, or has sent nothing for too long. */
export function isDown({ online, isOverdue, isBehindGateway }: MemberFacts): boolean {
  return (online === false || isOverdue) && !isBehindGateway;
}

/** Whether the member is online, and nothing contradicts that. */
export function isUp({ online, isOverdue, doubt }: MemberFacts): boolean {
  return online === true && !isOverdue && doubt === null;
}

/** Whether the member's data is too old to raise an alarm. */
export function isUnconfirmed({ online, isOverdue, doubt }: MemberFacts): boolean {
  return online === false || isOverdue || doubt !== null;
}
