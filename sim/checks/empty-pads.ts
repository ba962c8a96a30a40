/**
 * L7: an empty pad serves again within the bound of L3, or an alarm asks an operator to release it.
 * The alarm excuses the pad only if the robot could not report its departure, and only until the
 * operator has followed it.
 */

import { formatDuration } from '../../src/common/format.ts';
import { corridorsTo, type History, hasController, padOf } from '../../src/protocol/index.ts';
import type { Verb } from '../../src/roles/index.ts';
import { resumesWithinMs } from '../../src/runtime/recovery-time.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { ledRobots, serves } from '../faults/servable.ts';
import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { BlockedPads } from './blocked-pads.ts';
import { InformedCheck, type Records } from './check.ts';
import { controllerTokenMs } from './resumption.ts';

/** After this many statements without a docking, the alarm's advice counts as futile. */
const MAX_RELEASES = 20;

interface Departure {
  readonly atMs: number;
  /** Another side of a split swarm may have missed it. */
  readonly history: History;
  /** The acceptors that had admitted the robot. Others store nothing about its departure. */
  readonly guards: readonly Host[];
  /** The members that have received all of the robot's frames around that time; null until known. */
  heardBy: readonly Host[] | null;
}

/** A robot waits for an empty pad without an alarm. */
interface Wait {
  /** Infinite once the wait has been counted as an exception, so that it counts only once. */
  sinceMs: number;
  /** Another robot has the turn, and is jammed, but its deadline has not passed. */
  readonly isBehindJam: boolean;
}

export class EmptyPads extends InformedCheck {
  readonly guarantee = 'L7';
  private readonly blockedPads: BlockedPads | null;
  private readonly waits = new Map<Host, Wait>();
  /** By robot: its last departure, if it could notice that. */
  private readonly departures = new Map<Host, Departure>();
  /** By robot: the acceptors that have admitted it since its last EXIT. */
  private readonly guards = new Map<Host, Set<Host>>();
  /** By acceptor: `release --moved` commands at empty pads since a robot last docked. */
  private readonly releases = new Map<Host, number>();

  constructor(records: Records, blockedPads: BlockedPads | null) {
    super(records);
    this.blockedPads = blockedPads;
    this.swarm.schedule.repeat(this.deliveries.newsMs / 4, () => this.poll());
  }

  onDock(): void {
    this.releases.clear();
    this.waits.clear();
  }

  onMove(host: Host): void {
    // A short approach may fall between two polls.
    if (robotBodyOf(host)?.dockState === 'approaching') this.waits.clear();
    this.awaitReport(host);
  }

  private awaitReport(host: Host): void {
    this.departures.delete(host);
    if (!knowsItIsClear(host)) return;
    this.departures.set(host, {
      atMs: this.swarm.schedule.nowMs,
      history: host.history,
      guards: [...(this.guards.get(host) ?? [])],
      heardBy: null,
    });
  }

