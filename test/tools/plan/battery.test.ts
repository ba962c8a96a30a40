/** The setting `battery` in `sim`, `plan`, `check` and `init`. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm, writeNewKey } from '../../../firmware/config/index.ts';
import { profileOf } from '../../../sim/world/fleet.ts';
import { addToFile } from '../../../tools/members/add-to-file.ts';
import { batteryOf, batteryWarnings } from '../../../tools/plan/battery.ts';
import { planOf } from '../../../tools/sim/plan.ts';
import type { ScenarioFlags } from '../../../tools/sim/scenario-options.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { voltageLog } from '../../sim/battery-log/synthetic.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { pad, writeSwarm } from '../sim/swarm-files.ts';

const MINUTE_MS = 60_000;
const cwd = scratchFolder();
const folder = join(cwd, 'my lab');
const log = join(folder, 'day 1, r1.csv');
mkdirSync(folder);
writeNewKey(join(folder, 'swarm.key'));
writeFileSync(log, voltageLog());

const roost = (...words: string[]) => roostHere(words, { cwd });
const fleet = (...own: object[]) =>
  own.map((more, at) => ({ id: `r${at + 1}`, board: 'virtual', ...more }));
const file = (settings: object) =>
  writeSwarm(folder, 'swarm.yaml', {
    key: { file: './swarm.key' },
    robots: fleet({}),
    pads: [pad('p1')],
    ...settings,
  });
const simulated = (settings: object, flags: ScenarioFlags = {}) =>
  planOf(null, { config: file(settings), ...flags }, () => {});
const planned = async (settings: object, ...options: string[]) =>
  JSON.parse((await roost('plan', '--json', '-c', file(settings), ...options)).stdout).zones;
async function warnings(config: string): Promise<string> {
  const { code, stdout } = await roost('check', '--json', '-c', config);
  expect(code).toBe(0);
  return JSON.parse(stdout).warnings.join('\n');
}

test.each([
  ['turtlebot4,fullAt=80', undefined, 'turtlebot4,fullAt=80'],
  ['day 1, r1.csv,cells=3', undefined, `${log},cells=3`],
  [{ log: 'day 1, %id.csv' }, 'cells=3', `${log},cells=3`],
  ['turtlebot4', 'gauge=stepped', 'turtlebot4,gauge=stepped'],
  ['missing.csv,fullAt=80', 'rover', 'rover'],
])('the setting %j with the option %s equals one option', async (battery, option, whole) => {
  expect(simulated({ battery }, option ? { battery: option } : {})).toEqual(
    simulated({}, { battery: whole }),
  );
  expect(await planned({ battery }, ...(option ? ['--battery', option] : []))).toEqual(
    await planned({}, '--battery', whole),
  );
});

test("a robot's preset replaces the swarm's, its properties adjust it, and options override both", () => {
  const robots = fleet({ battery: 'rover' }, { battery: 'work=1h' });
  const { scenario, assumptions } = simulated(
    { battery: 'turtlebot4', robots },
    { robots: 3, charge: 50 * MINUTE_MS },
  );
  expect([0, 1, 2].map((position) => profileOf(scenario, position).battery)).toEqual(
    ['rover', 'turtlebot4,work=1h', 'turtlebot4'].map((text) => batteryOf(`${text},charge=50min`)),
  );
  expect(assumptions).toContainEqual(expect.stringContaining('r1 works for 1 h 40 min'));
});

test('the load of a mixed fleet is the sum of its loads', async () => {
  const robots = fleet({ battery: 'work=1h,charge=1h' }, { battery: 'work=9h,charge=1h' });
  const [{ busyShare }] = await planned({ robots }, '--pads', '2', '--drive', '1s');
  expect(2 * busyShare).toBeCloseTo(0.5 + 0.1);
});

test('each zone has its battery, unless --set overrides it', async () => {
  const zones = { east: {}, west: { battery: 'rover' } };
  const members = { robots: fleet({ id: '%zone-r1' }), pads: [pad('%zone-p1')] };
  const settings = { ...members, zone: undefined, zones, battery: 'turtlebot4' };
  const lasting = (...minutes: number[]) =>
    minutes.map((one) => ({ reckonedWith: { batteryMs: one * MINUTE_MS } }));
  expect(await planned(settings)).toMatchObject(lasting(188, 100));
  expect(await planned(settings, '--set', 'battery=work=1h')).toMatchObject(lasting(60, 60));
  expect(simulated(settings).assumptions).toContainEqual(
    expect.stringMatching(/west.* 1 h 40 min/),
  );
});

test.each([
  ['turtelbot4', "did you mean 'turtlebot4'"],
  ['missing.csv', 'my lab/missing.csv: file not found'],
  [50, 'cannot be the number 50'],
])('battery: %s stops a forecast, but check only warns', async (battery, message) => {
  const config = file({ battery });
  expect(await warnings(config)).toContain(message);
  for (const command of ['sim', 'plan'])
    expect(await roost(command, '-c', config)).toMatchObject({
      code: 3,
      stderr: expect.stringMatching(`swarm.yaml:\\d+:\\d+: .*${message}`),
    });
});

test('check prints the assumptions of a log before its verdict', async () => {
  const config = file({ battery: { log, chemistry: 'li-ion' } });
  expect((await roost('check', '-c', config)).stdout).toMatch(/chemistry=lithium-ion.*is valid/s);
  expect(await warnings(config)).not.toContain('chemistry');
});

test('check leaves a large log to plan', async () => {
  writeFileSync(join(folder, 'large.csv'), Buffer.alloc(2 ** 21));
  expect(await warnings(file({ battery: 'large.csv' }))).toContain('was not checked');
});

test('check names the pads that are too few for the robots that fit only them', async () => {
  const robots = fleet(...Array(3).fill({ pads: ['p2'] }), {});
  const config = file({ battery: 'turtlebot4', robots, pads: [pad('p1'), pad('p2')] });
  expect(await warnings(config)).toContain('(p2 for r1, r2, r3): use 2 pads');
});

test.each([
  ['turtlebot4', 2, undefined],
  ['turtlebot4 --pads 2', 3, undefined],
  ['turtlebot4 --robots 3', 3, '2'],
  ['turtlebot4 --robots 7 --pads 3', 7, '4'],
  ['program --robots 7', 7, '2'],
  ['virtual --robots 7', 7, undefined],
])(
  'init --board %s writes %i robots, and asks for %s pads as check does',
  async (options, robots, pads) => {
    const { code, stderr } = await roost('init', options, '--board', ...options.split(' '));
    const config = join(cwd, options, 'swarm.yaml');
    expect(code).toBe(0);
    expect(loadSwarm(config).roster.robots).toHaveLength(robots);
    for (const text of [stderr, await warnings(config)])
      expect(/use (\d+) pads/.exec(text)?.[1]).toBe(pads);
  },
);

test('a TurtleBot file without the setting is told which line to add', async () => {
  await roost('init', 'old', '--board', 'turtlebot4');
  const config = join(cwd, 'old/swarm.yaml');
  const line = 'battery: turtlebot4';
  writeFileSync(config, readFileSync(config, 'utf8').replace(/^battery: .*/m, ''));
  expect(await warnings(config)).toContain(line);
  expect((await roost('plan', '-c', config)).stderr).toContain(line);
  expect(planOf(null, { config }, () => {}).assumptions!.join()).toContain(line);
});

