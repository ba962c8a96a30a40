/** Only a robot's own report, or a statement that names it, clears it (docs/protocol.md, "The occupancy record"). */

import { describe, expect, test } from 'vitest';
import type { Message } from '../../../src/protocol/index.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN, type StageOptions } from './stage.ts';

const [R1, R2, R3, P1] = [0, 1, 2, 3];
const HOUR_MS = 3_600_000;
const CORRIDOR: StageOptions = { guard: 'robots', corridor: true };

describe.each<[string, number, number, StageOptions]>([
  ['a controller', P1, 0, {}],
  ['a robot that guards the pad', R3, 0, { guard: 'robots' }],
  ['a robot that guards a corridor', R3, 1, CORRIDOR],
])('%s that has admitted a robot', (_, self, pad, options) => {
  const enter = (counter: number): Message => msg.enter(fence(5, counter), 1, { pad });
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
  const answer = (guard: Actor) => guard.answer(R2, msg.enter(fence(999, 2), 1, { pad }));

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

test('a robot is not admitted under an entry that it has withdrawn', () => {
  const robot = Actor.asking({ guard: 'robots' });
  // Only its own acceptor grants the entry.
  const { fence: withdrawn } = robot.pad().entry!;
  const refusal = { reason: 'quarantine', highest: fence(5, 0), waitMs: 60_000 } as const;
  const answer = () => ({
    pad: 0,
    robot: R1,
    fence: withdrawn,
    attempt: robot.pad().entry!.lastAttempt,
  });
  for (let beat = 0; beat < 12; beat += 1)
    robot.hear(R2, { kind: 'refuse', ...answer(), ...refusal }).wait(LAN.beatMs);
  expect(robot.messages('exit')).toContainEqual({ kind: 'exit', pad: 0, fence: withdrawn });

  // These two have missed the EXIT.
  const admit = { kind: 'admit', ...answer(), leaseMs: LAN.leaseMs } as const;
  expect(
    robot
      .hear(R2, admit)
      .hear(R3, admit)
      .take(/^- entered/),
  ).toEqual([]);
});
