/**
 * Shortens long runs. Nearly all work of a calm run goes into heartbeats and lease renewals, which
 * take milliseconds to seconds, whereas its outcome depends on charges that take minutes to hours.
 */
import type { Scenario } from '../../../sim/index.ts';
import { formatRoughDuration, timingNumbers } from '../../../sim/scenario/index.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import { withDockedLease } from '../../../src/radio/timing.ts';

/** In deliveries of a frame. A run of this size takes some ten seconds. */
const BUDGET = 12_000_000;
/** Sending a frame costs as much as this many deliveries. */
const DELIVERIES_PER_SEND = 16;
/** A smaller saving is not worth an inexact timing. */
const MIN_FACTOR = 3;
const MAX_BEAT_MS = 6000;
const BEATS_PER_LEASE = 5;
const ROUGH_BEAT_MS = 30_000;

/**
 * A large run with slower heartbeats, and the statement of that change. Null if the run is small,
 * or if the timing matters: with faults, or on a shared radio channel.
 */
export function paced(scenario: Scenario): { scenario: Scenario; assumption: string } | null {
  const { radio, links = [], faults, stalls, robots, pads, forMs } = scenario;
  const isShared = [radio, ...links].some((name) => RADIO_PROFILES[name].medium === 'shared');
  if (faults.length > 0 || isShared) return null;
  const timing = timingNumbers(scenario);
  const frames = (forMs / timing.beatMs) * (1 + pads) * (1 + links.length);
  const factor = Math.ceil((frames * (DELIVERIES_PER_SEND + robots + pads)) / BUDGET);
  // The lease decides which stalls a robot survives, so it stays as it is if there are any.
  const maxMs = Math.min(MAX_BEAT_MS, stalls ? timing.leaseMs / BEATS_PER_LEASE : MAX_BEAT_MS);
  const beatMs = Math.min(factor * timing.beatMs, Math.floor(maxMs));
  if (beatMs < MIN_FACTOR * timing.beatMs) return null;
  const slowed = withBeat(scenario, beatMs);
  const { leaseMs } = timingNumbers(slowed);
  const lease =
    leaseMs === timing.leaseMs ? '' : ` and leases last ${formatRoughDuration(leaseMs)}`;
  return {
    scenario: slowed,
    assumption:
      `to keep the run short, heartbeats are ${formatRoughDuration(beatMs)} apart${lease}, which adds seconds to a hand-over ` +
      `(--set timing.beatMs=${timing.beatMs} runs the exact timing)`,
  };
}

/** The same robots and pads on a perfect network: a quick estimate of what the pads can do. */
export function rough(scenario: Scenario): Scenario {
  const beatMs = Math.max(timingNumbers(scenario).beatMs, ROUGH_BEAT_MS / scenario.speed);
  const calm = {
    radio: 'lan',
    links: [],
    stalls: null,
    faults: [],
    script: [],
    gains: [],
    hidden: [],
  } as const;
  return {
    ...withBeat(scenario, beatMs),
    ...calm,
    anonymous: scenario.anonymous && !scenario.roster,
  };
}

function withBeat(scenario: Scenario, beatMs: number): Scenario {
  const timing = withDockedLease(timingNumbers(scenario), scenario.speed);
  const leaseMs = Math.max(timing.leaseMs, BEATS_PER_LEASE * beatMs);
  const dockedLeaseMs = Math.max(timing.dockedLeaseMs, leaseMs);
  return { ...scenario, timing: { ...timing, beatMs, leaseMs, dockedLeaseMs } };
}
