/** docs/run/cables.md, "Robots without a dock sensor". r1 has none, and r2 is the next robot. */
import { describe, expect, test } from 'vitest';
import { ownRobotPorts } from '../../../firmware/body/context.ts';
import type { MakeBody } from '../../../firmware/body/open-body.ts';
import type { RobotFields, RobotOrder } from '../../../hardware/program/messages.ts';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import type { DockState } from '../../../src/roles/index.ts';
import { Operator } from './operator.ts';
import { MINUTE_MS, type SwarmOptions, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const QUESTION = 'may-be-on-pad';
const MOVED = { moved: 'r1' };

/** Like the Python module without docked(): its place follows from its last move. */
class BlindRobot {
  isOnPad = false;
  isBlocked = false;
  isSilent = false;
  /** `charging` replaces the pad's current. */
  fields: RobotFields = {};
  battery = 60;
  undockings = 0;
  command: RobotOrder['do'] | null = null;
  private place: DockState = 'away';

  readonly makeBody: MakeBody = (context, feed) => {
    const ports = ownRobotPorts(context, (report) => feed({ type: 'body', report }));
    const arrival = ports.makeTimer(() => {
      this.place = this.place === 'approaching' ? 'docked' : 'away';
      this.isOnPad = this.place === 'docked' || this.isBlocked;
    });
    const obey = (order: RobotOrder): void => {
      if (order.do !== 'report') this.command = order.do;
      const undocks = order.do === 'leave' && (order.undock || this.place !== 'away');
      if (!undocks && order.do !== 'approach') return;
      if (undocks) this.undockings += 1;
      this.place = undocks ? 'leaving' : 'approaching';
      arrival.set(ports.clock.nowMs() + 400);
    };
    const body = new OwnRobot(ports, obey, 'no program yet');
    const step = (): void => {
      const { place, battery, isOnPad, fields } = this;
      if (!this.isSilent)
        body.hear({ place, battery, charging: isOnPad && battery < 100, ...fields });
      timer.set(ports.clock.nowMs() + 500);
    };
    const timer = ports.makeTimer(step);
    step();
    return body;
  };
}

interface Floor {
  readonly swarm: VirtualSwarm;
  readonly r1: BlindRobot;
  readonly r2: BlindRobot;
  /** These let 20 s pass afterward. */
  change(state: Partial<BlindRobot>): Promise<void>;
  send(verb: string, id: string, fields?: object): Promise<string>;
  /** r1 asks the operator, and r2 does not dock although it wants to. */
  expectBlocked(): Promise<void>;
  expectFree(): Promise<void>;
}

async function onFloor(
  { start, ...options }: Partial<SwarmOptions> & { start?: Partial<BlindRobot> },
  scenario: (floor: Floor) => Promise<void>,
): Promise<void> {
  const [r1, r2] = [Object.assign(new BlindRobot(), start), new BlindRobot()];
  const settings = {
    batteries: [60, 60],
    bodies: { r1: r1.makeBody, r2: r2.makeBody },
    telemetry: true,
    expectedAlarms: [
      QUESTION,
      'charging-off-dock',
      'robot-left-on-pad',
      'no-majority',
      'program-unavailable',
    ] as const,
  };
  await withSwarm({ ...settings, ...options }, async (swarm) => {
    const operator = new Operator(swarm);
    const send = async (verb: string, id: string, fields?: object): Promise<string> => {
      const { status } = await operator.command(id, verb, fields);
      await swarm.run(20_000);
      return status;
    };
    const change = (state: Partial<BlindRobot>): Promise<void> => {
      Object.assign(r1, state);
      return swarm.run(20_000);
    };
    const outcome = async (): Promise<object> => {
      await send('charge', 'r2');
      await swarm.run(20_000);
      const hasDocked = r2.isOnPad || r2.undockings > 0;
      return { asks: swarm.status('r1').alarmCode === QUESTION, hasDocked };
    };
    const expectBlocked = async () =>
      expect(await outcome()).toEqual({ asks: true, hasDocked: false });
    const expectFree = async () =>
      expect(await outcome()).toEqual({ asks: false, hasDocked: true });
    await swarm.startAll();
    await swarm.run(20_000);
    await scenario({ swarm, r1, r2, send, change, expectBlocked, expectFree });
  });
}

describe('a robot that is put on the dock', () => {
  test.each<[string, Parameters<typeof onFloor>[0]]>([
    ['while it works', {}],
    ['before its first start', { start: { isOnPad: true, battery: 20 } }],
    ['with three pads', { pads: 3 }],
    ['without a controller', { guard: 'robots' }],
    ['behind a corridor', { corridor: true }],
    ['with roostCable: false', { start: { fields: { roostCable: false } } }],
  ])('%s blocks the pads until release undocks it', (_, options) =>
    onFloor(options, async ({ r1, ...floor }) => {
      await floor.change({ isOnPad: true });
      await floor.expectBlocked();
      expect(r1).toMatchObject({ command: 'stop', undockings: 0 });
      await floor.change({ battery: 60 });
      await floor.send('release', 'r1');
      await floor.expectFree();
      expect(r1.isOnPad).toBe(false);
    }),
  );

  test.each(['charge', 'park'])('while it waits after %s leaves its queue', (verb) =>
    onFloor({}, async ({ r1, ...floor }) => {
      await floor.send('hold', 'p1');
      await floor.send(verb, 'r1');
      await floor.change({ isOnPad: true });
      await floor.send('resume', 'p1');
      await floor.expectBlocked();
      expect(r1.command).toBe('stop');
    }),
  );

  test('on hold undocks only after resume', () =>
    onFloor({}, async ({ r1, ...floor }) => {
      await floor.send('hold', 'r1');
      await floor.change({ isOnPad: true });
      expect(await floor.send('release', 'r1')).toBe('error');
      await floor.change({ fields: { charging: false } });
      await floor.expectBlocked();
      await floor.send('resume', 'r1');
      await floor.expectFree();
      expect(r1.isOnPad).toBe(false);
    }));

  test.each([
    ['release', 'p1'],
    ['resume', 'r1'],
    ['quiesce', 'r1'],
    ['charge', 'r1'],
    ['hold', 'r1'],
    ['park', 'r1'],
    ['disable', 'r1'],
    ['cancel', 'r1'],
    ['relearn', 'r1'],
  ])('stays protected after %s %s', (verb, id) =>
    onFloor({ start: { isOnPad: true } }, async (floor) => {
      await floor.expectBlocked();
      await floor.send(verb, id);
      await floor.expectBlocked();
    }),
  );

  test('stays protected when it is full, and undocks once its level falls', () =>
    onFloor({ start: { isOnPad: true, battery: 99 } }, async ({ r1, ...floor }) => {
      await floor.change({ battery: 100 });
      await floor.expectBlocked();
      await floor.change({ battery: 98, fields: { charging: false } });
      await floor.expectFree();
      expect(r1).toMatchObject({ isOnPad: false, command: 'work' });
    }));

  test.each([false, true])(
    'stays protected while it is off, and after a start without current (slow program: %s)',
    (isSilent) =>
      onFloor({ start: { isOnPad: true, battery: 99 } }, async ({ swarm, r1, ...floor }) => {
        swarm.crash('r1');
        await floor.send('charge', 'r2');
        await floor.change({ battery: 100, isSilent });
        await swarm.run(5 * MINUTE_MS);
        await swarm.start('r1');
        await swarm.run(8000);
        await floor.change({ isSilent: false });
        await floor.expectBlocked();
        expect(r1).toMatchObject({ command: 'stop', undockings: 0 });
        await floor.send('release', 'r1');
        await floor.expectFree();
      }),
  );

  test('stays protected after a graceful stop', () =>
    onFloor({ start: { isOnPad: true } }, async ({ swarm, r2, ...floor }) => {
      swarm.stop('r1', 'SIGTERM');
      await swarm.stopped('r1');
      await floor.send('charge', 'r2');
      await swarm.run(5 * MINUTE_MS);
      expect(r2).toMatchObject({ isOnPad: false, undockings: 0 });
    }));

  test('and lifted off again frees the pad without an answer', () =>
    onFloor({ start: { isOnPad: true } }, async ({ r1, ...floor }) => {
      await floor.change({ isOnPad: false });
      expect(r1.command).toBe('stop');
      await floor.expectFree();
      expect(r1).toMatchObject({ command: 'work', undockings: 1 });
    }));

  test('in place of a docked robot blocks the pad once that one gives it up', () =>
    onFloor({}, async ({ r2, ...floor }) => {
      await floor.send('charge', 'r2');
      await floor.change({ isOnPad: true });
      await floor.send('release', 'r2');
      r2.undockings = 0;
      await floor.expectBlocked();
    }));
});

describe('a robot on a cable', () => {
  const PLUGGED = { fields: { charging: true } };

  test('frees the pads once it is declared moved, and stands still until it is unplugged', () =>
    onFloor({ start: PLUGGED }, async ({ swarm, r1, ...floor }) => {
      await floor.expectBlocked();
      await floor.send('release', 'p1', MOVED);
      await floor.expectFree();
      expect([r1.command, swarm.status('r1').alarmCode]).toEqual(['stop', 'charging-off-dock']);
      await floor.change({ fields: {} });
      expect(r1).toMatchObject({ command: 'work', undockings: 0 });
    }));

  test.each(['resume', 'a new charge'])('asks again after %s', (event) =>
    onFloor({ start: PLUGGED }, async (floor) => {
      await floor.send('release', 'p1', MOVED);
      await (event === 'resume' ? floor.send(event, 'r1') : floor.change({ fields: {} }));
      await floor.change({ isOnPad: true });
      await floor.expectBlocked();
    }),
  );

  test('asks nothing if another robot keeps charging on the only pad', () =>
    onFloor({}, async ({ swarm, r2, ...floor }) => {
      await floor.send('charge', 'r2');
      await floor.change(PLUGGED);
      await swarm.run(5 * MINUTE_MS);
      await floor.send('release', 'r2');
      r2.undockings = 0;
      await floor.expectFree();
    }));

  test('does not interrupt a charge when it restarts and asks', () =>
    onFloor({ pads: 2 }, async ({ swarm, r2, ...floor }) => {
      await floor.send('charge', 'r2');
      await floor.change(PLUGGED);
      swarm.crash('r1');
      await swarm.start('r1');
      await swarm.run(4 * MINUTE_MS);
      expect([swarm.status('r1').alarmCode, r2.undockings]).toEqual([QUESTION, 0]);
    }));

  test.each<[string, RobotFields]>([
    ['a dock sensor', { roostDockSensor: true }],
    ['roostCable', { roostCable: true }],
  ])('blocks nothing with %s', (_, fields) =>
    onFloor({}, async ({ r1, ...floor }) => {
      await floor.change({ fields: { ...fields, charging: true } });
      await floor.expectFree();
      expect(r1.command).toBe('stop');
    }),
  );
});

describe('a current that outlasts the undocking', () => {
  const afterUndocking = (state: Partial<BlindRobot>, scenario: (floor: Floor) => Promise<void>) =>
    onFloor({ start: { battery: state.battery ?? 60 } }, async (floor) => {
      await floor.send('charge', 'r1');
      Object.assign(floor.r1, state);
      await new Operator(floor.swarm).command('r1', 'release');
      await floor.swarm.run(12_000);
      expect(floor.swarm.status('r1')).toMatchObject({ place: 'leaving', alarm: null });
      await scenario(floor);
    });

  test('keeps the pad, and each release tries once more', () =>
    afterUndocking({ isBlocked: true }, async ({ r1, ...floor }) => {
      await floor.expectBlocked();
      await floor.send('release', 'r1');
      await floor.expectBlocked();
      r1.isBlocked = false;
      await floor.send('release', 'r1');
      await floor.expectFree();
      expect(r1).toMatchObject({ command: 'work', undockings: 3 });
    }));

  test.each([false, true])('keeps the pad once the battery is full (restart: %s)', (restarts) =>
    afterUndocking({ isBlocked: true, battery: 88 }, async ({ swarm, ...floor }) => {
      for (const battery of [91, 94, 97, 100]) await floor.change({ battery });
      if (restarts) {
        swarm.crash('r1');
        await swarm.start('r1');
      }
      await floor.change({ battery: 97, fields: { charging: false } });
      await floor.expectBlocked();
    }),
  );

  test('keeps the pad through a restart before the alarm', () =>
    afterUndocking({ isBlocked: true }, async ({ swarm, r1, ...floor }) => {
      swarm.crash('r1');
      Object.assign(r1, { battery: 100 });
      await swarm.start('r1');
      await floor.expectBlocked();
    }));

  test('only delays the departure if the reading lags', () =>
    afterUndocking({ fields: { charging: true } }, async ({ swarm, r1 }) => {
      r1.fields = {};
      await swarm.run(2000);
      expect(r1).toMatchObject({ command: 'work', undockings: 1 });
      expect(swarm.lines({ event: 'alarm' })).toEqual([]);
    }));

  test('counts as a cable once the robot is declared moved', () =>
    afterUndocking({ fields: { charging: true } }, async ({ swarm, r1, ...floor }) => {
      await floor.expectBlocked();
      const mark = swarm.mark();
      await floor.send('release', 'p1', MOVED);
      await floor.expectFree();
      expect(swarm.lines({ from: 'r1', phase: 'working' }, mark)).toEqual([]);
      expect(r1.command).toBe('stop');
    }));

  test('is ignored once the level has not risen for 21 minutes', () =>
    afterUndocking({ fields: { charging: true } }, async ({ swarm, r1, ...floor }) => {
      await floor.expectBlocked();
      for (const battery of [59, 58]) await floor.change({ battery });
      await swarm.run(5 * MINUTE_MS);
      await floor.expectBlocked();
      await swarm.run(16 * MINUTE_MS);
      await floor.expectFree();
      expect(r1).toMatchObject({ command: 'work', undockings: 2 });
    }));
});

test('a current from braking causes neither an alarm nor an undocking', () =>
  onFloor({}, async ({ swarm, r1, ...floor }) => {
    r1.fields = { charging: true };
    await swarm.run(4000);
    await floor.change({ fields: {} });
    await floor.expectFree();
    expect([r1.undockings, swarm.lines({ event: 'alarm' })]).toEqual([0, []]);
  }));
