/**
 * S10: on a pad with a sensor or `waitUntilClear`, no robot is sent while another body is on it.
 *
 * Only true positions count, and nothing that a member reports can excuse an approach. The
 * exceptions are those of docs/run/supervision.md, "What a pad cannot know".
 */

import { majority } from '../../src/protocol/index.ts';
import type { BodyCommand, Verb } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { hearEachOther } from '../faults/servable.ts';
import { robotBodyOf } from '../world/body.ts';
import type { DownReason } from '../world/failure.ts';
import type { Host } from '../world/host.ts';
import type { FaultNote } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Calm } from './calm.ts';
import type { Check } from './check.ts';

/** The acceptors at the time when they could learn of a stay. */
interface Memory {
  readonly lostDisks: ReadonlyMap<Host, number>;
  /** How many of them may have missed it. */
  readonly unaware: number;
}

interface Stay {
  readonly pad: number;
  sinceMs: number;
  /** Null until the acceptors could learn of this stay. */
  memory: Memory | null;
  /** The robots that have overheard the docking, each with its incarnation. */
  readonly witnesses: Map<Host, number>;
  /** The robot believes that it is on another pad. */
  readonly isMistaken: boolean;
}

export class ClearFloor implements Check {
  readonly promise = 'S10';
  private readonly swarm: Swarm;
  private readonly calm: Calm;
  private readonly stays = new Map<Host, Stay>();
  /** By robot: the pad that it was last sent to, and whether that command still holds. */
  private readonly sent = new Map<Host, { readonly pad: number; isCurrent: boolean }>();

  constructor(swarm: Swarm, calm: Calm) {
    this.swarm = swarm;
    this.calm = calm;
  }

  onDock(host: Host): void {
    const { schedule, roster } = this.swarm;
    const pad = host.body!.onPad!;
    const sent = this.sent.get(host);
    const isMistaken = !!sent && sent.pad !== pad;
    const stay = { pad, sinceMs: schedule.nowMs, memory: null, witnesses: new Map(), isMistaken };
    this.stays.set(host, stay);
    if (roster.pads[pad]!.waitUntilClear) this.watch(host, stay);
  }

  /** A docked lease shows sooner that the pad knows. An event can only make this check stricter. */
  onEvent(host: Host, event: TraceEvent): void {
    if (event.event !== 'renew') return;
    const { swarm, calm } = this;
    const { pad } = event;
    const stay = this.stays.get(host);
    const isDocked = event.untilMs - host.localMs() > swarm.options.timing.leaseMs;
    if (!isDocked || stay?.pad !== pad || !swarm.roster.pads[pad]!.waitUntilClear) return;
    const { length } = swarm.acceptorsOf(pad);
    this.remember(host, stay, length - majority(length));
    for (const robot of swarm.members.robots)
      if (robot !== host && calm.contactMs(robot, pad) > calm.newsMs)
        stay.witnesses.set(robot, robot.incarnation);
  }

  /** A controller with a new card must learn the docking from a witness that is in contact. */
  onStart(host: Host): void {
    const { swarm, calm } = this;
    const { newsMs } = calm;
    for (const [occupant, stay] of this.stays) {
      const before = stay.memory?.lostDisks.get(host);
      if (host.isRobot || before !== host.lostDisks - 1 || host.disk.restored) continue;
      const isHeard = ([robot, incarnation]: [Host, number]): boolean =>
        robot.incarnation === incarnation && calm.contactMs(robot, stay.pad) > newsMs;
      swarm.schedule.after(newsMs + 1, () => {
        if ([...stay.witnesses].some(isHeard)) this.remember(occupant, stay, 0);
      });
    }
  }

  onUndock(host: Host): void {
    this.stays.delete(host);
  }

  private watch(host: Host, stay: Stay): void {
    const { swarm, calm } = this;
    if (this.stays.get(host) !== stay || stay.isMistaken) return;
    if (host.program?.isLost || robotBodyOf(host)?.defects.dockInverted)
      stay.sinceMs = swarm.schedule.nowMs;
    if (this.hasLasted(stay, calm.contactMs(host, stay.pad))) {
      const isAbsent = (acceptor: Host): boolean =>
        acceptor.disk.hasFailed || !hearEachOther(swarm, host, acceptor);
      this.remember(host, stay, swarm.acceptorsOf(stay.pad).filter(isAbsent).length);
    }
    swarm.schedule.after(calm.newsMs / 4, () => this.watch(host, stay));
  }

