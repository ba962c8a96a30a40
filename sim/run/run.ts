/**
 * Runs one scenario in virtual time, until it ends or a guarantee is violated. The same scenario on
 * the same code gives the same run, event by event.
 */

import { sum } from '../../src/common/sum.ts';
import { SOMETIMES, type SometimesCounts } from '../checks/sometimes.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { sumByKey, sumCounts } from '../world/counts.ts';
import { EXCEPTIONS, type ExceptionCounts } from '../world/exceptions.ts';
import type { Failure } from '../world/failure.ts';
import type { Observer } from '../world/observer.ts';
import { type Outcomes, sumOutcomes } from '../world/outcomes.ts';
import { Schedule } from '../world/schedule.ts';
import type { Swarm } from '../world/swarm.ts';
import { makeZone, type RunOptions, type Zone } from './zone.ts';

const DAY_MS = 24 * 3_600_000;

/** How much the member that writes most, including its start, wears out its SD card. */
interface Wear {
  readonly flushesPerDay: number;
  readonly bytesPerDay: number;
}

/** What is counted alike for a zone, a run and a campaign. */
export interface RunCounts {
  /** How often a check let a run continue, by the name of the exception. */
  readonly exceptions: ExceptionCounts;
  /** The same counts without the retries within one situation. Older releases' summaries lack them. */
  readonly situations?: ExceptionCounts;
  readonly entries: number;
  /** By kind. */
  readonly frames: Readonly<Record<string, number>>;
  /** Frames spent on entries: no beats, renewals, elections or joining. */
  readonly entryFrames: number;
  readonly disk: Wear;
  readonly deliveries: number;
  readonly sometimes: SometimesCounts;
  /** How often robots changed their state, for example by `waiting>approaching`. */
  readonly transitions: Readonly<Record<string, number>>;
  /** Longest time from a heal to the next admission (L3), milliseconds. */
  readonly worstResumptionMs: number;
  /** Most overtakings of one request (L2). */
  readonly worstOvertaking: number;
}

export interface RunResult extends Required<RunCounts> {
  readonly failure: Failure | null;
  readonly outcomes: Outcomes;
  readonly simulatedMs: number;
  /** Scheduled events that have run. */
  readonly eventCount: number;
  /** 16 hexadecimal digits. */
  readonly traceHash: string;
}

export class Run {
  readonly scenario: Scenario;
  readonly zones: readonly Zone[];

  /** `only` selects a single zone. Zones are independent, so its run is unchanged. */
  constructor(scenario: Scenario, options: RunOptions, only: number | null = null) {
    this.scenario = scenario;
    const numbers = only === null ? [...Array(scenario.zones).keys()] : [only];
    this.zones = numbers.map((number) => makeZone(new Schedule(), scenario, number, options));
  }

  /** The earliest failure of any zone. */
  get failure(): Failure | null {
    return firstOf(this.zones.map(({ swarm }) => swarm));
  }

  /** The virtual time that all zones have reached. */
  get nowMs(): number {
    return Math.min(...this.zones.map(({ swarm }) => swarm.schedule.nowMs));
  }

  /**
   * Advances virtual time to `untilMs`, the end of the scenario, or a failure.
   *
   * Zones are independent, so each runs to the end before the next starts. Interleaving them would
   * thrash the CPU caches and make each robot of a large swarm several times as expensive.
   */
  advance(untilMs: number = this.scenario.forMs): void {
    if (this.failure) return;
    let endMs = Math.min(untilMs, this.scenario.forMs);
    for (const { swarm } of this.zones) {
      advanceZone(swarm, endMs);
      if (swarm.failure) endMs = swarm.failure.atMs;
    }
  }

  result(): RunResult {
    return combineResults(this.zones.map(resultOf));
  }
}

