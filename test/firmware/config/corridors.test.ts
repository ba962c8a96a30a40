// What is said of corridors that lead nowhere, or into a deadlock; and what a good file comes to.

import { expect, test } from 'vitest';
import { corridorsTo } from '../../../src/protocol/index.ts';
import { complaints, withLines } from './complaint.ts';

const { complaint, loadText } = complaints();

/** A swarm with these pads and corridors, whose bodies are quick enough for the usual lease. */
function swarm(pads: readonly string[], corridors: string | null): string {
  return withLines({
    robots: 'robots:\n  - { id: r1, board: { virtual: { speed: 60 } } }',
    pads: `pads:\n${pads.map((pad) => `  - { board: virtual, ${pad} }`).join('\n')}`,
    ...(corridors === null ? {} : { corridors: `corridors: [${corridors}]` }),
  });
}

test('the roster lists each pad’s corridors, which robots guard by default', () => {
  const pads = ['id: p1, through: [way-2, way-1]', 'id: p2'];
  const { roster, boards } = loadText(
    swarm(pads, '{ id: way-2 }, { id: way-1, guard: controller }'),
  );
  expect(roster.pads).toEqual([
    { id: 'p1', guard: 'controller', through: ['way-2', 'way-1'] },
    { id: 'p2', guard: 'controller' },
    { id: 'way-2', guard: 'robots', corridor: true },
    { id: 'way-1', guard: 'controller', corridor: true },
  ]);
  expect(corridorsTo(roster, 0)).toEqual([3, 2]);
  expect(corridorsTo(roster, 1)).toEqual([]);
  expect(boards.get('way-1')?.kind).toBe('virtual');
});

test.each<[string, string[], string | null]>([
  [
    'an ID order that could cause a deadlock',
    ['id: pad-1, through: [corridor]', 'id: pad-2'],
    '{ id: corridor }',
  ],
  ['a misspelled corridor', ['id: p1, through: [wya-1]'], '{ id: way-1 }'],
  ['a corridor that is not listed', ['id: p1, through: [way-1]'], null],
  [
    'a pad without a controller',
    ['id: p1, through: [way-1]', 'id: p2, guard: robots'],
    '{ id: way-1 }',
  ],
  [
    'a thirteenth resource with a duplicate ID',
    Array.from({ length: 12 }, (_, pad) => `id: p${pad}, through: [r1]`),
    '{ id: r1 }',
  ],
])('%s is refused', (_, pads, corridors) => {
  expect(complaint(swarm(pads, corridors))).toMatchSnapshot();
});

test('a lease that is too short to leave the corridor is rejected', () => {
  const text = swarm(['id: p1, through: [way-1]'], '{ id: way-1 }').replace(
    'speed: 60',
    'speed: 1',
  );
  expect(complaint(`${text}\ntiming: { leaseMs: 2000 }`)).toMatchInlineSnapshot(
    `"swarm.yaml:11:20: leaseMs (2000) is too short for a robot that takes 10500 ms to leave the pad and its corridors; set leaseMs to more than 21000"`,
  );
});
