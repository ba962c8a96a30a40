/** Owners' fleets that need more charge than their pads supply, measured in a steady state. */

import { DISPATCH_RULES, dispatch } from '../../../sim/plan/dispatcher.ts';
import { bodiesOf, type DutyProfile } from '../../../sim/plan/plan.ts';
import { runObserved } from '../../../sim/run/run.ts';
import { type Scenario, timingNumbers } from '../../../sim/scenario/scenario.ts';
import type { Battery } from '../../../sim/world/battery-kinds.ts';
import { robotBodyOf } from '../../../sim/world/body.ts';
import type { DownReason, Failure } from '../../../sim/world/failure.ts';
import type { Host } from '../../../sim/world/host.ts';
import type { Observer } from '../../../sim/world/observer.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';
import { type ChargingSettings, RECOMMENDED_CHARGING } from '../../../src/roles/charging/index.ts';
import type { TraceEvent } from '../../../src/runtime/trace.ts';
import type { Crypto } from '../../../src/wire/crypto.ts';
import { siteOf } from './sites.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** A fleet starts at random levels, and knows none of its rates. */
const LEARNING_MS = 12 * HOUR_MS;
/** By then, it has also spent the charge that it started with. */
const STEADY_MS = 36 * HOUR_MS;

export interface OverloadedFleet {
  readonly robots: number;
  readonly pads: number;
  /** For a whole battery, without the taper. */
  readonly workMinutes: number;
  readonly chargeMinutes: number;
  readonly battery: Battery & { readonly rest: number };
  readonly levels?: Partial<ChargingSettings>;
}

// biome-ignore format: one fleet per line is easier to compare.
export const OVERLOADED_FLEETS = {
  '3 on 1': { robots: 3, pads: 1, workMinutes: 240, chargeMinutes: 120, battery: { rest: 0.3 } },
  '4 on 1': { robots: 4, pads: 1, workMinutes: 240, chargeMinutes: 100, battery: { rest: 0.3 } },
  '5 on 1': { robots: 5, pads: 1, workMinutes: 360, chargeMinutes: 120, battery: { rest: 0.2 } },
  '7 on 1': { robots: 7, pads: 1, workMinutes: 480, chargeMinutes: 90, battery: { rest: 0.6 } },
  '5 TurtleBots on 2': { robots: 5, pads: 2, workMinutes: 188, chargeMinutes: 132, battery: { rest: 0.63, emptyAt: 12, sensor: true },
    levels: { requestBelow: 40, topUpBelow: 60, criticalBelow: 20, emptyAt: 12 } },
} as const satisfies Record<string, OverloadedFleet>;

export function profileOfFleet(fleet: OverloadedFleet): DutyProfile {
  return {
    ...RECOMMENDED_CHARGING,
    ...fleet.levels,
    batteryMs: fleet.workMinutes * MINUTE_MS,
    chargeMs: fleet.chargeMinutes * MINUTE_MS,
    wayMs: MINUTE_MS,
    battery: { chemistry: 'li-ion', ...fleet.battery },
  };
}

/** The robots are alike, so that the physical limit is exact. */
export function overloadedSiteOf(fleet: OverloadedFleet, seed: number, hours: number): Scenario {
  const { robots, pads } = fleet;
  const restShare = fleet.battery.rest;
  const site = siteOf({ seed, robots, pads, guard: 'controller', restShare }, 'none');
  const profile = profileOfFleet(fleet);
  const charging = { ...site.charging, ...fleet.levels };
  return {
    ...site,
    charging,
    forMs: hours * HOUR_MS,
    // Nothing fails, so the heartbeat only costs simulation time.
    timing: { ...timingNumbers(site), beatMs: 4 * MINUTE_MS, leaseMs: 12 * MINUTE_MS },
    bodies: { ...bodiesOf(profile), restShare },
    battery: profile.battery,
    rescuePercent: charging.criticalBelow,
  };
}

