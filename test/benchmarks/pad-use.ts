/**
 * Measures pad utilization while there is demand: ten simulated robots, two minutes from the pad,
 * share it for a day. In one run they wait at their work, like a program that ignores `wait`; in
 * the other they wait near the pad.
 */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { Run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import type { Observer } from '../../sim/world/observer.ts';
import { LAN_TIMING } from '../../src/radio/timing.ts';
import type { Phase } from '../../src/roles/status.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const ROBOTS = 10;
const SEEDS = [1, 2, 3, 4, 5];
const MINUTE_MS = 60_000;
const FOR_MS = 24 * 60 * MINUTE_MS;
const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
/** They would keep the pad busy all the time if none ever waited or drove. */
const BODIES = {
  workMs: 90 * MINUTE_MS,
  chargeMs: 10 * MINUTE_MS,
  driveMs: 2 * MINUTE_MS,
  restShare: 0.1,
  differ: 0.2,
};
/** A visit takes minutes: beats and leases that fit that make the run short. */
const TIMING = {
  ...LAN_TIMING,
  ...{ slotMs: 100, retryMs: 400, staggerMs: 20, beatMs: 10_000, leaseMs: 60_000 },
};
/** From where a robot waits onto the pad. */
const NEAR_MS = 10_000;

export async function padUse(): Promise<Figure[]> {
  return [
    measure('robots wait at their work site', 2 * MINUTE_MS),
    measure('robots wait near the pad', NEAR_MS),
  ];
}

function measure(where: string, nearMs: number): Figure {
  const shares = SEEDS.map((seed) => 100 * shareInUse(seed, nearMs));
  const made = figure(`pad utilization under demand, ${where}`, '%', shares);
  progress(`${made.name}: ${made.median.toFixed(1)} %`);
  return made;
}

/** From 0 to 1. */
function shareInUse(seed: number, nearMs: number, forMs = FOR_MS): number {
  const scenario = scenarioWith({
    ...{ seed, robots: ROBOTS, speed: 1, forMs, charging: LEVELS, timing: TIMING },
    bodies: { ...BODIES, nearMs },
  });
  const uses: PadUse[] = [];
  const run = new Run(scenario, {
    crypto: nodeCrypto,
    observe: ({ schedule }) => {
      uses.push(new PadUse(() => schedule.nowMs));
      return uses;
    },
  });
  run.advance();
  if (run.failure) throw new Error(`${run.failure.promise}: ${run.failure.what}`);
  return uses[0]!.share;
}

/** Of the phases of robots that share one pad. */
class PadUse implements Observer {
  private readonly now: () => number;
  private readonly phases = new Map<unknown, Phase>();
  private wantedMs = 0;
  private usedMs = 0;
  private sinceMs = 0;

  constructor(now: () => number) {
    this.now = now;
  }

  get share(): number {
    return this.usedMs / this.wantedMs;
  }

  onEvent(host: unknown, event: TraceEvent): void {
    if (event.event !== 'body') return;
    const phases = [...this.phases.values()];
    const tookMs = this.now() - this.sinceMs;
    if (phases.some((phase) => phase !== 'working' && phase !== 'leaving')) this.wantedMs += tookMs;
    if (phases.includes('charging')) this.usedMs += tookMs;
    this.sinceMs = this.now();
    this.phases.set(host, event.phase);
  }
}
