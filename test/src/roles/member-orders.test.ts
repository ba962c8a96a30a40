import { describe, expect, test } from 'vitest';
import { changeInput, type MemberOrder } from '../../../src/roles/member-orders.ts';
import { Actor } from '../protocol/stage.ts';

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
