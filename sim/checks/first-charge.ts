/**
 * L1 and L4 for a swarm that is only slow: it elects a leader and charges. The other checks allow
 * for a whole queue of charges, or wait for the faults to end, so they miss a swarm that never starts.
 */

import { formatDuration } from '../../src/common/format.ts';
import { dockedLeaseOf } from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import type { FaultNote, Interruption } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';
import { Check } from './check.ts';
import { isWaiting } from './resumption.ts';

const HARMLESS = ['slow-disk', 'slow-disks', 'set-batteries'];
/** The bound, in addition to a quarantine. */
const WITHIN = { beats: 300, saves: 20 } as const;
const MAX_LOST_LEASES = 3;

export class FirstCharge extends Check {
  readonly guarantee = 'L1';
  private isExcused = false;
  private hasLeader = false;
  private hasRequest = false;
  private hasEntry = false;
  private hasCharge = false;
  private lostLeases = 0;
  private saveMs = 0;

  constructor(swarm: Swarm) {
    super(swarm);
    this.expect('no leader was elected', () => this.hasLeader || !this.isConnected);
  }

  onFault({ fault }: FaultNote): void {
    this.isExcused ||= !HARMLESS.includes(fault);
  }

  onEvent(host: Host, { event }: TraceEvent): void {
    this.saveMs = Math.max(this.saveMs, host.disk.slowMs ?? 0);
    this.hasLeader ||= event === 'leader';
    this.hasEntry ||= event === 'enter';
    if (event !== 'request' || this.hasRequest) return;
    this.hasRequest = true;
    this.expect(
      'no robot was admitted',
      () => this.hasEntry || !isWaiting(host) || !this.isConnected,
    );
  }

  onChargeEnd(_: Host, cause: Interruption | null): void {
    this.hasCharge ||= cause === null;
    if (cause !== 'not-renewed' || this.hasCharge || this.isExcused || this.saveMs === 0) return;
    this.lostLeases += 1;
    if (this.lostLeases >= MAX_LOST_LEASES)
      this.swarm.fail('L4', `the first ${MAX_LOST_LEASES} charges lost their leases`);
  }

  private get isConnected(): boolean {
    const { processes, network } = this.swarm;
    return processes.every((from) =>
      processes.every((to) => from === to || network.reaches(from.station, to.station)),
    );
  }

  private expect(problem: string, isMet: () => boolean, waitedMs = 0): void {
    const { schedule, options } = this.swarm;
    const { timing } = options;
    const boundMs =
      dockedLeaseOf(timing) + WITHIN.beats * timing.beatMs + WITHIN.saves * this.saveMs;
    if (waitedMs < boundMs)
      schedule.after(boundMs - waitedMs, () => this.expect(problem, isMet, boundMs));
    else if (!this.isExcused && !isMet())
      this.fail(`${problem} within ${formatDuration(boundMs)}, although no fault prevented it`);
  }
}
