/**
 * Shortens long runs. Nearly all work of a calm run goes into heartbeats and lease renewals, which
 * take milliseconds to seconds, whereas its outcome depends on charges that take minutes to hours.
 */
import type { Scenario } from '../../sim/index.ts';
import { timingNumbers } from '../../sim/scenario/index.ts';
import { formatDuration } from '../../src/common/format.ts';
import { renewAfterMs, robotsAccept } from '../../src/protocol/index.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { withDockedLease } from '../../src/radio/timing.ts';

/** Costs are in deliveries of a frame. Stalls act through the heartbeats, so they justify more. */
const COSTS = {
  calm: { maxExact: 5_000_000, paced: 1_000_000 },
  stalls: { maxExact: 20_000_000, paced: 6_000_000 },
} as const;
const SEND_COST = 16;
const PACED_BEATS_MS = [1000, 2000, 5000, 10_000, 20_000, 30_000];
const ROUGH_BEAT_MS = 60_000;
const BEATS_PER_LEASE = 5;
/** A docked robot then renews after eight beats. With the exact `wifi` timing, it takes 33. */
const BEATS_PER_DOCKED_LEASE = 144;

/**
 * A large run with slower heartbeats, and the statement of that change. Null if the run is small,
 * or if the timing matters: with faults, on a shared channel, or if stalls can outlast a lease.
 */
export function paced(scenario: Scenario): { scenario: Scenario; assumption: string } | null {
  const { radio, links = [], faults, stalls, leaveMs = 0 } = scenario;
  const timing = timingNumbers(scenario);
  const isShared = [radio, ...links].some((name) => RADIO_PROFILES[name].medium === 'shared');
  // A stall of the robot may be followed by one of its pad.
  const spareMs = timing.leaseMs - renewAfterMs(timing.leaseMs, timing) - leaveMs;
  const isTight = stalls !== null && 2 * stalls.maxMs > spareMs;
  const costs = stalls ? COSTS.stalls : COSTS.calm;
  if (faults.length > 0 || isShared || isTight || costOf(scenario) <= costs.maxExact) return null;
  const choices = PACED_BEATS_MS.filter((ms) => ms > timing.beatMs).map((ms) =>
    withRareRenewals(withBeat(scenario, ms)),
  );
  const slowed = choices.find((choice) => costOf(choice) <= costs.paced) ?? choices.at(-1);
  if (!slowed) return null;
  const { beatMs, leaseMs, dockedLeaseMs } = timingNumbers(slowed);
  const isLonger =
    leaseMs !== timing.leaseMs || dockedLeaseMs !== withDockedLease(timing).dockedLeaseMs;
  const lease = isLonger ? ' and leases last longer' : '';
  return {
    scenario: slowed,
    assumption:
      `to keep the run short, heartbeats are sent every ${formatDuration(beatMs)}${lease}, which can delay a hand-over ` +
      `(use --set timing.beatMs=${timing.beatMs} for the exact timing)`,
  };
}

/** Each robot that holds a pad answers every heartbeat, and renews its lease with two frames. */
function costOf(scenario: Scenario): number {
  const { robots, pads, links = [], forMs } = scenario;
  const { workMs, chargeMs } = scenario.bodies!;
  const timing = withDockedLease(timingNumbers(scenario));
  const holders = Math.min(pads, (robots * chargeMs) / (workMs + chargeMs));
  const renewalFrames = robotsAccept(scenario) ? robots : 2;
  const framesPerMs =
    (1 + holders) / timing.beatMs +
    (holders * renewalFrames) / renewAfterMs(timing.dockedLeaseMs, timing);
  return forMs * framesPerMs * (1 + links.length) * (SEND_COST + robots + pads);
}

/** The same robots and pads on a perfect network: a quick estimate of what the pads can do. */
export function rough(scenario: Scenario): Scenario {
  const beatMs = Math.max(timingNumbers(scenario).beatMs, ROUGH_BEAT_MS / scenario.speed);
  const calm = {
    radio: 'lan',
    links: [],
    gateway: undefined,
    stalls: null,
    copiesPerSecond: undefined,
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

/** A new pad waits one docked lease for each robot that is absent, so then the lease stays. */
function withRareRenewals(scenario: Scenario): Scenario {
  if (scenario.anonymous || scenario.late + scenario.visitors > 0) return scenario;
  const timing = withDockedLease(timingNumbers(scenario));
  const dockedLeaseMs = Math.max(timing.dockedLeaseMs, BEATS_PER_DOCKED_LEASE * timing.beatMs);
  return { ...scenario, timing: { ...timing, dockedLeaseMs } };
}

function withBeat(scenario: Scenario, beatMs: number): Scenario {
  const timing = withDockedLease(timingNumbers(scenario), scenario.speed);
  const leaseMs = Math.max(timing.leaseMs, BEATS_PER_LEASE * beatMs);
  const dockedLeaseMs = Math.max(timing.dockedLeaseMs, leaseMs);
  return { ...scenario, timing: { ...timing, beatMs, leaseMs, dockedLeaseMs } };
}