function resultOf({ swarm, tally, sometimes, checks, digest }: Zone): RunResult {
  const daily = (count: 'flushes' | 'bytesWritten'): number => {
    const most = Math.max(...swarm.processes.map(({ disk }) => disk[count]));
    return Math.ceil((most * DAY_MS) / Math.max(1, swarm.schedule.nowMs));
  };
  return {
    failure: swarm.failure,
    outcomes: swarm.outcomes.total,
    exceptions: sumCounts(EXCEPTIONS, [swarm.exceptions]),
    situations: sumCounts(EXCEPTIONS, [swarm.situations]),
    disk: { flushesPerDay: daily('flushes'), bytesPerDay: daily('bytesWritten') },
    simulatedMs: swarm.schedule.nowMs,
    entries: tally.entries,
    frames: Object.fromEntries(tally.frames),
    entryFrames: tally.entries === 0 ? 0 : tally.forEntries.frames,
    deliveries: swarm.deliveries,
    eventCount: swarm.schedule.eventCount,
    sometimes: sometimes.total(),
    transitions: sumByKey([swarm.transitions]),
    worstResumptionMs: checks.resumption.worstMs,
    worstOvertaking: checks.overtaking.worst,
    traceHash: digest.text,
  };
}

/** Combines the results of a run's zones, given in order. */
export function combineResults(zones: readonly RunResult[]): RunResult {
  return {
    failure: firstOf(zones),
    outcomes: sumOutcomes(zones.map(({ outcomes }) => outcomes)),
    ...combineCounts(zones),
    simulatedMs: Math.min(...zones.map(({ simulatedMs }) => simulatedMs)),
    eventCount: zones.reduce((total, { eventCount }) => total + eventCount, 0),
    traceHash: zones.map(({ traceHash }) => traceHash).reduce(joined),
  };
}

export function combineCounts(parts: readonly RunCounts[]): Required<RunCounts> {
  const all = <Key extends keyof RunCounts>(key: Key) => parts.map((part) => part[key]);
  const worst = (key: keyof Wear): number => Math.max(0, ...all('disk').map((wear) => wear[key]));
  const situations = parts.map((part) => part.situations ?? part.exceptions);
  return {
    exceptions: sumCounts(EXCEPTIONS, all('exceptions')),
    situations: sumCounts(EXCEPTIONS, situations),
    entries: sum(all('entries')),
    frames: sumByKey(all('frames')),
    entryFrames: sum(all('entryFrames')),
    disk: { flushesPerDay: worst('flushesPerDay'), bytesPerDay: worst('bytesPerDay') },
    deliveries: sum(all('deliveries')),
    sometimes: sumCounts(SOMETIMES, all('sometimes')),
    transitions: sumByKey(all('transitions')),
    worstResumptionMs: Math.max(0, ...all('worstResumptionMs')),
    worstOvertaking: Math.max(0, ...all('worstOvertaking')),
  };
}

function firstOf(zones: readonly { readonly failure: Failure | null }[]): Failure | null {
  let first: Failure | null = null;
  for (const { failure } of zones)
    if (failure && (first === null || failure.atMs < first.atMs)) first = failure;
  return first;
}

function advanceZone(swarm: Swarm, untilMs: number): void {
  try {
    swarm.schedule.run(untilMs, () => swarm.failure !== null);
  } catch (error) {
    swarm.fail('crash', error instanceof Error ? (error.stack ?? error.message) : String(error));
  }
}

/** Runs a scenario to its end. */
export function run(scenario: Scenario, options: RunOptions): RunResult {
  const made = new Run(scenario, options);
  made.advance();
  return made.result();
}

/** Runs a scenario of one zone to its end, and returns the observer that watched it. */
export function runObserved<Watch extends Observer>(
  crypto: RunOptions['crypto'],
  scenario: Scenario,
  watch: (swarm: Swarm) => Watch,
): { observer: Watch; failure: Failure | null } {
  const observers: Watch[] = [];
  const made = new Run(scenario, {
    crypto,
    observe: (swarm) => {
      observers.push(watch(swarm));
      return observers;
    },
  });
  made.advance();
  return { observer: observers[0]!, failure: made.failure };
}

function joined(one: string, other: string): string {
  return (BigInt(`0x${one}`) ^ (BigInt(`0x${other}`) * 3n))
    .toString(16)
    .slice(-16)
    .padStart(16, '0');
}
