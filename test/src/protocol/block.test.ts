/** Only a robot's own report, or a statement that names it, clears it (docs/protocol.md, "The occupancy record"). */
import { describe, expect, test } from 'vitest';
import type { Message } from '../../../src/protocol/index.ts';
import { Actor, fence, LAN, type StageOptions } from './stage.ts';

const [R1, R2, R3, P1] = [0, 1, 2, 3];
const HOUR_MS = 3_600_000;
const CORRIDOR: StageOptions = { guard: 'robots', corridor: true };

describe.each<[string, number, number, StageOptions]>([
  ['a controller', P1, 0, {}],
  ['a robot that guards the pad', R3, 0, { guard: 'robots' }],
  ['a robot that guards a corridor', R3, 1, CORRIDOR],
])('%s that has admitted a robot', (_, self, pad, options) => {
  const enter = (counter: number): Message => ({
    ...{ kind: 'enter', pad, fence: fence(5, counter), attempt: 1, released: null },
  });
  /** r1 falls silent after its grant. */
  const blocked = () =>
    Actor.ready(self, options)
      .hear(R1, enter(4))
      .wait(2 * LAN.leaseMs);
  const sense = (guard: Actor, contact: boolean) =>
    guard.step({ type: 'contact', pad, contact, faulty: false, hasSensor: true });
  const moved = (guard: Actor, robot: number) =>
    guard.step({ type: 'moved', pad, robot, ticket: 1 }).wait(5000);

  /** The answer to r2: `admit`, or the reason for the refusal. Its fence is above any new epoch. */
  function answer(guard: Actor): string | undefined {
    guard.take();
    guard.hear(R2, { kind: 'enter', pad, fence: fence(999, 2), attempt: 1, released: null });
    const [said] = guard.take(/^> (admit|refuse)/);
    return said?.match(/reason=(\S+)/)?.[1] ?? said?.match(/admit/)?.[0];
  }

  test.each<[string, (guard: Actor) => Actor]>([
    ['its lease', (guard) => guard],
    ['an hour', (guard) => Object.assign(guard, { now: guard.now + HOUR_MS }).wait(0)],
    ['a sensor that opens', (guard) => sense(sense(guard, true), false).wait(60_000)],
    ['a release that names no robot', (guard) => guard.step({ type: 'release', pad })],
    ['a statement about another robot', (guard) => moved(guard, R2)],
    ['a restart', (guard) => Actor.ready(self, { ...options, durable: guard.disk })],
  ])('keeps others out after %s', (_, happen) => {
    expect(answer(happen(blocked()))).toBe('contact');
  });

  test.each<[string, (guard: Actor) => Actor]>([
    ['its own report', (guard) => guard.hear(R1, { kind: 'exit', pad, fence: fence(5, 4) })],
    ['a statement that names it', (guard) => moved(guard, R1)],
  ])('admits the next robot after %s', (_, happen) => {
    expect(answer(happen(blocked()))).toBe('admit');
  });
});
