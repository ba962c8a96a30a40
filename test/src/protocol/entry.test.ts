/** A robot's entry: which ADMITs count, and until when the pad may be occupied. */

import { describe, expect, it } from 'vitest';
import type { Admit, TokenPass } from '../../../src/protocol/message.ts';
import { beliefMs } from '../../../src/protocol/timing.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN, PAD, type StageOptions } from './stage.ts';

const BELIEF = beliefMs(LAN.leaseMs, LAN.drift);

const admit = (attempt: number, change: Partial<Admit> = {}): Admit =>
  msg.admit(fence(5, 11), attempt, change);

const pass = (change: Partial<TokenPass> = {}): TokenPass => msg.token(fence(5, 10), change);

/** r1 wants the pad, got the token at (5,10), and has sent ENTER (5,11) #1 just now. */
const asking = (options: StageOptions = {}): Actor => Actor.asking(options).forget();

/** The moments, in milliseconds from now, until which it was told that it may be inside. */
function beliefs(robot: Actor, from: number): number[] {
  return robot.outputs
    .splice(0)
    .flatMap((output) =>
      output.do === 'event' && (output.event.event === 'enter' || output.event.event === 'renew')
        ? [output.event.untilMs - from]
        : [],
    );
}

describe('an ADMIT', () => {
  it('is relative to the send time of its attempt, and shortened by the drift (S1)', () => {
    const robot = asking();
    const sentAtMs = robot.now;
    robot.wait(50).hear(PAD, admit(1));
    expect(beliefs(robot, sentAtMs)).toEqual([BELIEF]);
    expect(BELIEF).toBeCloseTo((2000 * 0.999) / 1.001, 9);
  });

  it('for an earlier attempt is timed from that attempt, not the last (section 9, 3)', () => {
    const robot = asking();
    const firstMs = robot.now;
    robot.wait(200);
    expect(robot.messages('enter').map((message) => message.attempt)).toEqual([2, 3]);
    robot.hear(PAD, admit(1));
    expect(beliefs(robot, firstMs)).toEqual([BELIEF]);
  });

  it("lasts for the acceptor's lease duration, not the robot's", () => {
    const robot = asking();
    const sentAtMs = robot.now;
    robot.hear(PAD, admit(1, { leaseMs: 700 }));
    expect(beliefs(robot, sentAtMs)).toEqual([beliefMs(700, LAN.drift)]);
  });

  it('is ignored if its lease would already have expired', () => {
    const robot = asking();
    robot.now += LAN.leaseMs;
    robot.hear(PAD, admit(1));
    expect(robot.take(/enter pad=0 fence=.* untilMs/)).toEqual([]);
  });

  it.each([
    ['for another robot', admit(1, { robot: 1 })],
    ['for another fence', admit(1, { fence: fence(5, 10) })],
    ['for an attempt that was not made', admit(2)],
  ])('%s changes nothing', (_, message) => {
    const robot = asking().hear(PAD, message);
    expect(robot.pad().entry!.untilMs).toBeNull();
    expect(robot.take()).toEqual([]);
  });

  it('from a robot is ignored at a pad that has a controller', () => {
    const robot = asking().hear(1, admit(1));
    expect(robot.pad().entry!.untilMs).toBeNull();
  });

  it('for an old attempt never shortens a lease that was granted later', () => {
    const robot = asking();
    robot.hear(PAD, admit(1)).wait(700);
    const untilMs = robot.pad().entry!.untilMs!;
    const [renewal] = robot.messages('enter');
    robot.hear(PAD, admit(renewal!.attempt));
    expect(robot.pad().entry!.untilMs).toBeGreaterThan(untilMs + 600);
    const renewedMs = robot.pad().entry!.untilMs!;
    robot.hear(PAD, admit(1));
    expect(robot.pad().entry!.untilMs).toBe(renewedMs);
  });
});