  /** A prompt operator would hide a false alarm by following it. */
  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'renew') this.departures.delete(host);
    // A person may have put any robot on the pad since its departure, so each must report again.
    if (event.event === 'wake' && event.seconds > 0)
      for (const robot of [...this.departures.keys()]) this.awaitReport(robot);
    if (event.event === 'exit') this.guards.delete(host);
    if (event.event === 'admit') {
      const robot = this.swarm.memberAt(event.robot)!;
      this.departures.delete(robot);
      this.guards.set(robot, new Set(this.guards.get(robot)).add(host));
    }
    if (event.event !== 'alarm' || event.code !== 'robot-left-on-pad' || host.disk.lost) return;
    const robot = this.swarm.leftRobotOf(host, event.pad!);
    if (robot && this.departureOf(robot, host)?.heardBy?.includes(host))
      this.fail(`${host.name} is waiting for ${robot.name}, which has reported its departure`);
  }

  /** A robot that restarts, or has a false dock signal, may announce itself on a pad again. */
  onStart(host: Host): void {
    this.departures.delete(host);
  }

  onReport(host: Host): void {
    if (robotBodyOf(host)!.defects.dockInverted) this.departures.delete(host);
  }

  onCommand(host: Host, _verb: Verb, given?: number, moved?: string): void {
    const { roster, robots } = this.swarm;
    const pad = padOf(roster, host.index) ?? given;
    // A pad refuses the statement while another robot closes its contacts.
    if (moved === undefined || robots.some(({ body }) => body?.onPad === pad)) return;
    this.releases.set(host, (this.releases.get(host) ?? 0) + 1);
  }

  private departureOf(robot: Host, { history }: Host): Departure | undefined {
    const departure = this.departures.get(robot);
    return departure && this.swarm.members.sides.areApart(departure.history, history)
      ? undefined
      : departure;
  }

  private poll(): void {
    const { swarm, deliveries } = this;
    const { nowMs } = swarm.schedule;
    for (const [host, departure] of this.departures) {
      const agoMs = nowMs - departure.atMs;
      if (departure.heardBy || agoMs <= deliveries.newsMs) continue;
      const hasHeard = (member: Host): boolean =>
        deliveries.contactMs([host, member], 'lossless') > deliveries.newsMs + agoMs;
      const { guards } = departure;
      // A guard that has missed the departure passes its record on to those that have none.
      departure.heardBy = (guards.every(hasHeard) ? swarm.processes : guards).filter(hasHeard);
    }
    const { robots } = swarm.members;
    for (const host of this.waits.keys()) if (!robots.includes(host)) this.waits.delete(host);
    for (const host of robots) this.check(host);
  }

  private check(host: Host): void {
    const { swarm, deliveries, waits } = this;
    const { nowMs } = swarm.schedule;
    const id = host.role?.describe().waiting?.pad;
    const pad = id === undefined ? null : swarm.padIndexOf(id);
    const isOwed = (one: number): boolean => this.isIdle(host, one) && !this.isExcused(one);
    if (
      pad === null ||
      ![pad, ...corridorsTo(swarm.roster, pad)].every(isOwed) ||
      swarm.members.isSplit
    ) {
      waits.delete(host);
      return;
    }
    const isBehindJam = !!this.blockedPads?.awaitsJammedRobot(
      (jammed) => deliveries.contactMs([host, jammed], 'lossless') < deliveries.newsMs,
    );
    if (waits.get(host)?.isBehindJam !== isBehindJam)
      waits.set(host, { sinceMs: nowMs, isBehindJam });
    const wait = waits.get(host)!;
    const { timing, robots } = swarm.options;
    const boundMs = resumesWithinMs(timing, robots) + controllerTokenMs(swarm);
    const contactMs = deliveries.padContactMs(host, pad, 'in-range');
    if (Math.min(nowMs - wait.sinceMs, contactMs) <= boundMs) return;
    if (isBehindJam) {
      swarm.countException('jammed-on-its-way');
      wait.sinceMs = Number.POSITIVE_INFINITY;
      return;
    }
    this.fail(
      `${host.name} waited ${formatDuration(boundMs)} for the empty pad ${id}, and no true alarm said how to free it`,
    );
  }

  /** A robot at another pad may not know which one it blocks, so it counts for all. */
  private isIdle(host: Host, pad: number): boolean {
    const { swarm } = this;
    const isAtPad = (robot: Host): boolean =>
      (robotBodyOf(robot)?.dockState ?? 'away') !== 'away' || !!robot.program?.seemsDocked;
    const isOpen = ({ role }: Host): boolean =>
      (role?.describe().pads[pad]?.service ?? 'open') === 'open';
    return (
      !swarm.robots.some(isAtPad) &&
      serves(swarm, pad, host) &&
      (hasController(swarm.roster.pads[pad]!) || ledRobots(swarm).includes(host)) &&
      swarm.acceptorsOf(pad).every(isOpen)
    );
  }

  private isExcused(pad: number): boolean {
    const { swarm, deliveries } = this;
    return swarm.acceptorsOf(pad).some((acceptor) => {
      const robot = swarm.leftRobotOf(acceptor, pad);
      if (!robot || (this.releases.get(acceptor) ?? 0) > MAX_RELEASES) return false;
      return (
        !knowsItIsClear(robot) ||
        deliveries.contactMs([robot, acceptor], 'in-range') < deliveries.newsMs
      );
    });
  }
}

function knowsItIsClear(robot: Host): boolean {
  const isMisled = robot.program?.isUnsure || robot.program?.seemsDocked;
  return robot.awake && !isMisled && robotBodyOf(robot)!.dockState === 'away';
}
