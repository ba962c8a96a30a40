/** A robot that lost its disk must not act as its previous incarnation. */

import { expect, test } from 'vitest';
import type { Enter, Message, Refuse } from '../../../src/protocol/message.ts';
import * as msg from './messages.ts';
import { Actor, fence, PAD } from './stage.ts';

const PASS: Message = msg.token(fence(5, 10));
const enter = (counter: number): Enter => msg.enter(fence(5, counter));

test("a TOKEN for an earlier incarnation does not end the next robot's lease (S1)", () => {
  // r3 passed the token to r1 in r1's boot 1. r1 used it, passed it on, and lost its disk; r3 was
  // deaf and repeats the TOKEN. r2 is on the pad. The new life of r1 is in boot 1 again.
  const pad = Actor.ready(PAD).hear(1, enter(12));
  expect(pad.messages('admit')).toHaveLength(1);
  const r1 = Actor.ready(0, { durable: { standing: 'joining', disk: 55 } });
  r1.want().hear(2, PASS);
  for (let exchange = 0; exchange < 3; exchange += 1) {
    for (const ask of r1.messages('enter')) pad.hear(0, ask);
    for (const refusal of pad.messages('refuse') as Refuse[]) r1.hear(PAD, refusal);
  }
  r1.step({ type: 'cancel', pad: 0 });
  for (const exit of r1.messages('exit')) pad.hear(0, exit);
  expect(pad.pad().acceptor!.lease).toMatchObject({ robot: 1, fence: fence(5, 12) });
});

test('a pad keeps asking for an epoch, so the leader does not hear it: a robot that does claims the lead', () => {
  const robot = Actor.ready(0);
  const claims = [1, 2, 3, 4, 5].map(() => {
    robot.hear(3, { kind: 'stuck', pad: 0, fence: fence(0, 0), disk: 55 });
    return robot.messages('claim').map(({ appointed }) => appointed);
  });
  expect(claims).toEqual([[], [], [], [], [true]]);
});