describe('at a passive pad, a quorum', () => {
  const passive: StageOptions = { robots: 5, guard: 'robots' };
  // Its own acceptor refuses; 3 of 5 must agree.
  const alone: StageOptions = { ...passive, durable: { standing: 'member' } };

  function askingWithoutOwn(): Actor {
    const robot = Actor.ready(0, alone);
    robot.pad().acceptor!.noteSensors(null, true);
    robot.want();
    robot.hear(1, pass({ lastServed: [0, 0, 0, 0, 0] }));
    return robot.forget();
  }

  it('does not combine admissions from different attempts', () => {
    const robot = askingWithoutOwn();
    robot.hear(1, admit(1)).hear(2, admit(1)).wait(100);
    robot.hear(3, admit(2)).hear(4, admit(2));
    expect(robot.pad().entry!.untilMs).toBeNull();
    robot.hear(1, admit(2));
    expect(robot.pad().entry!.untilMs).not.toBeNull();
  });

  it('counts each acceptor once', () => {
    const robot = askingWithoutOwn();
    for (let time = 0; time < 5; time += 1) robot.hear(1, admit(1));
    robot.hear(2, admit(1));
    expect(robot.pad().entry!.untilMs).toBeNull();
  });

  it('lasts as long as the shortest of its leases', () => {
    const robot = askingWithoutOwn();
    const sentAtMs = robot.now;
    robot
      .hear(1, admit(1))
      .hear(2, admit(1, { leaseMs: 900 }))
      .hear(3, admit(1));
    expect(beliefs(robot, sentAtMs)).toEqual([beliefMs(900, LAN.drift)]);
  });

  /** The gaps between 12 docked renewals, each granted only by the next of `grantors` in turn. */
  function renewalGapsMs(grantors: readonly number[]): number[] {
    const timing = { ...LAN, leaseMs: 30_000, dockedLeaseMs: 180_000 };
    const grant = (attempt: number): Admit => admit(attempt, { leaseMs: timing.leaseMs });
    const robot = asking({ ...passive, timing })
      .hear(1, grant(1))
      .hear(2, grant(1));
    robot.step({ type: 'docked', pad: 0 });
    const sentAtMs: number[] = [];
    while (sentAtMs.length < 12 && robot.pad().entry) {
      for (const { attempt } of robot.messages('enter')) {
        robot.hear(grantors[sentAtMs.length % grantors.length]!, grant(attempt));
        sentAtMs.push(robot.now);
      }
      robot.wait(robot.member.nextDeadlineMs()! - robot.now);
    }
    return sentAtMs.slice(1).map((atMs, index) => atMs - sentAtMs[index]!);
  }

  it.each([
    ['that grants only different renewals ends the back-off at the eighth', [1, 2], 1],
    ['that is one acceptor short keeps the renewals backed off', [1], 8],
  ])('%s', (_, grantors, factor) => {
    const gapsMs = renewalGapsMs(grantors);
    const factors = gapsMs.slice(6).map((gapMs) => Math.round(gapMs / gapsMs[0]!));
    expect(factors).toEqual([8, factor, factor, factor, factor]);
  });

  it('includes the requesting robot', () => {
    const robot = Actor.ready(0, passive).want();
    robot.hear(1, pass({ lastServed: [0, 0, 0, 0, 0] }));
    robot.hear(1, admit(1));
    expect(robot.pad().entry!.untilMs).toBeNull();
    robot.hear(2, admit(1));
    expect(robot.pad().entry!.untilMs).not.toBeNull();
  });
});

describe('a lease', () => {
  it('is renewed after a third of its duration, with retries while unanswered', () => {
    const robot = asking().hear(PAD, admit(1)).forget();
    const startMs = robot.now;
    robot.wait(LAN.leaseMs / 3 - 1);
    expect(robot.messages('enter')).toEqual([]);
    robot.wait(1);
    expect(robot.messages('enter')).toHaveLength(1);
    robot.wait(startMs + BELIEF - robot.now - 1);
    const asked = robot.messages('enter');
    expect(asked.length).toBeGreaterThan(3);
    expect(new Set(asked.map((message) => message.fence.counter))).toEqual(new Set([11]));
  });

  it('that is not renewed makes the robot leave in time, and then expires', () => {
    const robot = asking({ undockMs: 300 }).hear(PAD, admit(1));
    const startMs = robot.now;
    robot.forget();
    robot.wait(BELIEF - 300 - LAN.slotMs - 1);
    expect(robot.take(/must-leave|exited/)).toEqual([]);
    robot.wait(1);
    expect(robot.take(/must-leave|exited/)).toEqual([
      `- must-leave pad=0 byMs=${Math.round((startMs + BELIEF) * 100) / 100}`,
    ]);
    robot.wait(300 + LAN.slotMs - 1);
    expect(robot.take(/exit/)).toEqual([]);
    robot.wait(1);
    expect(robot.take(/exit/)).toEqual([
      '* exit pad=0 fence=(5,11) reason=lease-over',
      '- exited pad=0 reason=lease-over',
    ]);
    expect(robot.step({ type: 'vacated', pad: 0 }).take()).toEqual(['> exit pad=0 fence=(5,11)']);
  });

  it('expires before anything else happens if a frozen process resumes late (S1)', () => {
    const robot = asking().hear(PAD, admit(1)).forget();
    robot.now += 10_000;
    robot.hear(PAD, admit(1));
    expect(robot.take(/exit|renew|enter/).slice(0, 2)).toEqual([
      '* exit pad=0 fence=(5,11) reason=lease-over',
      '- exited pad=0 reason=lease-over',
    ]);
    expect(robot.pad().entry).toBeNull();
  });
});

