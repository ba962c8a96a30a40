/** A person carries a ROS 2 robot off a dock or onto one (docs/reference/ros2.md, "Where the robot is"). */

import { describe, expect, test } from 'vitest';
import { charges } from '../../contracts/supervision/scenario.ts';
import { sampled } from '../../support/campaign.ts';
import { MINUTE_MS } from '../../support/clock.ts';
import { shareDock } from './shared-dock.ts';
import { actions, DOCK_POSE, dock, drive, MODELS, openStage, reach, type Stage } from './stage.ts';
import { TurtleBot4 } from './turtlebot4.ts';

const MOVED = { do: 'stop', moved: true } as const;
const FAR_AWAY = { x: 0.5, y: -1 };
const WAITING_POSE = { x: 1, y: -1, yaw: 0 };
const [CLEAR, PERHAPS, INSIDE] = [0, 1, 2];
const SETUPS = [
  ['Jazzy', MODELS.Jazzy],
  ['TurtleBot 4', MODELS['TurtleBot 4 on Humble']],
] as const;

const placeOf = ({ body }: Stage) => body.report().place;

async function charge(on: Stage): Promise<void> {
  await dock(on);
  on.robot.moveTo(DOCK_POSE);
  await on.pass(12_000);
}

/** The localization does not notice. A base needs a second to report its open contacts. */
async function lift(on: Stage): Promise<void> {
  on.robot.where = 'away';
  on.robot.yaw = Math.PI;
  await on.pass(1000);
}

async function expectToStayAway(on: Stage): Promise<void> {
  const before = actions(on);
  const reported = on.reports.length;
  for (const command of [{ do: 'leave' }, { do: 'work' }, { do: 'stop', makeWay: 0 }] as const) {
    on.body.command(command);
    await on.pass(15_000);
  }
  expect(on.reports.slice(reported).filter(({ place }) => place !== 'away')).toEqual([]);
  expect([placeOf(on), on.saved.at(-1), actions(on)]).toEqual(['away', CLEAR, before]);
}

describe.each(SETUPS)('%s, declared moved', (_, model) => {
  const options = { ...model, board: { ...model.board, waitingPose: WAITING_POSE } };

  test.each<[string, (on: Stage) => Promise<void>]>([
    ['after a charge', async () => {}],
    [
      'while it is stranded',
      async (on) => {
        on.robot.breakNav2('crashed');
        on.body.command({ do: 'leave' });
        await on.until('the outage', () => !!on.body.report().isStranded);
      },
    ],
    [
      'after a failed departure',
      async (on) => {
        on.robot.isStuck = true;
        await drive(on, 'leave', 45_000);
        expect(on.body.report().alarmCode).toBe('undocking-failed');
      },
    ],
  ])('is away %s, and does not drive', async (_, prepare) => {
    const on = await openStage(options);
    await charge(on);
    await prepare(on);
    await lift(on);
    expect(placeOf(on)).not.toBe('away');
    on.body.command(MOVED);
    expect(placeOf(on)).toBe('away');
    expect(on.body.report().alarmCode).not.toBe('undocking-failed');
    expect(on.body.report().reachablePad).toBeUndefined();
    on.robot.restartNav2();
    await expectToStayAway(on);
  });

  test('is away without rosbridge, and saves that', async () => {
    const on = await openStage(options);
    await charge(on);
    on.robot.bridge.isRunning = false;
    on.robot.cut();
    await lift(on);
    expect(on.body.report()).toMatchObject({ place: 'docked', isPlaceRemembered: true });
    on.body.command(MOVED);
    expect([placeOf(on), on.saved.at(-1)]).toEqual(['away', CLEAR]);
    on.robot.bridge.isRunning = true;
    await on.until('the connection', () => on.body.report().fault === null);
    await expectToStayAway(on);
  });

  test.each([null, Uint8Array.of(INSIDE)])(
    'is away after a start that remembers %s',
    async (remembered) => {
      const prepare = (robot: Stage['robot']) =>
        Object.assign(robot, { position: DOCK_POSE, yaw: Math.PI });
      const on = await openStage({ ...options, remembered, prepare });
      expect(placeOf(on)).toBe('docked');
      on.body.command(MOVED);
      await expectToStayAway(on);
    },
  );

  test('is away although Nav2 never ends the docking', async () => {
    const on = await openStage(options);
    on.body.command({ do: 'approach', pad: 0 });
    await on.until('the robot enters', () => on.robot.where === 'half');
    on.robot.breakNav2('hung');
    if (on.robot instanceof TurtleBot4) on.robot.stopBase();
    await lift(on);
    on.body.command(MOVED);
    expect([placeOf(on), on.saved.at(-1)]).toEqual(['away', CLEAR]);
    await on.pass(60_000);
    await expectToStayAway(on);
  });

  test('stays docked on closed contacts', async () => {
    const on = await openStage(options);
    await charge(on);
    on.body.command(MOVED);
    expect(placeOf(on)).toBe('docked');
    await on.pass(5000);
    expect([placeOf(on), on.saved.at(-1)]).toEqual(['docked', INSIDE]);
    expect(on.body.report().isPlaceRemembered).toBeUndefined();
  });

  test('docks again at its next turn', async () => {
    const on = await openStage(options);
    await charge(on);
    await lift(on);
    on.body.command(MOVED);
    await on.pass(1000);
    await charge(on);
    expect([on.robot.where, placeOf(on), on.saved.at(-1)]).toEqual(['docked', 'docked', INSIDE]);
  });
});

