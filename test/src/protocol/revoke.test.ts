/** A person takes the pad from the robot that is on it: p1 (roster index 3), r3 leads, r1 is on the pad. */

import { describe, expect, it } from 'vitest';
import type { Enter, Message, PadKnowledge, Refuse } from '../../../src/protocol/message.ts';
import { passTimeoutMs } from '../../../src/protocol/token.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN, PAD, type StageOptions } from './stage.ts';

const enter = (epoch: number, counter: number, attempt = 1): Enter =>
  msg.enter(fence(epoch, counter), attempt);

/** What p1 says when (4,8) is to be given up. */
const released = (change: Partial<Refuse> = {}): Refuse =>
  msg.refuse('released', fence(4, 8), fence(5, 0), { attempt: 0, ...change });

const TOKEN = msg.token(fence(4, 7));

describe('the controller', () => {
  /** It has admitted (4,8) to r1 just now. */
  function leased(): Actor {
    return Actor.ready(PAD).hear(0, enter(4, 8)).forget();
  }
  const release = (pad: Actor) => pad.step({ type: 'release', pad: 0 });

  it('announces a revocation and stops power and renewals, but lets the lease run out (S1)', () => {
    const pad = leased();
    const untilMs = pad.now + LAN.leaseMs;
    release(pad.wait(500));
    expect(pad.take()).toEqual([
      `- lease pad=0 lease={robot=0 untilMs=${Math.round(untilMs * 100) / 100} revoked=true}`,
      '> refuse! pad=0 robot=0 fence=(4,8) attempt=0 reason=released highest=(5,0) waitMs=0',
    ]);
    pad.hear(0, enter(4, 8, 2));
    expect(pad.take()).toEqual([
      '* refuse pad=0 fence=(4,8) robot=0 reason=released',
      '> refuse! pad=0 robot=0 fence=(4,8) attempt=2 reason=released waitMs=0 highest=(5,0)',
    ]);
    pad.hear(1, enter(5, 2));
    expect(pad.messages('refuse')).toMatchObject([{ reason: 'occupied' }]);
    pad.wait(untilMs - pad.now - 1);
    expect(pad.pad().acceptor!.lease).not.toBeNull();
    pad.wait(1);
    expect(pad.take(/release/)).toContain('* release pad=0 fence=(4,8) robot=0 reason=lease-over');
    pad.hear(1, enter(5, 2, 2));
    expect(pad.messages('refuse')).toMatchObject([{ reason: 'contact' }]);
  });

  it('admits the next robot as soon as the occupant leaves', () => {
    const pad = release(leased())
      .hear(0, msg.exit(fence(4, 8)))
      .forget();
    pad.hear(1, enter(5, 2));
    expect(pad.take(/^\* admit/)).toEqual(['* admit pad=0 fence=(5,2) robot=1']);
  });

  it('repeats the revocation until it sees a newer token, even if the pad is free', () => {
    const pad = release(leased());
    const everyMs = passTimeoutMs(pad.state.context);
    pad.wait(3 * everyMs);
    expect(pad.messages('refuse')).toHaveLength(4);
    // Somebody has only heard that the old token is void.
    pad.hear(1, msg.request(5)).wait(everyMs);
    expect(pad.messages('refuse')).toHaveLength(1);
    pad.hear(2, msg.hold(fence(6, 1))).wait(3 * everyMs);
    expect(pad.messages('refuse')).toEqual([]);
  });

  it('does nothing while the pad is empty', () => {
    const pad = release(Actor.ready(PAD));
    expect(pad.take()).toEqual([]);
    expect(pad.member.nextDeadlineMs()).toBeNull();
  });
});