  private hasLasted({ sinceMs }: Stay, contactMs: number): boolean {
    return Math.min(contactMs, this.swarm.schedule.nowMs - sinceMs) > this.calm.newsMs;
  }

  /** Notes that all but `unaware` of the acceptors know of the stay. */
  private remember(occupant: Host, stay: Stay, unaware: number): void {
    if (unaware > this.unawareOf(stay) || this.hasOtherAcceptors(occupant, stay.pad)) return;
    const acceptors = this.swarm.acceptorsOf(stay.pad);
    stay.memory = { unaware, lostDisks: new Map(acceptors.map((host) => [host, host.lostDisks])) };
  }

  /** Each side of a split swarm keeps its own record of a passive pad. */
  private hasOtherAcceptors(robot: Host, pad: number): boolean {
    const { roster, members } = this.swarm;
    return roster.pads[pad]!.guard === 'robots' && members.isApart(robot);
  }

  /** How many acceptors may not know of the stay, including new ones and those with a new disk. */
  private unawareOf({ pad, memory }: Stay): number {
    const acceptors = this.swarm.acceptorsOf(pad);
    const fresh = acceptors.filter((host) => memory?.lostDisks.get(host) !== host.lostDisks);
    return (memory?.unaware ?? 0) + fresh.length;
  }

  /** An operator who releases a pad states that it is clear. */
  onCommand(host: Host, verb: Verb, pad?: number): void {
    if (verb !== 'release' || (host.isRobot && pad === undefined)) return;
    for (const stay of this.stays.values())
      if (host.isRobot ? pad === stay.pad : this.swarm.acceptorsOf(stay.pad).includes(host))
        this.forget(stay);
  }

  /** A false dock signal reports a departure. */
  onFault({ fault, members }: FaultNote): void {
    const stay = fault === 'flicker-dock' && this.stays.get(this.swarm.hostOf(members[0]!)!);
    if (stay) this.forget(stay);
  }

  private forget(stay: Stay): void {
    stay.memory = null;
    stay.witnesses.clear();
    stay.sinceMs = this.swarm.schedule.nowMs;
  }

  onDrive(host: Host, command: BodyCommand): void {
    const before = this.sent.get(host);
    if (command.do === 'approach') {
      this.sent.set(host, { pad: command.pad, isCurrent: true });
      // A sensor cannot tell the admitted robot from a body that arrives during its turn.
      if (!before?.isCurrent) this.check(host, command.pad);
    } else if (command.do === 'work' || command.do === 'wait') this.sent.delete(host);
    else if (before) before.isCurrent = false;
  }

  /** A robot that stays docked for an update still believes in that pad afterward. */
  onDown(host: Host, reason: DownReason): void {
    const sent = this.sent.get(host);
    if (sent && reason === 'stopped' && this.stays.has(host)) sent.isCurrent = false;
    else this.sent.delete(host);
  }

  private check(host: Host, pad: number): void {
    const { swarm } = this;
    for (const [other, stay] of this.stays) {
      if (other === host || stay.pad !== pad || this.hasOtherAcceptors(host, pad)) continue;
      const isKnown = this.unawareOf(stay) < majority(swarm.acceptorsOf(pad).length);
      if (isKnown || this.isSensed(host, stay))
        swarm.fail(
          'S10',
          `${host.name} was sent to ${swarm.roster.pads[pad]!.id} while ${other.name} was on that pad`,
        );
    }
  }

  /** Behind a corridor, the admission may be much older than the command. */
  private isSensed(host: Host, stay: Stay): boolean {
    const { swarm, calm } = this;
    const [acceptor] = swarm.acceptorsOf(stay.pad);
    if (swarm.options.corridors || !swarm.hasSensor(acceptor!.index)) return false;
    return this.hasLasted(stay, calm.contactMs(host, stay.pad));
  }
}
