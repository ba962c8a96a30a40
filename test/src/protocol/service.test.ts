/** A person takes p1 (roster index 3) out of service, and puts it into service again. */

import { describe, expect, it } from 'vitest';
import type { Enter, Message } from '../../../src/protocol/message.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN, PAD } from './stage.ts';

const enter = (counter: number, attempt = 1): Enter => msg.enter(fence(4, counter), attempt);
const request = (n = 1): Message => msg.request(4, n);
const hold = (counter: number, asking: number[]): Message => msg.hold(fence(4, counter), asking);
const service = (pad: Actor, to: 'open' | 'draining' | 'held') =>
  pad.step({ type: 'service', pad: 0, service: to });
/** Another life of the pad, with the same disk. */
function restarted(pad: Actor): Actor {
  return Actor.ready(PAD, { durable: pad.disk });
}

describe('a pad on hold', () => {
  it('admits no robot, and refuses each request without waiting for its turn', () => {
    const pad = service(Actor.ready(PAD), 'held');
    expect(pad.take()).toEqual(['* service pad=0 service=held']);
    pad.hear(1, request());
    expect(pad.take()).toEqual([
      '> refuse! pad=0 robot=1 fence=(0,0) attempt=0 highest=(0,0) reason=held waitMs=1200',
    ]);
    pad.hear(1, enter(5));
    expect(pad.take(/^\*/)).toEqual(['* refuse pad=0 fence=(4,5) robot=1 reason=held']);
  });

  it('evicts its occupant, which has the rest of its lease to leave (S1)', () => {
    const pad = Actor.ready(PAD).hear(0, enter(5));
    const { untilMs } = pad.pad().acceptor!.lease!;
    pad.forget();
    service(pad, 'held');
    expect(pad.take(/refuse/)).toEqual([expect.stringContaining('reason=released')]);
    expect(pad.pad().acceptor!.lease).toMatchObject({ robot: 0, untilMs, revoked: true });
  });

  it('notifies waiting robots immediately', () => {
    const pad = Actor.ready(PAD).hear(1, request()).hear(2, request());
    service(pad, 'held');
    expect(pad.messages('refuse')).toMatchObject([{ robot: 1, reason: 'held' }]);
  });

  it('stays on hold across a power failure, until the hold is lifted', () => {
    const pad = restarted(service(Actor.ready(PAD), 'held'));
    pad.hear(1, enter(5));
    expect(pad.messages('refuse')).toMatchObject([{ reason: 'held' }]);
    service(pad, 'open').hear(1, enter(5, 2));
    expect(pad.take(/^\*/)).toEqual([
      '* service pad=0 service=open',
      '* admit pad=0 fence=(4,5) robot=1',
    ]);
    expect(restarted(pad).hear(1, enter(200)).messages('admit')).toHaveLength(1);
  });
});

