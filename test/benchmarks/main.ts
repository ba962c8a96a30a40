/**
 * `npm run bench`: measures speed and resource use on this machine.
 *
 *   npm run bench -- --only hand-over    one of the BENCHMARKS below
 *   npm run bench -- --beside COMMIT     compare the simulator and the search with a commit
 *   npm run -s bench -- --json           print JSON; progress goes to stderr
 */

import { parseArgs } from 'node:util';
import { type Figure, table } from './figures.ts';

const BENCHMARKS: Readonly<Record<string, () => Promise<Figure[]>>> = {
  'hand-over': async () => (await import('./hand-over.ts')).handOver(),
  recovery: async () => (await import('./recovery.ts')).recovery(),
  'cold-start': async () => (await import('./cold-start.ts')).coldStart(),
  idle: async () => (await import('./idle.ts')).idle(),
  frames: async () => (await import('./frames.ts')).frames(),
  explore: async () => (await import('./explore.ts')).explore(),
  member: async () => (await import('./member.ts')).member(),
  simulator: async () => (await import('./simulator.ts')).simulator(),
  scale: async () => (await import('./scale.ts')).scale(),
  'pad-use': async () => (await import('./pad-use.ts')).padUse(),
  plan: async () => (await import('./plan.ts')).plan(),
  policies: async () => (await import('./charging.ts')).policies(),
  'fleet-size': async () => (await import('./charging.ts')).fleetSize(),
  sites: async () => (await import('./scarcity.ts')).sites(),
  overload: async () => (await import('./overload.ts')).overload(),
  faulty: async () => (await import('./scarcity.ts')).faulty(),
  mixed: async () => (await import('./scarcity.ts')).mixed(),
  levels: async () => (await import('./scarcity.ts')).levels(),
  gauges: async () => (await import('./gauges.ts')).gauges(),
  shift: async () => (await import('./charging.ts')).shift(),
  deadlines: async () => (await import('./deadlines.ts')).deadlines(),
  'token-wait': async () => (await import('./token-wait.ts')).tokenWait(),
  'air-share': async () => (await import('./air-share.ts')).airShare(),
  boards: async () => (await import('./boards.ts')).boards(),
  page: async () => (await import('./page.ts')).page(),
  monitor: async () => (await import('./monitor.ts')).monitor(),
  telemetry: async () => (await import('./telemetry.ts')).telemetry(),
  firmware: async () => (await import('./firmware.ts')).firmware(),
  'link-cpu': async () => (await import('./link-cpu.ts')).linkCpu(),
  'python-stop': async () => (await import('./python-stop.ts')).pythonStop(),
  floor: async () => (await import('./floor.ts')).floor(),
  'floor-speed': async () => (await import('./floor.ts')).floorSpeed('typescript'),
  'floor-speed-rover': async () => (await import('./floor.ts')).floorSpeed('rover'),
  'floor-handover': async () => (await import('./floor.ts')).floorHandover(),
  edit: async () => (await import('./edit.ts')).edit(),
  'edit-typescript': async () => (await import('./edit.ts')).editTypeScript(),
  locks: async () => (await import('./locks.ts')).locks(),
  interfaces: async () => (await import('./interfaces.ts')).interfaces(),
};

/** These install other servers or take up to an hour, so they run only when they are named. */
const BY_NAME = [
  'edit',
  'edit-typescript',
  'locks',
  'interfaces',
  'floor',
  'floor-speed',
  'floor-speed-rover',
  'floor-handover',
];

const { values } = parseArgs({
  options: {
    json: { type: 'boolean' },
    only: { type: 'string', multiple: true },
    beside: { type: 'string' },
  },
});
const { beside } = values;
const names =
  values.only ??
  (beside === undefined ? Object.keys(BENCHMARKS).filter((name) => !BY_NAME.includes(name)) : []);
const unknown = names.filter((name) => !Object.hasOwn(BENCHMARKS, name));
if (unknown.length > 0) {
  const known = Object.keys(BENCHMARKS).join(', ');
  process.stderr.write(`bench: unknown benchmark '${unknown.join()}'; use one of: ${known}\n`);
  process.exit(2);
}

const figures: Figure[] = beside === undefined ? [] : (await import('./beside.ts')).beside(beside);
for (const name of names) figures.push(...(await BENCHMARKS[name]!()));
process.stdout.write(
  values.json ? `${JSON.stringify({ schemaVersion: 1, figures })}\n` : table(figures),
);
