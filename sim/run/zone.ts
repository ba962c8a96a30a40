/** Assembles one zone of a run: its swarm, checks and fault injection. */

import { memberIds } from '../../src/protocol/index.ts';
import type { RadioProfile } from '../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import { CALM, type Impairments } from '../air/impairments.ts';
import { AtMostOnceDelivery } from '../checks/at-most-once.ts';
import { type Checks, installChecks } from '../checks/checks.ts';
import { servedWithinMs } from '../checks/eventual-admission.ts';
import { Sometimes } from '../checks/sometimes.ts';
import {
  breaksClocks,
  hasImperfectBodies,
  isFrameFault,
  mayRepeat,
  needsRecorder,
  type ScenarioEvent,
} from '../faults/faults.ts';
import { FRAME_FAULTS, type FrameFaultEvent } from '../faults/frames.ts';
import { FaultInjector } from '../faults/injector.ts';
import { DecisionLedger } from '../faults/ledger.ts';
import { Storms } from '../faults/storm.ts';
import { withDrawnFaults } from '../scenario/everything.ts';
import { withRandomBatteries } from '../scenario/random-batteries.ts';
import {
  idsByRosterIndex,
  type RadioName,
  type Scenario,
  timingNumbers,
} from '../scenario/scenario.ts';
import { TraceDigest } from '../world/digest.ts';
import type { Observer } from '../world/observer.ts';
import { finalizeHash, mixHash } from '../world/random-stream.ts';
import type { Schedule } from '../world/schedule.ts';
import { Swarm } from '../world/swarm.ts';
import type { SwarmOptions } from '../world/swarm-options.ts';
import { Tally } from './tally.ts';

/** The options of a run that are not part of its scenario. */
export interface RunOptions {
  readonly crypto: Crypto;
  /**
   * Members trace every frame that they send, receive or drop, and all else that a replay needs.
   */
  readonly traceFrames?: boolean;
  /** The Roost version, for traces. */
  readonly version?: string;
  /** Receives each random decision, in order. Together they are a script of the run. */
  readonly onDecision?: (event: ScenarioEvent) => void;
  /** Creates additional observers for each zone's swarm. */
  readonly observe?: (swarm: Swarm) => readonly Observer[];
}

export interface Zone {
  readonly swarm: Swarm;
  readonly checks: Checks;
  readonly sometimes: Sometimes;
  readonly digest: TraceDigest;
  readonly tally: Tally;
  /** This zone's robots and seed. Its script grows with every fault that is injected. */
  readonly played: Scenario;
}

/** Maximum duration of a save on an SD card or a flash chip. */
const DISK_MS = 3;

/** A negligible probability that still makes calm air ask for each scripted frame fault. */
const FLOOR = 2 ** -40;

/** How long a person takes to switch on robots that are all alike. */
const SWITCHING_ON_BEATS = 30;

export function makeZone(
  schedule: Schedule,
  given: Scenario,
  number: number,
  options: RunOptions,
): Zone {
  const seed = number === 0 ? given.seed : finalizeHash(mixHash(given.seed, number));
  const scenario = withRandomBatteries(withDrawnFaults(given, seed), seed);
  const log = options.onDecision ?? null;
  const { swarm, ledger } = makeSwarm(
    schedule,
    { ...scenario, seed, zone: scenario.zone ?? `z${number + 1}` },
    options,
  );
  applyTopology(swarm, scenario);
  const bound = timingNumbers(scenario).drift;
  const checks = installChecks(swarm, {
    clocksWithinBound: scenario.drift <= bound && !breaksClocks(scenario, bound),
    undisturbed: scenario.faults.length === 0 && scenario.script.length === 0,
    faultsAreNoted: true,
  });
  if (mayRepeat(scenario) || scenario.links?.length)
    swarm.observers.push(new AtMostOnceDelivery(swarm));
  const zone = {
    swarm,
    checks,
    sometimes: new Sometimes(swarm),
    digest: new TraceDigest(schedule),
    tally: new Tally(swarm),
  };
  swarm.observers.push(zone.sometimes, zone.digest, zone.tally);
  for (const observer of options.observe?.(swarm) ?? []) swarm.observers.push(observer);
  swarm.observers.push({
    // A member without its disk reuses boot numbers, and therefore frame names.
    onSay: (host, _message, _frame, bytes) => host.disk.lost && ledger.sendAgain(bytes),
  });
  const script = injectFaults(zone, ledger, scenario, log);
  const { slotMs, beatMs } = timingNumbers(scenario);
  // Identical robots start one by one, so the first storm hits during slot allocation.
  swarm.startAll(scenario.anonymous ? SWITCHING_ON_BEATS * beatMs : 2 * slotMs);
  return { ...zone, played: { ...scenario, seed, script } };
}

