/**
 * S1, mutual exclusion: at no instant do two robots believe that they may occupy the same pad.
 *
 * In addition, no robot is admitted while another body is on the pad, provided that the other
 * robot's process is in control or the pad's sensor detects it. A restart does not free a pad that
 * its robot is still on. Two sides of a split swarm know nothing of each other's leases where
 * robots accept, so forks.ts judges those.
 */
import {
  corridorsTo,
  type Fence,
  type History,
  isSame,
  robotsAccept,
} from '../../src/protocol/index.ts';
import { withReserve } from '../../src/roles/charging/index.ts';
import type { DockState } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import { isCharging } from '../world/outcomes.ts';
import type { Swarm } from '../world/swarm.ts';
import { Check, formatFence, InformedCheck } from './check.ts';

interface Belief {
  readonly host: Host;
  readonly incarnation: number;
  readonly fence: Fence;
  /** On the robot's local clock, whose rate may still change. */
  readonly untilLocalMs: number;
}

/** Reaction time after a start or resume, in addition to undocking. */
const REACTION_MS = 100;

export class MutualExclusion extends InformedCheck {
  readonly guarantee = 'S1';
  private readonly beliefs = this.swarm.roster.pads.map(() => new Map<number, Belief>());
  /** By robot: the fence of its last entry. */
  private readonly entered = new Map<number, Fence>();
  /** By robot: its history when it was last granted a lease. */
  private readonly grantedUnder = new Map<Host, History>();
  /** Robots that have started on a pad in need of its charge, and have not left it since. */
  private readonly keepers = new Set<Host>();
  /** Robots that finish a charge without a lease, which S10 judges instead. */
  private readonly stayers = new Set<Host>();

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'exit') this.beliefs[event.pad]?.delete(host.index);
    if (event.event === 'exit' && isCharging(host)) this.stayers.add(host);
    if (event.event === 'admit') this.checkContacts(host, event.pad, event.robot);
    if (event.event === 'release' && event.reason === 'restarted')
      this.checkRestarted(host, event.pad, event.robot, event.fence);
    if (event.event !== 'enter' && event.event !== 'renew') return;
    const beliefs = this.beliefs[event.pad]!;
    this.grantedUnder.set(host, host.history);
    for (const other of beliefs.values())
      if (other.host !== host && isHeld(other)) this.judgeOverlap(host, event, other);
    if (event.event === 'enter') this.checkBodies(host, event.pad);
    const { fence, untilMs } = event;
    this.entered.set(host.index, fence);
    beliefs.set(host.index, { host, incarnation: host.incarnation, fence, untilLocalMs: untilMs });
  }

  private judgeOverlap(
    host: Host,
    { pad, fence }: { pad: number; fence: Fence },
    other: Belief,
  ): void {
    const { swarm } = this;
    if (this.areApart(pad, host, other.host)) {
      const isRenewal = this.beliefs[pad]!.has(host.index);
      if (!isRenewal) swarm.countException('split-swarm');
    } else if (this.stays.wasReleased(other.host, pad)) {
      this.beliefs[pad]!.delete(other.host.index);
      this.stayers.add(other.host);
      swarm.countException('released-lease');
    } else
      this.fail(
        `${host.name} and ${other.host.name} both held a lease for the same pad, with fencing tokens ` +
          `${formatFence(fence)} and ${formatFence(other.fence)}`,
      );
  }

  onStart(host: Host): void {
    if (needsChargeOnPad(host)) this.keepers.add(host);
  }

  onPlace(host: Host): void {
    if (host.body?.onPad != null) return;
    this.keepers.delete(host);
    this.stayers.delete(host);
  }

  onDown(host: Host): void {
    for (const beliefs of this.beliefs) beliefs.delete(host.index);
  }

  onThaw(host: Host): void {
    const pad = host.body?.onPad;
    // Behind a corridor the robot waits on the pad until it has the corridor. No robot can join it.
    if (pad == null || this.swarm.options.corridors) return;
    const { incarnation, awakeSinceMs } = host;
    this.swarm.schedule.after(graceMs(host), () => {
      const isUndisturbed = host.incarnation === incarnation && host.awakeSinceMs === awakeSinceMs;
      if (!isUndisturbed || !isResponsive(host)) return;
      const other = this.occupants(pad).find(
        (one) => one !== host && !this.areApart(pad, host, one),
      );
      if (other && host.body?.onPad === pad && !isOutOfControl(host) && !this.stayers.has(host))
        this.fail(
          `${host.name} stayed on the pad after resuming from a freeze, while ${other.name} held the lease`,
        );
    });
  }

  /** The robots that currently believe that they may be on the pad. */
  occupants(pad: number): Host[] {
    return [...this.beliefs[pad]!.values()].filter(isHeld).map((belief) => belief.host);
  }

  private areApart(pad: number, one: Host, other: Host): boolean {
    const { roster, members } = this.swarm;
    const historyOf = (host: Host): History => this.grantedUnder.get(host) ?? host.history;
    return (
      robotsAccept(roster.pads[pad]!) && members.sides.areApart(historyOf(one), historyOf(other))
    );
  }

  private checkBodies(host: Host, pad: number): void {
    for (const other of this.swarm.robots) {
      if (other === host || other.body?.onPad !== pad || !isResponsive(other)) continue;
      if (isOutOfControl(other) || this.stayers.has(other) || this.areApart(pad, host, other))
        continue;
      if (this.swarm.schedule.nowMs - other.awakeSinceMs > graceMs(other))
        this.fail(`${host.name} was admitted while ${other.name} was still on the pad`);
    }
  }

  /** A responsive controller knows whether its contacts are occupied. */
  private checkContacts(acceptor: Host, pad: number, robot: number): void {
    if (!isResponsive(acceptor) || !this.swarm.hasSensor(acceptor.index)) return;
    if (this.swarm.schedule.nowMs - acceptor.awakeSinceMs <= REACTION_MS) return;
    const other = this.swarm.robots.find((host) => host.body?.onPad === pad);
    if (!other) return;
    // A robot that is docked without a turn may be admitted where it is, also if it has just decided to leave.
    const mayStay =
      isOutOfControl(other) ||
      this.keepers.has(other) ||
      this.stayers.has(other) ||
      isCharging(other);
    if (other.index === robot && mayStay)
      this.swarm.countException('admitted-in-place', this.stays.of(other));
    else
      this.fail(
        `${acceptor.name} admitted ${this.swarm.memberAt(robot)?.name} while ${other.name} was already on its contacts`,
      );
  }

  /** The lease of an earlier incarnation may end early only if its body is off the pad. */
  private checkRestarted(acceptor: Host, pad: number, robot: number, fence: Fence): void {
    const host = this.swarm.memberAt(robot);
    const last = this.entered.get(robot);
    if (host?.body?.onPad !== pad || !last || !isSame(last, fence) || isOutOfControl(host)) return;
    this.fail(
      `${acceptor.name} released the lease of ${host.name} after that robot restarted, although it was still on the pad`,
    );
  }
}

