/**
 * S6, second part: a pad on hold admits no robot until it is resumed, even across a power failure.
 */
import { isRetired, type Message, rosterAfter, serviceOn } from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Check } from './check.ts';

export class ClosedPads implements Check {
  readonly guarantee = 'S6';
  private readonly swarm: Swarm;
  /** Acceptors whose current incarnation has a pad on hold, as `p1/r2`. */
  private readonly holding = new Set<string>();
  /** Acceptors that have announced the hold, with their `lostDisks`. It must be on that disk. */
  private readonly announced = new Map<string, { lostDisks: number; isAmbiguous: boolean }>();
  /** Acceptors whose refusals from an earlier hold may still be waiting for the disk. */
  private readonly backlogged = new Set<string>();

  constructor(swarm: Swarm) {
    this.swarm = swarm;
  }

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
      this.swarm.fail('S6', `${host.name} admitted a robot to a pad that is on hold`);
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
    this.swarm.roster.pads.forEach((_, pad) => {
      this.holding.delete(this.nameOf(host, pad));
    });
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
      else this.swarm.fail('S6', `${name} restarted and forgot that ${id} is on hold`);
    });
  }

  private nameOf(host: Host, pad: number): string {
    return `${this.swarm.roster.pads[pad]!.id}/${host.name}`;
  }
}
