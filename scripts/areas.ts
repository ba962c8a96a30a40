/** When each test runs: in the gate (`.ci/run`), or in one area of `.ci/full`. */

import { matchesGlob } from 'node:path';

/** A test file, relative to the checkout, in one of the projects of vitest.config.ts. */
export interface TestFile {
  readonly file: string;
  readonly project: string;
}

/** Each takes several seconds of CPU time, so the gate leaves them to the area `slow`. */
export const SLOW_UNIT_TESTS: readonly string[] = [
  'bin/keys',
  'tools/plan/battery-log',
  'tools/flash/sd',
  'tools/{compare,explore,replay}/command',
  'tools/sim/{capacity,command,outcomes,swarm-file}',
  'firmware/member/{dock-doubt,member-settings,queues,redundancy,relearn,restarted-program,simulated-motors,upkeep}',
  'firmware/radio/udp/swarm',
  'firmware/telemetry/{gateway/reports/air,vda5050/stop-charging}',
  'hardware/{drivers/battery-chemistries,gpio/bodies,robot/robot-body,robot/supervision}',
  'monitor/history/{clock,history,retention}',
  'monitor/{notify/maintenance,notify/notifier,notify/own-word,server/logbook}',
  'scripts/release',
  'sim/{block-working,clear-floor,forks,join-by-tool,left-on-pad,maintenance,stranded,stuck-on-pad}',
  'sim/{batteries,battery-log/import,charging,charging-rules/activity,charging-rules/top-up,fleet,parking}',
  'sim/{blocked-corridor,many-pads,radios/site,testing/virtual-time,waking}',
  'sim/{anonymous,cards-exchanged,checks/charges,checks/exceptions,corridors,determinism,faults/each-fault}',
  'sim/{campaign/edits,campaign/growth,run/logical-times,run/zones}',
  'src/roles/{full-below-target,robot-care,robot-state,robot-turns,robot/charge-session}',
];

/**
 * The other projects' files, each in the first area that matches it. Patterns are relative to
 * `test`, and omit `.test.ts`.
 */
export const AREAS: Readonly<Record<string, readonly string[]>> = {
  gate: [
    'mutants/apply',
    'released/{days,motors}.campaign',
    'sim/regressions',
    'sim/campaign/gate.campaign',
    'sim/explore/repairs',
    'integration/processes/calm',
    'integration/processes/first-robot',
    'integration/processes/kills',
    'integration/processes/stop',
    'integration/python/supply',
    'integration/scripts/promised',
  ],
  unit: [],
  slow: [],
  seeds: ['sim/seeds/*'],
  faults: ['sim/campaign/*', 'sim/bodies.campaign'],
  mutants: ['{mutants,sim/explore}/*', 'system/sim/explore/*'],
  monitor: [
    '{monitor,firmware/telemetry}/**/*',
    'integration/{monitor,peers,firmware/telemetry,sim/tour}/**/*',
    'integration/bin/{monitor,top}',
    'integration/processes/{monitor,demo-page,nats-cluster,notify,vda5050,program-output,several-alarms,alarm-fixes,problem-sensor}',
    'nightly/rabbitmq',
  ],
  bench: ['integration/bin/bench-turn', 'system/{boards/bench-turn,machines/remote-bench}'],
  hardware: [
    '{,integration/}{hardware,sim/emulators,firmware/radio}/**/*',
    'integration/processes/{serial,gateway,doctor-radio,nav2-and-plugs}',
    'system/{boards,bin,hardware,sim/emulators}/**/*',
  ],
  simulations: ['!(integration|system|nightly)/**/*'],
  package: ['integration/{docs/*,processes/build}', 'system/scripts/*'],
  hub: ['system/machines/{first-charge,move-to-hub}'],
  sites: ['system/machines/{other-network,upgrade-hub,edit-program}'],
  rovers: ['integration/floor/{tape,radio}', 'system/machines/rover'],
  'normal-day': ['system/machines/normal-day'],
  outages: ['system/machines/outages'],
  installation: ['system/machines/{sd-card,maintenance,deploy-program}'],
  machines: ['system/machines/*'],
  upstream: ['system/machines/upstream/*'],
  flash: [
    'integration/{tools/flash,firmware/system,firmware/update}/**/*',
    'integration/processes/flash-*',
    'system/{firmware,released,tools}/**/*',
  ],
  floor: ['integration/floor/*'],
  python: ['integration/python/*'],
  processes: ['integration/**/*'],
  kernel: ['nightly/kernel/*'],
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

export function matchesPattern(file: string, pattern: string): boolean {
  return matchesGlob(file, `test/${pattern}.test.ts`);
}

export function areaOf({ file, project }: TestFile): string | undefined {
  const matches = (pattern: string) => matchesPattern(file, pattern);
  if (project === 'unit') return SLOW_UNIT_TESTS.some(matches) ? 'slow' : 'unit';
  return Object.keys(AREAS).find((name) => AREAS[name]!.some(matches));
}

/** The folder whose Debian packages the test needs (scripts/provision), if any. */
export function provisionOf({ file }: TestFile): string | undefined {
  return /^test\/(integration|system|nightly)\//.exec(file)?.[1];
}
