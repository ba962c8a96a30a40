/**
 * S6, second part: a pad on hold admits no robot until it is resumed, even across a power failure.
 */
import {
  isJoint,
  isRetired,
  type Message,
  padOf,
  rosterAfter,
  serviceOn,
} from '../../src/protocol/index.ts';
import type { Verb } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import { Check, InformedCheck } from './check.ts';

export class ClosedPads extends Check {
  readonly guarantee = 'S6';
  /** Acceptors whose current incarnation has a pad on hold, as `p1/r2`. */
  private readonly holding = new Set<string>();
  /** Acceptors that have announced the hold, with their `lostDisks`. It must be on that disk. */
  private readonly announced = new Map<string, { lostDisks: number; isAmbiguous: boolean }>();
  /** Acceptors whose refusals from an earlier hold may still be waiting for the disk. */
  private readonly backlogged = new Set<string>();

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'service') {
      const name = this.nameOf(host, event.pad);
      this.announced.delete(name);
      // One pending save is that of this change.
      if (host.disk.pendingSaves <= 1) this.backlogged.delete(name);
      else if (this.holding.has(name)) this.backlogged.add(name);
      // A retired pad is closed only until a swarm file or a roster change brings it back.
      const changes = host.disk.stored(this.swarm.crypto)?.changes ?? [];
      const roster = rosterAfter(host.config.roster, changes);
      if (event.service === 'held' && !isRetired(roster, event.pad)) this.holding.add(name);
      else this.holding.delete(name);
    }
    if (event.event === 'admit' && this.holding.has(this.nameOf(host, event.pad)))
      this.fail(`${host.name} admitted a robot to a pad that is on hold`);
  }

  onSay(host: Host, message: Message): void {
    if (message.kind !== 'refuse' || message.reason !== 'held') return;
    // A refusal may have waited for the disk while the pad was reopened.
    const name = this.nameOf(host, message.pad);
    if (host.disk.pendingSaves === 0) this.backlogged.delete(name);
    if (this.holding.has(name))
      this.announced.set(name, {
        lostDisks: host.lostDisks,
        isAmbiguous: this.backlogged.has(name),
      });
  }

  onDown(host: Host): void {
    for (const pad of this.swarm.roster.pads.keys()) this.holding.delete(this.nameOf(host, pad));
  }

  onStart(host: Host): void {
    const { disk, name } = host;
    const durable = disk.stored(this.swarm.crypto);
    if (durable === null || disk.lost) return;
    const roster = rosterAfter(host.config.roster, durable.changes ?? []);
    this.swarm.roster.pads.forEach(({ id }, pad) => {
      if (isRetired(roster, pad)) return;
      const announced = this.announced.get(this.nameOf(host, pad));
      if (announced?.lostDisks !== host.lostDisks || serviceOn(durable, pad) === 'held') return;
      this.announced.delete(this.nameOf(host, pad));
      if (announced.isAmbiguous) this.swarm.countException('hold-not-saved');
      else this.fail(`${name} restarted and forgot that ${id} is on hold`);
    });
  }

  private nameOf(host: Host, pad: number): string {
    return `${this.swarm.roster.pads[pad]!.id}/${host.name}`;
  }
}

interface Hold {
  readonly controller: Host;
  readonly lostDisks: number;
  /** Null until a command has been confirmed. */
  readonly confirmedAtMs: number | null;
}

/** S6 with the guard `hub`: after a confirmed hold, no group admits a robot until the pad is resumed. */
export class ConfirmedHolds extends InformedCheck {
  readonly guarantee = 'S6';
  /** By pad. */
  private readonly holds = new Map<number, Hold>();

  onConfirmed(host: Host, verb: Verb): void {
    const pad = padOf(this.swarm.roster, host.index);
    const hold = this.holds.get(pad ?? -1);
    if (verb === 'hold' && hold?.confirmedAtMs === null)
      this.holds.set(pad!, { ...hold, confirmedAtMs: host.nowMs });
  }

  onEvent(host: Host, event: TraceEvent): void {
    const { roster } = this.swarm;
    if (event.event === 'service' && !host.isRobot && isJoint(roster.pads[event.pad]!)) {
      const { lostDisks } = host;
      if (event.service !== 'held') this.holds.delete(event.pad);
      else if (this.holds.get(event.pad)?.lostDisks !== lostDisks)
        this.holds.set(event.pad, { controller: host, lostDisks, confirmedAtMs: null });
    }
    if (event.event !== 'enter' || event.resumed) return;
    const hold = this.holds.get(event.pad);
    // As with a controller alone, a hold is lost with the hub's disk.
    if (!hold?.confirmedAtMs || hold.controller.lostDisks !== hold.lostDisks) return;
    const grants = [...this.stays.grantOf(host, event.pad)!.acceptors.values()];
    if (grants.every(({ atMs }) => atMs > hold.confirmedAtMs!))
      this.fail(
        `${host.name} was admitted to ${roster.pads[event.pad]!.id} after its hold was confirmed`,
      );
  }
}
