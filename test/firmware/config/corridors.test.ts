// What is said of corridors that lead nowhere, or into a deadlock; and what a good file comes to.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { corridorsTo } from '../../../src/protocol/index.ts';
import { complaints, withLines } from './complaint.ts';

const { complaint, folder } = complaints();

/** A swarm with these pads and corridors, whose bodies are quick enough for the usual lease. */
function swarm(pads: readonly string[], corridors: string | null): string {
  return withLines({
    robots: 'robots:\n  - { id: r1, board: { virtual: { speed: 60 } } }',
    pads: `pads:\n${pads.map((pad) => `  - { board: virtual, ${pad} }`).join('\n')}`,
    ...(corridors === null ? {} : { corridors: `corridors: [${corridors}]` }),
  });
}

test('the roster lists each pad’s corridors, which robots guard by default', () => {
  const file = join(folder, 'good.yaml');
  const pads = ['id: p1, through: [way-2, way-1]', 'id: p2'];
  writeFileSync(file, swarm(pads, '{ id: way-2 }, { id: way-1, guard: controller }'));
  const { roster, boards } = loadSwarm(file, { env: {} });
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

test('an ID order that could cause a deadlock is rejected', () => {
  const text = swarm(['id: pad-1, through: [corridor]', 'id: pad-2'], '{ id: corridor }');
  expect(complaint(text)).toMatchInlineSnapshot(`
    "
    swarm.yaml:10:19: corridor 'corridor' sorts before pad 'pad-1', which could cause a deadlock because robots reserve pads and corridors in the order of their IDs; rename the corridor so that it sorts after pad-1, for example pad-1-way
    "
  `);
});

test('an unknown corridor and a corridor that leads to no pad are rejected', () => {
  expect(complaint(swarm(['id: p1, through: [wya-1]'], '{ id: way-1 }'))).toMatchInlineSnapshot(`
    "
    swarm.yaml has 2 problems
      swarm.yaml:8:41: unknown corridor 'wya-1'; did you mean 'way-1'?
      swarm.yaml:9:19: corridor way-1 does not lead to any pad; add through: [way-1] to each pad that it leads to, or remove the corridor
    "
  `);
  expect(complaint(swarm(['id: p1, through: [way-1]'], null))).toMatchInlineSnapshot(`
    "
    swarm.yaml:8:41: unknown corridor 'way-1'; add corridors: [{ id: way-1 }], or remove the through setting
    "
  `);
});

test('a pad without a controller is rejected in a zone with corridors', () => {
  const pads = ['id: p1, through: [way-1]', 'id: p2, guard: robots'];
  expect(complaint(swarm(pads, '{ id: way-1 }'))).toMatchInlineSnapshot(`
    "
    swarm.yaml:9:38: robots cannot guard pad p2 because the zone has corridors: a second robot could be admitted while the first is still waiting to leave; set guard: controller
    "
  `);
});

test('a duplicate ID and too many pads and corridors are rejected', () => {
  const pads = Array.from({ length: 12 }, (_, pad) => `id: p${pad}, through: [r1]`);
  expect(complaint(swarm(pads, '{ id: r1 }'))).toMatchInlineSnapshot(`
    "
    swarm.yaml has 2 problems
      swarm.yaml:20:12: a zone can have at most 12 pads and corridors in total, but this one has 13; split it into two zones
      swarm.yaml:20:19: the ID 'r1' is already used by robots.0; give each robot, pad and corridor a unique ID
    "
  `);
});

test('a lease that is too short to leave the corridor is rejected', () => {
  const text = swarm(['id: p1, through: [way-1]'], '{ id: way-1 }').replace(
    'speed: 60',
    'speed: 1',
  );
  expect(complaint(`${text}\ntiming: { leaseMs: 2000 }`)).toMatchInlineSnapshot(`
    "
    swarm.yaml:11:20: leaseMs (2000) is too short for a robot that takes 10500 ms to leave the pad and its corridors; set leaseMs to more than 21000
    "
  `);
});