test('a charge at the outdated pose is a cable, until a new pose shows a dock', async () => {
  const on = await openStage(MODELS.Jazzy);
  await charge(on);
  await lift(on);
  on.body.command(MOVED);
  on.robot.batteryFields = { power_supply_status: 1, percentage: 0.7 };
  await on.pass(90_000);
  expect(on.body.report()).toMatchObject({ place: 'away', alarmCode: 'charging-off-dock' });
  on.robot.moveTo(FAR_AWAY);
  await on.pass(1000);
  on.robot.moveTo(DOCK_POSE);
  await on.pass(1000);
  expect(on.body.report()).toMatchObject({ place: 'docked', pad: 0 });
});

test('the last dock status of a silent base does not outrank the statement, but a new one does', async () => {
  const on = await openStage(MODELS['TurtleBot 4 on Humble']);
  const robot = on.robot as TurtleBot4;
  await charge(on);
  robot.stopBase();
  await on.pass(20_000);
  expect(on.body.report()).toMatchObject({ place: 'docked', isPlaceRemembered: true });
  on.body.command(MOVED);
  await on.pass(5000);
  expect(placeOf(on)).toBe('away');
  robot.startBase();
  await on.pass(2000);
  expect(placeOf(on)).toBe('docked');
  expect(on.body.report().isPlaceRemembered).toBeUndefined();
});

describe.each(SETUPS)('%s, put on the contacts', (_, model) => {
  test.each([
    ['approach', 'a failed docking'],
    ['leave', 'a failed departure'],
  ] as const)('stays there after %s, while it retries %s', async (last, _) => {
    const on = await openStage(model);
    on.robot.failure = 905;
    on.body.command({ do: 'approach', pad: 0 });
    await on.until('the robot enters', () => on.robot.where === 'half');
    Object.assign(on.robot, { isStuck: true, position: DOCK_POSE });
    on.robot.moveTo(DOCK_POSE);
    await reach(on, 'leaving');
    if (last === 'leave') on.body.command({ do: 'leave' });
    await on.until('the alarm', () => on.body.report().alarmCode === 'undocking-failed');
    Object.assign(on.robot, { isStuck: false, where: 'docked' });
    await on.pass(3000);
    expect(on.body.report()).toMatchObject({ place: 'docked', pad: 0, alarm: null });
    await on.pass(60_000);
    expect(on.robot.where).toBe('docked');
    on.body.command({ do: 'leave' });
    await reach(on, 'away');
  });
});

