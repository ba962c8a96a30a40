import { join } from 'node:path';
import { expect, test } from 'vitest';
import { measure } from '../../../tools/sim/advice/problems.ts';
import { rough } from '../../../tools/sim/pacing.ts';
import { planOf } from '../../../tools/sim/plan.ts';
import { runPart } from '../../../tools/sim/run-seed.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();

test.each([
  ['--pads 1', false],
  ['--pads 1 --robots 3', true],
  ['--pads 3 --robots 6', false],
  ['--pads 3 --robots 8', true],
])('the warning of init %s agrees with a simulated day of TurtleBots', async (options, isShort) => {
  const folder = join(cwd, `lab ${options}`);
  const { stderr } = await roostHere(
    ['init', folder, '--board', 'turtlebot4', ...options.split(' ')],
    { cwd },
  );
  const scenario = rough(planOf(null, { config: join(folder, 'swarm.yaml') }).scenario);
  const task = { scenario, given: null, commit: null, command: '', historyMs: scenario.forMs };
  const { result, histories } = runPart(task, 1, null);
  const { waitShare, critical } = measure(histories[0]!);
  expect(result.failure).toBeNull();
  expect(stderr.includes('not enough')).toBe(isShort);
  expect(waitShare > 0.05 || critical > 0).toBe(isShort);
});
