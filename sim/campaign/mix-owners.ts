/** Varies a campaign's scenario among the swarms that owners have: those that `roost init` sets up. */
import { GUARD_NAMES } from '../../src/protocol/index.ts';
import { WIFI_TIMING, withDockedLease } from '../../src/radio/timing.ts';
import { RECOMMENDED_CHARGING } from '../../src/roles/charging/index.ts';
import { neededRobots } from '../scenario/defaults.ts';
import { FIRST_CHARGE, withDrawnFaults } from '../scenario/everything.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { RandomStream } from '../world/random-stream.ts';
import { type MixedPart, mixScenario } from './mix.ts';
import { withMixedRules } from './mix-rules.ts';

export type Mix = 'owners' | 'large';

/** A large swarm takes several times as long to simulate, so it gets only one seed in this many. */
const LARGE_EVERY = 10;
const ROBOTS = [2, 3, 3, 4, 5] as const;
const PADS = [1, 1, 2] as const;
/** `shortened` divides both leases, so that a short run sees many of them end. */
const PACES = [
  { shortened: 1, speed: 10 },
  { shortened: 5, speed: 30 },
  { shortened: 10, speed: 10 },
  { shortened: 10, speed: 60 },
] as const;
/** Robots that know their true place, programs that forget theirs, and ones like the Python module. */
const PROGRAMS: readonly Partial<Scenario>[] = [
  { minimalPrograms: false },
  { minimalPrograms: false },
  { minimalPrograms: true },
  { minimalPrograms: true, remembersPlace: true },
  { program: { sensors: [] } },
  { program: { sensors: [], ignoresMoved: true } },
  { program: { sensors: ['contacts'] } },
  { program: { sensors: ['contacts'], ignoresMoved: true } },
  { program: { sensors: ['contacts', 'pad'] } },
  { program: { sensors: ['lane'] } },
  { program: { sensors: ['contacts', 'pad', 'lane'] } },
];
/** The longest time until a person follows an alarm, in minutes. */
const HELP_MINUTES = [10, 60, 180] as const;

/** The scenario of a mixed campaign for one seed. Without `mix`, the seed also chooses that. */
export function campaignScenario(
  base: Scenario,
  seed: number,
  given: ReadonlySet<MixedPart>,
  mix: Mix = mixOf(base, seed, given),
): Scenario {
  const mixed = (mix === 'large' ? mixScenario : mixOwnersSwarm)(base, seed, given);
  return new RandomStream(seed, 'way').happens(0.5) ? { makesWay: true, ...mixed } : mixed;
}

/** Options that describe another kind of swarm leave only the large mix. */
function mixOf(base: Scenario, seed: number, given: ReadonlySet<MixedPart>): Mix {
  const isGiven = given.has('robots') || given.has('speed') || given.has('timing');
  const isSpecial = base.anonymous || base.corridors > 0 || !hasOwnersTiming(base);
  return isGiven || isSpecial || seed % LARGE_EVERY === 0 ? 'large' : 'owners';
}

function hasOwnersTiming({ radio, timing }: Scenario): boolean {
  return timing === radio && (radio === 'lan' || radio === 'wifi');
}

function mixOwnersSwarm(base: Scenario, seed: number, given: ReadonlySet<MixedPart>): Scenario {
  const random = new RandomStream(seed, 'owners');
  // Wi-Fi's stalls do not shrink with the leases.
  const { shortened, speed } = random.pick(base.stalls ? PACES.slice(0, 1) : PACES);
  const { leaseMs, dockedLeaseMs } = withDockedLease(WIFI_TIMING);
  const leases = { leaseMs: leaseMs / shortened, dockedLeaseMs: dockedLeaseMs / shortened };
  const drawn = {
    robots: random.pick(ROBOTS),
    pads: random.pick(PADS),
    guard: random.pick(GUARD_NAMES),
    speed,
    timing: hasOwnersTiming(base) ? { ...WIFI_TIMING, ...leases } : base.timing,
  };
  const swarm: Scenario = {
    ...FIRST_CHARGE,
    ...(base.minimalPrograms === undefined && random.pick(PROGRAMS)),
    helpMs: random.pick(HELP_MINUTES) * 60_000,
    ...base,
    ...Object.fromEntries(Object.entries(drawn).filter(([part]) => !given.has(part as MixedPart))),
    seed,
    charging: { ...base.charging, ...RECOMMENDED_CHARGING, offDock: 'cable' },
  };
  const mixed = withDrawnFaults({ ...swarm, ...neededRobots(swarm) });
  return mixed.faults.includes('charging-rules') ? withMixedRules(mixed) : mixed;
}
