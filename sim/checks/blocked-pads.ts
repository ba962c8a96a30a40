/**
 * L5: a running robot that blocks a pad raises an alarm that names it. A robot blocks a pad when it
 * has the turn and does not arrive, stands there without a turn, or does not obey `leave`.
 */

import { formatDuration } from '../../src/common/format.ts';
import { type AlarmCode, dockedLeaseOf, isCorridor } from '../../src/protocol/index.ts';
import { isCritical, withReserve } from '../../src/roles/charging/index.ts';
import type { BodyCommand } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { type RobotBody, robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import { isCharging } from '../world/outcomes.ts';
import type { Swarm } from '../world/swarm.ts';
import { Check } from './check.ts';
import { isResponsive, needsChargeOnPad, waitsForCorridor } from './mutual-exclusion.ts';

type Blockage = 'failed to arrive' | 'docked out of turn' | 'failed to leave';

const BLOCKAGE_CODES: readonly AlarmCode[] = [
  'approach-timeout',
  'dock-missed',
  'docked-out-of-turn',
  'blocking-pad',
  'held-on-pad',
];

/** State for one incarnation of a robot. */
interface Watch {
  command: BodyCommand['do'] | null;
  /** The pad for which the robot has the turn, and since when. */
  turn: { readonly pad: number; readonly sinceMs: number } | null;
  trips: number;
  /** The trips from which the current deadline follows. A bouncing signal does not shorten it. */
  tripsBefore: number;
  slowestTripMs: number;
  turnsWithoutDocking: number;
  /** With `isUnaware`, the robot's program cannot know that it blocks the pad. */
  blockage: {
    readonly kind: Blockage;
    readonly isUnaware: boolean;
    /** Infinite once the blockage has been counted as an exception, so that it counts only once. */
    readonly sinceMs: number;
  } | null;
  /** An alarm has named the robot since it last charged or was clear of the pads. */
  isNamed: boolean;
  /** The robot has started on a pad in need of its charge or after an update, and is still there. */
  mayKeepPad: boolean;
  /** The body has not reported `away` since the start, so an earlier lease may still be live. */
  isAtPadSinceStart: boolean;
}

/** The approach deadline of docs/run/supervision.md, duplicated to catch changes. */
const DOCKING_MS = 10_000;
const TRIP_FACTOR = 10;
const FIRST_TRIPS = 3;
const FIRST_TRIPS_MS = 12_000;
const UNKNOWN_TRIP_MS = 10 * 60_000;
/** After this many timeouts, a robot with a critical battery may keep others waiting for longer. */
const LAST_CHANCE_AFTER = 3;
/** For slow clocks, and for travel times that the role estimates generously. */
const MARGIN = 2;
/** A robot that has docked without a command gets this long to obtain the turn. */
const CLAIM_BEATS = 8;
const REACTION_MS = 1000;

export class BlockedPads extends Check {
  readonly guarantee = 'L5';
  private readonly watches = new Map<Host, Watch>();

  constructor(swarm: Swarm) {
    super(swarm);
    swarm.schedule.repeat(swarm.options.timing.beatMs, () => {
      for (const [host, watch] of this.watches) this.check(host, watch);
    });
  }

  onStart(host: Host): void {
    if (!robotBodyOf(host)) return;
    this.watches.set(host, {
      turn: null,
      trips: 0,
      tripsBefore: 0,
      slowestTripMs: 0,
      turnsWithoutDocking: 0,
      command: null,
      blockage: null,
      isNamed: false,
      mayKeepPad: needsChargeOnPad(host) || !!host.disk.stored(this.swarm.crypto)?.notes?.charge,
      isAtPadSinceStart: true,
    });
  }

  onDown(host: Host): void {
    this.watches.delete(host);
  }

  onDrive(host: Host, command: BodyCommand): void {
    const watch = this.watches.get(host);
    if (!watch) return;
    // A program's adapter also calls off an uncommanded approach, which blocks no pad.
    const isAdapters =
      !!host.program && command.do === 'leave' && host.role!.describe().phase !== 'leaving';
    if (!isAdapters) watch.command = command.do;
    if (command.do === 'approach') [watch.blockage, watch.tripsBefore] = [null, watch.trips];
    this.check(host, watch);
  }

  onReport(host: Host): void {
    const watch = this.watches.get(host);
    if (!watch || robotBodyOf(host)!.dockState !== 'away' || isJammedOnItsWay(host, watch)) return;
    watch.blockage = null;
    watch.isNamed = false;
    watch.mayKeepPad = false;
  }

  onEvent(host: Host, event: TraceEvent): void {
    const watch = this.watches.get(host);
    if (!watch || ('pad' in event && isCorridor(this.swarm.roster, event.pad))) return;
    const { nowMs } = this.swarm.schedule;
    if (event.event === 'alarm') watch.isNamed ||= BLOCKAGE_CODES.includes(event.code);
    if (event.event === 'stop') this.watches.delete(host);
    if (event.event === 'exit' && event.pad === watch.turn?.pad) watch.turn = null;
    if (event.event === 'enter') {
      watch.turn = { pad: event.pad, sinceMs: nowMs };
      watch.turnsWithoutDocking += 1;
    }
    if (event.event !== 'body') return;
    if (host.hasFault && watch.isAtPadSinceStart) watch.mayKeepPad ||= needsChargeOnPad(host);
    if (event.phase !== 'charging' || !watch.turn) return;
    if (watch.turnsWithoutDocking > 0 && watch.command === 'approach') {
      watch.trips += 1;
      watch.slowestTripMs = Math.max(watch.slowestTripMs, nowMs - watch.turn.sinceMs);
    }
    if (robotBodyOf(host)!.onPad !== null) watch.tripsBefore = watch.trips;
    watch.turnsWithoutDocking = 0;
    watch.isNamed = false;
  }

  /** A jammed robot has the turn, and may still keep it. It gets more time only if it `isUnaware` of a queue. */
  awaitsJammedRobot(isUnaware: (jammed: Host) => boolean): boolean {
    return [...this.watches].some(([host, watch]) => {
      if (!isJammedOnItsWay(host, watch)) return false;
      const { nowMs } = this.swarm.schedule;
      const spentMs = nowMs - Math.max(watch.blockage?.sinceMs ?? nowMs, host.awakeSinceMs);
      if (spentMs <= this.approachBoundMs(watch, 0) || isUnaware(host)) return true;
      const percent = Number(host.role!.describe().battery);
      const isLastChance = watch.turnsWithoutDocking > LAST_CHANCE_AFTER;
      return isLastChance && isCritical(percent, withReserve(host.charging), true);
    });
  }

  private check(host: Host, watch: Watch): void {
    const body = robotBodyOf(host)!;
    const { nowMs } = this.swarm.schedule;
    watch.isAtPadSinceStart &&= host.role!.describe().place !== 'away';
    const isFree = isResponsive(host) && !waitsForCorridor(this.swarm, host, watch.command);
    // stranded-robots.ts checks a body that has noticed the loss of its navigation.
    const kind = isFree && !body.isStranded ? blockageOf(host, watch) : null;
    const isUnaware = !!host.program?.isLost;
    if (kind !== watch.blockage?.kind || isUnaware !== watch.blockage.isUnaware)
      watch.blockage = kind && { kind, isUnaware, sinceMs: nowMs };
    if (!watch.blockage || watch.isNamed) return;
    const boundMs = this.boundMs(body, watch, watch.blockage.kind);
    if (nowMs <= Math.max(watch.blockage.sinceMs, host.awakeSinceMs) + boundMs) return;
    const { fault, alarms = [] } = host.role!.describe();
    // A fault has its own alarm, and keeps the robot from leaving or asking for the turn.
    if (fault) watch.blockage = { ...watch.blockage, sinceMs: nowMs };
    if (fault || isCharging(host) || alarms.some(({ code }) => BLOCKAGE_CODES.includes(code)))
      return;
    if (isUnaware) {
      this.swarm.countException('blocks-unaware');
      watch.blockage = { ...watch.blockage, sinceMs: Number.POSITIVE_INFINITY };
      return;
    }
    const { id } =
      this.swarm.roster.pads[body.dockState === 'away' ? (watch.turn?.pad ?? body.pad) : body.pad]!;
    this.fail(
      `${host.name} ${kind} and blocked ${id} for ${formatDuration(boundMs)} without raising an alarm`,
    );
  }

  private boundMs(body: RobotBody, watch: Watch, kind: Blockage): number {
    const { charging, timing } = this.swarm.options;
    const { settleMs = 0 } = charging;
    if (kind === 'failed to leave') return MARGIN * (settleMs + body.undockMs + REACTION_MS);
    const keptMs = watch.mayKeepPad ? 2 * dockedLeaseOf(timing) : 0;
    if (kind === 'docked out of turn')
      return MARGIN * (settleMs + CLAIM_BEATS * timing.beatMs + keptMs);
    return this.approachBoundMs(watch, Math.max(0, watch.turnsWithoutDocking - 1));
  }

  private approachBoundMs({ tripsBefore: trips, slowestTripMs }: Watch, doublings: number): number {
    const tripMs = Math.max(slowestTripMs, trips < FIRST_TRIPS ? FIRST_TRIPS_MS : 0);
    const tripsMs = trips === 0 ? UNKNOWN_TRIP_MS : TRIP_FACTOR * tripMs;
    const derivedMs = (DOCKING_MS + tripsMs) * 2 ** doublings;
    return MARGIN * (this.swarm.options.charging.approachMs ?? derivedMs) + REACTION_MS;
  }
}

/** A body that is jammed before the lane is in no robot's way, but its turn keeps the pad. */
function isJammedOnItsWay(host: Host, { command, turn }: Watch): boolean {
  return robotBodyOf(host)!.defects.isJammed && turn !== null && command === 'approach';
}

function blockageOf(host: Host, watch: Watch): Blockage | null {
  const { command, turn } = watch;
  const { dockState, onPad } = robotBodyOf(host)!;
  if (dockState === 'away') return isJammedOnItsWay(host, watch) ? 'failed to arrive' : null;
  if (command === 'leave') return 'failed to leave';
  if (onPad !== null) return turn === null ? 'docked out of turn' : null;
  return turn === null ? null : 'failed to arrive';
}