describe('a robot that may still be on the pad after its lease', () => {
  const admitted = (): Actor => asking().hear(PAD, admit(1));

  it('passes the token on without a release', () => {
    const robot = admitted().hear(1, msg.request(5));
    expect(robot.wait(BELIEF).messages('token')).toMatchObject([{ to: 1, released: null }]);
  });

  it('sends no EXIT when its frozen process resumes', () => {
    const robot = admitted();
    robot.now += 10_000;
    expect(robot.step({ type: 'tick' }).messages('exit')).toEqual([]);
  });

  const askingAgain = (): Actor =>
    admitted()
      .hear(1, msg.request(5))
      .wait(BELIEF)
      .want()
      .hear(1, pass({ fence: fence(5, 14), released: fence(5, 13) }));
  const stale = {
    kind: 'refuse',
    pad: 0,
    robot: 0,
    fence: fence(5, 15),
    attempt: 1,
    reason: 'stale',
    waitMs: 0,
  } as const;

  it('releases no later fence in its ENTERs', () => {
    const robot = askingAgain().hear(PAD, { ...stale, highest: fence(5, 20) });
    expect(robot.messages('enter').slice(-2)).toMatchObject([
      { fence: fence(5, 15), released: null },
      { fence: fence(5, 21), released: null },
    ]);
  });

  it('sends no EXIT for a later entry that is canceled or void', () => {
    expect(askingAgain().step({ type: 'cancel', pad: 0 }).messages('exit')).toEqual([]);
    expect(
      askingAgain()
        .hear(PAD, { ...stale, highest: fence(6, 0) })
        .messages('exit'),
    ).toEqual([]);
  });

  it('releases a later entry that was admitted when it leaves', () => {
    const robot = askingAgain().hear(PAD, admit(1, { fence: fence(5, 15) }));
    expect(robot.step({ type: 'leave', pad: 0 }).take(/^> (exit|token)/)).toContainEqual(
      expect.stringContaining('(5,15)'),
    );
  });

  it.each([
    ['its lease has run out', (robot: Actor) => robot.wait(BELIEF)],
    ['it was stopped', (robot: Actor) => robot.step({ type: 'stop', reason: 'test' })],
  ])('lists the pad in WELCOME after %s', (_, end) => {
    const robot = end(admitted()).hear(PAD, { kind: 'hello', nonce: 7, disk: 1, offPad: false });
    expect(robot.wait(LAN.beatMs).messages('welcome')).toMatchObject([
      { leases: { pads: expect.arrayContaining([0]) } },
    ]);
  });
});

describe('an orphaned entry: a newer token was minted', () => {
  const beat = {
    kind: 'beat' as const,
    epoch: 6,
    idle: false,
    pads: [{ fence: fence(6, 1), holder: 2 }],
  };

  it('lasts until its lease expires, without renewal or token pass (section 7)', () => {
    const robot = asking().hear(PAD, admit(1));
    robot.hear(1, msg.request(5)).hear(2, beat);
    robot.forget();
    robot.wait(BELIEF);
    expect(robot.take(/enter|token|exit|must/)).toEqual([
      expect.stringContaining('- must-leave pad=0'),
      '* exit pad=0 fence=(5,11) reason=lease-over',
      '- exited pad=0 reason=lease-over',
    ]);
    expect(robot.step({ type: 'vacated', pad: 0 }).take()).toEqual(['> exit pad=0 fence=(5,11)']);
  });

  it('ends immediately if not yet admitted, and its robot requests the new token', () => {
    const robot = asking().hear(2, beat);
    expect(robot.take()).toEqual(['* leader leader=2 epoch=6', '> exit pad=0 fence=(5,11)']);
    robot.wait(3 * LAN.slotMs);
    expect(robot.take()).toEqual(['> request pad=0 epoch=6 n=3 urgency=0']);
  });

  it('is kept if its robot receives the new token while on the pad (S1)', () => {
    const robot = asking({ undockMs: 100 }).hear(PAD, admit(1));
    const untilMs = robot.pad().entry!.untilMs!;
    // The leader believed somebody else, and serves the robot's old request.
    robot.wait(100).hear(2, pass({ fence: fence(6, 2) }));
    robot.forget();
    robot.wait(untilMs - robot.now);
    // Somebody has to tell the body to leave, and that its lease is over.
    const outputs = robot.take(/must-leave|exit/);
    expect(outputs).toContainEqual(expect.stringContaining('- must-leave pad=0'));
    expect(outputs).toContain('* exit pad=0 fence=(5,11) reason=lease-over');
    expect(outputs).toContain('- exited pad=0 reason=lease-over');
  });
});

it('turns that newer tokens cut short add up, until the silent pad counts as out of order (L1)', () => {
  const robot = asking();
  for (const epoch of [6, 7, 8]) {
    expect(robot.member.isOutOfOrder(0)).toBe(false);
    robot.wait(0.6 * LAN.leaseMs).hear(1, pass({ fence: fence(epoch, 2) }));
  }
  expect(robot.wait(0.6 * LAN.leaseMs).member.isOutOfOrder(0)).toBe(true);
});

it('an EXIT does not repeat an ENTER that is still on its way', () => {
  const robot = asking().forget();
  robot.hear(2, msg.exit(fence(4, 9))).wait(1);
  expect(robot.messages('enter')).toEqual([]);
});

it('a holder that was refused asks again when the former occupant repeats its EXIT', () => {
  const exit = msg.exit(fence(4, 9));
  const robot = asking()
    .hear(2, exit)
    .wait(1)
    .hear(PAD, msg.refuse('occupied', fence(5, 11), fence(4, 9), { attempt: 1, waitMs: 145_000 }))
    .forget();
  expect(robot.hear(2, exit).wait(1).messages('enter')).toMatchObject([{ attempt: 2 }]);
});
