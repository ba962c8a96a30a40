/**
 * S8 with `waitUntilClear`: no robot is admitted to a pad on which another one went down during or
 * after a docked lease. An operator's release, a lost disk or a change of the acceptors ends the
 * guarantee.
 */
import type { BodyReport, Verb } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Check } from './check.ts';
import { isOutOfControl } from './mutual-exclusion.ts';

export class LeftRobots implements Check {
  readonly promise = 'S8';
  private readonly swarm: Swarm;
  /** By robot that has not left since a docked lease: its pad, and the disks lost until then. */
  private readonly docked = new Map<Host, { readonly pad: number; readonly lostDisks: number }>();
  /** The robots whose entry is over, and those whose body last reported `away`. */
  private readonly exited = new Set<Host>();
  private readonly away = new Set<Host>();

  constructor(swarm: Swarm) {
    this.swarm = swarm;
  }

  private get lostDisks(): number {
    return this.swarm.processes.reduce((sum, host) => sum + host.lostDisks, 0);
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'roster') this.docked.clear();
    if (event.event === 'enter') this.check(host, event.pad);
    if (event.event === 'exit' && event.reason !== 'restart') this.exited.add(host);
    if (event.event === 'renew') this.exited.delete(host);
    this.forgetIfGone(host);
    if (
      event.event === 'renew' &&
      event.untilMs - host.localMs() > this.swarm.options.timing.leaseMs
    )
      this.docked.set(host, { pad: event.pad, lostDisks: this.lostDisks });
  }

  onReport(host: Host, { place }: BodyReport): void {
    if (place === 'away') this.away.add(host);
    else this.away.delete(host);
    this.forgetIfGone(host);
  }

  /** The end of an entry moves no body, but a member cannot know better than its body's report. */
  private forgetIfGone(host: Host): void {
    if (this.exited.has(host) && this.away.has(host)) this.docked.delete(host);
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
