/** When a pad's controller issues a token itself, and to whom. */

import { expect, it } from 'vitest';
import { isControllerFence } from '../../../src/protocol/fence.ts';
import type { Message, TokenPass } from '../../../src/protocol/message.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN, PAD } from './stage.ts';

const TIMEOUT_MS = 20 * LAN.beatMs;
const EVERY_MS = 500;

/** The robots ask for so long. Returns the tokens that the pad has issued meanwhile. */
function ask(pad: Actor, robots: readonly number[], forMs: number, also?: Message): TokenPass[] {
  for (let ms = 0; ms <= forMs; ms += EVERY_MS) {
    if (also) pad.hear(2, also);
    for (const robot of robots) pad.hear(robot, msg.request(5));
    pad.wait(EVERY_MS);
  }
  return [...new Set(pad.messages('token'))];
}

it('a controller issues a token after 20 heartbeats, above all known epochs, in request order', () => {
  const pad = Actor.ready(PAD).hear(2, { kind: 'claim', epoch: 9 });
  expect(ask(pad, [1], 0)).toEqual([]);
  expect(ask(pad, [0, 1], TIMEOUT_MS - 2 * EVERY_MS)).toEqual([]);
  const [token] = ask(pad, [0, 1], 0);
  expect(token).toMatchObject({ to: 1, toBoot: 1, fence: { epoch: 10 }, queue: [{ robot: 0 }] });
  expect(isControllerFence(token!.fence)).toBe(true);
});

it('a controller waits three times as long to issue a token while it hears a leader', () => {
  const beat = { kind: 'beat', epoch: 5, idle: false, pads: [] } as const;
  const pad = Actor.ready(PAD);
  expect(ask(pad, [0], 3 * TIMEOUT_MS - EVERY_MS, beat)).toEqual([]);
  expect(ask(pad, [0], 0, beat)).toHaveLength(1);
});

it('not under a lease, in quarantine, or on hold', () => {
  const leased = Actor.ready(PAD, { timing: { ...LAN, leaseMs: 60_000 } });
  leased.hear(2, msg.enter(fence(5, 2)));
  const starting = new Actor(PAD, { timing: { ...LAN, leaseMs: 60_000 } });
  const held = Actor.ready(PAD).step({ type: 'service', pad: 0, service: 'held' });
  for (const pad of [leased, starting, held]) expect(ask(pad, [0], 50_000)).toEqual([]);
});

it('in a new epoch after a restart', () => {
  const pad = Actor.ready(PAD);
  const [before] = ask(pad, [0], TIMEOUT_MS);
  const [after] = ask(Actor.ready(PAD, { durable: pad.disk }), [0], TIMEOUT_MS);
  expect(after!.fence.epoch).toBeGreaterThan(before!.fence.epoch);
});

it('to the next robot, and ever more rarely, when one does not use it', () => {
  expect(ask(Actor.ready(PAD), [0, 1], 2 * TIMEOUT_MS).map(({ to }) => to)).toEqual([0, 1]);
  expect(ask(Actor.ready(PAD), [0], 3_600_000).length).toBeLessThan(16);
});

it("a controller voids its token together with a leader's token of the same epoch", () => {
  const pad = Actor.ready(PAD);
  const { epoch, counter } = ask(pad, [0], TIMEOUT_MS)[0]!.fence;
  pad.hear(1, msg.enter(fence(epoch, 2))).hear(0, msg.enter(fence(epoch, counter + 1)));
  const voided = { reason: 'stale', highest: fence(epoch + 1, 0) };
  expect(pad.messages('refuse')).toMatchObject([voided, voided]);
});

it("a robot accepts no token from another pad's controller", () => {
  const taken = [PAD, PAD + 1].map((from) => {
    const robot = Actor.ready(0, { pads: 2 }).want();
    return robot.hear(from, msg.token(fence(6, 2 ** 30))).messages('enter').length;
  });
  expect(taken).toEqual([1, 0]);
});

it('a controller issues no token while robots take turns and ENTERs overtake TOKENs', () => {
  const pad = Actor.ready(PAD);
  for (let turn = 1; turn <= 12; turn += 1) {
    const robot = turn % 3;
    const released = turn === 1 ? null : fence(5, 2 * turn - 2);
    pad.hear(robot, msg.enter(fence(5, 2 * turn), 1, { released }));
    // The robot asks again, and its release sometimes arrives before the next ENTER.
    pad.hear(robot, msg.request(5, turn + 1));
    if (turn % 10 === 0) pad.hear(robot, msg.exit(fence(5, 2 * turn)));
  }
  expect(pad.messages('token')).toEqual([]);
  expect(pad.pad().acceptor!.lease!.fence).toEqual(fence(5, 24));
});

it('the controller issues a token to a robot that has lost two turns behind the occupant', () => {
  const pad = Actor.ready(PAD);
  pad.hear(2, msg.enter(fence(5, 2)));
  for (const epoch of [6, 7]) pad.hear(0, msg.enter(fence(epoch, 2)));
  pad.hear(0, msg.request(8, 2));
  pad.wait(2 * LAN.leaseMs).hear(1, msg.enter(fence(8, 2)));
  expect(pad.messages('token')).toMatchObject([{ to: 0 }]);
});
