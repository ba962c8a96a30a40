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

abstract class MemberFacts {
  abstract readonly kind: MemberKind;
  readonly id: string;
  /** Listed in the swarm file, and therefore never removed. */
  readonly expected: boolean;
  /** It belongs to the swarm (settle.ts). */
  member = true;
  /** It was removed, deleted from the swarm file and switched off, so the view omits it. */
  isGone = false;
  /** What its own last state says about the swarm's members, and about itself. */
  roster: Reported<'roster'> | null = null;
  history: string | null = null;
  claimsMembership = true;
  zone: string | null = null;
  online: boolean | null = null;
  onlineSinceMs: number | null = null;
  heardAtMs: number | null = null;
  /** The time of the last live message of any kind. */
  signAtMs: number | null = null;
  stale = false;
  /** The member is not known to be offline, but has sent nothing for too long (presence.ts). */
  isOverdue = false;
  /** Its retained state seemed `ageMs` old when it arrived, and nothing has followed it. */
  doubt: { readonly sinceMs: number; readonly ageMs: number } | null = null;
  /** It appears to be down only because its gateway is, or recently was. */
  isBehindGateway = false;
  /** `isDown` at the last evaluation, and when that last ended. */
  wasDown = false;
  backAtMs: number | null = null;
  /** When the retained state was written, by the member's wall clock. */
  keptFromMs: number | null = null;
  /** That time on the monitor's clock, while a running member need not have replaced the state yet. */
  recentAtMs: number | null = null;
  /**
   * When an operator acknowledged the member's silence (monitor's wall clock). Reset by a new message.
   */
  lookedAtMs: number | null = null;
  /** The `t` of the state that was acknowledged, so that two clocks need not be compared. */
  lookedStateT: number | null = null;
  at: Position | null = null;
  boot: number | null = null;
  standing: Reported<'standing'> | null = null;
  leader: string | null = null;
  epoch: number | null = null;
  /** When it was seen to change `leader` or `epoch`. */
  leaderChangedAtMs: number | null = null;
  /** Since when the member has claimed leadership in this epoch. */
  leadsSinceMs: number | null = null;
  fault: string | null = null;
  isStarting = false;
  /** The fault and the alarms of its state, and recent alarm events (take-alarms.ts). */
  alarms: readonly ListedAlarm[] = [];
  /** The reason for a graceful stop, until the member is back online. */
  stopped: string | null = null;
  via: string | null = null;
  /** The `mono` of the last live state, if a gateway has relayed it. */
  relayedMono: number | null = null;
  /** When the last live state arrived that was not a gateway's repetition. */
  newStateAtMs: number | null = null;
  /** The member has written that state at this time, or later. */
  saidAtMs: number | null = null;
  health: HealthView = {
    sent: null,
    heard: null,
    dropped: {},
    retries: null,
    roundTripMs: null,
    tokenAgeMs: {},
  };
  /** Null unless the member reports several links. */
  links: readonly LinkStatus[] | null = null;
  software: SoftwareView | null = null;
  /** `key` identifies the occurrence, so that a repeated state does not change its time. */
  programError: { readonly key: number | string | null; readonly view: ProgramError } | null = null;
  frames: Reported<'frames'> | null = null;
  /** Recent counts of received frames: those with a mismatched key, and those accepted. */
  readonly hearing: { readonly atMs: number; readonly misfits: number; readonly taken: number }[] =
    [];
  readonly clock = new ClockEstimator();
  pads: readonly PadReport[] = [];

  constructor(id: string, listed?: ExpectedMember) {
    this.id = id;
    this.expected = listed !== undefined;
  }

  /** Whether an operator has acknowledged the member's silence since its last message. */
  get isAcknowledged(): boolean {
    const { lookedAtMs, lookedStateT, keptFromMs } = this;
    if (lookedAtMs === null) return false;
    if (keptFromMs === null) return true;
    return lookedStateT === null ? keptFromMs <= lookedAtMs : keptFromMs === lookedStateT;
  }

  /** Whether the member's data is current: it is not offline, and its state is not a retained one. */
  get isLive(): boolean {
    return this.online !== false && !this.isOverdue && !this.stale && this.signAtMs !== null;
  }

  /** Whether the member is known to be offline, or has sent nothing for too long. */
  get isDown(): boolean {
    return (this.online === false || this.isOverdue) && !this.isBehindGateway;
  }

  /** Whether the member is online, and nothing contradicts that. */
  get isUp(): boolean {
    return this.online === true && !this.isOverdue && this.doubt === null;
  }

  /** Whether the member's data is too old to raise an alarm. */
  get isUnconfirmed(): boolean {
    return this.online === false || this.isOverdue || this.doubt !== null;
  }
}

