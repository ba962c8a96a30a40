import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm } from '../../../../firmware/config/load.ts';
import { warningsOf } from '../../../../tools/doctor/checked-swarm.ts';
import { roost } from '../../run-roost.ts';

async function init(...options: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), 'roost-init-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const outcome = await roost(['init', '--board', 'turtlebot4', '--robots', '2', ...options], {
    cwd,
  });
  return { ...outcome, config: loadSwarm(join(cwd, 'swarm.yaml'), { env: {} }) };
}

test('the file has a pose for each pad, and levels above the power-off at 12 %', async () => {
  const { config, stdout } = await init('--pads', '2');
  expect(config.boards.get('r2')).toMatchObject({ kind: 'ros2', dockPoses: { p1: {}, p2: {} } });
  expect(config.charging).toMatchObject({ emptyAt: 12, criticalBelow: 20 });
  expect(warningsOf(config)).toEqual([]);
  expect(stdout).toContain('roost pad p1');
});

test('init and check recommend a controller if two robots guard the pad', async () => {
  const { config, stderr } = await init('--guard', 'robots');
  expect(warningsOf(config)).toEqual([expect.stringContaining('guard: controller')]);
  expect(stderr).toContain(warningsOf(config)[0]);
});
