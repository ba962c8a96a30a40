/**
 * S1 for corridors: a robot enters a corridor only with a lease, and meets no other robot there.
 * S10 judges the meetings with a robot whose process is not in control of the body.
 */
import { corridorsTo } from '../../src/protocol/index.ts';
import type { DockState } from '../../src/roles/index.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Check } from './check.ts';
import { isOutOfControl, isResponsive, type MutualExclusion } from './mutual-exclusion.ts';

interface Passage {
  readonly corridors: readonly number[];
  readonly sinceMs: number;
}

export class FreeCorridors implements Check {
  readonly guarantee = 'S1';
  private readonly swarm: Swarm;
  private readonly exclusion: MutualExclusion;
  private readonly passages = new Map<Host, Passage>();

  constructor(swarm: Swarm, exclusion: MutualExclusion) {
    this.swarm = swarm;
    this.exclusion = exclusion;
  }

  onPlace(host: Host, dockState: DockState, pad: number): void {
    if (dockState === 'away' || dockState === 'docked') this.passages.delete(host);
    // A robot that turns around is already in the corridor.
    else if (!this.passages.has(host)) {
      const corridors = corridorsTo(this.swarm.roster, pad);
      // A slow process does not know yet how far its body has driven.
      if (isResponsive(host) && !isOutOfControl(host)) this.check(host, corridors);
      this.passages.set(host, { corridors, sinceMs: this.swarm.schedule.nowMs });
    }
  }

  private check(host: Host, corridors: readonly number[]): void {
    for (const corridor of corridors) {
      const id = this.swarm.roster.pads[corridor]!.id;
      if (!this.exclusion.occupants(corridor).includes(host))
        this.swarm.fail('S1', `${host.name} entered corridor ${id} without a lease`);
      for (const [other, passage] of this.passages)
        if (passage.corridors.includes(corridor) && couldKnow(other, passage))
          this.swarm.fail(
            'S1',
            `${host.name} entered corridor ${id} while ${other.name} was in it`,
          );
    }
  }
}

/** The robot wants to leave, but holds back the command until it has the corridors. */
export function waitsForCorridor(swarm: Swarm, host: Host, command: string | null): boolean {
  if (!swarm.options.corridors || command === 'leave') return false;
  return host.role?.describe().phase === 'leaving';
}

/** The robot's process has been awake and in control for the whole passage. */
function couldKnow(host: Host, { sinceMs }: Passage): boolean {
  return isResponsive(host) && !isOutOfControl(host) && host.awakeSinceMs <= sinceMs;
}