describe('the leader', () => {
  const known = (change: Partial<PadKnowledge> = {}): PadKnowledge => ({
    fence: fence(4, 8),
    holder: 0,
    holds: true,
    queue: [{ robot: 1, life: 1, urgency: 0, overtaken: 0 }],
    ...change,
  });
  const vote = (epoch: number, pad: PadKnowledge): Message => msg.vote(epoch, 2, pad);

  /** r3 has won epoch 5, and r1 is on the pad with the token of epoch 4. */
  function leading(): Actor {
    const leader = Actor.leading(known());
    leader.hear(0, msg.request(4));
    leader.hear(0, enter(4, 8));
    return leader.forget();
  }

  it('mints immediately in its epoch despite a live holder, and serves the next robot', () => {
    const leader = leading().hear(PAD, released());
    expect(leader.take(/mint|> token|claim/)).toEqual([
      '* mint pad=0 fence=(5,1) reason=released',
      expect.stringContaining('> token pad=0 to=1 toBoot=1 fence=(5,2)'),
    ]);
  });

  it('does not requeue a request that was already served', () => {
    const leader = leading().hear(PAD, released());
    expect(leader.pad().view.lastServed[0]).toBeGreaterThan(0);
    expect(leader.messages('token')[0]!.queue).toEqual([]);
  });

  it('first wins a new epoch if its own had a token (S2), whatever the voters hold', () => {
    // The token of r1 is of epoch 5, which r3 has won and minted in.
    const leader = leading();
    leader.hear(0, { kind: 'hello', nonce: 1, disk: 100, offPad: true }, 2);
    expect(leader.take(/mint/)).toHaveLength(1);
    leader.hear(1, msg.hold(fence(5, 2)));
    leader.hear(0, enter(5, 4), 2);
    leader.forget();
    leader.hear(PAD, released({ fence: fence(5, 4), highest: fence(6, 0) }));
    expect(leader.take(/mint|claim/)).toEqual(['>@ claim! epoch=7']);
    leader.hear(1, vote(7, known({ fence: fence(5, 4) })));
    expect(leader.take(/mint/)).toEqual(['* mint pad=0 fence=(7,1) reason=released']);
  });

  it('mints only once for a repeated revocation', () => {
    const leader = leading();
    for (let time = 0; time < 5; time += 1) leader.hear(PAD, released());
    expect(leader.take(/mint|claim/)).toEqual(['* mint pad=0 fence=(5,1) reason=released']);
  });

  it('ignores a revocation from a robot if the pad has a controller', () => {
    const leader = leading().hear(1, released());
    expect(leader.take(/mint|claim/)).toEqual([]);
  });
});

describe('a robot whose lease is revoked', () => {
  /** r1 is on the pad under (4,8). */
  function inside(options: StageOptions = {}): Actor {
    const robot = Actor.asking({ undockMs: 200, ...options }, TOKEN);
    robot.hear(PAD, msg.admit(fence(4, 8)));
    return robot.forget();
  }

  it('leaves immediately under its current lease, and requests no other', () => {
    const robot = inside();
    const { untilMs } = robot.pad().entry!;
    robot.hear(PAD, released());
    expect(robot.take()).toEqual([
      `- must-leave pad=0 byMs=${Math.round(untilMs! * 100) / 100} revoked=true`,
    ]);
    expect(robot.pad().token).toBeNull();
    robot.wait(300).step({ type: 'leave', pad: 0 });
    expect(robot.take(/^[>*]/)).toEqual([
      '* exit pad=0 fence=(4,8) reason=released',
      '> exit pad=0 fence=(4,8)',
    ]);
  });

  it('may request the pad again', () => {
    const robot = inside().hear(PAD, released()).step({ type: 'leave', pad: 0 });
    const served = robot.state.pads[0]!.turn.lastN;
    robot.forget();
    robot.want();
    expect(robot.messages('request')).toMatchObject([{ epoch: 5, n: served + 1 }]);
  });

  it('loses the pad when its lease expires, even if its hardware does not obey (S1)', () => {
    const robot = inside().hear(PAD, released()).wait(LAN.leaseMs);
    expect(robot.take(/exit|enter/)).toEqual([
      '* exit pad=0 fence=(4,8) reason=lease-over',
      '- exited pad=0 reason=lease-over',
    ]);
    expect(robot.step({ type: 'vacated', pad: 0 }).take()).toEqual(['> exit pad=0 fence=(4,8)']);
  });

  it('abandons an entry that was not yet admitted, and requests again', () => {
    const robot = Actor.asking({}, TOKEN).forget();
    robot.hear(PAD, released()).wait(LAN.beatMs);
    expect(robot.take(/^>/)[0]).toBe('> exit pad=0 fence=(4,8)');
    expect(robot.pad().want).not.toBeNull();
  });

  it('ignores a revocation for another fence', () => {
    const robot = inside();
    robot.hear(PAD, released({ fence: fence(3, 9), highest: fence(4, 0) }));
    expect(robot.take(/must-leave/)).toEqual([]);
    expect(robot.pad().token).not.toBeNull();
  });
});

