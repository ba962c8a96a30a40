/** The docked lease: what an acceptor grants and keeps on disk, and what a robot relies on. */

import { describe, expect, it } from 'vitest';
import type { Enter } from '../../../src/protocol/message.ts';
import { beliefMs, reservedLeaseOf } from '../../../src/protocol/timing.ts';
import * as msg from './messages.ts';
import { Actor, DOCKED_MS, fence, LAN, PAD, type StageOptions } from './stage.ts';

const timing = { ...LAN, dockedLeaseMs: DOCKED_MS };
const ENTRY = fence(5, 11);

const enter = (attempt: number, at = ENTRY): Enter => msg.enter(at, attempt);
const docked = (attempt = 2): Enter => ({ ...enter(attempt), isDocked: true });
/** Of the answers to ENTERs, without what the pad says unasked. */
const reasons = (pad: Actor) =>
  pad
    .messages('refuse')
    .filter(({ attempt }) => attempt > 0)
    .map(({ reason }) => reason);

/** An acceptor under whose docked lease r1 charges. */
function granting(self = PAD, options: StageOptions = {}): Actor {
  const acceptor = Actor.ready(self, { timing, ...options })
    .hear(0, enter(1))
    .hear(0, docked());
  expect(acceptor.messages('admit').map(({ leaseMs }) => leaseMs)).toEqual([
    LAN.leaseMs,
    reservedLeaseOf(timing),
  ]);
  return acceptor;
}

describe('a docked lease', () => {
  it('is not shortened by an earlier attempt that comes late', () => {
    const pad = granting()
      .hear(0, enter(1))
      .wait(DOCKED_MS - 1);
    expect(reasons(pad.hear(1, enter(1, fence(5, 13))))).toEqual(['occupied']);
    expect(reasons(pad.wait(1).hear(1, enter(2, fence(5, 13))))).toEqual(['contact']);
  });

  it('is renewed under a newer token, whose holder has to wait', () => {
    const pad = granting().hear(1, enter(1, fence(6, 2)));
    expect(reasons(pad)).toEqual(['occupied']);
    expect(pad.hear(0, docked(3)).messages('admit')).toHaveLength(1);
  });

  it.each([
    ['ends with a later EXIT of the same incarnation', 1, []],
    ['outlasts an EXIT of a later incarnation, whose body may still be docked', 2, ['occupied']],
  ])('%s', (_, boot, refusals) => {
    const pad = granting().hear(0, msg.exit(fence(5, 15)), boot);
    expect(reasons(pad.hear(1, enter(1, fence(5, 17))))).toEqual(refusals);
  });

  it('is not granted anew under an older token', () => {
    const pad = granting()
      .hear(1, enter(1, fence(6, 2)))
      .wait(DOCKED_MS);
    expect(reasons(pad.hear(0, docked(3))).at(-1)).toBe('stale');
  });

  it('is not renewed once another acceptor has revoked it', () => {
    const guard = granting(1, { guard: 'robots' });
    guard.hear(2, msg.refuse('released', ENTRY, fence(6, 0), { attempt: 0 }));
    expect(reasons(guard.hear(0, docked(3)))).toEqual(['released']);
  });

  it('costs one save when it begins and one when it ends', () => {
    const pad = Actor.ready(PAD, { timing }).hear(0, enter(1)).forget();
    for (let attempt = 2; attempt < 20; attempt += 1) pad.hear(0, docked(attempt)).wait(10_000);
    pad.hear(0, msg.exit(ENTRY));
    expect(pad.all('persist')).toHaveLength(2);
    expect(pad.disk.acceptors[0]).toEqual({
      ceiling: fence(5, 75),
      leaseMs: LAN.leaseMs,
      floorEpoch: 1,
    });
  });
});

describe('after a restart the acceptor', () => {
  const restarted = (pad: Actor, starts = 0) =>
    new Actor(PAD, { timing, durable: { ...pad.disk, boot: pad.disk.boot + starts } });

  it('renews the docked lease immediately, and refuses others for its full duration', () => {
    expect(restarted(granting()).hear(0, docked(3)).take(/admit/)[0]).toBe(
      '* readmit pad=0 fence=(5,11) robot=0',
    );
    const pad = restarted(restarted(granting())).wait(DOCKED_MS);
    expect(reasons(pad.hear(1, enter(1, fence(6, 2))))).toEqual(['occupied']);
  });

  it('does not renew a revoked lease', () => {
    const pad = restarted(granting().step({ type: 'release', pad: 0 })).wait(DOCKED_MS);
    expect(reasons(pad.hear(0, docked(3)))).toEqual(['quarantine']);
  });

  it('does not trust the record when an older release has run in between', () => {
    const pad = restarted(granting(), 1).wait(DOCKED_MS);
    expect(reasons(pad.hear(0, docked(3)))).toEqual(['quarantine']);
  });

  // 0.2.0 never lowers the stored lease, so each of its restarts waits that long (docs/reference/deployment.md).
  it('lowers the long lease that an older release has kept, once it has expired', () => {
    const pad = restarted(granting(), 1).wait(DOCKED_MS);
    expect(pad.disk.acceptors[0]!.leaseMs).toBe(DOCKED_MS);
    expect(pad.wait(DOCKED_MS / 10).disk.acceptors[0]!.leaseMs).toBe(LAN.leaseMs);
  });
});

describe('a robot', () => {
  const admit = (robot: Actor, from: number, leaseMs: number, { attempt, fence: at }: Enter) =>
    robot.hear(from, msg.admit(at, attempt, { leaseMs }));

  it('asks for the docked lease when it docks, and renews it every ten seconds', () => {
    const robot = Actor.asking({ timing });
    admit(robot, PAD, LAN.leaseMs, robot.messages('enter')[0]!);
    const [asked] = robot.step({ type: 'docked', pad: 0 }).messages('enter');
    expect(asked).toMatchObject({ attempt: 2, isDocked: true });
    expect(admit(robot, PAD, DOCKED_MS, asked!).wait(9999).messages('enter')).toEqual([]);
    expect(robot.wait(1).messages('enter')).toHaveLength(1);
  });

  it('relies only on a lease that a whole quorum has granted', () => {
    const robot = Actor.asking({ timing, guard: 'robots' });
    admit(robot, 1, LAN.leaseMs, robot.messages('enter')[0]!).wait(10);
    const [asked] = robot.step({ type: 'docked', pad: 0 }).messages('enter');
    const leftMs = () => robot.pad().entry!.untilMs! - robot.now;
    // Its own acceptor has granted the docked lease; r2 runs an older release.
    admit(robot, 1, LAN.leaseMs, asked!);
    expect(leftMs()).toBeCloseTo(beliefMs(LAN.leaseMs, LAN.drift));
    admit(robot, 2, DOCKED_MS, asked!);
    expect(leftMs()).toBeCloseTo(beliefMs(reservedLeaseOf(timing), LAN.drift));
  });

  it('keeps its turn twice when its lease is not renewed, and then lets the next robot go', () => {
    const robot = Actor.asking({ timing }).hear(2, msg.request(5));
    const after = [1, 2, 3].map(() => {
      admit(robot, PAD, LAN.leaseMs, enter(1, robot.pad().entry!.fence)).take();
      robot.step({ type: 'leave', pad: 0, reason: 'not-renewed', resumes: true });
      return robot.take(/^>/)[0]!.split(' ')[1];
    });
    expect(after).toEqual(['enter', 'enter', 'token']);
  });
});
