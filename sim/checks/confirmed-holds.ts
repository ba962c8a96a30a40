/** S6 with the guard `hub`: after a confirmed hold, no group admits a robot until the pad is resumed. */
import { isJoint, padOf } from '../../src/protocol/index.ts';
import type { Verb } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Check } from './check.ts';
import type { Stays } from './stays.ts';

interface Hold {
  readonly controller: Host;
  readonly lostDisks: number;
  /** Null until a command has been confirmed. */
  readonly confirmedAtMs: number | null;
}

export class ConfirmedHolds implements Check {
  readonly guarantee = 'S6';
  private readonly swarm: Swarm;
  private readonly stays: Stays;
  /** By pad. */
  private readonly holds = new Map<number, Hold>();

  constructor(swarm: Swarm, stays: Stays) {
    this.swarm = swarm;
    this.stays = stays;
  }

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
      this.swarm.fail(
        'S6',
        `${host.name} was admitted to ${roster.pads[event.pad]!.id} after its hold was confirmed`,
      );
  }
}
