// A cancellation names no goal, so it hits whichever one is running when rosbridge gets to it.

import { describe, expect, test } from 'vitest';
import { sampled } from '../../support/campaign.ts';
import { leave, MODELS, openDocked, openStage, type Stage } from './stage.ts';

const waitingPose = { x: -3, y: -1, yaw: 0 };
const APPROACH = { do: 'approach', pad: 0 } as const;

async function expectToEnd(on: Stage, where: 'docked' | 'away'): Promise<void> {
  await on.pass(240_000);
  expect(on.reports.find(({ alarm }) => alarm !== null)).toBeUndefined();
  expect(on.robot.where).toBe(where);
}

sampled(describe, 2).each(Object.entries(MODELS).reverse())('%s', (_, model) => {
  const options = { ...model, board: { ...model.board, waitingPose } };

  sampled(describe).each([3000, 1500, 4500])('with %d ms for each service call', (delayMs) => {
    test.each(['nothing', 'stop', 'a reconnection'])(
      'no cancellation hits an approach after %s on the way to the waiting pose',
      async (event) => {
        const on = await openDocked(options);
        await leave(on);
        on.robot.bridge.serviceDelayMs = delayMs;
        if (event === 'stop') on.body.command({ do: 'stop' });
        if (event === 'a reconnection') on.robot.bridge.disconnect();
        await on.pass(500);
        on.body.command(APPROACH);
        await expectToEnd(on, 'docked');
        expect(on.robot.bridge.lateCancels).toEqual([]);
      },
    );

    test('no cancellation hits a departure after stop', async () => {
      const on = await openDocked(options);
      on.robot.bridge.serviceDelayMs = delayMs;
      on.body.command({ do: 'stop' });
      on.body.command({ do: 'leave' });
      await expectToEnd(on, 'away');
      expect(on.robot.bridge.lateCancels).toEqual([]);
    });
  });
});

test.each(['a timeout', 'a reconnection'])(
  'a goal that a cancellation hits after %s is sent again without an alarm',
  async (event) => {
    const on = await openStage();
    on.robot.stagingMs = 50_000;
    on.robot.bridge.serviceDelayMs = 40_000;
    on.body.command(APPROACH);
    await on.pass(100);
    on.robot.bridge.serviceDelayMs = 0;
    if (event === 'a reconnection') on.robot.bridge.disconnect();
    await on.pass(1000);
    on.body.command(APPROACH);
    await expectToEnd(on, 'docked');
    expect(on.robot.bridge.lateCancels).toEqual(['/dock_robot']);
  },
);
