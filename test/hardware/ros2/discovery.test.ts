// How Roost finds the robot's servers, and what that costs the robot.

import { describe, expect, test } from 'vitest';
import { sampled } from '../../support/campaign.ts';
import {
  actions,
  DOCK_POSE,
  dock,
  drive,
  leave,
  MODELS,
  openDocked,
  openStage,
  reach,
} from './stage.ts';

const waitingPose = { x: 1, y: -1, yaw: 0 };
const TURTLEBOT = MODELS['TurtleBot 4 on Jazzy'];

describe.each(Object.entries(MODELS))('%s', (_, model) => {
  const board = { ...model.board, waitingPose };

  sampled(test).each(['forgets', 'remembers'] as const)(
    'takes two turns without an alarm, through a plain client that %s the servers',
    async (plainClient) => {
      const on = await openStage({ ...model, board, plainClient });
      on.robot.stagingMs = 15_000;
      for (const step of [dock, leave, dock, leave]) await step(on);
      expect(on.robot.where).toBe('away');
      expect(on.reports.filter(({ alarm }) => alarm !== null)).toEqual([]);
    },
  );

  test('needs no trial goal with a super client', async () => {
    const on = await openDocked({ ...model, board });
    await leave(on);
    expect(on.robot.bridge.trials).toEqual([]);
  });
});

test('a server that is discovered too late for the first goal raises no alarm', async () => {
  const on = await openDocked({ ...TURTLEBOT, plainClient: 'remembers', discoversSlowly: true });
  await leave(on);
  expect(on.reports.filter(({ alarm }) => alarm !== null)).toEqual([]);
});

sampled(test).each([
  ['crashed', undefined, 1],
  ['crashed', 'forgets', 1],
  ['inactive', undefined, 0],
  ['inactive', 'forgets', 15],
] as const)(
  'half an hour with Nav2 %s (plain client: %s) leaves at most %d threads in an old rosbridge',
  async (how, plainClient, threads) => {
    const on = await openDocked({
      ...MODELS['TurtleBot 4 on Humble'],
      rosbridge: '2.0.0',
      plainClient,
    });
    on.robot.breakNav2(how);
    await drive(on, 'leave', 30 * 60_000);
    expect(on.body.report()).toMatchObject({
      place: 'docked',
      alarmCode: 'navigation-unavailable',
    });
    expect(on.body.report().alarm).toContain('ROS_SUPER_CLIENT=True');
    expect(on.robot.bridge.clients.size).toBeLessThanOrEqual(threads);
  },
);

test('a robot stays docked through a restart of rosbridge until Nav2 is back', async () => {
  const on = await openDocked(TURTLEBOT);
  on.robot.breakNav2('crashed');
  for (const _ of [1, 2]) {
    on.robot.cut();
    await on.pass(10_000);
    await drive(on, 'leave', 20_000);
    expect([on.body.report().place, on.robot.where]).toEqual(['docked', 'docked']);
  }
  on.robot.restartNav2();
  await reach(on, 'away');
});

test('a base that was carried in front of one of two docks does not guess which', async () => {
  const dockPoses = { p1: { ...DOCK_POSE, y: 3 }, p2: DOCK_POSE };
  const on = await openStage({ ...TURTLEBOT, usablePads: ['p1', 'p2'], board: { dockPoses } });
  on.robot.moveTo({ x: 3, y: 3 });
  on.robot.breakNav2('crashed');
  on.robot.position = { x: 3.5, y: -1 };
  await on.pass(60_000);
  await drive(on, 'approach', 60_000);
  expect(actions(on)).not.toContain('/dock');
  expect(on.body.report()).toMatchObject({ place: 'away', isStranded: true });
  expect(on.body.report().reachablePad).toBeUndefined();
});