/** The process is awake and has no backlog. */
export function isResponsive(host: Host): boolean {
  return host.awake && !host.isBacklogged;
}

/** The body is on or near a pad against its process's commands. S8 applies instead. */
export function isOutOfControl(host: Host): boolean {
  return robotBodyOf(host)?.isOutOfControl ?? false;
}

/** A robot that starts in this condition may keep its pad. */
export function needsChargeOnPad(host: Host): boolean {
  const { place, battery } = host.role!.describe();
  if (place !== 'docked' || typeof battery !== 'number') return false;
  const { criticalBelow, requestBelow } = withReserve(host.charging);
  const { program } = host;
  const isSensed = !program || program.sensesPad || program.adapter.report().hasContact;
  return battery <= (isSensed ? requestBelow : criticalBelow);
}

/** How long a body may stay on the pad after its process has started or thawed. */
function graceMs({ body, clock }: Host): number {
  return ((body?.undockMs ?? 0) + REACTION_MS) / clock.rate;
}

function isHeld({ host, incarnation, untilLocalMs }: Belief): boolean {
  return host.alive && host.incarnation === incarnation && untilLocalMs > host.localMs();
}

interface Passage {
  readonly corridors: readonly number[];
  readonly sinceMs: number;
}

/**
 * S1 for corridors: a robot enters a corridor only with a lease, and meets no other robot there.
 * S10 judges the meetings with a robot whose process is not in control of the body.
 */
export class FreeCorridors extends Check {
  readonly guarantee = 'S1';
  private readonly exclusion: MutualExclusion;
  private readonly passages = new Map<Host, Passage>();

  constructor(swarm: Swarm, exclusion: MutualExclusion) {
    super(swarm);
    this.exclusion = exclusion;
  }

  onPlace(host: Host, dockState: DockState, pad: number): void {
    if (dockState === 'away' || dockState === 'docked') this.passages.delete(host);
    // A robot that turns around is already in the corridor.
    else if (!this.passages.has(host)) {
      const corridors = corridorsTo(this.swarm.roster, pad);
      // A slow process does not know yet how far its body has driven.
      if (isResponsive(host) && !isOutOfControl(host)) this.check(host, corridors);
      this.passages.set(host, { corridors, sinceMs: this.swarm.schedule.nowMs });
    }
  }

  private check(host: Host, corridors: readonly number[]): void {
    for (const corridor of corridors) {
      const id = this.swarm.roster.pads[corridor]!.id;
      if (!this.exclusion.occupants(corridor).includes(host))
        this.fail(`${host.name} entered corridor ${id} without a lease`);
      for (const [other, passage] of this.passages)
        if (passage.corridors.includes(corridor) && couldKnow(other, passage))
          this.fail(`${host.name} entered corridor ${id} while ${other.name} was in it`);
    }
  }
}

/** The robot wants to leave, but holds back the command until it has the corridors. */
export function waitsForCorridor(swarm: Swarm, host: Host, command: string | null): boolean {
  if (!swarm.options.corridors || command === 'leave') return false;
  return host.role?.describe().phase === 'leaving';
}

/** The robot's process has been awake and in control for the whole passage. */
function couldKnow(host: Host, { sinceMs }: Passage): boolean {
  return isResponsive(host) && !isOutOfControl(host) && host.awakeSinceMs <= sinceMs;
}