export interface SteadyState {
  readonly workShare: number;
  readonly dockingsPerDay: number;
  /** These two count from the end of the first 12 hours. */
  readonly criticalAlarms: number;
  readonly ranEmpty: number;
  /** Shares of the pads' time without the full current: in the taper, and during drives. */
  readonly taperShare: number;
  readonly driveShare: number;
  readonly failure: Failure | null;
}

/** Unrelated to every period of a swarm, so that the samples favor no phase. */
const SAMPLE_MS = 53_000;

export function steadyStateOf(crypto: Crypto, scenario: Scenario): SteadyState {
  const { observer, failure } = runObserved(crypto, scenario, (swarm) => new SteadyWatch(swarm));
  return { ...observer.result(), failure };
}

class SteadyWatch implements Observer {
  private readonly swarm: Swarm;
  private readonly counts = { criticalAlarms: 0, ranEmpty: 0 };
  private readonly sums = { samples: 0, taper: 0, drive: 0, dockings: 0 };
  private earlierWorkMs = 0;

  constructor(swarm: Swarm) {
    this.swarm = swarm;
    swarm.schedule.at(STEADY_MS, () => {
      this.earlierWorkMs = this.workedMs();
      this.sample();
    });
  }

  onEvent(_host: Host, event: TraceEvent): void {
    const isCritical = event.event === 'alarm' && event.code === 'battery-critical';
    if (isCritical && this.swarm.schedule.nowMs >= LEARNING_MS) this.counts.criticalAlarms += 1;
  }

  onDown(_host: Host, reason: DownReason): void {
    if (reason === 'battery empty' && this.swarm.schedule.nowMs >= LEARNING_MS)
      this.counts.ranEmpty += 1;
  }

  onDock(): void {
    if (this.swarm.schedule.nowMs >= STEADY_MS) this.sums.dockings += 1;
  }

  result(): Omit<SteadyState, 'failure'> {
    const { robots, roster, schedule } = this.swarm;
    const { samples, taper, drive, dockings } = this.sums;
    const robotMs = robots.length * (schedule.nowMs - STEADY_MS);
    return {
      ...this.counts,
      workShare: (this.workedMs() - this.earlierWorkMs) / robotMs,
      dockingsPerDay: (dockings * 24 * HOUR_MS) / robotMs,
      taperShare: taper / samples / roster.pads.length,
      driveShare: drive / samples / roster.pads.length,
    };
  }

  private workedMs(): number {
    return this.swarm.robots.reduce((sum, host) => sum + robotBodyOf(host)!.workedMs, 0);
  }

  private sample(): void {
    const { swarm, sums } = this;
    swarm.schedule.after(SAMPLE_MS, () => this.sample());
    sums.samples += 1;
    for (const host of swarm.robots) {
      const { dockState, battery } = robotBodyOf(host)!;
      if (dockState === 'docked') sums.taper += 1 - battery!.current;
      else if (dockState !== 'away') sums.drive += 1;
    }
  }
}

/**
 * The safe dispatcher's time at work in the same hours, with its best rule in hindsight. Like Roost,
 * it must keep every battery above the critical level.
 */
export function dispatcherShareOf(scenario: Scenario): number {
  const workedMs = (shares: readonly number[], forMs: number): number =>
    (forMs * shares.reduce((sum, share) => sum + share, 0)) / shares.length;
  const shares = DISPATCH_RULES.map((rule) => ({ ...rule, isSafe: true })).flatMap((rule) => {
    const whole = dispatch(scenario, rule);
    if ((whole.criticalAtMs ?? 0) >= LEARNING_MS) return [];
    const start = dispatch({ ...scenario, forMs: STEADY_MS }, rule);
    const steadyMs =
      workedMs(whole.workShares, scenario.forMs) - workedMs(start.workShares, STEADY_MS);
    return steadyMs / (scenario.forMs - STEADY_MS);
  });
  if (shares.length === 0) throw new Error('no rule of the dispatcher keeps the reserve');
  return Math.max(...shares);
}
