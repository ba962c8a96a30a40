// A resting robot drives to its waiting pose, judged by its true position.

import { describe, expect, test } from 'vitest';
import { exampleWaitingPose } from '../../../hardware/ros2/example-poses.ts';
import { metersBetween, type Point } from '../../../hardware/ros2/nav2.ts';
import { sampled } from '../../support/campaign.ts';
import type { Nav2Robot } from './nav2-robot.ts';
import { shareDock } from './shared-dock.ts';
import { actions, dock, leave, MODELS, openStage, type Stage } from './stage.ts';

const waitingPose = { x: 0, y: 3, yaw: 0 };
const ELSEWHERE = { x: 0, y: -4 };
const WAIT = { do: 'wait', pad: 0, ahead: 1, makeWay: 0 } as const;
const PARK = { do: 'stop', makeWay: 0 } as const;
const WORK = { do: 'work', makeWay: 0 } as const;

function navigate({ robot }: Stage, position: Point): void {
  const pose = { position, orientation: { z: 0, w: 1 } };
  robot.sendGoal('navigate_to_pose', { pose: { header: { frame_id: 'map' }, pose } });
}

async function expectRestAt(on: Stage, point: Point): Promise<void> {
  await on.pass(90_000);
  expect(metersBetween(on.robot.position, point)).toBeCloseTo(0);
  const way = point === waitingPose ? 'made' : 'unmade';
  expect(on.body.report()).toMatchObject({ place: 'away', way, alarm: null });
}

const published = ({ robot }: Stage): string[] => robot.heard.get('/roost')!;

