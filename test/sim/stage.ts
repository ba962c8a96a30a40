/** A simulated swarm for tests and benchmarks, with configurable bodies and impairments. */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { CALM, type Impairments } from '../../sim/air/impairments.ts';
import { type Checks, installChecks } from '../../sim/checks/checks.ts';
import { FaultInjector } from '../../sim/faults/injector.ts';
import { DecisionLedger } from '../../sim/faults/ledger.ts';
import { Tally } from '../../sim/run/tally.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import { memberIds } from '../../sim/scenario/scenario.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import { Schedule } from '../../sim/world/schedule.ts';
import { Swarm } from '../../sim/world/swarm.ts';
import type { SwarmOptions } from '../../sim/world/swarm-options.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { LAN_TIMING } from '../../src/radio/timing.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';

export interface Stage {
  readonly swarm: Swarm;
  readonly schedule: Schedule;
  readonly checks: Checks;
  readonly tally: Tally;
  /** Advances virtual time, stopping early if a guarantee is violated. */
  run(forMs: number): void;
}

export interface StageOptions extends Partial<SwarmOptions> {
  readonly impairments?: Partial<Impairments>;
}

/** A swarm that has just been switched on. */
export function makeStage(options: StageOptions = {}): Stage {
  const { impairments, ...given } = options;
  const { charging, maxOvertakes } = scenarioWith();
  const full: SwarmOptions = {
    seed: 1,
    zone: 'test',
    robots: 5,
    pads: 1,
    guard: 'controller',
    anonymous: false,
    radio: RADIO_PROFILES.lan,
    timing: LAN_TIMING,
    drift: 0,
    speed: 600,
    charging,
    maxOvertakes,
    diskMs: 1,
    bodies: null,
    traceFrames: false,
    version: 'test',
    makeBody: null,
    ...given,
  };
  const schedule = new Schedule();
  const names = memberIds(full);
  const ledger = new DecisionLedger({ seed: full.seed, names, script: [], log: null });
  const swarm = new Swarm(schedule, nodeCrypto, ledger, full);
  swarm.air.impairments = { ...CALM, ...impairments };
  const checks = installChecks(swarm, {
    clocksWithinBound: true,
    undisturbed: false,
  });
  const tally = new Tally(swarm);
  swarm.observers.push(tally);
  swarm.startAll(5);
  return {
    swarm,
    schedule,
    checks,
    tally,
    run: (forMs) => schedule.run(schedule.nowMs + forMs, () => swarm.failure !== null),
  };
}

/** The owner follows each alarm about a robot that is switched off for good. */
export function declareMoved(swarm: Swarm): void {
  for (const reporter of swarm.processes.filter(({ alive }) => alive))
    for (const pad of swarm.roster.pads.keys()) {
      const robot = swarm.leftRobotOf(reporter, pad);
      if (!robot?.dead) continue;
      robotBodyOf(robot)!.carryAway(60);
      reporter.command('release', pad, { moved: robot.name });
    }
}

export interface LoggedEvent {
  readonly host: Host;
  readonly atMs: number;
  readonly event: TraceEvent;
}

/** A stage that logs the members' events, and into which the test injects faults. */
export function makeLoggedStage(options: StageOptions) {
  const stage = makeStage({ robots: 4, ...options });
  const { swarm, schedule } = stage;
  const logged: LoggedEvent[] = [];
  swarm.observers.push({
    onEvent: (host, event) => logged.push({ host, atMs: schedule.nowMs, event }),
  });
  const injector = new FaultInjector(swarm, { records: false, clearAir: CALM, log: null });
  return { ...stage, logged, injector };
}
