import { describe, expect, test } from 'vitest';
import { rollCallMs } from '../../../src/protocol/index.ts';
import { changeInput, type MemberOrder } from '../../../src/roles/member/member-orders.ts';
import { Actor, LAN, rosterOf } from '../protocol/stage.ts';

/** r1 has disk 7 and roster version 0, and has heard r2 with disk 101. */
const inputOf = (order: MemberOrder) => changeInput(new Actor(0).member, order);

describe('a repair', () => {
  test.each<[MemberOrder, object]>([
    [
      { how: 'remove', id: 'r3' },
      { do: 'remove', place: 2 },
    ],
    [
      { how: 'replace', id: 'r2' },
      { do: 'replace', place: 1, disk: 101 },
    ],
    [
      { how: 'replace', id: 'r1' },
      { do: 'replace', place: 0, disk: 7 },
    ],
  ])('%j needs no leader, and uses the disk that the robot has now', (order, change) => {
    expect(inputOf({ ...order, repairs: 0 })).toEqual({ type: 'repair', change });
  });

  test.each<[string, MemberOrder]>([
    ['another roster version', { how: 'remove', id: 'r3', repairs: 1 }],
    ['an unknown robot', { how: 'remove', id: 'r9', repairs: 0 }],
    ['a robot that was never heard', { how: 'add', id: 'r4', place: 4, rank: 9, repairs: 0 }],
  ])('is refused for %s', (_, order) => {
    const reason = inputOf(order);
    expect(reason).toBeTypeOf('string');
    expect(reason).toMatchSnapshot();
  });
});

describe('the roll call before a repair', () => {
  const REMOVE: MemberOrder = { how: 'remove', id: 'r3', repairs: 0 };
  const CALL_MS = rollCallMs(rosterOf({}), LAN);

  function command(robot: Actor, order = REMOVE): string | null {
    const input = changeInput(robot.step({ type: 'tick' }).member, order);
    if (typeof input === 'string') return input;
    robot.step(input);
    return null;
  }

  test('reports a robot that it heard unverified, and passes once that robot is off', () => {
    const robot = Actor.ready(0);
    command(robot);
    robot.step({ type: 'stranger', from: 2 }).wait(CALL_MS);
    expect(command(robot)).toMatchInlineSnapshot(
      `"r1 still hears r3; switch that robot off and try again"`,
    );
    expect(robot.wait(10_000).disk.changes).toBeUndefined();
    expect(command(robot)).toBeNull();
    expect(robot.wait(CALL_MS).disk.changes).toHaveLength(1);
  });

  test('continues if the command is repeated, and refuses another repair meanwhile', () => {
    const robot = Actor.ready(0);
    command(robot);
    expect(command(robot.wait(CALL_MS - 1))).toBeNull();
    expect(command(robot, { ...REMOVE, id: 'r2' })).toBeTypeOf('string');
    expect(robot.disk.changes).toBeUndefined();
    expect(robot.wait(1).disk.changes).toMatchObject([{ change: { place: 2 } }]);
  });

  test('is canceled by a change that arrives over the radio', () => {
    const robot = Actor.ready(0);
    const change = { do: 'remove', place: 0 } as const;
    command(robot);
    robot.hear(1, { kind: 'change', version: 1, epoch: 1005, made: true, forced: true, change });
    expect(robot.wait(2 * CALL_MS).disk.changes).toMatchObject([{ change }]);
  });
});
