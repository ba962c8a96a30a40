/** What a robot does under the policies of `charging`, and how it waits for two pads at once. */

import { describe, expect, it } from 'vitest';
import type { QueueEntry, TokenPass, Urgency } from '../../../src/protocol/index.ts';
import * as msg from '../protocol/messages.ts';
import { fence } from '../protocol/stage.ts';
import { RobotActor } from './stage.ts';

/** r2 gives the token of a pad to r3. */
function pass(pad: number, counter: number, queue: readonly number[]): TokenPass {
  const entry = (robot: number): QueueEntry => ({ robot, life: 1, urgency: 0, overtaken: 0 });
  return msg.token(fence(5, counter), { pad, to: 2, queue: queue.map(entry) });
}

const requests = (robot: RobotActor): string[] =>
  robot.take(/> request/).map((line) => /pad=\d/.exec(line)![0] + /urgency=\d/.exec(line)![0]);

describe('a robot that waits', () => {
  const waits = (policy?: 'fifo' | 'urgency') =>
    new RobotActor({ batteryPercent: 34 }, { policy }).hear(1, pass(0, 20, [0]));
  const levels = (robot: RobotActor): string[] =>
    [25, 17, 9].flatMap((batteryPercent) => requests(robot.body({ batteryPercent })));

  it('announces each rise in urgency if its policy is predictive', () => {
    const robot = waits('urgency');
    expect(requests(robot)).toEqual(['pad=0urgency=0']);
    expect(levels(robot)).toEqual(['pad=0urgency=1', 'pad=0urgency=2', 'pad=0urgency=3']);
  });

  it('otherwise announces only a nearly empty battery, and never under fifo', () => {
    const [byLevel, fifo] = [waits(), waits('fifo')];
    for (const robot of [byLevel, fifo]) expect(requests(robot)).toEqual(['pad=0urgency=0']);
    expect(levels(byLevel)).toEqual(['pad=0urgency=3']);
    expect(levels(fifo)).toEqual([]);
  });
});

describe('a robot on the pad', () => {
  const asks = (n: number, urgency: Urgency = 0) => msg.request(5, n, { urgency });
  const charging = (policy?: 'urgency'): RobotActor => {
    const robot = new RobotActor({ batteryPercent: 30 }, { policy }).admit();
    robot.move('approaching', 'docked');
    robot.hear(1, asks(1)).hear(2, asks(1));
    return robot.forget();
  };

  it('leaves slightly early while two robots wait, if its policy is predictive', () => {
    const robot = charging('urgency');
    // One more than a few, of four: a quarter of the way from 90 down to enough.
    expect(robot.body({ batteryPercent: 83 }).take(/phase/)).toEqual([]);
    expect(robot.body({ batteryPercent: 84 }).take(/phase/)).toEqual(['phase leaving 84']);
  });

  it('charges to the usual target under other policies', () => {
    const robot = charging();
    expect(robot.body({ batteryPercent: 89 }).take(/phase/)).toEqual([]);
    expect(robot.body({ batteryPercent: 90 }).take(/phase/)).toEqual(['phase leaving 90']);
  });
});

describe('a robot that would be served sooner at another pad', () => {
  /** It waits for p1, where r3 is on its way and r2 comes next; p2 is free. */
  const waiting = (): RobotActor => {
    const robot = new RobotActor({ batteryPercent: 35 }, { pads: 2 });
    expect(requests(robot)).toEqual(['pad=0urgency=0']);
    robot.hear(2, msg.enter(fence(5, 21)));
    return robot;
  };

  it('asks there as well after 5 points, and keeps its place in the first queue', () => {
    const robot = waiting().hear(1, pass(0, 30, [1, 0]));
    robot.hear(2, msg.enter(fence(5, 31)));
    expect(requests(robot)).toEqual([]);
    expect(requests(robot.body({ batteryPercent: 30 }))).toEqual(['pad=1urgency=0']);
    expect(robot.role.describe()).toMatchObject({
      phase: 'waiting',
      // r3 is listed until it is admitted.
      pads: [{ queue: ['r3', 'r2', 'r1'] }, {}],
    });
  });

  const second = (): RobotActor => {
    const robot = waiting().hear(1, pass(0, 30, [1, 0]));
    robot.hear(2, msg.enter(fence(5, 31)));
    robot.body({ batteryPercent: 30 }).take();
    return robot;
  };
  /** The token of a pad comes to it. */
  const comes = (robot: RobotActor, pad: number, queue: readonly number[]): RobotActor =>
    robot.hear(2, { ...pass(pad, 40, queue), to: 0 });
  const admitted = (robot: RobotActor, pad: number): RobotActor =>
    robot.hear(3 + pad, msg.admit(fence(5, 41), 1, { pad }));

  it.each([0, 1])('goes where its turn comes first, and passes the other token on (p%s)', (pad) => {
    const robot = admitted(comes(second(), pad, []), pad);
    expect(robot.take(/phase|approach/)).toEqual([
      'phase approaching 30',
      `body {"do":"approach","pad":${pad}}`,
    ]);
    const other = 1 - pad;
    expect(comes(robot, other, [1]).take(/> (token|enter)/)).toEqual([
      expect.stringMatching(`token.*pad=${other} to=1`),
    ]);
  });

  it('abandons the entry that was not admitted if both tokens arrive', () => {
    const robot = comes(comes(second(), 1, []), 0, [1]);
    expect(robot.take(/> enter/)).toHaveLength(2);
    expect(admitted(robot, 1).take(/phase|> (token|exit)/)).toEqual([
      'phase approaching 30',
      expect.stringMatching(/token.*pad=0 to=1/),
    ]);
    // The answer of the other pad comes too late.
    expect(admitted(robot, 0).take(/phase|body/)).toEqual([]);
  });

  it('leaves all queues when it is put on hold', () => {
    const robot = second().command('hold');
    expect(robot.take(/phase/)).toEqual(['phase working 30']);
    for (const pad of [0, 1])
      expect(comes(robot, pad, [1]).take(/> (token|enter)/)).toEqual([
        expect.stringMatching(`token.*pad=${pad} to=1`),
      ]);
  });
});

it('a robot moves to another pad if its own does not answer', () => {
  const robot = new RobotActor({ batteryPercent: 35 }, { pads: 2 }).offerToken(fence(5, 10));
  const awaited = Array.from({ length: 120 }, () => {
    // A free p2 would attract the robot anyway.
    robot.hear(2, msg.request(5, 1, { pad: 1 }));
    return robot.wait(1000).role.describe().waiting;
  });
  expect(awaited).toContainEqual(expect.objectContaining({ pad: 'p2' }));
});
