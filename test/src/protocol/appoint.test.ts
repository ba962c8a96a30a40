/** A person says who leads: r1 has the lowest rank of three, r3 the highest. */

import { describe, expect, it } from 'vitest';
import type { Beat, Message } from '../../../src/protocol/message.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN } from './stage.ts';

const pads = [{ fence: fence(4, 2), holder: 0 }];
const beat = (epoch: number, appointed = false): Beat => ({
  kind: 'beat',
  epoch,
  idle: false,
  ...(appointed ? { appointed } : {}),
  pads,
});
const vote = (epoch: number, candidate: number): Message =>
  msg.vote(epoch, candidate, { fence: fence(4, 2), holder: 0, holds: false, queue: [] });
const claim = (epoch: number, appointed = false): Message => ({
  kind: 'claim',
  epoch,
  ...(appointed ? { appointed } : {}),
});

describe('a robot that is appointed leader', () => {
  it('claims the next epoch immediately, although it hears a higher-ranked leader', () => {
    const robot = Actor.ready(0, { durable: { epoch: 4 } })
      .hear(2, beat(4))
      .forget();
    robot.step({ type: 'lead' });
    expect(robot.take()).toEqual(['>@ claim! epoch=5 appointed=true']);
    robot.hear(1, vote(5, 0));
    expect(robot.take(/leader|coordinator/)).toEqual([
      '* leader leader=0 epoch=5',
      '> coordinator epoch=5 disk=0',
    ]);
    expect(robot.wait(2 * LAN.slotMs).messages('beat')).toMatchObject([{ appointed: true }]);
  });

  it('gives up the appointment if it cannot win, so that others can lead', () => {
    const robot = Actor.ready(0, { durable: { epoch: 4 } }).step({ type: 'lead' });
    robot.wait(60 * LAN.beatMs);
    const claims = robot.messages('claim');
    expect(claims[0]).toMatchObject({ appointed: true });
    expect(claims.at(-1)).not.toHaveProperty('appointed');
  });

  it('steps down once another robot leads', () => {
    const robot = Actor.ready(0, { durable: { epoch: 4 } }).step({ type: 'lead' });
    robot.hear(1, vote(5, 0)).hear(1, beat(6, true));
    expect(robot.state.election).toMatchObject({ phase: 'follower', appointed: 1 });
  });

  it('does not claim an epoch if it is a non-voting member', () => {
    const robot = Actor.ready(0, { durable: { standing: 'outsider' } }).step({ type: 'lead' });
    expect(robot.take()).toEqual([]);
  });
});

describe('the others', () => {
  it('vote for the appointed robot despite its rank, but only once per epoch (S2)', () => {
    const robot = Actor.ready(2, { durable: { epoch: 4 } })
      .hear(1, beat(4))
      .forget();
    expect(robot.hear(0, claim(5)).messages('vote')).toEqual([]);
    expect(robot.hear(0, claim(6, true)).messages('vote')).toMatchObject([{ candidate: 0 }]);
    expect(robot.hear(1, claim(6, true)).messages('vote')).toEqual([]);
  });

  it('do not take over from the appointed leader, although they outrank it', () => {
    const follower = (appointed: boolean) => {
      const robot = Actor.ready(2, { durable: { epoch: 5 } });
      for (let beats = 0; beats < 40; beats += 1)
        robot.hear(0, beat(5, appointed)).wait(LAN.beatMs);
      return robot.messages('claim').length;
    };
    expect(follower(false)).toBeGreaterThan(0);
    expect(follower(true)).toBe(0);
  });

  it('block a takeover by a higher rank that has missed the appointment', () => {
    const robot = Actor.ready(1, { durable: { epoch: 5 } }).hear(0, beat(5, true));
    expect(robot.hear(2, claim(6)).messages('vote')).toEqual([]);
  });

  it('elect by rank again when the appointed leader is gone', () => {
    const robot = Actor.ready(2, { durable: { epoch: 5 } }).hear(0, beat(5, true));
    robot.wait(20 * LAN.beatMs);
    expect(robot.messages('claim')[0]).toEqual({ kind: 'claim', epoch: 6 });
  });
});
