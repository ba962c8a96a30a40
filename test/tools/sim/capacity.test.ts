/** `roost sim` and its reports judge the number of pads as `roost plan` does. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { pad, robots, writeSwarm } from './swarm-files.ts';

const folder = scratchFolder();
const roost = (line: string) => roostHere(line.split(' '), { cwd: folder });
const BORDERLINE = '--robots 6 --pads 2 --work 4h --charge 90min';

const [first, second, ...others] = robots(5);
const mixed = writeSwarm(folder, 'mixed.yaml', {
  robots: [
    { ...first, pads: ['a'], battery: 'turtlebot4' },
    { ...second, pads: ['a'], charging: { requestBelow: 50 } },
    ...others,
  ],
  pads: [pad('a'), pad('b')],
});
const scheduled = writeSwarm(folder, 'scheduled.yaml', {
  robots: robots(5),
  charging: { topUpBelow: 60, emptyAt: 20, schedule: [{ from: '22:00', to: '06:00', park: true }] },
});

test.each([
  BORDERLINE,
  '--robots 5 --pads 2 --work 4h --charge 90min',
  '--robots 12 --pads 2 --work 4h --charge 45min --drive 2min',
  '--robots 12 --pads 3 --work 4h --charge 45min --drive 2min',
  '--robots 5 --pads 2 --battery turtlebot4',
  '--robots 4 --pads 1 --battery rest=0.6 --set charging.topUpBelow=60',
  `-c ${mixed}`,
  `-c ${mixed} --robots 9 --pads 3 --work 5h`,
  `-c ${scheduled}`,
  `-c ${scheduled} --battery rover`,
])('the verdict for %s is that of the plan', async (options) => {
  const [plan] = JSON.parse((await roost(`plan ${options} --json`)).stdout).zones;
  const [capacity] = JSON.parse((await roost(`sim ${options} --for 5s --json`)).stdout).capacity;
  expect(capacity).toMatchObject({ isEnough: plan.isEnough, fewestPads: plan.fewestPads });
  // The estimated share is the same too, and not only its side of the limit.
  const shown = /wait (under )?([\d.]+) %/.exec(capacity.reasons.join())!;
  expect(Math.abs(Number(shown[2]) - 100 * plan.groups[0].waitShare)).toBeLessThan(
    shown[1] ? 1.01 : 0.51,
  );
});

test('a share of waiting that is just too high is not rounded down to the limit', async () => {
  expect((await roost(`plan ${BORDERLINE}`)).stdout).toMatch(/^ +2 .* 5\.\d %$/m);
});

async function reportOf(options: string): Promise<string> {
  expect((await roost(`sim ${options} --report run.html`)).code).toBe(0);
  const html = readFileSync(join(folder, 'run.html'), 'utf8');
  return html
    .slice(html.indexOf('<h1>'), html.indexOf('<script'))
    .replaceAll(/(<[^>]*>|\s)+/g, ' ')
    .trim();
}

test('the report of a run that happened to go well still advises the pads of the plan', async () => {
  const text = await reportOf(`${BORDERLINE} --for 2h`);
  expect(text).toMatch(/^Too few pads/);
  expect(text).toContain('2 pads are not enough for 6 robots: use 3 pads');
});

test("a scenario's report judges its pads, and explains its speed and its battery drops", async () => {
  const text = await reportOf('--seed 7 --faults crash --for 1min');
  expect(text.match(/guarantees held/gi)).toHaveLength(1);
  expect(text).toMatch(/pads? (is|are) (not )?enough for \d+ robots/);
  expect(text).toContain('multiply the waiting times by 60');
  expect(text).toContain('sets the batteries to requestBelow');
  expect(await reportOf('--robots 2 --work 4h --for 1min')).not.toMatch(
    /multiply|sets the batteries/,
  );
});