sampled(describe).each(Object.entries(MODELS).reverse())('%s', (_, model) => {
  const open = (): Promise<Stage> =>
    openStage({ ...model, board: { ...model.board, waitingPose } });

  async function onTheWay(command: typeof WAIT | typeof PARK = WAIT): Promise<Stage> {
    const on = await open();
    on.body.command(command);
    await on.pass(8000);
    expect(on.robot.motors).toBe('forward');
    return on;
  }

  test.each([WAIT, PARK])('makes way on $do, with one goal', async (command) => {
    const on = await onTheWay(command);
    if (command === WAIT) on.body.command({ ...WAIT, ahead: 0, next: true });
    await expectRestAt(on, waitingPose);
    expect(actions(on)).toHaveLength(1);
  });

  test.each([WAIT, PARK, WORK])(
    'does not pause in the lane if $do follows a departure',
    async (command) => {
      const on = await open();
      await dock(on);
      await leave(on);
      on.body.command(command);
      await on.pass(500);
      expect(on.robot.motors).toBe('forward');
      await expectRestAt(on, waitingPose);
    },
  );

  test.each([
    [WAIT, { do: 'stop' }],
    [PARK, { do: 'stop' }],
    [WAIT, { do: 'wait', pad: 0, ahead: 1 }],
    [WAIT, { do: 'work', held: true }],
    [PARK, WORK],
  ] as const)(
    'after %j, stops immediately on %j, and can continue later',
    async (first, second) => {
      const on = await onTheWay(first);
      on.body.command(second);
      await expectRestAt(on, on.robot.position);
      on.body.command(first);
      await expectRestAt(on, waitingPose);
    },
  );

  test('docks when it is called on the way', async () => {
    const on = await onTheWay();
    await dock(on);
    expect([on.robot.where, on.body.report().way]).toEqual(['docked', 'unmade']);
  });

  test.each(['isStuck', 'isBlocked'] as const)(
    'reports a failure while it %s, and recovers',
    async (defect) => {
      const on = await onTheWay();
      on.robot[defect] = true;
      await on.pass(100_000);
      expect(on.body.report()).toMatchObject({ way: 'failed', alarm: null });
      expect(on.notices).toHaveLength(1);
      expect(actions(on).length).toBeLessThanOrEqual(4);
      on.robot[defect] = false;
      await expectRestAt(on, waitingPose);
    },
  );

  test('retries a failed drive after a departure that no work follows', async () => {
    const on = await open();
    await dock(on);
    await leave(on);
    on.body.command(WORK);
    on.robot.hasPath = false;
    await on.pass(20_000);
    expect(on.body.report().way).toBe('failed');
    on.robot.hasPath = true;
    await expectRestAt(on, waitingPose);
  });

  test.each(['Nav2', 'rosbridge'])('continues after a restart of %s', async (what) => {
    const on = await onTheWay(PARK);
    if (what === 'Nav2') on.robot.breakNav2('crashed');
    else on.robot.cut();
    await on.pass(60_000);
    if (what === 'Nav2') on.robot.restartNav2();
    else on.body.command(PARK);
    await expectRestAt(on, waitingPose);
  });

  test.each([0, 8000, 60_000])(
    'leaves the robot to a program that sends a goal %d ms into a wait',
    async (ms) => {
      const on = await open();
      on.body.command(WAIT);
      await on.pass(ms);
      navigate(on, ELSEWHERE);
      await expectRestAt(on, ELSEWHERE);
      on.body.command({ ...WAIT, ahead: 0 });
      await expectRestAt(on, ELSEWHERE);
      expect(on.reports.map(({ way }) => way)).not.toContain('failed');
      on.body.command(PARK);
      await expectRestAt(on, waitingPose);
    },
  );

  test('leaves the robot to a program whose goal ends immediately', async () => {
    const on = await open();
    on.body.command(WAIT);
    navigate(on, on.robot.position);
    await expectRestAt(on, on.robot.position);
  });

  test.each([WAIT, WORK])(
    'does not repeat a drive that a program cancels during $do',
    async (command) => {
      const on = await open();
      await dock(on);
      await leave(on);
      on.body.command(command);
      on.robot.cancel(() => true);
      await expectRestAt(on, on.robot.position);
    },
  );

  test("lets a program's earlier goal finish, and then makes way", async () => {
    const on = await open();
    navigate(on, ELSEWHERE);
    await on.pass(1000);
    on.body.command(WAIT);
    await on.until('the goal is reached', () => metersBetween(on.robot.position, ELSEWHERE) < 0.01);
    await expectRestAt(on, waitingPose);
  });

  test.each(['drives without Nav2', 'is busy'])(
    'sends no goal while the program %s',
    async (what) => {
      const on = await open();
      on.body.command(WAIT);
      for (let second = 0; second < 30; second += 1) {
        if (what === 'is busy') on.robot.publishJob({ activity: 'busy' });
        else on.robot.moveTo({ x: -0.25 * second, y: -1 });
        await on.pass(1000);
      }
      expect(actions(on)).toEqual([]);
    },
  );

  test.each(['reports idle', 'is parked'])(
    'leaves a pausing robot that works without navigation goals alone until it %s',
    async (what) => {
      const on = await open();
      on.body.command({ do: 'work' });
      for (let second = 0; second < 10; second += 1) {
        on.robot.moveTo({ x: -0.25 * second, y: -1 });
        await on.pass(1000);
      }
      on.body.command(WAIT);
      await expectRestAt(on, on.robot.position);
      if (what === 'is parked') on.body.command(PARK);
      else on.robot.publishJob({ activity: 'idle' });
      await expectRestAt(on, waitingPose);
    },
  );

  test('does not cancel the goal with which a program answers work', async () => {
    const on = await onTheWay();
    on.robot.bridge.serviceDelayMs = 700;
    on.body.command(WORK);
    await on.until('work is published', () => published(on).length === 2);
    navigate(on, ELSEWHERE);
    await expectRestAt(on, ELSEWHERE);
  });

  test('with the real roles, a queued robot and a parked one both clear the lane', () => {
    const prepare = (robot: Nav2Robot) => robot.moveTo({ x: -1.2, y: 0 });
    return shareDock(
      model,
      [{ percent: 30 }, { percent: 80, prepare }],
      async (swarm, ...robots) => {
        const offset = (index: number): number =>
          metersBetween(robots[index]!.position, exampleWaitingPose(index));
        await swarm.until('r1 docks', 120_000, () => swarm.r1.isOnPad);
        expect(offset(1)).toBeGreaterThan(2);
        swarm.order(swarm.r2, 'charge');
        await swarm.until('r2 makes way', 30_000, () => offset(1) < 0.01);
        swarm.order(swarm.r2, 'park');
        swarm.order(swarm.r1, 'park');
        swarm.order(swarm.r1, 'release');
        await swarm.until('r1 makes way', 120_000, () => offset(0) < 0.01);
      },
    );
  });
});

test('the topic shows neither a permit nor its changes', async () => {
  const on = await openStage({ board: { waitingPose } });
  const commands = [
    WAIT,
    { ...WAIT, next: true },
    PARK,
    PARK,
    { do: 'stop', resume: true },
    PARK,
    WORK,
  ] as const;
  for (const command of commands) on.body.command(command);
  await on.pass(100);
  expect(published(on)).toEqual([
    '{"do":"wait","pad":"p1","ahead":1}',
    '{"do":"stop"}',
    '{"do":"stop"}',
    '{"do":"stop","resume":true}',
    '{"do":"work"}',
  ]);
});

test('a robot without a waiting pose reports no way, and stays where it is', async () => {
  const on = await openStage();
  on.body.command(PARK);
  await on.pass(30_000);
  expect(on.body.report()).not.toHaveProperty('way');
  expect(actions(on)).toEqual([]);
});
