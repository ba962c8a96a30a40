/** Installs all checks on a swarm. */
import type { Swarm } from '../world/swarm.ts';
import { BlockedPads } from './blocked-pads.ts';
import { ClosedPads } from './closed.ts';
import { FreeCorridors } from './corridors.ts';
import { NoFreePadWanted } from './free-pads.ts';
import { EverybodyServed } from './l1.ts';
import { BoundedOvertaking } from './l2.ts';
import { Resumption } from './l3.ts';
import { ChargesFinish } from './l4.ts';
import { OccupiedPads } from './occupied-pads.ts';
import { OneDiskAPlace } from './places.ts';
import { RealCharges } from './real-charges.ts';
import { MutualExclusion } from './s1.ts';
import { OneOfAnEpoch } from './s2.ts';
import { RisingFences } from './s3.ts';
import { SettledEpochs } from './s4.ts';
import { KeptPromises } from './s5.ts';
import { PowerUnderLease } from './s6.ts';
import { OneChangeAtATime } from './s7.ts';
import { StopHolds } from './stop-holds.ts';

export interface Checks {
  readonly exclusion: MutualExclusion;
  readonly served: EverybodyServed;
  readonly overtaking: BoundedOvertaking;
  readonly resumption: Resumption;
  readonly charged: RealCharges;
}

export interface Demands {
  /** S1 assumes the drift bound. All other guarantees must hold without it. */
  readonly clocksWithinBound: boolean;
  /** The run has no faults. */
  readonly undisturbed: boolean;
  /** Every fault is announced to the observers, so that L4 knows how long outages last. */
  readonly faultsAreNoted?: boolean;
}

/** Starts checking all guarantees that apply to the swarm. */
export function watchPromises(swarm: Swarm, demands: Demands): Checks {
  const checks: Checks = {
    exclusion: new MutualExclusion(swarm),
    served: new EverybodyServed(swarm, demands.undisturbed),
    overtaking: new BoundedOvertaking(swarm),
    resumption: new Resumption(swarm),
    charged: new RealCharges(swarm),
  };
  if (demands.clocksWithinBound) swarm.observers.push(checks.exclusion);
  if (demands.clocksWithinBound && swarm.options.corridors)
    swarm.observers.push(new FreeCorridors(swarm, checks.exclusion));
  swarm.observers.push(
    new OneOfAnEpoch(swarm),
    new RisingFences(swarm),
    new SettledEpochs(swarm),
    new KeptPromises(swarm),
    new PowerUnderLease(swarm),
    new OneChangeAtATime(swarm),
    new ClosedPads(swarm),
    checks.served,
    checks.overtaking,
    checks.resumption,
    new ChargesFinish(swarm, demands.undisturbed, demands.faultsAreNoted ?? false),
    new NoFreePadWanted(swarm, checks.exclusion),
  );
  if (swarm.options.anonymous) swarm.observers.push(new OneDiskAPlace(swarm));
  if (swarm.options.imperfectBodies)
    swarm.observers.push(
      new OccupiedPads(swarm),
      new StopHolds(swarm),
      new BlockedPads(swarm),
      checks.charged,
    );
  return checks;
}

/** Classifies a failure by the code of its guarantee. */
export function verdictOf(promise: string): 'crash' | 'safety' | 'liveness' {
  if (promise.startsWith('S')) return 'safety';
  return promise.startsWith('L') ? 'liveness' : 'crash';
}
