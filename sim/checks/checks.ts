/** Installs all checks on a swarm. */

import type { Swarm } from '../world/swarm.ts';
import { BlockedPads } from './blocked-pads.ts';
import { BoundedOvertaking } from './bounded-overtaking.ts';
import { ChargeCompletion } from './charge-completion.ts';
import { ClearFloor } from './clear-floor.ts';
import { ClosedPads, ConfirmedHolds } from './closed-pads.ts';
import { Deliveries } from './deliveries.ts';
import { DisabledRobots } from './disabled-robots.ts';
import { DurableVotes, SlotOwnership } from './durable-votes.ts';
import { EmptyPads } from './empty-pads.ts';
import { EpochUniqueness } from './epoch-uniqueness.ts';
import { EventualAdmission } from './eventual-admission.ts';
import { FirstCharge } from './first-charge.ts';
import { NoticedForks } from './forks.ts';
import { MonotonicFences } from './monotonic-fences.ts';
import { FreeCorridors, MutualExclusion } from './mutual-exclusion.ts';
import { OccupiedPads } from './occupied-pads.ts';
import { PowerUnderLease } from './power-under-lease.ts';
import { RealCharges } from './real-charges.ts';
import { RelayedMembers } from './relayed-members.ts';
import { PadUtilization, Resumption } from './resumption.ts';
import { RosterAgreement } from './roster-agreement.ts';
import { SettledEpochs } from './settled-epochs.ts';
import { StandsStill } from './stands-still.ts';
import { Stays } from './stays.ts';
import { StopHolds } from './stop-holds.ts';
import { StrandedRobots } from './stranded-robots.ts';

export interface Checks {
  readonly exclusion: MutualExclusion;
  readonly served: EventualAdmission;
  readonly overtaking: BoundedOvertaking;
  readonly resumption: Resumption;
  readonly utilization: PadUtilization;
  readonly charged: RealCharges;
}

interface CheckOptions {
  /** S1 assumes the drift bound. All other guarantees must hold without it. */
  readonly clocksWithinBound: boolean;
  /** The run has no faults. */
  readonly undisturbed: boolean;
  /** Every fault is announced to the observers. */
  readonly faultsAreNoted?: boolean;
}

/** Starts checking all guarantees that apply to the swarm. */
export function installChecks(swarm: Swarm, options: CheckOptions): Checks {
  const deliveries = new Deliveries(swarm);
  const stays = new Stays(swarm, deliveries);
  const records = { swarm, deliveries, stays };
  const exclusion = new MutualExclusion(records);
  const checks: Checks = {
    exclusion,
    utilization: new PadUtilization(swarm, exclusion),
    served: new EventualAdmission(swarm, options.undisturbed),
    overtaking: new BoundedOvertaking(swarm),
    resumption: new Resumption(swarm),
    charged: new RealCharges(swarm),
  };
  if (options.clocksWithinBound) swarm.observers.push(checks.exclusion);
  if (options.clocksWithinBound && swarm.options.corridors)
    swarm.observers.push(new FreeCorridors(swarm, checks.exclusion));
  swarm.observers.push(
    new EpochUniqueness(swarm),
    new MonotonicFences(swarm),
    new DurableVotes(swarm),
    new PowerUnderLease(swarm),
    new RosterAgreement(swarm),
    new ClosedPads(swarm),
    new StandsStill(swarm),
    new DisabledRobots(swarm),
    checks.served,
    checks.overtaking,
    checks.resumption,
    new ChargeCompletion(swarm, deliveries, options.undisturbed),
    checks.utilization,
    deliveries,
    stays,
    new SettledEpochs(records),
    new ConfirmedHolds(records),
  );
  const blockedPads = swarm.options.imperfectBodies ? new BlockedPads(swarm) : null;
  if (options.clocksWithinBound) swarm.observers.push(new ClearFloor(records));
  if (options.clocksWithinBound && options.faultsAreNoted) {
    swarm.observers.push(new NoticedForks(records));
    if (swarm.options.imperfectBodies) swarm.observers.push(new StrandedRobots(swarm, deliveries));
    if (!options.undisturbed) swarm.observers.push(new EmptyPads(records, blockedPads));
  }
  if (options.faultsAreNoted) swarm.observers.push(new FirstCharge(swarm));
  if (swarm.gateway) swarm.observers.push(new RelayedMembers(records));
  if (swarm.options.anonymous) swarm.observers.push(new SlotOwnership(swarm));
  if (blockedPads)
    swarm.observers.push(
      new OccupiedPads(records),
      new StopHolds(swarm),
      blockedPads,
      checks.charged,
    );
  return checks;
}

/** Classifies a failure by the code of its guarantee. */
export function verdictOf(guarantee: string): 'crash' | 'safety' | 'liveness' {
  if (guarantee.startsWith('S')) return 'safety';
  return guarantee.startsWith('L') ? 'liveness' : 'crash';
}
