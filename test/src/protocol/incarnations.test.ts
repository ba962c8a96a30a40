/**
 * Requests from several incarnations of one robot. A holder may learn of a restart only after the
 * new request has arrived with the token.
 */
import { describe, expect, it } from 'vitest';
import type { Message } from '../../../src/protocol/message.ts';
import { incarnationOf, requestNumber } from '../../../src/protocol/queue.ts';
import { Actor, fence, type StageOptions } from './stage.ts';

const FIVE: StageOptions = { robots: 5 };

/** A TOKEN for r1, with r3 waiting in its life 5, and r4 behind it in life 1. */
function token(boot: number): Message {
  return {
    kind: 'token',
    pad: 0,
    to: 0,
    toBoot: 1,
    fence: fence(3, 7),
    released: null,
    lastServed: [0, 0, 0, 0, 0],
    queue: [
      { robot: 2, life: boot, urgency: 0, overtaken: 1 },
      { robot: 3, life: incarnationOf(1), urgency: 0, overtaken: 0 },
    ],
  };
}

/** r1 on its way to the pad, with the token. */
function holder(boot: number): Actor {
  const robot = Actor.ready(0, FIVE);
  robot.step({ type: 'want', pad: 0, urgency: 0 });
  return robot.hear(1, token(boot));
}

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
    robot.hear(2, { kind: 'request', pad: 0, epoch: 3, n: 1, urgency: 0 }, 5);
    robot.step({ type: 'cancel', pad: 0 });
    const passes = robot.messages('token');
    expect(passes[0]).toMatchObject({ to: 3, queue: [{ robot: 2, life: incarnationOf(5) }] });
  });
});

describe('a robot that receives the token', () => {
  it('keeps a request from two incarnations ahead, so no robot is overtaken (L2)', () => {
    const robot = Actor.ready(0, FIVE);
    robot.hear(2, coordinator, 5).step({ type: 'want', pad: 0, urgency: 0 });
    expect(waiting(robot.hear(1, token(incarnationOf(7))))).toEqual([2, 3]);
  });

  it('drops requests from incarnations that it knows have ended', () => {
    const robot = Actor.ready(0, FIVE);
    robot.hear(2, coordinator, 6).step({ type: 'want', pad: 0, urgency: 0 });
    expect(waiting(robot.hear(1, token(incarnationOf(5))))).toEqual([3]);
  });

  it('keeps requests from incarnations that it does not know yet', () => {
    const robot = Actor.ready(0, FIVE);
    robot.hear(2, coordinator, 4).step({ type: 'want', pad: 0, urgency: 0 });
    expect(waiting(robot.hear(1, token(incarnationOf(5))))).toEqual([2, 3]);
  });

  it('records the incarnation of each robot that it enqueues', () => {
    const robot = holder(incarnationOf(5));
    robot.hear(4, { kind: 'request', pad: 0, epoch: 3, n: 2, urgency: 0 }, 7);
    robot.step({ type: 'cancel', pad: 0 });
    const [pass] = robot.messages('token');
    expect(pass?.queue.at(-1)).toMatchObject({ robot: 4, life: incarnationOf(7) });
    expect(robot.pad().view.heard[4]?.number).toBe(requestNumber(7, 2));
  });
});
