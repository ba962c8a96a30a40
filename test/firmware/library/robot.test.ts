// A robot that this program drives, without a swarm: orders in, and who drives it when.

import { setImmediate as settle, setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { Robot } from '../../../firmware/library/robot.ts';
import type { RobotFields, RobotOrder } from '../../../hardware/program/messages.ts';

test('handlers never overlap, even if the robot is called again before it is clear', async () => {
  const log: string[] = [];
  const robot = new Robot(async () => {
    log.push('gets clear');
    await sleep(30);
    log.push('is clear');
  });
  const obey = (order: RobotOrder) => robot.obey(order);
  robot.reportTo({ hear: ({ place }) => void (place && log.push(place)) });
  const joined = robot.joined({ ended: new Promise(() => {}), close: async () => {} });
  const docked = Promise.withResolvers<void>();
  joined.onTurn(async (turn) => {
    log.push('drives');
    await sleep(10, undefined, { signal: turn.signal });
    turn.docked();
    docked.resolve();
    await turn.over;
  });
  obey({ do: 'approach', pad: 'p1' });
  obey({ do: 'leave' });
  obey({ do: 'approach', pad: 'p1' });
  await docked.promise;
  expect(log).toEqual(['away', 'drives', 'gets clear', 'is clear', 'drives', 'docked']);
  // Called once more while it leaves, and called off again: it is clear when it has left.
  obey({ do: 'leave' });
  obey({ do: 'approach', pad: 'p1' });
  obey({ do: 'leave' });
  await sleep(50);
  expect(log.at(-1)).toBe('away');
});

const APPROACH = { do: 'approach', pad: 'p1' } as const;
const MOVED = { do: 'stop', moved: true } as const;

function join(getClear?: () => unknown) {
  const robot = new Robot(getClear);
  const state: RobotFields = {};
  robot.reportTo({ hear: (values) => void Object.assign(state, values) });
  const obey = (order: RobotOrder): Promise<void> => {
    robot.obey(order);
    return settle();
  };
  return { state, obey, ...robot.joined({ ended: new Promise(() => {}), close: async () => {} }) };
}

test('moved reaches onStop, and ends the fault of a robot without getClear', async () => {
  const { state, obey, onTurn, onStop } = join();
  const stops: unknown[] = [];
  onStop((stop) => stops.push(stop));
  onTurn(() => Promise.reject(new Error('jammed')));
  await obey(APPROACH);
  expect(state.fault).toContain('jammed');
  await obey(MOVED);
  expect(stops).toEqual([{ resume: false, moved: true }]);
  expect(state).toMatchObject({ place: 'away', fault: null });
});

test('moved ends the alarm of getClear, also of a call that fails afterward', async () => {
  let attempt = Promise.withResolvers<void>();
  const { state, obey } = join(() => attempt.promise);
  await obey({ do: 'leave' });
  attempt.reject(new Error('jammed'));
  attempt = Promise.withResolvers();
  await settle();
  expect(state.alarm).toContain('jammed');
  await obey({ do: 'leave' });
  await obey(MOVED);
  attempt.reject(new Error('stopped'));
  await settle();
  expect(state).toMatchObject({ place: 'away', alarm: null });
});

test('after moved, an aborted turn that ends late does not run getClear', async () => {
  const calls: string[] = [];
  const drive = Promise.withResolvers<void>();
  const { obey, onTurn } = join(() => calls.push('getClear'));
  onTurn(() => drive.promise);
  await obey(APPROACH);
  await obey(MOVED);
  await obey({ do: 'work' });
  drive.reject(new Error('aborted'));
  await settle();
  expect(calls).toEqual([]);
});

test.each([
  [{}, 'docked'],
  [{ roostDockSensor: false, roostInLane: true }, 'docked'],
  [{ roostDockSensor: false }, 'away'],
])(
  'with %o, moved leaves a docked robot %s, which backs off only to drive on',
  async (keys, place) => {
    const calls: string[] = [];
    const { state, obey, report, onTurn } = join();
    report(keys);
    onTurn(async (turn) => {
      calls.push('docks');
      turn.docked();
      await turn.over;
      calls.push('backs off');
    });
    await obey(APPROACH);
    await obey(MOVED);
    expect([state.place, calls]).toEqual([place, ['docks']]);
    if (place === 'docked') await obey({ do: 'leave' });
    await obey(APPROACH);
    expect(calls).toEqual(['docks', 'backs off', 'docks']);
  },
);
