/**
 * S8 with `waitUntilClear`: no robot is admitted to a pad on which another one went down under a
 * docked lease. An operator's release, a lost disk or a change of the acceptors ends the guarantee.
 */
import type { Verb } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Check } from './check.ts';
import { isOutOfControl } from './mutual-exclusion.ts';

export class LeftRobots implements Check {
  readonly promise = 'S8';
  private readonly swarm: Swarm;
  /** By robot with a docked lease: its pad, and how many disks had been lost by its last renewal. */
  private readonly docked = new Map<Host, { readonly pad: number; readonly lostDisks: number }>();

  constructor(swarm: Swarm) {
    this.swarm = swarm;
  }

  private get lostDisks(): number {
    return this.swarm.processes.reduce((sum, host) => sum + host.lostDisks, 0);
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'roster') this.docked.clear();
    if (event.event === 'exit' && event.reason !== 'restart') this.docked.delete(host);
    if (event.event === 'enter') this.check(host, event.pad);
    if (
      event.event === 'renew' &&
      event.untilMs - host.localMs() > this.swarm.options.timing.leaseMs
    )
      this.docked.set(host, { pad: event.pad, lostDisks: this.lostDisks });
  }

  onStart(host: Host): void {
    this.docked.delete(host);
  }

  onCommand(_host: Host, verb: Verb): void {
    if (verb === 'release') this.docked.clear();
  }

  private check(host: Host, pad: number): void {
    const { id, waitUntilClear } = this.swarm.roster.pads[pad]!;
    if (!waitUntilClear || isOutOfControl(host) || host.body?.onPad === pad) return;
    for (const [other, known] of this.docked)
      if (
        !other.alive &&
        known.pad === pad &&
        other.body?.onPad === pad &&
        known.lostDisks === this.lostDisks
      )
        this.swarm.fail(
          'S8',
          `${host.name} was admitted to ${id}, although ${other.name} had never left that pad`,
        );
  }
}