test('an added robot has the battery of the robot that it is like', () => {
  const config = file({ robots: fleet({ battery: 'rover,rest=0.5' }) });
  const { after } = addToFile(config, [], { id: 'r2', role: 'robot' });
  expect(after.batteries![1]).toMatchObject({ robot: 'r2', value: 'rover,rest=0.5' });
});

test.each([['fullVolts=4.1'], [log]])(
  'li-ion and lithium-ion are the same chemistry (%#)',
  (start) => {
    expect(batteryOf(`${start},chemistry=lithium-ion`)).toEqual(
      batteryOf(`${start},chemistry=li-ion`),
    );
  },
);

test.each([
  ['rest=0,6,turtlebot4', 'turtlebot4,rest=0.6'],
  ['rest = 0, 6', 'rest=0.6'],
  ['work=1,5h,fullAt=80,5,rover', 'rover,work=90m,fullAt=80.5'],
  ['lipo,emptyVolts=3,25,rover', 'rover,chemistry=lithium-ion,emptyVolts=3.25'],
  ['li-ion', 'chemistry=lithium-ion'],
  ['chemistry=LiPo', 'chemistry=lithium-ion'],
  ['LiFePO4,rover', 'rover,chemistry=lifepo4'],
])('--battery %s means %s', (typed, meant) => {
  expect(batteryOf(typed)).toEqual(batteryOf(meant));
  expect(batteryWarnings(null, typed)).toEqual([]);
});

test.each([['rover,turtlebot4', "'rover' is ignored"]])(
  'the battery %s is accepted with a warning by plan, sim and check',
  async (battery, warning) => {
    const printed = [(await roost('plan', '-c', file({}), '--battery', battery)).stderr];
    planOf(null, { battery }, (text) => printed.push(text));
    planOf(file({ battery }), {}, (text) => printed.push(text));
    printed.push(await warnings(file({ battery })));
    expect(printed.filter((text) => text.includes(warning))).toHaveLength(4);
  },
);
