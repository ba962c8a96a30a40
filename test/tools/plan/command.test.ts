/** `roost plan` as a user sees it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const empty = scratchFolder();
const plan = (...args: string[]) => roostHere(['plan', ...args], { cwd: folder });

test('reports whether there are enough pads, and how many are needed', async () => {
  const { code, stdout, stderr } = await plan('--robots', '12', '--pads', '2');
  expect([code, stderr]).toEqual([0, '']);
  expect(stdout).toMatchInlineSnapshot(`
    "2 pads are not enough for 12 robots. Each pad is in use 90 % of the time.
    The average wait is 24 min, and 1 in 100 waits is longer than 1 h 37 min.
    The pads supply enough charge for the robots to work at most 84 % of the time.
    12 robots need 3 pads.
    2 pads can serve up to 10 robots.

    pads  in use  average wait  1 in 100 waits  at work  waiting
       2  90 %    24 min        1 h 37 min      78 %     7 %
       3  63 %    5 min         43 min          83 %     2 %

    Assumptions:
      A full battery lasts 8 h (--work), and a full charge takes 90 min (--charge).
      Batteries charge at a constant rate and last until 0 % (--battery).
      The drive to a pad takes 1 min (--drive or --distance).
      Robots request a pad at 35 % and charge to 90 %.
      There are enough pads if robots spend at most 5 % of their time waiting.
    "
  `);
  const { stdout: enough } = await plan('--robots', '12', '--pads', '3');
  expect(enough).toMatchInlineSnapshot(`
    "3 pads are enough for 12 robots. Each pad is in use 63 % of the time.
    The average wait is 5 min, and 1 in 100 waits is longer than 43 min.
    3 pads can serve up to 17 robots, so you can add 5 more.

    pads  in use  average wait  1 in 100 waits  at work  waiting
       3  63 %    5 min         43 min          83 %     2 %
       4  48 %    1 min         25 min          84 %     under 1 %

    Assumptions:
      A full battery lasts 8 h (--work), and a full charge takes 90 min (--charge).
      Batteries charge at a constant rate and last until 0 % (--battery).
      The drive to a pad takes 1 min (--drive or --distance).
      Robots request a pad at 35 % and charge to 90 %.
      There are enough pads if robots spend at most 5 % of their time waiting.
    "
  `);
});

test('accepts times and lengths with units, and prints JSON', async () => {
  const args = ['--robots', '4', '--pads', '4', '--work', '4h', '--charge', '45min', '--json'];
  const { stdout } = await plan(...args, '--distance', '120m');
  expect(JSON.parse(stdout)).toEqual({
    schemaVersion: 1,
    zones: [
      expect.objectContaining({
        ...{ zone: null, robots: 4, pads: 4, isEnough: true, waitMs: 0, longWaitMs: 0 },
        reckonedWith: {
          ...{ batteryMs: 14_400_000, chargeMs: 2_700_000, wayMs: 240_000 },
          ...{ requestBelow: 35, chargeTo: 90 },
        },
      }),
    ],
  });
});

describe('with a swarm file', () => {
  test('reads robots, pads and levels from it, unless options override them', async () => {
    await roostHere(['init', '.', '--robots', '7', '--pads', '2'], { cwd: folder });
    const levels = ['--set', 'charging.requestBelow=20', '--set', 'charging.chargeTo=95'];
    const read = async (...args: string[]) =>
      JSON.parse((await plan('--json', ...args)).stdout).zones[0];
    expect(await read()).toMatchObject({ zone: null, robots: 7, pads: 2 });
    expect(await read('--pads', '1', ...levels)).toMatchObject({
      ...{ robots: 7, pads: 1 },
      reckonedWith: { requestBelow: 20, chargeTo: 95 },
    });
  });

  test("that is invalid, reports the error's location", async () => {
    writeFileSync(join(folder, 'broken.yaml'), 'robots: 5\n');
    const { code, stderr } = await plan('-c', 'broken.yaml');
    expect([code, stderr]).toEqual([3, expect.stringContaining('broken.yaml')]);
  });
});

test.each([
  [['--pads', '2']],
  [['--robots', '0']],
  [['--work', '8']],
  [['--distance', '120']],
  [['--distance', '9m', '--drive', '9s']],
])('%j exits with 2, and prints a fix', async (args) => {
  const { code, stderr } = await roostHere(['plan', ...args], { cwd: empty });
  expect(code).toBe(2);
  expect(stderr).toMatchSnapshot();
});

describe('--battery', () => {
  const fleet = ['--robots', '4', '--pads', '1'];

  test('plans with a preset, and warns that its robots do not outlast the queue', async () => {
    const { stdout, stderr, code } = await plan(...fleet, '--battery', 'turtlebot4');
    expect(code).toBe(0);
    expect(stderr + stdout.slice(stdout.indexOf('Assumptions'))).toMatchInlineSnapshot(`
      "roost: swarm.yaml is not used in this estimate; add -c swarm.yaml to use its settings
      roost: warning: robots may run out of battery in the queue: a waiting robot lasts 67 min, but 1 in 100 waits is longer than 4 h 33 min; add a pad, or raise charging.requestBelow
      Assumptions:
        A full battery lasts 3 h 8 min (--work), and a full charge takes 2 h 12 min (--charge).
        Charges slow down over their last 25 points (lithium-ion), batteries are full at 100 % and empty at 12 %, an idle robot draws 63 % of its working power, gauges are smooth, robots have a current sensor, and chargers are steady (--battery). Only roost sim models gauges and chargers.
        The drive to a pad takes 1 min (--drive or --distance).
        Robots request a pad at 35 % and charge to 90 %.
        There are enough pads if robots spend at most 5 % of their time waiting.
      "
    `);
  });

  test('is overridden by --work', async () => {
    const { stdout } = await plan(...fleet, '--battery', 'turtlebot4', '--work', '8h', '--json');
    const times = { batteryMs: 480 * 60_000, chargeMs: 132 * 60_000 };
    expect(JSON.parse(stdout).zones[0].reckonedWith).toMatchObject(times);
  });

  test.each(['roomba', 'rest=7', 'gague=voltage', 'work=3', '', '__proto__=1'])(
    'rejects "%s" with a usage error',
    async (list) => {
      const { stderr, code } = await plan(...fleet, '--battery', list);
      expect([code, stderr]).toEqual([2, expect.stringContaining(`--battery ${list}: `)]);
    },
  );
});
