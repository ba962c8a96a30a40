/** `robots: 12` in place of a list. */
import { describe, expect, test } from 'vitest';
import { complaints } from './complaint.ts';

const { about, load } = complaints();

describe('a count of robots', () => {
  test('expands to a list of slots with the same board', () => {
    const { anonymous, roster, boards } = load({ robots: 'robots: 12' });
    expect(anonymous).toBe(true);
    expect(roster.robots.map(({ id }) => id)).toEqual(
      Array.from({ length: 12 }, (_, slot) => `robot-${slot + 1}`),
    );
    expect(new Set(roster.robots.map(({ rank }) => rank)).size).toBe(12);
    expect(boards.get('robot-12')).toEqual(boards.get('robot-1'));
  });

  test('works with any board, whose port and file the robots share', () => {
    const robots = 'robots: { count: 3, board: { johnny-five: firmata, port: /dev/%id } }';
    const { boards } = load({ robots });
    expect(boards.get('robot-3')).toMatchObject({ kind: 'firmata', port: '/dev/robot' });
  });

  test('can be set on the command line', () => {
    expect(load({ robots: 'robots: 3' }, ['robots=4']).roster.robots).toHaveLength(4);
  });
});

test.each<[string]>([
  ['0'],
  ['65'],
  ['2.5'],
  ['{ count: 3 }'],
  ['{ count: 3, board: { johnny-five: gpio, file: ./none.yaml } }'],
])('the error about robots: %s is reported once, at its location', (count) => {
  expect(about(`robots: ${count}`)).toMatchSnapshot();
});
