/**
 * Requests from several incarnations of one robot. A holder may learn of a restart only after the
 * new request has arrived with the token.
 */

import { describe, expect, it } from 'vitest';
import type { Message } from '../../../src/protocol/message.ts';
import { incarnationOf, requestNumber } from '../../../src/protocol/queue.ts';
import * as msg from './messages.ts';
import { Actor, fence, type StageOptions } from './stage.ts';

const FIVE: StageOptions = { robots: 5 };

/** A TOKEN for r1, with r3 waiting in its life 5, and r4 behind it in life 1. */
function token(boot: number): msg.Of<'token'> {
  return msg.token(fence(3, 7), {
    lastServed: [0, 0, 0, 0, 0],
    queue: [
      { robot: 2, life: boot, urgency: 0, overtaken: 1 },
      { robot: 3, life: incarnationOf(1), urgency: 0, overtaken: 0 },
    ],
  });
}

/** r1 on its way to the pad, with the token. */
const holder = (boot: number): Actor => Actor.asking(FIVE, token(boot));

const waiting = (robot: Actor) => robot.pad().token?.queue.map((entry) => entry.robot);
const coordinator: Message = { kind: 'coordinator', epoch: 3, disk: 0 };

describe('a token holder that learns of a new incarnation', () => {
  it('keeps a request from that incarnation that arrived with the token', () => {
    const robot = holder(incarnationOf(5)).hear(2, coordinator, 5);
    expect(waiting(robot)).toEqual([2, 3]);
    expect(robot.pad().token?.queue[0]?.overtaken).toBe(1);
  });

  it('drops the request of the previous incarnation', () => {
    expect(waiting(holder(incarnationOf(4)).hear(2, coordinator, 5))).toEqual([3]);
  });

  it('queues the request of the new incarnation behind older requests', () => {
    const robot = holder(incarnationOf(4));
    robot.hear(2, msg.request(3), 5);
    robot.step({ type: 'cancel', pad: 0 });
    const passes = robot.messages('token');
    expect(passes[0]).toMatchObject({ to: 3, queue: [{ robot: 2, life: incarnationOf(5) }] });
  });
});

describe('a robot that receives the token', () => {
  it.each([
    ['keeps a request from two incarnations ahead, so no robot is overtaken (L2)', 5, 7, [2, 3]],
    ['drops requests from incarnations that it knows have ended', 6, 5, [3]],
    ['keeps requests from incarnations that it does not know yet', 4, 5, [2, 3]],
  ])('%s', (_, knownBoot, requestBoot, queue) => {
    const robot = Actor.ready(0, FIVE).hear(2, coordinator, knownBoot).want();
    expect(waiting(robot.hear(1, token(incarnationOf(requestBoot))))).toEqual(queue);
  });

  it('records the incarnation of each robot that it enqueues', () => {
    const robot = holder(incarnationOf(5));
    robot.hear(4, msg.request(3, 2), 7);
    robot.step({ type: 'cancel', pad: 0 });
    const [pass] = robot.messages('token');
    expect(pass?.queue.at(-1)).toMatchObject({ robot: 4, life: incarnationOf(7) });
    expect(robot.pad().view.heard[4]?.number).toBe(requestNumber(7, 2));
  });
});