describe('a draining pad', () => {
  /** r1 is on it, r2 waits. */
  function draining(): Actor {
    const pad = Actor.ready(PAD).hear(0, request()).hear(0, enter(5)).hear(1, request()).forget();
    return service(pad, 'draining');
  }
  const exit = (counter: number): Message => msg.exit(fence(4, counter));

  it('lets the occupant finish, serves the waiting robots, and then goes on hold', () => {
    const pad = draining();
    pad.hear(0, enter(5, 2)).hear(0, exit(5)).hear(1, enter(7)).hear(1, exit(7));
    expect(pad.take(/^\*/)).toEqual([
      '* service pad=0 service=draining',
      '* release pad=0 fence=(4,5) robot=0 reason=released',
      '* admit pad=0 fence=(4,7) robot=1',
      '* release pad=0 fence=(4,7) robot=1 reason=released',
      '* service pad=0 service=held',
    ]);
  });

  it('refuses robots that request later or for a second time', () => {
    const pad = draining().hear(2, request());
    const turnedAway = { reason: 'draining', attempt: 0, waitMs: 20 * LAN.beatMs };
    expect(pad.messages('refuse')).toMatchObject([{ robot: 2, ...turnedAway }]);
    pad.hear(0, exit(5)).hear(0, request(2)).hear(0, enter(7));
    expect(pad.messages('refuse')).toMatchObject([
      { robot: 0, ...turnedAway },
      { robot: 0, reason: 'draining', fence: fence(4, 7) },
    ]);
  });

  it('stops waiting for a robot that is no longer listed as waiting', () => {
    const pad = draining().hear(0, exit(5)).forget();
    for (let beats = 0; beats < 12; beats += 1) pad.hear(0, hold(5, [1])).wait(LAN.beatMs);
    expect(pad.take(/service/)).toEqual([]);
    for (let beats = 0; beats < 12; beats += 1) pad.hear(0, hold(5, [])).wait(LAN.beatMs);
    expect(pad.take(/service/)).toEqual(['* service pad=0 service=held']);
  });

  it('continues with the same robots after a restart', () => {
    const pad = restarted(draining()).hear(0, exit(5)).hear(2, enter(70));
    expect(pad.messages('refuse')).toMatchObject([{ reason: 'draining' }]);
    expect(pad.hear(1, enter(80)).messages('admit')).toHaveLength(1);
  });

  it('goes on hold immediately if it is idle', () => {
    const pad = service(Actor.ready(PAD), 'draining');
    expect(pad.take()).toEqual(['* service pad=0 service=held']);
  });
});

describe('a robot', () => {
  const refuse = (robot: number, reason: 'held' | 'draining'): Message =>
    msg.refuse(reason, fence(0, 0), fence(0, 0), { robot, attempt: 0, waitMs: 6000 });

  it('avoids a pad that is on hold, whichever robot was refused', () => {
    const robot = Actor.ready(0).hear(PAD, refuse(1, 'held'));
    expect(robot.member.isOutOfOrder(0)).toBe(true);
    expect(robot.member.isTurnedAway(0)).toBe(false);
  });

  it('avoids a draining pad temporarily, and only if it was refused itself', () => {
    const robot = Actor.ready(0).hear(PAD, refuse(1, 'draining'));
    expect(robot.member.isTurnedAway(0)).toBe(false);
    robot.hear(PAD, refuse(0, 'draining'));
    expect(robot.member.isTurnedAway(0)).toBe(true);
    expect(robot.wait(6000).step({ type: 'tick' }).member.isTurnedAway(0)).toBe(false);
  });
});

describe('a planned stop', () => {
  const quarantined = (pad: Actor) => pad.hear(1, enter(500)).take(/^\* refuse/).length > 0;
  const start = (pad: Actor) => new Actor(PAD, { durable: pad.disk });

  it('lets the next start skip the quarantine', () => {
    const pad = Actor.ready(PAD).hear(0, enter(5));
    pad.hear(0, msg.exit(fence(4, 5)));
    pad.step({ type: 'stop', reason: 'shut down' });
    expect(quarantined(start(pad))).toBe(true);
    pad.step({ type: 'rest' });
    expect(quarantined(start(pad))).toBe(false);
  });

  it('does not skip the quarantine after a later crash (S1)', () => {
    const rested = start(
      Actor.ready(PAD)
        .hear(0, enter(5))
        .wait(LAN.leaseMs + 1)
        .step({ type: 'rest' }),
    );
    expect(quarantined(start(rested))).toBe(true);
  });

  it('keeps the quarantine if a lease is live, or may be from an earlier boot (S1)', () => {
    const leased = Actor.ready(PAD).hear(0, enter(5)).step({ type: 'rest' });
    expect(quarantined(start(leased))).toBe(true);
    expect(quarantined(start(new Actor(PAD).step({ type: 'rest' })))).toBe(true);
  });

  it('admits no robot once it is recorded', () => {
    const pad = Actor.ready(PAD)
      .hear(0, enter(5))
      .wait(LAN.leaseMs + 1)
      .step({ type: 'rest' })
      .forget();
    expect(pad.hear(1, enter(7)).messages('admit')).toEqual([]);
  });
});