export class RobotFacts extends MemberFacts {
  readonly kind = 'robots';
  phase: ReportedPhase | null = null;
  phaseSinceMs: number | null = null;
  /** When the monitor first saw the phase, which may have begun before the monitor started. */
  phaseSeenAtMs: number | null = null;
  /** When the robot entered its phase, by its own clock. An older state does not override it. */
  phaseMono: number | null = null;
  battery: number | null = null;
  place: Reported<'place'> | null = null;
  charging: boolean | null = null;
  held = false;
  disabled = false;
  parkedBy: Reported<'parkedBy'> | null = null;
  /** As reported, so it may be anything. */
  restReason: unknown = null;
  /** When its parking last ended. The statistics count a wait only from then on. */
  resumedAtMs = 0;
  standby = false;
  /** By pad: its admissions according to its state, on the monitor's clock. */
  admittedAtMs: ReadonlyMap<string, number> = new Map();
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
  working = false;
  stay: ReportedStay | null = null;
  /** The robot's last pad, until it reports being elsewhere. This outlasts any lease. */
  lastPad: string | null = null;
  /** Another robot has used `lastPad` while this one was down. */
  isDisplaced = false;
  /** It stays docked while Roost restarts, as during an update. */
  isRestarting = false;
  /** The corridors that it has entered and not left. */
  readonly corridors = new Set<string>();
  /** Where it last docked, and its level there once the gauge had settled. */
  visit: { readonly pad: string; readonly fromPercent: number | null } | null = null;
  /** The pads that it has confused, according to their contact sensors. */
  mixUp: readonly [intended: string, reached: string] | null = null;
  /** The first free pad that it requested during this wait, with the pad's `entries` then. */
  firstChoice: { readonly pad: PadFacts; readonly entries: number } | null = null;
  ask: PendingRequest | null = null;
  /** The wait in progress. Unlike `ask`, it lasts while a robot with a turn waits for a corridor. */
  waitTimer: WaitTimer | null = null;
  wait: WaitView | null = null;
  /** The wait reason from the last state, and when its countdown began. */
  waitReport: (WaitReport & { readonly atMs: number }) | null = null;
  waiting: WaitingView | null = null;
  entries = 0;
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

export class PadFacts extends MemberFacts {
  readonly kind = 'pads';
  guard: GuardName | null;
  readonly corridor: boolean;
  readonly lane: PadView['lane'];
  phase: ReportedPhase | null = null;
  power: boolean | null = null;
  contact: boolean | null = null;
  /** When `contact` last changed; null if that was not seen. */
  contactSinceMs: number | null = null;
  /** When robots have requested this pad in vain and then used another, since its last use. */
  passedOver: { readonly firstMs: number; readonly lastMs: number } | null = null;
  waking = false;
  service: ReportedService = 'open';
  token: TokenReport | null = null;
  /** The robot that each acceptor has admitted. */
  readonly grants = new Map<string, string | null>();
  /** The last admission known to have ended. Later messages with this fence were delayed. */
  released: FencePair | null = null;
  /** Robots that report being on the pad. */
  readonly guests = new Set<string>();
  /** Robots whose `lastPad` is this pad. */
  readonly lastOn = new Set<string>();
  /** Those of `lastOn` that are offline and not acknowledged. */
  lost: readonly string[] = [];
  /** The guard's report of a robot that never left (left-behind.ts). */
  leftBehind: { readonly robot: string | null; readonly reporter: Member } | null = null;
  deputy: string | null = null;
  /** Robots that have requested the pad. */
  readonly askers = new Set<string>();
  occupant: OccupantView | null = null;
  queue: readonly WaitView[] = [];
  /** Durations of recent stays, oldest first. */
  pastStays: { readonly robot: string; readonly ms: number }[] = [];
  /** Since when robots have been waiting while the pad is empty, or null. */
  stalledSinceMs: number | null = null;
  /** Since when two robots have both claimed the pad, or null. */
  overlapSinceMs: number | null = null;
  /** The last time that such an overlap lasted too long, and the robots involved. */
  crowded: { readonly atMs: number; readonly robots: readonly string[] } | null = null;
  entries = 0;

  constructor(id: string, listed?: ExpectedMember) {
    super(id, listed);
    this.guard = listed ? (listed.guard ?? 'controller') : null;
    this.corridor = listed?.corridor ?? false;
    this.at = listed?.at ?? null;
    this.lane = listed?.lane;
  }
}

export type Member = RobotFacts | PadFacts;

/** The newest report of a pad's token from any member. */
interface TokenReport {
  readonly fence: FencePair;
  readonly holder: string | null;
  readonly queue: readonly string[];
  readonly reporter: string;
  /** When this fence was first reported. */
  readonly sinceMs: number;
}

export class ZoneFacts {
  readonly id: string;
  readonly members = new Set<Member>();
  /** Set while all members are down, and briefly afterwards. Lists those that failed together. */
  outage: {
    readonly members: ReadonlySet<Member>;
    readonly isOrderly: boolean;
    endedAtMs: number | null;
  } | null = null;
  leader: string | null = null;
  epoch = 0;
  leaderSinceMs: number | null = null;
  online = 0;
  /** The zone's robots according to its members; null if the roster was never changed. */
  roster: ReadonlySet<string> | null = null;
  /** Members have conflicting histories. They close their passive pads only if they have `heard` that. */
  fork: 'heard' | 'unheard' | null = null;
  /** The first and the last step of the latest maintenance (maintenance.ts). */
  maintenance: { readonly sinceMs: number; readonly stepAtMs: number } | null = null;

  constructor(id: string) {
    this.id = id;
  }
}

/** Positive if `one` is the higher fence. */
export function compareFences(one: FencePair, other: FencePair): number {
  return one[0] - other[0] || one[1] - other[1];
}

export function isSameFence(one: FencePair | null, other: FencePair | null): boolean {
  if (one === null || other === null) return one === other;
  return compareFences(one, other) === 0;
}

/** `pad p1`, `corridor way-1` */
export function nameOf({ id, corridor }: PadFacts): string {
  return `${corridor ? 'corridor' : 'pad'} ${id}`;
}
