/** Tracks since when the running members could tell each other what they know. */
import { RECONNECT_BEATS } from '../../src/protocol/index.ts';
import { isImperfection, lastsUntil } from '../faults/faults.ts';
import { reachesAcceptors } from '../faults/servable.ts';
import type { Host } from '../world/host.ts';
import type { FaultNote, Observer } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';
import { longestStallMs } from './charge-completion.ts';

/** These faults disturb no frame. Some stop or start a member, which counts when it happens. */
const LOCAL_FAULTS: ReadonlySet<string> = new Set([
  'crash',
  'die-on-pad',
  'switch-off',
  'travel',
  'update',
  'change-members',
  'repair',
  'reconcile',
  'lose-gauge',
  'miss-dock',
  'set-batteries',
  'swap-battery',
  'slow-charger',
  'remove-sensor',
  'hold-pad',
  'drain-pad',
  'break-pad',
]);

export class Calm implements Observer {
  private readonly swarm: Swarm;
  private faultsEndAtMs = 0;
  private lostAtMs = 0;

  constructor(swarm: Swarm) {
    this.swarm = swarm;
  }

  /** Time for members to reconnect, to verify each other, and to exchange and save a report. */
  get newsMs(): number {
    const { leaseMs, beatMs } = this.swarm.options.timing;
    return leaseMs + RECONNECT_BEATS * beatMs + longestStallMs(this.swarm);
  }

  onFault({ fault, forMs }: FaultNote): void {
    if (isImperfection(fault) || LOCAL_FAULTS.has(fault)) return;
    const lastsMs = forMs ?? (lastsUntil(fault) === 'heal' ? Number.POSITIVE_INFINITY : 0);
    this.faultsEndAtMs = Math.max(this.faultsEndAtMs, this.swarm.schedule.nowMs + lastsMs);
  }

  onHeal(): void {
    this.faultsEndAtMs = this.swarm.schedule.nowMs;
  }

  onLost(_from: number, _to: number | null, _bytes: Uint8Array, reason: string): void {
    if (reason !== 'down') this.lostAtMs = this.swarm.schedule.nowMs;
  }

  /** Since when no frame has been disturbed. */
  get sinceMs(): number {
    return Math.max(this.faultsEndAtMs, this.lostAtMs);
  }

  /** For how long the robot and the pad's acceptors have been in undisturbed contact. */
  contactMs(robot: Host, pad: number): number {
    const { swarm, sinceMs } = this;
    if (!reachesAcceptors(swarm, pad, robot)) return 0;
    const starts = [robot, ...swarm.acceptorsOf(pad)].map((host) => host.awakeSinceMs);
    return swarm.schedule.nowMs - Math.max(sinceMs, ...starts);
  }
}
