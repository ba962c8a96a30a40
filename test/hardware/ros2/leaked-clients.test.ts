// rosbridge keeps a client for each goal that finds no server. It worked with 108, and failed with 216.

import { describe, expect, test } from 'vitest';
import { sampled } from '../../support/campaign.ts';
import {
  dock,
  drive,
  MODELS,
  openDocked,
  openStage,
  reach,
  type Stage,
  type StageOptions,
} from './stage.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const OUTAGE_MS = 6 * HOUR_MS;
const TURTLEBOT = MODELS['TurtleBot 4 on Humble'];
const CLIENTS = [
  ['a plain client', 'forgets'],
  ['a super client', undefined],
] as const;

async function docked(options: StageOptions): Promise<Stage> {
  const on = await openDocked(options);
  on.robot.batteryEveryMs = 10_000;
  return on;
}

async function strand(on: Stage, forMs: number): Promise<void> {
  on.robot.breakNav2('crashed');
  await drive(on, 'leave', forMs);
  expect([on.body.report().isStranded, on.robot.where]).toEqual([true, 'docked']);
}

async function expectRecovery(on: Stage, withinMs: number): Promise<void> {
  on.robot.restartNav2();
  await on.pass(withinMs);
  expect(on.robot.where).not.toBe('docked');
  await reach(on, 'away');
}

describe.each(CLIENTS)('with rosbridge as %s', (_, plainClient) => {
  sampled(test, 0).each(Object.entries(MODELS))(
    '%s leaks few clients in a long outage, and undocks within 6 s of its end',
    async (_, model) => {
      const on = await docked({ ...model, plainClient });
      await strand(on, OUTAGE_MS);
      expect(on.robot.bridge.clients.size).toBeLessThanOrEqual(12);
      await expectRecovery(on, 6000);
    },
  );

  test('later outages leak no client', async () => {
    const on = await docked({ ...TURTLEBOT, plainClient });
    const counts = new Set<number>();
    for (const _ of [1, 2, 3]) {
      await strand(on, 5 * MINUTE_MS);
      await expectRecovery(on, 6000);
      await dock(on);
      counts.add(on.robot.bridge.clients.size);
    }
    expect(counts.size).toBe(1);
  });

  test('a connection that breaks every minute does not restart the backoff', async () => {
    const on = await docked({ ...TURTLEBOT, plainClient });
    for (let minute = 0; minute < 60; minute += 1) {
      on.robot.bridge.disconnect();
      await on.pass(5000);
      await strand(on, MINUTE_MS);
    }
    expect(on.robot.bridge.clients.size).toBeLessThanOrEqual(25);
    await expectRecovery(on, 6000);
  });

  test('a restart of rosbridge late in an outage does not delay the recovery', async () => {
    const on = await docked({ ...TURTLEBOT, plainClient });
    await strand(on, 20 * MINUTE_MS);
    on.robot.cut();
    await on.pass(5000);
    await strand(on, MINUTE_MS);
    await expectRecovery(on, 6000);
  });

  sampled(test).each([
    ['/backup', 'leave', {}],
    ['/undock_robot', 'leave', MODELS.Humble],
    ['/undock', 'leave', TURTLEBOT],
    ['/dock_robot', 'approach', MODELS.Jazzy],
    ['/dock', 'approach', TURTLEBOT],
    ['/navigate_to_pose', 'approach', TURTLEBOT],
  ] as const)(
    'a missing %s leaks few clients although %s is repeated',
    async (action, command, model) => {
      const on = await (command === 'leave' ? docked : openStage)({ ...model, plainClient });
      const repeat = async (times: number): Promise<void> => {
        for (let count = 0; count < times; count += 1) {
          on.body.command(command === 'leave' ? { do: command } : { do: command, pad: 0 });
          await on.pass(20_000);
        }
      };
      // Nav2 refuses to undock a robot that it has not docked and that is not charging.
      on.robot.hasPower = action !== '/backup';
      on.robot.restartNav2();
      on.robot.missingActions = [action];
      await repeat(60);
      expect(on.body.report().alarm).not.toBeNull();
      expect(on.robot.bridge.clients.size).toBeLessThanOrEqual(12);
      on.robot.missingActions = [];
      await repeat(2);
      expect(on.robot.where).toBe(command === 'leave' ? 'away' : 'docked');
    },
  );
});

test('without service calls, the end of a short outage is noticed within 45 s', async () => {
  const on = await docked({ ...MODELS['TurtleBot 4 on Jazzy'], services: false });
  await strand(on, 25 * MINUTE_MS);
  await expectRecovery(on, 45_000);
});

test('a plain client that frees its clients still notices the end of an outage', async () => {
  const on = await docked({ ...TURTLEBOT, plainClient: 'forgets', freesClients: true });
  await strand(on, 10 * MINUTE_MS);
  await expectRecovery(on, 10 * MINUTE_MS);
});
