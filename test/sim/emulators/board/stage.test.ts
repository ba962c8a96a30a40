/** The world and its boards in one time. */
import { expect, test } from 'vitest';
import { Stage, type StageBoard } from '../../../../sim/emulators/board/emulator.ts';
import { makeEmulatorSetup } from '../../../../sim/emulators/board/setup.ts';

function stageWith(makeBoard: (nowMs: () => number) => StageBoard) {
  const { world } = makeEmulatorSetup({
    members: [],
    bodies: { robots: ['r1'], pads: ['p1'] },
    speed: 1,
    charge: 0.5,
    driveMs: 1000,
    seed: 1,
    nowMs: 100,
    onChange: () => {},
    onEvent: () => {},
  });
  const stage = new Stage(world, [makeBoard(() => world.nowMs)]);
  return { world, stage };
}

test('pins see every bounce of a contact, even in a large time step', () => {
  const seen: boolean[] = [];
  const { world, stage } = stageWith((nowMs) => ({
    sense: () => {
      const closed = world.robots[0]!.dock.isClosed(nowMs());
      if (seen.at(-1) !== closed) seen.push(closed);
    },
    advance: () => {},
  }));
  stage.advance(105);
  world.robots[0]!.track.put('p1');
  world.settle();
  stage.advance(150);
  expect(seen).toEqual([false, true, false, true, false, true]);
  expect(world.nowMs).toBe(150);
  expect(stage.nowMs).toBe(150);
});

test('boards advance to the target time in slices of at most 2 ms', () => {
  const times: number[] = [];
  const { stage } = stageWith(() => ({
    sense: () => {},
    advance: (toMs) => times.push(toMs),
  }));
  stage.advance(121);
  const steps = times.map((ms, k) => ms - (times[k - 1] ?? 100));
  expect(Math.max(...steps)).toBeLessThanOrEqual(2);
  expect(Math.min(...steps)).toBeGreaterThan(0);
  expect(times.at(-1)).toBe(121);
});

test('a board may advance the world slightly beyond its slice', () => {
  const { world, stage } = stageWith(() => ({
    sense: () => {},
    advance: (toMs) => world.advance(toMs + 0.5),
  }));
  stage.advance(110);
  expect(stage.nowMs).toBe(110);
  expect(world.nowMs).toBe(110.5);
});
