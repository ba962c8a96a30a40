/** The example rover in scenes that the random mishaps reach only rarely, written as an owner would. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simulate } from '../../../bin/testing.ts';
import type { Simulation } from '../../../sim/testing/index.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';
import { makeProject } from './project.ts';

const scratch = scratchFolder();

async function start(options: string, description?: string) {
  const project = await makeProject(scratch, description ? 'typescript' : 'rover', options);
  if (description) project.write('floor.yaml', description);
  return { project, floor: () => simulate({ config: project.config, seed: SEED }) };
}

test.each(['typescript', 'johnny-five', 'rover'] as const)(
  'the test in docs/start/test.md passes with the program %s',
  async (name) => {
    const { config } = await makeProject(scratch, name);
    const page = readFileSync(join(import.meta.dirname, '../../../docs/start/test.md'), 'utf8');
    const body = /async \(\) => \{\n(.*?)\n\}\);/s.exec(page)![1]!;
    const code = `return (async () => { ${body.replace("'swarm.yaml'", 'config')} })()`;
    await new Function('simulate', 'expect', 'config', code)(simulate, expect, config);
    expect.assertions(3);
  },
);

test('a robot that has lost power in the lane keeps the next one out until it is back', async () => {
  using floor = await (await start('--robots 2')).floor();
  await floor.until(() => floor.robots.some(({ isInLane }) => isInLane));
  const [first, second] = floor.robots.toSorted((one) => (one.isInLane ? -1 : 1));
  const switchOn = first!.switchOff();
  await expect(floor.until(() => second!.isInLane, '70s')).rejects.toThrow('within 70s');
  switchOn();
  await floor.until(() => second!.isCharging, '3min');
  expect(floor.failures).toEqual([]);
});

test.each([1, 2])('stopped rovers let the next one in and out (docks: %d)', async (pads) => {
  using floor = await (await start(`--robots 4 --pads ${pads}`)).floor();
  const { swarm } = floor as unknown as Simulation;
  for (const running = new Set(floor.robots); running.size > 0;) {
    const isDue = ({ isCharging, battery }: (typeof floor.robots)[number]) =>
      isCharging && battery < 80;
    await floor.until(() => running.values().some(isDue));
    const robot = running.values().find(isDue)!;
    const host = swarm.hostOf(robot.id)!;
    await floor.run('1s');
    host.stop('the test', false);
    await floor.until(() => !host.alive);
    running.delete(robot);
    expect(robot.isInLane).toBe(false);
  }
  expect(floor.failures).toEqual([]);
});

test('five rovers end parked and charged', async () => {
  using floor = await (await start('--robots 5 --pads 2 --guard robots')).floor();
  await floor.run('30s');
  for (const { id } of floor.robots) await floor.command(id, 'park');
  await floor.run('4min');
  const restless = floor.robots.filter(
    (one) => one.isMoving || one.battery < 50 || (one.isInLane && !one.isDocked),
  );
  expect([restless, floor.alarms, floor.failures]).toEqual([[], [], []]);
});

test("large robots charge in the owner's room, at the swarm file's dock", async () => {
  const room = `size: [7, 5]
origin: [-1, -1]
obstacles: [{ at: [3, 2], size: [0.3, 3] }]
robot: { diameter: 0.35, speed: 0.9 }`;
  const { project, floor: open } = await start('--robots 2', room);
  project.edit(
    'swarm.yaml',
    'id: p1,',
    'id: p1, place: [5.7, 1], lane: { to: [4.5, 1], width: 0.5 },',
  );
  using floor = await open();
  for (const robot of floor.robots.toSorted((one, other) => one.battery - other.battery)) {
    await floor.until(() => robot.isCharging);
    expect(robot.position).toEqual({
      x: expect.closeTo(5.7, 1),
      y: expect.closeTo(1, 1),
      heading: expect.closeTo(0, -1.5),
    });
  }
  expect(floor.failures).toEqual([]);
});

test('a rover that ends a long patrol where it began is not stuck', async () => {
  const { config } = await makeProject(scratch, 'rover');
  using floor = await simulate({ config, seed: 1 });
  await floor.run('17min');
  expect(floor.failures).toEqual([]);
});
