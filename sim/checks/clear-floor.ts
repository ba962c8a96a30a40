/**
 * S10: no robot is sent to a pad while another body is in the way, nor into a corridor in which an
 * admitted one stands.
 *
 * Every such approach either fails the run or is counted under one named exception. It fails if an
 * acceptor that it needed had been told of that body, or if a member kept to itself what it knew.
 */
import { isDeepStrictEqual } from 'node:util';
import {
  canAdmit,
  corridorsTo,
  dockedLeaseOf,
  type History,
  isCorridor,
  type Message,
  renewAfterMs,
  robotMembers,
  robotsAccept,
  rosterAfter,
} from '../../src/protocol/index.ts';
import type { BodyCommand, PadReport } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { robotBodyOf } from '../world/body.ts';
import type { ExceptionName } from '../world/exceptions.ts';
import type { Host } from '../world/host.ts';
import { withOldGuard } from '../world/rosters.ts';
import { InformedCheck } from './check.ts';
import { type Grant, isKept, type Stay } from './stays.ts';

export class ClearFloor extends InformedCheck {
  readonly guarantee = 'S10';
  /** The controllers whose last sensor report showed a closed contact. */
  private readonly feeling = new Set<Host>();
  /** By admitted robot: the stays on a closed contact at the time of its admission. */
  private readonly felt = new Map<number, readonly Stay[]>();
  /** By robot: when it last claimed a pad, or its place or lease changed. */
  private readonly activeAtMs = new Map<Host, number>();

  onPadReport(host: Host, { contact }: PadReport): void {
    this.feeling[contact ? 'add' : 'delete'](host);
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'exit') this.onMove(host);
    if (event.event !== 'admit' || !this.swarm.padControllers.includes(host)) return;
    const isFelt = ({ robot }: Stay): boolean =>
      this.feeling.has(host) && robot.body!.onPad !== null;
    this.felt.set(event.robot, this.stays.at(event.pad).filter(isFelt));
  }

  onMove(host: Host): void {
    this.activeAtMs.set(host, host.nowMs);
  }

  onSay(host: Host, message: Message): void {
    if (message.kind === 'present' && message.pads.length > 0) this.onMove(host);
  }

  onDrive(host: Host, command: BodyCommand): void {
    if (command.do === 'approach') this.judge(host, command.pad);
    const leftPad = command.do === 'leave' ? host.body!.onPad : null;
    const pad = command.do === 'approach' ? command.pad : leftPad;
    if (pad === null) return;
    // `FreeCorridors` judges a robot that enters without a lease.
    for (const corridor of corridorsTo(this.swarm.roster, pad))
      if (this.stays.grantOf(host, corridor)?.isLive) this.judge(host, corridor);
  }

  private judge(sent: Host, pad: number): void {
    const { swarm, stays } = this;
    const others = stays
      .at(pad)
      .filter(({ robot }) => robot !== sent && swarm.isInTheWay(robot, pad));
    const exceptions = others.map((stay) => {
      const exception = this.exceptionFor(sent, stay);
      if (exception === null) this.fail(`${sent.name} was sent ${this.describe(stay)}`);
      return exception;
    });
    if (exceptions[0]) swarm.countException(exceptions[0], others[0]);
  }

  private describe({ robot, pad }: Stay): string {
    const { roster } = this.swarm;
    const { id } = roster.pads[pad]!;
    if (isCorridor(roster, pad)) return `into corridor ${id} while ${robot.name} was in it`;
    const where = robot.body!.onPad === null ? 'in front of' : 'on';
    return `to ${id} while ${robot.name} was ${where} that pad`;
  }

  private exceptionFor(sent: Host, stay: Stay): ExceptionName | null {
    const { stays } = this;
    const { robot, pad, grant } = stay;
    const admission = stays.grantOf(sent, pad);
    if (!admission || this.felt.get(sent.index)?.includes(stay)) return null;
    if (this.wasKnown(sent, admission, stay)) return null;
    if (stay.isMistaken && !grant) return 'false-place';
    if (this.keepsQuiet(stay)) return null;
    const erasure = stays.erasureOf(stay);
    if (erasure) return erasure.exception;
    if (grant) return this.isRecordLost(admission, stay, grant) ? 'record-lost' : null;
    if ([...stay.notices].some(([member, all]) => !all.some((one) => isKept(member, one))))
      return 'record-lost';
    return robot.program?.isLost ? 'no-dock-signal' : 'placed-or-released';
  }

  /** Without the acceptors that knew of the stay, the admission would have had no quorum. */
  private wasKnown(sent: Host, { acceptors, history }: Grant, stay: Stay): boolean {
    const unaware = [...acceptors].filter(
      ([acceptor, { atMs }]) => !this.stays.isKnownTo(stay, acceptor, atMs),
    );
    const roster = rosterAfter(sent.config.roster, history);
    const group = new Set(unaware.map(([{ index }]) => index));
    return (
      unaware.length < acceptors.size &&
      !canAdmit(sent.hasOldGuard ? withOldGuard(roster) : roster, stay.pad, group)
    );
  }

  /** The robot runs, and knows that it blocks the pad without a lease, but has not announced that. */
  private keepsQuiet({ robot, grant, hasReportedAway }: Stay): boolean {
    const { timing } = this.swarm.options;
    const state = robot.role?.describe();
    if (!state || grant?.isLive || hasReportedAway) return false;
    const isDocked = robotBodyOf(robot)!.dockState === 'docked';
    if (!this.stays.knowsPlace(robot) || !(isDocked || state.phase === 'leaving')) return false;
    const quietMs = robot.nowMs - (this.activeAtMs.get(robot) ?? 0);
    const intervalMs = renewAfterMs(dockedLeaseOf(timing), timing);
    return (
      Math.min(quietMs, this.deliveries.healthyMs(robot)) > 2 * intervalMs + this.deliveries.newsMs
    );
  }

  /** An admitting acceptor has lost the grant with its disk, or other robots guard the pad by now. */
  private isRecordLost(admission: Grant, stay: Stay, { acceptors, history }: Grant): boolean {
    if (stay.silentWitnesses.size > 0) return false;
    const guardsOf = (one: History): readonly number[] =>
      robotMembers(rosterAfter(stay.robot.config.roster, one));
    if (
      robotsAccept(this.swarm.roster.pads[stay.pad]!) &&
      !isDeepStrictEqual(guardsOf(history), guardsOf(admission.history))
    )
      return true;
    return [...acceptors].some(
      ([acceptor, { lostDisks }]) =>
        admission.acceptors.has(acceptor) && acceptor.lostDisks !== lostDisks,
    );
  }
}
