/**
 * L3 under lasting faults: no pad stays free for long while a robot that it can serve wants it.
 * This part has a separate bound (docs/protocol.md, "Faults that last").
 */
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { serves } from '../faults/core.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Check } from './check.ts';
import { controllerDelayMs, resumesWithinMs } from './l3.ts';
import type { MutualExclusion } from './s1.ts';

export class NoFreePadWanted implements Check {
  readonly promise = 'L3';
  /** The longest time that a wanted pad has been free. */
  worstMs = 0;
  private readonly swarm: Swarm;
  private readonly exclusion: MutualExclusion;
  private core: readonly Host[] = [];
  private extraMs = 0;
  /** By robot: the pad that it requested last. */
  private readonly asked = new Map<Host, number>();
  /** By pad: since when it has been free and wanted. */
  private readonly sinceMs: number[] = [];

  constructor(swarm: Swarm, exclusion: MutualExclusion) {
    this.swarm = swarm;
    this.exclusion = exclusion;
  }

  onSettle(core: readonly Host[]): void {
    const isOn = this.core.length > 0;
    this.core = core;
    this.extraMs = controllerDelayMs(this.swarm, core);
    if (!isOn && core.length > 0) this.look();
  }

  onHeal(): void {
    this.core = [];
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'request') this.asked.set(host, event.pad);
    if (event.event === 'enter') this.sinceMs[event.pad] = this.swarm.schedule.nowMs;
  }

  private look(): void {
    const { swarm, core } = this;
    if (core.length === 0) return;
    const { nowMs } = swarm.schedule;
    const boundMs = freeWithinMs(swarm) + this.extraMs;
    for (const pad of swarm.roster.pads.keys()) {
      if (!this.isWanted(pad) || this.isTaken(pad)) this.sinceMs[pad] = nowMs;
      const forMs = nowMs - (this.sinceMs[pad] ?? nowMs);
      this.worstMs = Math.max(this.worstMs, forMs);
      if (forMs > boundMs)
        swarm.fail('L3', `p${pad + 1} was wanted, and stood free for ${boundMs.toFixed(0)} ms`);
    }
    swarm.schedule.after(swarm.options.timing.beatMs, () => this.look());
  }

  private isWanted(pad: number): boolean {
    return this.core.some(
      (host) => this.asked.get(host) === pad && isWaiting(host) && serves(this.swarm, pad, host),
    );
  }

  private isTaken(pad: number): boolean {
    const isOn = this.swarm.robots.some(({ body }) => body?.onPad === pad);
    return isOn || this.exclusion.occupants(pad).length > 0;
  }
}

export function isWaiting({ role }: Host): boolean {
  const phase = role?.describe().phase;
  return phase === 'requesting' || phase === 'waiting';
}

/** A futile turn ends after this many leases. Each unreachable robot may have one first. */
const VAIN_LEASES = 2;

export function freeWithinMs({ options: { timing, robots } }: Swarm): number {
  return resumesWithinMs(timing, robots) + robots * VAIN_LEASES * timing.leaseMs;
}