describe('a pad that robots guard', () => {
  const guarded: StageOptions = { guard: 'robots', undockMs: 200 };

  /** r3 leads in epoch 5; r1 is on the pad under (4,8), which r3 has admitted, too. */
  function leading(): Actor {
    const leader = Actor.leading(
      { fence: fence(4, 7), holder: 0, holds: true, queue: [] },
      guarded,
    );
    leader.hear(1, msg.request(4));
    leader.hear(0, enter(4, 8));
    return leader.forget();
  }

  it('is released by the leader, which mints but lets the granted lease run out', () => {
    const leader = leading();
    const { untilMs } = leader.pad().acceptor!.lease!;
    leader.step({ type: 'release', pad: 0 });
    expect(leader.take(/refuse|mint|token/)).toEqual([
      '>@ refuse! pad=0 robot=0 fence=(4,8) attempt=0 reason=released highest=(5,0) waitMs=0',
      '* mint pad=0 fence=(5,1) reason=released',
      expect.stringContaining('* token pad=0 fence=(5,2) to=1'),
      expect.stringContaining('>@ token pad=0 to=1'),
    ]);
    leader.hear(0, enter(4, 8, 2)).wait(LAN.beatMs);
    expect(leader.messages('refuse')).toMatchObject([{ reason: 'released' }]);
    expect(leader.pad().acceptor!.lease).toMatchObject({ robot: 0, untilMs, revoked: true });
  });

  it('gets no ADMIT from an acceptor that has announced the release (S4)', () => {
    // On a shared channel acceptors answer one after the other.
    const timing = { ...LAN, staggerMs: 30 };
    const acceptor = Actor.ready(2, { ...guarded, timing }).hear(0, enter(4, 8));
    expect(acceptor.pad().acceptor!.lease).not.toBeNull();
    acceptor.step({ type: 'release', pad: 0 }).wait(LAN.beatMs);
    expect(acceptor.take(/> (admit|refuse)|>@ refuse/)).toEqual([
      expect.stringContaining('>@ refuse! pad=0 robot=0 fence=(4,8) attempt=0 reason=released'),
    ]);
  });

  it('is released even if only other acceptors have admitted the robot', () => {
    const leader = leading();
    leader.pad().acceptor!.lease = null;
    leader.step({ type: 'release', pad: 0 });
    expect(leader.take(/mint/)).toEqual(['* mint pad=0 fence=(5,1) reason=released']);
  });

  it('is released even if the leader itself is on it', () => {
    const leader = Actor.leading(msg.NO_TOKEN, guarded).want();
    leader.hear(1, msg.admit(fence(5, 2), 1, { robot: 2 }));
    expect(leader.pad().entry!.untilMs).not.toBeNull();
    leader.wait(LAN.slotMs).hear(0, msg.request(5));
    leader.wait(LAN.slotMs);
    leader.forget();
    leader.step({ type: 'release', pad: 0 });
    expect(leader.take(/must-leave|claim/)).toEqual([
      '>@ claim! epoch=7',
      expect.stringContaining('- must-leave'),
    ]);
    // It asks again at once, before it has the new token; r1 has waited for longer.
    leader.step({ type: 'leave', pad: 0 }).want();
    leader.hear(1, msg.vote(7, 2));
    expect(leader.take(/\* (mint|token)|enter/)).toEqual([
      '* mint pad=0 fence=(7,1) reason=released',
      '* token pad=0 fence=(7,2) to=0 queue=[2]',
    ]);
  });

  it('has its revoked lease renewed by no other acceptor', () => {
    const other = Actor.ready(1, guarded).hear(0, enter(4, 8));
    const { untilMs } = other.pad().acceptor!.lease!;
    other.forget();
    other
      .hear(2, released())
      .hear(0, enter(4, 8, 2))
      .wait(LAN.beatMs);
    expect(other.messages('refuse')).toMatchObject([{ reason: 'stale', highest: fence(5, 0) }]);
    expect(other.pad().acceptor!.lease).toMatchObject({ untilMs });
  });
});
