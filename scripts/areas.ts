/** When each test runs: in the gate (`.ci/run`), or in one area of `.ci/full`. */

import { matchesGlob } from 'node:path';
import { SLOW_UNIT_PATTERNS, type Tier } from './tiers.ts';

/** Patterns by tier. They omit `.test.ts`, and are relative to the tier's directory or to `test`. */
type Area = Readonly<Partial<Record<Tier, readonly string[]>>> & {
  /** Its tests in this tier emulate chips or many floors, which fall behind real time under load. */
  readonly runsAloneIn?: Tier;
};

const REST = ['**/*'];

/** A file belongs to the first area that matches it. */
export const AREAS: Readonly<Record<string, Area>> = {
  gate: {
    unit: SLOW_UNIT_PATTERNS,
    campaigns: [
      'mutants/apply',
      'released/{days,motors}.campaign',
      'sim/regressions',
      'sim/campaign/gate.campaign',
      'sim/explore/repairs',
    ],
    integration: [
      'processes/calm',
      'processes/first-robot',
      'processes/kills',
      'processes/newest-release',
      'processes/notify',
      'processes/stop',
      'python/supply',
      'scripts/promised',
    ],
  },
  unit: { unit: REST },
  seeds: { campaigns: ['sim/seeds/*'] },
  faults: { campaigns: ['sim/campaign/*', 'sim/bodies.campaign'] },
  mutants: { campaigns: ['{mutants,sim/explore}/*'], system: ['sim/explore/*'] },
  monitor: {
    campaigns: ['{monitor,firmware/telemetry}/**/*'],
    integration: [
      '{monitor,peers,firmware/telemetry,sim/tour}/**/*',
      'bin/{monitor,top}',
      'processes/{monitor,demo-page,nats-cluster,vda5050,program-output,several-alarms,alarm-fixes,problem-sensor}',
    ],
    nightly: ['rabbitmq'],
  },
  bench: {
    integration: ['bin/bench-turn'],
    system: ['boards/bench-turn', 'machines/remote-bench'],
    runsAloneIn: 'system',
  },
  hardware: {
    campaigns: ['{hardware,sim/emulators,firmware/radio}/**/*'],
    integration: [
      '{hardware,sim/emulators,firmware/radio}/**/*',
      'processes/{serial,gateway,doctor-radio,nav2-and-plugs}',
    ],
    system: ['{boards,bin,hardware,sim/emulators}/**/*'],
    runsAloneIn: 'system',
  },
  simulations: { campaigns: REST },
  package: { integration: ['docs/*', 'processes/build'], system: ['scripts/*'] },
  hub: { system: ['machines/{first-charge,move-to-hub}'] },
  sites: { system: ['machines/{other-network,upgrade-hub,edit-program,rover}'] },
  'normal-day': { system: ['machines/normal-day'] },
  outages: { system: ['machines/outages'] },
  installation: { system: ['machines/{sd-card,maintenance,deploy-program}'] },
  machines: { system: ['machines/*'] },
  upstream: { system: ['machines/upstream/*'] },
  flash: {
    integration: ['{tools/flash,firmware/system,firmware/update}/**/*', 'processes/flash-*'],
    system: ['{firmware,released,tools}/**/*'],
  },
  rovers: { integration: ['floor/{tape,radio}'], runsAloneIn: 'integration' },
  floor: { integration: ['floor/*'], runsAloneIn: 'integration' },
  python: { integration: ['python/*'] },
  processes: { integration: REST },
  kernel: { nightly: ['kernel/*'] },
};

/** `.ci/run` runs the first two areas. */
export const FULL_AREAS: readonly string[] = Object.keys(AREAS).slice(2);

/** The name `full` stands for all areas of `.ci/full`. */
export function areasNamed(names: readonly string[]): string[] {
  const areas = names.flatMap((name) => (name === 'full' ? FULL_AREAS : name));
  const unknown = areas.find((name) => !Object.hasOwn(AREAS, name));
  if (unknown !== undefined)
    throw new Error(`unknown area '${unknown}'; use any of: ${FULL_AREAS.join(', ')}`);
  return [...new Set(areas)];
}

/** `file` is relative to the checkout. */
export function matchesPattern(file: string, tier: Tier, pattern: string): boolean {
  return matchesGlob(file, `test/{${tier}/,}${pattern}.test.ts`);
}

export function areaOf(file: string, tier: Tier): string | undefined {
  return Object.keys(AREAS).find((name) =>
    AREAS[name]![tier]?.some((pattern) => matchesPattern(file, tier, pattern)),
  );
}