/** The members and their radios, without checks or faults. None of them has started yet. */
export function makeSwarm(
  schedule: Schedule,
  scenario: Scenario,
  options: RunOptions & Partial<Pick<SwarmOptions, 'makeBody'>>,
): { swarm: Swarm; ledger: DecisionLedger } {
  const ledger = new DecisionLedger({
    seed: scenario.seed,
    names: scenario.roster ? memberIds(scenario.roster) : idsByRosterIndex(scenario),
    script: scenario.script.filter(isFrameFault),
    log: options.onDecision ?? null,
  });
  const swarm = new Swarm(schedule, options.crypto, ledger, {
    ...scenario,
    zone: scenario.zone!,
    radio: linkOf(scenario.radio, scenario),
    links: scenario.links?.map((radio) => linkOf(radio, scenario)) ?? [],
    timing: timingNumbers(scenario),
    imperfectBodies: hasImperfectBodies(scenario),
    diskMs: DISK_MS,
    traceFrames: options.traceFrames ?? false,
    version: options.version ?? 'unknown',
    makeBody: options.makeBody ?? null,
  });
  return { swarm, ledger };
}

/** A link of the same kind as the radio has the same stalls, at other times. */
function linkOf(radio: RadioName, scenario: Scenario): RadioProfile {
  const { stalls, copiesPerSecond } = scenario;
  const profile = RADIO_PROFILES[radio];
  if (profile.medium === 'shared') return scenario.channel ?? profile;
  return { ...profile, copiesPerSecond, ...(radio === scenario.radio && { stalls }) };
}

function injectFaults(
  { swarm, checks }: Pick<Zone, 'swarm' | 'checks'>,
  ledger: DecisionLedger,
  scenario: Scenario,
  log: ((event: ScenarioEvent) => void) | null,
): readonly ScenarioEvent[] {
  const injector = new FaultInjector(swarm, {
    records: needsRecorder(scenario),
    sendAgain: (bytes) => ledger.sendAgain(bytes),
    clearAir: clearAirFor(scenario.script.filter(isFrameFault)),
    log,
  });
  for (const event of scenario.script) if (!isFrameFault(event)) injector.schedule(event);
  new Storms(injector, {
    faults: scenario.faults,
    forMs: scenario.forMs,
    recoveryMs: servedWithinMs(swarm),
    served: () => checks.served.done && checks.charged.done,
    interrupt: () => {
      checks.served.interrupt();
      checks.resumption.interrupt();
      checks.charged.interrupt();
      checks.utilization.interrupt();
    },
  }).begin();
  return injector.injected;
}

/** Applies the scenario's gains and hidden terminals. */
function applyTopology(swarm: Swarm, scenario: Scenario): void {
  const indexOf = (name: string): number => swarm.hostOf(name)!.station;
  for (const air of swarm.network.airs) {
    for (const { from, to, gainDb } of scenario.gains)
      air.setGain(indexOf(from), indexOf(to), gainDb);
    for (const group of scenario.hidden)
      for (const from of group)
        for (const to of group)
          if (from !== to) air.setGain(indexOf(from), indexOf(to), Number.NEGATIVE_INFINITY);
  }
}

/** Calm air in which the frame faults of a script can still occur. */
function clearAirFor(frameFaults: readonly FrameFaultEvent[]): Impairments {
  const floors = frameFaults.map((frameFault) => [FRAME_FAULTS[frameFault.do].impairment, FLOOR]);
  return { ...CALM, ...Object.fromEntries(floors) };
}
