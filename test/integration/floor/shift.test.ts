/** Real members and the example rover on the floor. `npm run bench -- --only floor` runs longer shifts. */

import { describe, expect, test } from 'vitest';
import type { FloorSummary } from '../../../sim/floor/judge.ts';
import type { Rover } from '../../../sim/floor/rover.ts';
import { SEED } from '../../support/seed.ts';
import { runShift } from './mishaps.ts';
import { type FloorOptions, type FloorSwarm, onFloor } from './swarm.ts';

/** Runs the scene until both robots have charged, the judge finds a failure, or `endsEarly` holds. */
function judge(
  options: Partial<FloorOptions>,
  scene: (swarm: FloorSwarm) => Promise<void>,
  endsEarly: (summary: FloorSummary) => boolean = () => false,
): Promise<FloorSummary> {
  return onFloor({ seed: SEED, robots: 2, ...options }, async (swarm) => {
    const summary = () => swarm.floor.judge.summary;
    await scene(swarm);
    const isOver = () =>
      summary().failures.length > 0 || summary().charges >= 2 || endsEarly(summary());
    expect(await swarm.watch(240, isOver)).toBe(true);
    return summary();
  });
}

async function queueAll(
  { rovers, watch, order, view }: FloorSwarm,
  verbs = ['park', 'charge'],
): Promise<void> {
  await watch(120, () => rovers.every(({ id }) => view().robots[id]?.phase));
  for (const { id } of rovers) for (const verb of verbs) order(id, verb);
}

async function restInTheLane(swarm: FloorSwarm): Promise<void> {
  const { rovers, watch, floor, order, view } = swarm;
  const wantOf = (id: string) => floor.intentions.wants.get(id);
  // A robot that has not yet obeyed `park` would drive on, so the pad waits until both queue.
  await watch(120, () => view().pads.p1?.online);
  order('p1', 'hold');
  await queueAll(swarm);
  const isAtRest = ({ id, isStill }: Rover) => view().robots[id]?.parkedBy && wantOf(id) && isStill;
  expect(await watch(120, () => rovers.every(isAtRest))).toBe(true);
  order('p1', 'resume');
  const first = await watch(120, () => rovers.find(({ id }) => wantOf(id)?.isSent));
  rovers.find((rover) => rover !== first)!.place([2.4, 0.6], 0);
  // After a slow start, its work may have led it past the blocker, which would then lock it in.
  first!.place(floor.room.layout.homes.get(first!.id)!, -Math.PI / 2);
}

/**
 * Whether the dock is blocked for ten seconds before the first charge. The judge's full minute can
 * outlast the blocked robot's attempt, because only the floor's clock pauses on a busy computer.
 */
function isBlocked({ blockedSeconds, charges }: FloorSummary): boolean {
  return blockedSeconds >= 10 && charges === 0;
}

async function losePowerInTheLane(swarm: FloorSwarm): Promise<void> {
  const { rovers, watch } = swarm;
  await queueAll(swarm);
  const first = await watch(120, () =>
    rovers.find(({ lanes, position }) => lanes[0] && position[1] < 0.55),
  );
  await swarm.switchOff(first!.id);
  await watch(70);
  swarm.switchOn(first!.id);
}

/** Shuts each robot down on a dock, and returns the lanes that it then stands in. */
async function stopInTurn(swarm: FloorSwarm): Promise<string[][]> {
  const { rovers, watch, view, shutDown } = swarm;
  const lanes: string[][] = [];
  // A parked robot would stay on its dock.
  await queueAll(swarm, ['charge']);
  const isCharging = ({ id, pad }: Rover) => pad && view().robots[id]?.phase === 'charging';
  while (lanes.length < rovers.length && lanes.flat().length === 0) {
    const rover = await watch(120, () => rovers.find(isCharging));
    if (!rover) break;
    await shutDown(rover.id);
    lanes.push(rover.lanes);
  }
  return lanes;
}

describe.concurrent('the floor', { timeout: 25 * 60_000 }, () => {
  test('five rovers share two docks through each kind of mishap, and end parked', async () => {
    const { shift, logs } = await onFloor({ seed: SEED, pads: 2 }, async (swarm) => ({
      shift: await runShift(swarm, { seed: SEED, charges: 10 }),
      logs: swarm.logs(),
    }));
    expect(shift, logs).toMatchObject({
      failures: [],
      visits: [],
      isParked: true,
      mishaps: { length: 5 },
    });
  });

  test('a robot that rests in the lane blocks the dock, unless it makes way', async () => {
    expect(await judge({}, restInTheLane, isBlocked)).toMatchObject({ failures: [], charges: 2 });
    const rover = 'without make_way';
    expect(await judge({ rover }, restInTheLane, isBlocked)).toSatisfy(isBlocked);
  });

  test.each([1, 2])('stopped rovers let the next one in and out (docks: %d)', (pads) =>
    onFloor({ seed: SEED, robots: 4, pads }, async (swarm) => {
      expect(await stopInTurn(swarm)).toEqual([[], [], [], []]);
      expect(swarm.floor.judge.summary.failures).toEqual([]);
    }),
  );

  test('only release 0.5.0 sends a robot onto one that has lost power in the lane', async () => {
    expect((await judge({}, losePowerInTheLane)).failures).toEqual([]);
    const { failures } = await judge({ release: '0.5.0' }, losePowerInTheLane);
    expect(failures.map(({ code }) => code)).toContain('sent-onto-robot');
  });
});