describe.each(SETUPS)('%s, far from the dock', (_, model) => {
  async function setOut(position: { x: number; y: number } | null): Promise<Stage> {
    const prepare = (robot: Stage['robot']) =>
      Object.assign(robot, {
        position: position ?? FAR_AWAY,
        isLocalized: !!position,
        isBlocked: true,
        isStuck: true,
      });
    const on = await openStage({ ...model, prepare });
    await drive(on, 'approach', 3000);
    return on;
  }

  test.each([
    [FAR_AWAY, 'away'],
    [{ x: 2.1, y: -1 }, 'approaching'],
    [null, 'approaching'],
  ])('a jammed robot that stops at %j is %s', async (position, place) => {
    const on = await setOut(position);
    expect(placeOf(on)).toBe('approaching');
    await drive(on, 'stop', 1000);
    expect([placeOf(on), on.robot.motors]).toEqual([place, 'off']);
  });

  test.each(['crashed', 'inactive', 'hung'] as const)(
    'gives up the pad if Nav2 is %s',
    async (how) => {
      const on = await setOut(FAR_AWAY);
      on.robot.breakNav2(how);
      await drive(on, 'leave', 75_000);
      expect(placeOf(on)).toBe('away');
    },
  );

  test('is away after a restart on its way, but not without a pose', async () => {
    for (const isLocalized of [true, false]) {
      const prepare = (robot: Stage['robot']) =>
        Object.assign(robot, { position: FAR_AWAY, isLocalized });
      const on = await openStage({ ...model, remembered: Uint8Array.of(PERHAPS), prepare });
      expect(placeOf(on) === 'away').toBe(isLocalized);
    }
  });
});

test('a base that was carried to a dock and slips off is not away, whatever its old pose says', async () => {
  const on = await openStage(MODELS['TurtleBot 4 on Humble']);
  on.robot.moveTo(FAR_AWAY);
  Object.assign(on.robot, { where: 'docked', position: { x: 3.9, y: -1 } });
  await reach(on, 'docked');
  on.robot.where = 'half';
  await on.pass(30_000);
  expect(placeOf(on)).not.toBe('away');
});

test.each([
  [null, 'isPlaceGuessed'],
  [Uint8Array.of(INSIDE), 'isPlaceRemembered'],
])('before rosbridge has answered, a memory of %s sets %s', async (remembered, flag) => {
  const prepare = (robot: Stage['robot']) => (robot.bridge.isRunning = false);
  const on = await openStage({ remembered, prepare });
  expect(on.body.report()).toMatchObject({ place: 'docked', [flag]: true });
});

sampled(describe, 0).each(SETUPS)('two robots like %s share a dock', (_, model) => {
  test('one that is jammed far away leaves the dock to the other', () => {
    const prepare = (robot: Stage['robot']) =>
      Object.assign(robot, { position: { x: -3.5, y: 0 }, isStuck: true, isBlocked: true });
    return shareDock(model, [{ percent: 30, prepare }, { percent: 80 }], async (swarm) => {
      await swarm.until('r1 sets out', MINUTE_MS, () => swarm.r1.lastCommand === 'approach');
      swarm.order(swarm.r2, 'charge');
      await charges(swarm, swarm.r2, 15 * MINUTE_MS);
    });
  });

  test('one that was stranded on the dock frees it with one statement', () => {
    const prepare = (robot: Stage['robot']) => robot.breakNav2('crashed');
    const starts = [{ percent: 95, isDocked: true, prepare }, { percent: 80 }] as const;
    return shareDock(model, starts, async (swarm, robot) => {
      swarm.order(swarm.r2, 'charge');
      await swarm.pass(MINUTE_MS);
      Object.assign(robot, { where: 'away', position: { x: -5, y: 0 } });
      await swarm.pass(10_000);
      expect(swarm.r2.timesOf('approach')).toEqual([]);
      swarm.declareMoved(swarm.r1);
      await charges(swarm, swarm.r2, 2 * MINUTE_MS);
      expect(swarm.r1.activeAtMs).toBe(0);
    });
  });

  test('one that is stuck halfway in stays once it is pushed onto the contacts', () =>
    shareDock(model, [{ percent: 34 }, { percent: 80 }], async (swarm, robot) => {
      robot.failure = 905;
      await swarm.until('r1 enters', 5 * MINUTE_MS, () => robot.where === 'half');
      robot.isStuck = true;
      await swarm.pass(3 * MINUTE_MS);
      Object.assign(robot, { isStuck: false, where: 'docked' });
      robot.moveTo({ x: 0, y: 0 });
      const { percent } = swarm.r1.truth;
      await swarm.until('r1 charges', 10 * MINUTE_MS, () => {
        expect(robot.where).toBe('docked');
        return swarm.r1.truth.percent > percent + 3;
      });
    }));
});
