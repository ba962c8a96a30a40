/**
 * L3, resumption: after the leader, the holder or both crash, admissions resume within a bound
 * derived from the timing profile. After a heal, the bound is the sum of all possible waits. While
 * a robot charges, the time counts from its last renewal or from the end of its lease.
 */

import { formatDuration } from '../../src/common/format.ts';
import { lastResortMs, memberCount } from '../../src/protocol/index.ts';
import type { BodyReport } from '../../src/roles/index.ts';
import { resumesWithinMs } from '../../src/runtime/recovery-time.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { keepsLevel, needsControllers, serves } from '../faults/servable.ts';
import type { Host } from '../world/host.ts';
import { isCharging } from '../world/outcomes.ts';
import type { Swarm } from '../world/swarm.ts';
import { Check } from './check.ts';
import type { MutualExclusion } from './mutual-exclusion.ts';
import { isBusy } from './optional-charges.ts';
import { repeatGapMs } from './role-pauses.ts';

export class Resumption extends Check {
  readonly guarantee = 'L3';
  /** The longest time from a heal to the next admission. */
  worstMs = 0;
  private sinceMs: number | null = null;
  private extraMs = 0;
  private servable: readonly Host[] = [];
  /** The servable robots that have not been on a pad since the heal. */
  private offPad = new Set<Host>();
  /** The robots whose batteries the heal has lowered, until they dock. */
  private low = new Set<Host>();
  /** Robots that have been busy since the deadline began, and so need not have asked. */
  private readonly deferring = new Set<Host>();

  onHeal(servable: readonly Host[]): void {
    this.extraMs = controllerDelayMs(this.swarm, servable) + repeatGapMs(this.swarm);
    this.servable = servable;
    this.offPad = new Set(servable.filter(({ body }) => body?.onPad == null));
    this.low = new Set([...this.offPad].filter((host) => !keepsLevel(this.swarm, host)));
    if (this.offPad.size > 0) this.await();
  }

  /** Robots that are all docked may finish their charges without another admission. */
  onDock(host: Host): void {
    if (this.sinceMs === null || host.role?.describe().phase !== 'approaching') return;
    this.low.delete(host);
    if (this.offPad.delete(host) && this.offPad.size === 0) this.interrupt();
  }

  onReport(host: Host, { activity }: BodyReport): void {
    if (activity === 'busy') this.deferring.add(host);
  }

  /** Lasting faults have a longer bound (`PadUtilization`). */
  onSettle(): void {
    this.interrupt();
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (this.sinceMs === null) return;
    const outstays = event.event === 'exit' && isCharging(host);
    if (outstays) this.swarm.countException('charges-without-lease');
    if (event.event === 'renew' || outstays) this.await();
    if (event.event !== 'enter') return;
    this.worstMs = Math.max(this.worstMs, this.swarm.schedule.nowMs - this.sinceMs);
    this.sinceMs = null;
  }

  /** Starts the deadline for the next admission. */
  private await(): void {
    const { schedule, options } = this.swarm;
    const sinceMs = schedule.nowMs;
    this.sinceMs = sinceMs;
    const boundMs = resumesWithinMs(options.timing, options.robots) + this.extraMs;
    this.deferring.clear();
    for (const host of this.servable) if (isBusy(host)) this.deferring.add(host);
    schedule.after(boundMs, () => {
      if (this.sinceMs !== sinceMs) return;
      const idle = this.servable.filter((host) => !this.deferring.has(host));
      if (!idle.every((host) => this.mayBeFull(host)))
        return this.fail(
          `no robot was admitted within ${formatDuration(boundMs)} after the faults ended`,
        );
      if (idle.length > 0) this.swarm.countException('already-charged', this.servable);
      this.await();
    });
  }

  private mayBeFull(host: Host): boolean {
    return !this.low.has(host) && host.role?.describe().phase === 'working';
  }

  interrupt(): void {
    this.sinceMs = null;
  }
}

/** Extra time per hand-over if some robots can get a token only from a controller. */
export function controllerDelayMs(swarm: Swarm, servable: readonly Host[]): number {
  return needsControllers(swarm, servable) ? controllerTokenMs(swarm) : 0;
}

/** For how long a controller waits before it issues a token. */
export function controllerTokenMs({ options: { timing }, roster }: Swarm): number {
  return lastResortMs({ timing, answersMs: memberCount(roster) * timing.staggerMs });
}

/**
 * L3 under lasting faults: no pad stays free for long while a robot that it can serve wants it.
 * This part has a separate bound (docs/protocol.md, "Persistent faults").
 */
export class PadUtilization extends Check {
  readonly guarantee = 'L3';
  /** The longest time that a wanted pad has been free. */
  worstMs = 0;
  private readonly exclusion: MutualExclusion;
  private servable: readonly Host[] = [];
  private extraMs = 0;
  /** By robot: the pad that it requested last. */
  private readonly asked = new Map<Host, number>();
  /** By pad: since when it has been free and wanted. */
  private readonly sinceMs: number[] = [];

  constructor(swarm: Swarm, exclusion: MutualExclusion) {
    super(swarm);
    this.exclusion = exclusion;
  }

  onSettle(servable: readonly Host[]): void {
    const isOn = this.servable.length > 0;
    this.servable = servable;
    if (!isOn) this.sinceMs.fill(this.swarm.schedule.nowMs);
    this.extraMs = controllerDelayMs(this.swarm, servable);
    if (!isOn && servable.length > 0) this.poll();
  }

  onHeal(): void {
    this.interrupt();
  }

  /** The bound holds only for the faults that have settled, not during the next storm. */
  interrupt(): void {
    this.servable = [];
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'request') this.asked.set(host, event.pad);
    if (event.event === 'enter') this.sinceMs[event.pad] = this.swarm.schedule.nowMs;
  }

  private poll(): void {
    const { swarm, servable } = this;
    if (servable.length === 0) return;
    const { nowMs } = swarm.schedule;
    const boundMs = freeWithinMs(swarm) + this.extraMs;
    for (const pad of swarm.roster.pads.keys()) {
      if (!this.isWanted(pad) || this.isTaken(pad)) this.sinceMs[pad] = nowMs;
      const forMs = nowMs - (this.sinceMs[pad] ?? nowMs);
      this.worstMs = Math.max(this.worstMs, forMs);
      if (forMs > boundMs)
        this.fail(
          `${swarm.roster.pads[pad]!.id} stayed free for ${formatDuration(boundMs)} while a robot was waiting for it`,
        );
    }
    swarm.schedule.after(swarm.options.timing.beatMs, () => this.poll());
  }

  private isWanted(pad: number): boolean {
    return this.servable.some(
      (host) => this.asked.get(host) === pad && isWaiting(host) && serves(this.swarm, pad, host),
    );
  }

  private isTaken(pad: number): boolean {
    const isOn = this.swarm.robotsInTheWay(pad).length > 0;
    return isOn || this.exclusion.occupants(pad).length > 0;
  }
}

export function isWaiting({ role }: Host): boolean {
  const phase = role?.describe().phase;
  return phase === 'requesting' || phase === 'waiting';
}

/** A futile turn ends after this many leases. Each unreachable robot may have one first. */
const VAIN_LEASES = 2;

function freeWithinMs({ options: { timing, robots } }: Swarm): number {
  return resumesWithinMs(timing, robots) + robots * VAIN_LEASES * timing.leaseMs;
}
