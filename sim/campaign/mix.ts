/**
 * Varies a campaign's scenario by seed: swarm size, kind of pad, body speed and clock quality.
 * Settings that the user has given stay fixed.
 */
import { LAN_TIMING, WIFI_TIMING } from '../../src/radio/timing.ts';
import type { ChargingSettings } from '../../src/roles/charging/index.ts';
import { USUAL_PACE } from '../../src/roles/index.ts';
import { FAULTS } from '../faults/faults.ts';
import { MAX_LAG_BEATS } from '../faults/lasting.ts';
import { withDrawnFaults } from '../scenario/everything.ts';
import { isSharedRadio, type Scenario, timingNumbers } from '../scenario/scenario.ts';
import { RandomStream } from '../world/random-stream.ts';
import { withMixedRules } from './mix-rules.ts';

/** Parts of a scenario that a campaign may choose. */
export type MixedPart = 'robots' | 'pads' | 'guard' | 'speed' | 'timing';

const ROBOTS = { min: 5, max: 9 };
/**
 * Body speeds on a LAN, from little contention for the pad to a constant queue. Slower radios scale
 * them down.
 */
const SPEEDS = [150, 300, 600, 1200, 2400] as const;
/** With lasting faults, bodies are slow compared with recovery, as real ones are. */
const SLOW_SPEEDS = [150, 300] as const;
/** The roles' deadlines and retry pauses are in real time, so imperfect bodies are slower too. */
const IMPERFECT_SPEEDS = [60, 150, 300, 600] as const;
/** An approach limit that a campaign sets, in trips. */
const APPROACH_TRIPS = 10;
/** During an approach, the process waits for a save and for the report of its docking. */
const APPROACH_STEPS = 2;
/** Clocks so bad that the drift bound matters in every lease. */
const BAD_DRIFT = 0.05;
const BAD_CLOCKS_SHARE = 1 / 3;
/** Docked leases, as multiples of the ordinary lease. */
const DOCKED_LEASES = [2, 3, 5, 10] as const;
/** Maximum number of pads, for faults that may take one out permanently or restrict robots to some. */
const PADS = 3;

/** The scenario for one seed. The settings in `given` keep their values. */
export function mixScenario(
  scenario: Scenario,
  seed: number,
  given: ReadonlySet<MixedPart>,
): Scenario {
  const base = withDrawnFaults(scenario, seed);
  const random = new RandomStream(seed, 'mix');
  const robots = ROBOTS.min + random.below(ROBOTS.max - ROBOTS.min + 1);
  const guard = random.happens(0.5) ? 'robots' : 'controller';
  const lasts = base.faults.some((fault) => FAULTS[fault].lasts);
  const isImperfect = base.faults.some((fault) => FAULTS[fault].inBodyTime);
  const hasRules = base.faults.includes('charging-rules');
  const usualSpeeds = lasts ? SLOW_SPEEDS : SPEEDS;
  const speed = speedOn(base, random.pick<number>(isImperfect ? IMPERFECT_SPEEDS : usualSpeeds));
  const badClocks = random.happens(BAD_CLOCKS_SHARE);
  const timing = {
    ...timingNumbers(base),
    ...(badClocks && { drift: BAD_DRIFT }),
    ...(given.has('speed') ? {} : dockedLeaseFor(base, seed)),
  };
  const isMixed = badClocks || timing.dockedLeaseMs !== undefined;
  const clocks = isMixed ? { timing, ...(badClocks && { drift: BAD_DRIFT }) } : {};
  const pads = 1 + new RandomStream(seed, 'mixed pads').below(PADS);
  const hasPads = given.has('pads') || !(lasts || isImperfect || hasRules);
  const mixed: Scenario = {
    ...base,
    seed,
    ...(hasPads ? {} : { pads }),
    ...(given.has('robots') ? {} : { robots }),
    ...(given.has('guard') ? {} : { guard }),
    ...(given.has('speed') ? {} : { speed }),
    // These only add to the timing profile, so they apply to a given one too.
    ...clocks,
    ...(isImperfect && {
      charging: withApproachLimit(base, seed, given.has('speed') ? base.speed : speed),
    }),
  };
  return hasRules ? withMixedRules(mixed) : mixed;
}

/** Half of the seeds set a limit: the derived one, 10 s or more, is hours for a fast body. */
function withApproachLimit(scenario: Scenario, seed: number, speed: number): ChargingSettings {
  const { charging, bodies, faults } = scenario;
  if (charging.approachMs !== undefined || new RandomStream(seed, 'mixed approach').happens(0.5))
    return charging;
  const { driveMs } = bodies ?? USUAL_PACE;
  // A slow process does not speed up with its body, and could never meet a limit below its delays.
  const lagMs = faults.includes('lasting') ? MAX_LAG_BEATS * timingNumbers(scenario).beatMs : 0;
  const approachMs = Math.ceil((APPROACH_TRIPS * driveMs) / speed + APPROACH_STEPS * lagMs);
  return { ...charging, approachMs };
}

/** Half of the seeds get a longer docked lease: scaled to fast bodies, it equals the normal one. */
function dockedLeaseFor(base: Scenario, seed: number): { dockedLeaseMs?: number } {
  const random = new RandomStream(seed, 'mixed docked lease');
  const { leaseMs, dockedLeaseMs } = timingNumbers(base);
  if (dockedLeaseMs !== undefined) return {};
  return random.happens(0.5) ? { dockedLeaseMs: leaseMs * random.pick(DOCKED_LEASES) } : {};
}

/** Wi-Fi has the beat of a local network, but at its speeds one stall would outlast a battery. */
function speedOn(base: Scenario, lanSpeed: number): number {
  const radios = [base.radio, ...(base.links ?? [])];
  if (radios.includes('wifi') && !radios.some(isSharedRadio))
    return (lanSpeed * LAN_TIMING.leaseMs) / WIFI_TIMING.leaseMs;
  return (lanSpeed * LAN_TIMING.beatMs) / timingNumbers(base).beatMs;
}
