/**
 * L3 under lasting faults: no pad stays free for long while a robot that it can serve wants it.
 * This part has a separate bound (docs/protocol.md, "Persistent faults").
 */
import { formatDuration } from '../../src/common/format.ts';
import { resumesWithinMs } from '../../src/runtime/recovery-time.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { serves } from '../faults/servable.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import { Check } from './check.ts';
import type { MutualExclusion } from './mutual-exclusion.ts';
import { controllerDelayMs } from './resumption.ts';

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
