import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { warningsOf } from '../../../tools/doctor/checked-swarm.ts';
import { hubSteps } from '../../../tools/init/hub.ts';
import { turtlebotFiles } from '../../../tools/init/turtlebot4.ts';
import { roost } from '../../bin/run-roost.ts';

const EXAMPLE_POSE = expect.stringMatching(/^r1 and r2 will not start.* --record p1/);

async function init(...options: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), 'roost-init-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const outcome = await roost(['init', '--board', 'turtlebot4', '--robots', '2', ...options], {
    cwd,
  });
  return { ...outcome, cwd, config: loadSwarm(join(cwd, 'swarm.yaml'), { env: {} }) };
}

test('the file has a pose for each pad, and levels above the power-off at 12 %', async () => {
  const { config, stdout } = await init('--pads', '2');
  expect(config.boards.get('r2')).toMatchObject({ kind: 'ros2', dockPoses: { p1: {}, p2: {} } });
  expect(config.charging).toMatchObject({ emptyAt: 12, criticalBelow: 20 });
  expect(warningsOf(config)).toEqual([EXAMPLE_POSE]);
  expect(stdout).toContain('roost pad p1');
});

test('init writes the rosbridge unit, and keeps an existing one', async () => {
  const { cwd, stdout } = await init();
  const unit = join(cwd, 'rosbridge.service');
  expect(readFileSync(unit, 'utf8')).toContain('ROS_SUPER_CLIENT=True');
  expect(stdout).toContain('sudo cp rosbridge.service');
  expect(turtlebotFiles(cwd)).toEqual([]);
});

test('with a hub, the poses are recorded through a tunnel before flashing', () => {
  const steps = hubSteps('swarm.yaml', { board: 'turtlebot4' }, null);
  expect(steps).toMatch(/enable --now.*:9090 ubuntu@r1.local.*--record p1.*flash --all/s);
});

test('init and check recommend a controller if two robots guard the pad', async () => {
  const { config, stderr } = await init('--guard', 'robots');
  expect(warningsOf(config)).toHaveLength(2);
  const warning = warningsOf(config).find((one) => one.includes('guard: controller'));
  expect(stderr).toContain(warning);
});
