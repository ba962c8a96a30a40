/** The map, before it is drawn: what stands where, who is called to which pad, and what has no place. */
import { expect, test } from 'vitest';
import { sceneOf } from '../../../monitor/page/swarm/map-scene.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { pad, robot, view } from '../../support/fake-swarm.ts';

const byId = <One extends { readonly id: string }>(all: readonly One[]) =>
  Object.fromEntries(all.map((one) => [one.id, one]));

function yard(change: Partial<SwarmView> = {}): SwarmView {
  return {
    ...view(),
    pads: byId([
      pad('p1', { at: [0, 0], occupant: { robot: 'r1', sinceMs: 0, fence: null } }),
      pad('p2', { at: [20, 10], lost: ['r4'] }),
      pad('p3'),
    ]),
    robots: byId([
      robot('r1', { phase: 'charging', pad: 'p1' }),
      robot('r2', { phase: 'approaching', pad: 'p2', at: [10, 5] }),
      robot('r3'),
      robot('r4', { online: false }),
    ]),
    ...change,
  };
}

test('the map has north up and one scale for both axes, and draws occupants on pads', () => {
  const scene = sceneOf(yard(), null)!;
  expect(scene.pads.map(({ id, x, y }) => [id, x, y])).toEqual([
    ['p1', 8, 50],
    ['p2', 92, 8],
  ]);
  expect(scene.robots.map(({ id, x, y, look }) => [id, x, y, look])).toEqual([
    ['r1', 8, 50, 'robot'],
    ['r2', 50, 29, 'robot'],
    ['r4', 92, 8, 'lost'],
  ]);
  expect(scene.ways).toEqual([{ robot: 'r2', from: [50, 29], to: [92, 8] }]);
  expect(scene.elsewhere).toBe(1);
  expect(scene.scale).toEqual({ metres: 5, length: 21 });
});

test('every pad and robot on the map has a description', () => {
  const { pads, robots } = sceneOf(yard(), null)!;
  expect([...pads, ...robots].map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "Pad p1: r1",
      "Pad p2: r4",
      "r1: Charging at p1",
      "r2: Docking at p2",
      "r4: Offline",
    ]
  `);
});

test('there is no map without positions in the zone, and a single pad is centered', () => {
  expect(sceneOf(view(), null)).toBeNull();
  expect(sceneOf(yard(), 'west')).toBeNull();
  const alone = sceneOf(yard({ robots: {}, pads: { p1: pad('p1', { at: [1e5, -3] }) } }), null)!;
  expect(alone.pads[0]).toMatchObject({ x: 50, y: alone.height / 2 });
});

test('a lane is drawn to scale, and fits on the map', () => {
  const pads = byId([pad('p1', { at: [0, 0], lane: { to: [0, 4], width: 1 } })]);
  const { lanes, height } = sceneOf(yard({ pads, robots: {} }), null)!;
  const { from, to, width } = lanes[0]!;
  expect((from[1] - to[1]) / width).toBeCloseTo(4);
  expect([to[1] > 0, from[1] < height]).toEqual([true, true]);
});

test('the map keeps its scale when a robot returns, unless its position was far off', () => {
  const withRobotAt = (x: number) => yard({ robots: byId([robot('r1', { at: [x, 0] })]) });
  const after = (x: number) =>
    sceneOf(withRobotAt(5), null, sceneOf(withRobotAt(x), null)!.corners)!.pads;
  expect(after(30)).toEqual(sceneOf(withRobotAt(30), null)!.pads);
  expect(after(3000)).toEqual(after(5));
});