describe('a pad that robots guard', () => {
  const guarded = { guard: 'robots' } as const;
  const closed = (epoch: number, counter: number, held: number[]): Message => ({
    kind: 'closed',
    at: fence(epoch, counter),
    held,
    draining: [],
  });

  /** r3 leads epoch 5. */
  const leading = (): Actor => Actor.leading(msg.NO_TOKEN, guarded).forget();

  it('is put on hold by the leader, which announces the hold repeatedly', () => {
    const leader = service(leading(), 'held');
    expect(leader.take(/service|closed/)).toEqual([
      '* service pad=0 service=held',
      '> closed! at=(5,1) held=[0] draining=[]',
    ]);
    leader.wait(60 * LAN.beatMs);
    expect(leader.messages('closed').length).toBeGreaterThanOrEqual(2);
  });

  it('is refused and avoided by all robots until they hear that the hold has ended', () => {
    const robot = Actor.ready(1, guarded).hear(2, closed(5, 1, [0]));
    expect(robot.member.isTurnedAway(0)).toBe(true);
    robot.hear(0, enter(5));
    expect(robot.messages('refuse')).toMatchObject([{ reason: 'held' }]);
    robot.hear(2, closed(5, 2, [])).hear(0, enter(5, 2));
    expect(robot.messages('admit')).toHaveLength(1);
    expect(robot.member.isTurnedAway(0)).toBe(false);
  });

  it('stays on hold despite an outdated message, whose sender is corrected', () => {
    const robot = Actor.ready(1, guarded)
      .hear(2, closed(5, 2, [0]))
      .forget();
    robot.hear(0, closed(5, 1, [])).wait(LAN.beatMs);
    expect(robot.messages('closed')).toMatchObject([{ at: fence(5, 2), held: [0] }]);
  });

  it('is reopened by the refused robot at an acceptor that cannot hear the leader', () => {
    const acceptor = Actor.ready(1, guarded)
      .hear(2, closed(5, 1, [0]))
      .hear(0, enter(5));
    const robot = Actor.ready(0, guarded).hear(2, closed(5, 2, []));
    robot.hear(1, acceptor.messages('refuse')[0]!);
    for (const message of robot.messages('closed')) acceptor.hear(0, message);
    expect(acceptor.hear(0, enter(5, 2)).messages('admit')).toHaveLength(1);
  });

  it('has its hold reported to a new leader, unless another robot did so first', () => {
    const elected = { kind: 'coordinator', epoch: 6, disk: 0 } as const;
    const robot = Actor.ready(1, guarded)
      .hear(2, closed(5, 2, [0]))
      .hear(0, elected);
    robot.wait(LAN.beatMs);
    expect(robot.messages('closed')).toHaveLength(1);
    robot.hear(0, { ...elected, epoch: 7 }).hear(2, closed(5, 2, [0]));
    robot.wait(LAN.beatMs);
    expect(robot.messages('closed')).toEqual([]);
  });

  it('drains by serving only the waiting robots, and then goes on hold', () => {
    const leader = leading().hear(0, request());
    expect(leader.pad().view.queue.length + Number(leader.pad().passing !== null)).toBe(1);
    service(leader, 'draining').wait(LAN.beatMs);
    expect(leader.take(/service/)).toEqual(['* service pad=0 service=draining']);
    expect(leader.member.isTurnedAway(0)).toBe(true);
    leader.hear(0, msg.enter(fence(5, 3)));
    leader.hear(0, msg.exit(fence(5, 3)));
    leader.hear(0, msg.hold(fence(5, 3))).wait(5 * LAN.beatMs);
    expect(leader.take(/service/)).toEqual(['* service pad=0 service=held']);
  });
});
