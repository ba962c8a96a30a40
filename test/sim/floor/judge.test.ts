/** The physics and the judge of the floor, in virtual time. The values are those of docs/reference/floor.md. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Description } from '../../../sim/floor/description.ts';
import { answer, planOf } from '../../../sim/floor/floor.ts';
import { Judge } from '../../../sim/floor/judge.ts';
import { layOut } from '../../../sim/floor/layout.ts';
import { STEP_MS } from '../../../sim/floor/request.ts';
import { Room } from '../../../sim/floor/room.ts';
import { SEED } from '../../support/seed.ts';

const [X, DOWN] = [2.4, -Math.PI / 2];

function scene(description: Description = {}) {
  const layout = layOut(['r1', 'r2'], [{ id: 'p1' }], description);
  const room = new Room({ layout, seed: SEED, speed: 600 });
  const judge = new Judge(room);
  const [wants, alarmed, resting] = [new Map(), new Set<string>(), new Set<string>()];
  const [r1, r2] = [room.rovers.get('r1')!, room.rovers.get('r2')!];
  const pass = (seconds: number) => {
    for (let ms = 0; ms < 1000 * seconds; ms += STEP_MS) judge.step({ wants, alarmed, resting });
    return { ...judge.summary, codes: judge.summary.failures.map(({ code }) => code) };
  };
  const want = (id: string, isSent = false) => wants.set(id, { pad: 'p1', isSent });
  return { r1, r2, pass, want, wants, alarmed, resting, plan: planOf(layout, 'r1') };
}

describe('a rover', () => {
  test('needs time to reach its top speed, and skids when it stops', () => {
    const { r1, pass } = scene();
    r1.place([1, 2], 0);
    r1.drive(100, 0);
    pass(1);
    const [x] = r1.at;
    expect(x).toBeCloseTo(1.52, 1);
    r1.drive(0, 0);
    pass(1);
    expect([r1.at[0] - x > 0.04, r1.isStill]).toEqual([true, true]);
  });

  test('turns left, and senses its pose, the wall and another robot', () => {
    const { r1, r2, pass } = scene();
    r1.place([0.5, 2], 0);
    r2.place([0.5, 2.74], 0);
    pass(5);
    const { pose, ranges } = r1.sensors.read();
    expect([...pose, ranges[0], ranges[6], ranges[12]]).toEqual(
      [0.5, 2, 0, 1, 0.5, 0.38].map((value) => expect.closeTo(value, 1)),
    );
    expect(pose[0]).not.toBe(0.5);
    r1.drive(0, 1);
    pass(1);
    expect(r1.sensors.read().pose[2]).toBeCloseTo(1, 0.7);
  });

  test.each([
    [0.02, 1],
    [0.07, 0],
  ])('that docks %d m off the axis gets %d charges', (offset, charges) => {
    const { r1, pass } = scene();
    r1.place([X + offset, 0.25], DOWN);
    r1.drive(0.1, 0);
    pass(1);
    r1.drive(0, 0);
    expect(pass(5)).toMatchObject({ charges, contacts: { withWalls: 0 } });
  });

  test('navigates around an obstacle and another robot, and docks', () => {
    const { r1, r2, pass } = scene({ obstacles: [{ at: [1.5, 2.5], size: [3, 0.2] }] });
    r2.place([3.2, 1.8], 0);
    r1.obey({ goTo: 'p1' });
    expect(pass(25)).toMatchObject({ charges: 1, failures: [] });
  });

  test('survives any request', async () => {
    const { r1, pass, plan } = scene();
    const value = fc.oneof(fc.tuple(fc.double(), fc.double()), fc.constantFrom('p1', 'toString'));
    const drive = fc
      .dictionary(fc.constantFrom('drive', 'goTo'), value)
      .map((one) => JSON.stringify(one));
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.json(), drive), (line) => {
        answer(r1, line, plan);
        pass(0.04);
        expect(r1.sensors.read().pose.every(Number.isFinite)).toBe(true);
      }),
      { seed: SEED },
    );
    expect(answer(r1, '{"drive":[NaN,0]}', plan)).toHaveProperty('error');
  });
});

describe('the judge', () => {
  test.each([
    [X, { inLanes: 1, elsewhere: 0 }, ['contact-in-lane']],
    [1, { inLanes: 0, elsewhere: 1 }, ['contact']],
  ])('counts a collision at x = %d once', (x, contacts, codes) => {
    const { r1, r2, pass } = scene();
    r1.place([x, 0.3], DOWN);
    r2.place([x, 0.7], 0);
    r1.drive(-0.2, 0);
    expect(pass(2)).toMatchObject({ contacts, codes });
  });

  test.each([
    [false, ['contact']],
    [true, []],
  ])('notices a wall and an empty battery (bumper: %s)', (bumper, codes) => {
    const { r1, pass } = scene({ robot: { bumper } });
    r1.drive(-0.2, 0);
    expect(pass(2).contacts.withWalls).toBe(1);
    expect(pass(220).codes).toEqual([...codes, 'battery-empty']);
  });

  test.each([
    ['r1', []],
    ['p1', []],
    ['r2', ['blocked-without-alarm']],
  ])('judges a blocked dock with an alarm about %s', (subject, codes) => {
    const { r1, pass, want, alarmed } = scene();
    r1.place([X + 0.25, 0.8], 0);
    expect(pass(10).blockedSeconds).toBe(0);
    want('r2');
    alarmed.add(subject);
    expect(pass(70)).toMatchObject({ codes, blockedSeconds: expect.closeTo(67, 0) });
  });

  test.each([
    [0.5, ['sent-onto-robot']],
    [3, []],
  ])('judges a turn that begins after %d s of reversing', (seconds, codes) => {
    const { r1, pass, want, wants } = scene();
    r1.place([X, 0.4], DOWN);
    want('r1', true);
    pass(1);
    wants.clear();
    r1.drive(-0.3, 0);
    pass(seconds);
    want('r2', true);
    expect(pass(1).codes).toEqual(codes);
  });

  test('notices motors that run 5 s after a stop', () => {
    const { r1, pass, resting } = scene();
    resting.add('r1');
    r1.drive(0, 1);
    expect([pass(4.9).codes, pass(0.2).codes]).toEqual([[], ['motors-after-stop']]);
  });

  test('notices a robot that waits in the lane, once another must dock', () => {
    const { r1, pass, want, resting } = scene();
    r1.place([X, 0.8], 0);
    resting.add('r1');
    want('r1');
    want('r2');
    expect(pass(5).codes).toEqual([]);
    want('r2', true);
    expect(pass(1).codes).toEqual(['waits-in-lane']);
  });

  test('notices three turns without a charge', () => {
    const { pass, want, wants } = scene();
    const turn = () => {
      want('r1', true);
      pass(1);
      wants.clear();
      return pass(1).codes;
    };
    expect([turn(), turn(), turn()]).toEqual([[], [], ['never-charged']]);
  });

  test('separates the idle time of a handover from the drives', () => {
    const { r1, r2, pass, want } = scene();
    r1.place([X, 0.19], DOWN);
    want('r2');
    pass(2);
    r1.place([1, 2], 0);
    pass(3);
    r2.place([X, 0.4], DOWN);
    r2.drive(0.1, 0);
    const about = (ms: number) => expect.closeTo(ms, -2.8);
    expect(pass(3)).toMatchObject({
      handovers: [{ gapMs: about(5000), idleMs: about(3000) }],
      emptySeconds: expect.closeTo(5, 0),
    });
  });
});
