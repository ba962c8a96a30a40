/** A swarm of the latest release upgrades one board at a time, with robots docked, without a collision. */

import { beforeAll, describe, expect, test } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';
import { die, LONG_MS } from './mixed/cases.ts';
import { type Core, currentCore, releasedCore } from './mixed/core.ts';
import { type Machine, Site } from './mixed/site.ts';
import { LATEST_RELEASE } from './releases.ts';

const BARE = ' without waitUntilClear';
/** The boards in the order of their updates. Without a controller, r3 leads. */
const WITH_CONTROLLER = ['p1 r1 r2 r3', 'r1 r2 r3 p1'];
const WITHOUT_CONTROLLER = ['r1 r2 r3', 'r3 r2 r1'];
const ORDERS = {
  'guard: controller': WITH_CONTROLLER,
  'guard: hub': WITH_CONTROLLER,
  'guard: robots': WITHOUT_CONTROLLER,
  '12 pads': WITHOUT_CONTROLLER,
};
const UPGRADES = Object.entries(ORDERS).flatMap(([name, orders]) =>
  [name, name + BARE].flatMap((file) => orders.map((order) => ({ file, order }))),
);

const scratch = scratchFolder();
let old: Core;
let current: Core;

beforeAll(async () => {
  old = releasedCore(LATEST_RELEASE, scratch);
  current = await currentCore(scratch, old.files);
});

describe.each(UPGRADES)('with $file, in the order $order', ({ file, order }) => {
  const ids = order.split(' ');
  const hasOnePad = !file.startsWith('12 pads');

  function newSite(): { site: Site; robots: Machine[]; boards: Machine[] } {
    const site = new Site(
      ids.map(() => old),
      file,
    );
    const boards = ids.map((id) => site.machines[['r1', 'r2', 'r3', 'p1'].indexOf(id)]!);
    return { site, robots: site.machines.slice(0, 3), boards };
  }

  // Without the setting, a robot of the release undocks for its update.
  if (!file.endsWith(BARE))
    test('a charge continues while others wait', () => {
      const { site, robots, boards } = newSite();
      site.r1.command('charge');
      site.reach(site.r1, 'docked');
      for (const board of boards) {
        for (const robot of robots.slice(1)) robot.command('charge');
        site.update(board, current);
        expect(site.r1.place).toBe('docked');
      }
      site.r2.command('charge');
      site.r1.command('release');
      site.reach(site.r2, 'docked');
      expect(site.hasCollision).toBe(false);
    });

  test.each(['update', 'install'] as const)('all robots take turns after each %s', (restart) => {
    const { site, robots, boards } = newSite();
    // These run programs that forget their place when they restart.
    for (const robot of robots.slice(1)) {
      robot.isForgetful = true;
      site.install(robot, old);
    }
    for (const board of boards) {
      // An update finds its robot docked. `install` cuts the power instead of stopping the member.
      const first = robots.includes(board) ? board : site.r1;
      first.command('charge');
      site.reach(first, 'docked');
      for (const robot of robots) robot.command('charge');
      site[restart](board, current);
      const unserved = new Set(robots);
      for (let turn = 0; turn < 100 && unserved.size > 0; turn += 1) {
        for (const robot of robots.filter(({ place }) => place === 'docked')) {
          unserved.delete(robot);
          robot.command('release');
        }
        for (const robot of unserved) robot.command('charge');
        site.run(5000);
      }
      expect(unserved.size).toBe(0);
      site.run(20_000);
    }
    expect(site.hasCollision).toBe(false);
  });

  /** Without the setting, a guard of the release admits the next robot after the lease. */
  const isProtected = (updated: readonly string[]): boolean =>
    !file.endsWith(BARE) ||
    (file.startsWith('guard: controller') ? ['p1'] : ids).every((id) => updated.includes(id));
  const steps = ids.map((_, at) => at + 1).filter((count) => isProtected(ids.slice(0, count)));

  if (hasOnePad)
    describe.each(['approaching', 'docked'] as const)('a robot that dies %s', (place) => {
      test.each(steps)('after %i updates closes the pad until it is removed', (count) => {
        const { site, boards } = newSite();
        for (const board of boards.slice(0, count)) site.update(board, current);
        die(site, place);
        site.r2.command('charge');
        site.run(LONG_MS + 40_000);
        for (const board of boards.slice(count)) if (board !== site.r1) site.update(board, current);
        site.r2.command('charge');
        site.run(10_000);
        expect([site.r2.place, site.hasCollision]).toEqual(['away', false]);
        site.remove(site.r1);
        site.reach(site.r2, 'docked');
        expect(site.hasCollision).toBe(false);
      });
    });

  // The old members must not make the pad less safe than it was, whatever they assume about it.
  test.each(ids.slice(0, -1))(
    'a docked robot that is cut off after the update of %s is not hit',
    (last) => {
      const { site, robots, boards } = newSite();
      site.r1.command('charge');
      site.reach(site.r1, 'docked');
      for (const board of boards.slice(0, ids.indexOf(last) + 1)) site.update(board, current);
      site.isLost = (_, from, to) => from === site.r1 || to === site.r1;
      for (const robot of robots.slice(1)) robot.command('charge');
      site.run(LONG_MS + 40_000);
      site.isLost = () => false;
      site.r1.command('release');
      site.run(360_000, () => robots.slice(1).some(({ place }) => place === 'docked'));
      expect(robots.slice(1).map(({ place }) => place)).toContain('docked');
      expect(site.hasCollision).toBe(false);
    },
  );
});

test('the same death causes a collision if the release runs without waitUntilClear', () => {
  const site = new Site([old, old, old, old], `guard: controller${BARE}`);
  die(site, 'docked');
  site.r2.command('charge');
  site.reach(site.r2, 'docked');
  expect(site.hasCollision).toBe(true);
});
