/** The radio reaches only as far as the yard, so robots come home one at a time. */
import { expect, test } from 'vitest';
import type { Host } from '../../sim/world/host.ts';
import { bodyOf, connect, expectToCharge, MINUTE_MS, open } from './yard.ts';

test.each([
  { seed: 7, robots: 5, order: ['r1', 'r5', 'r1'] },
  { seed: 8, robots: 3, order: ['r3', 'r2', 'r3'], radio: 'hc12' },
  { seed: 9, robots: 8, order: ['r8', 'r1', 'r4'], radio: 'wifi', pads: 2 },
] as const)('robots that come into range one at a time charge: %j', ({ order, ...options }) => {
  const yard = open(options);
  const pads = yard.swarm.hosts.filter(({ isRobot }) => !isRobot);
  for (const robot of order.map(yard.host)) {
    connect(yard, pads);
    yard.run(2 * MINUTE_MS);
    connect(yard, [...pads, robot]);
    expectToCharge(yard, robot);
    robot.command('release');
    yard.run(20_000);
  }
});

test.each([
  ['r1', 'lan'],
  ['r3', 'lan'],
  ['r1', 'hc12'],
  ['r3', 'hc12'],
] as const)('%s has needed a pad for an hour when it comes into range, on %s', (name, radio) => {
  const yard = open({ seed: 10, robots: 3, radio });
  const robot = yard.host(name);
  connect(yard, []);
  bodyOf(robot).carryAway(30);
  yard.run(60 * MINUTE_MS);
  connect(yard, [robot, yard.host('p1')]);
  yard.run(4 * MINUTE_MS);
  expect([yard.swarm.failure, bodyOf(robot).onPad]).toEqual([null, 0]);
});

function countSaves({ disk }: Host): () => number {
  let saves = 0;
  const count = (): void => {
    saves += 1;
    disk.onWrite = count;
  };
  disk.onWrite = count;
  return () => saves;
}

test.each([
  { robots: 3, inRange: [] },
  { robots: 3, inRange: ['r2', 'p1'] },
  { robots: 6, inRange: ['r1', 'r2', 'r6', 'p1'] },
])('an hour without a majority does not wear the card: %j', ({ robots, inRange }) => {
  const yard = open({ seed: 8, robots });
  const saves = countSaves(yard.host('r2'));
  connect(yard, inRange.map(yard.host));
  yard.run(60 * MINUTE_MS);
  expect(saves(), 'saves in an hour').toBeLessThan(60);
  connect(yard, yard.swarm.hosts);
  yard.run(15_000);
  const leaders = yard.swarm.robots.map(({ role }) => role!.describe().leader);
  expect(new Set(leaders)).toEqual(new Set([`r${robots}`]));
});
