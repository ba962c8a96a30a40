/** `robots: 12` in place of a list. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { complaints, withLines } from './complaint.ts';

const { complaint, folder } = complaints();

function load(robots: string, set: string[] = []) {
  const file = join(folder, 'swarm.yaml');
  writeFileSync(file, withLines({ robots }));
  return loadSwarm(file, { set, env: {} });
}

describe('a count of robots', () => {
  test('expands to a list of slots with the same board', () => {
    const { anonymous, roster, boards } = load('robots: 12');
    expect(anonymous).toBe(true);
    expect(roster.robots.map(({ id }) => id)).toEqual(
      Array.from({ length: 12 }, (_, slot) => `robot-${slot + 1}`),
    );
    expect(new Set(roster.robots.map(({ rank }) => rank)).size).toBe(12);
    expect(boards.get('robot-12')).toEqual(boards.get('robot-1'));
  });

  test('works with any board, whose port and file the robots share', () => {
    const robots = 'robots: { count: 3, board: { johnny-five: firmata, port: /dev/%id } }';
    const { boards } = load(robots);
    expect(boards.get('robot-3')).toMatchObject({ kind: 'firmata', port: '/dev/robot' });
  });

  test('can be set on the command line', () => {
    expect(load('robots: 3', ['robots=4']).roster.robots).toHaveLength(4);
  });
});

test('has each error reported once, at its location', () => {
  expect(complaint(withLines({ robots: 'robots: 0' }))).toMatchInlineSnapshot(`
    "
    swarm.yaml:5:9: robots must be at least 1, but is 0; use a higher value
    "
  `);
  expect(complaint(withLines({ robots: 'robots: 65' }))).toMatchInlineSnapshot(`
    "
    swarm.yaml:5:9: robots must be at most 64, but is 65; use a lower value
    "
  `);
  expect(complaint(withLines({ robots: 'robots: 2.5' }))).toMatchInlineSnapshot(`
    "
    swarm.yaml:5:9: robots must be a whole number, but is the number 2.5; for example, use robots: [{ id: r1, rank: 1, board: virtual }]
    "
  `);
  expect(complaint(withLines({ robots: 'robots: { count: 3 }' }))).toMatchInlineSnapshot(`
    "
    swarm.yaml:5:9: robots.board is required (the hardware that this member controls); for example, add board: virtual
    "
  `);
  const board = '{ johnny-five: gpio, file: ./none.yaml }';
  expect(
    complaint(withLines({ robots: `robots: { count: 3, board: ${board} }` })),
  ).toMatchInlineSnapshot(`
    "
    swarm.yaml:5:55: none.yaml: file not found; correct the path, or remove the file setting to use the default wiring
    "
  `);
});
