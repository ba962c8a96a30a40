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
import { keepsLevel, needsControllers } from '../faults/servable.ts';
import type { Host } from '../world/host.ts';
import { isCharging } from '../world/outcomes.ts';
import type { Swarm } from '../world/swarm.ts';
import { Check } from './check.ts';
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

  /** Lasting faults have a longer bound (sim/checks/pad-utilization.ts). */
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
