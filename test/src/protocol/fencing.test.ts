/** Leases and epochs that have been overtaken give nobody the pad. */

import { describe, expect, it } from 'vitest';
import type { Enter } from '../../../src/protocol/message.ts';
import { beliefMs } from '../../../src/protocol/timing.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN, PAD } from './stage.ts';

const timing = { ...LAN, dockedLeaseMs: 180_000 };

const enter = (attempt: number, at = fence(5, 11)): Enter => msg.enter(at, attempt);
const docked = (attempt: number): Enter => ({ ...enter(attempt), isDocked: true });

/** The acceptor's answer to an ENTER of r1: `admit`, or the reason for the refusal. */
function answerTo(pad: Actor, asked: Enter): string[] {
  pad.forget();
  return pad.hear(0, asked).outputs.flatMap((output) => {
    if (output.do !== 'send') return [];
    const { message } = output;
    if (message.kind === 'admit') return ['admit'];
    return message.kind === 'refuse' ? [message.reason] : [];
  });
}

describe('an acceptor', () => {
  it('does not renew a lease once a higher fence has been released', () => {
    const pad = Actor.ready(PAD).hear(0, enter(1));
    expect(answerTo(pad, enter(2))).toEqual(['admit']);
    pad.hear(1, msg.exit(fence(5, 13)));
    expect(answerTo(pad, enter(3))).toEqual(['stale']);
    expect(pad.pad().acceptor!.lease).toMatchObject({ robot: 0 });
  });

  it('does not renew a docked lease from a restored backup, even in a new epoch', () => {
    const { disk: backup } = Actor.ready(PAD, { timing }).hear(0, docked(1));
    const pad = new Actor(PAD, { timing, durable: backup }).wait(LAN.beatMs * 2);
    const { nonce } = pad.messages('hello')[0]!;
    expect(answerTo(pad, docked(2))).toEqual(['admit']);
    // r2 remembers a later boot of this controller than the disk does.
    pad.hear(1, { kind: 'welcome', answers: [{ to: PAD, nonce, boot: 9, otherDisk: true }] });
    pad.hear(2, { kind: 'coordinator', epoch: 6, disk: pad.disk.disk });
    expect(pad.pad().acceptor!.mayAdmit).toBe(true);
    expect(answerTo(pad, docked(3))).toEqual(['released']);
  });

  it('with an empty disk does not take its first epoch from a replaced leader', () => {
    const pad = Actor.ready(PAD, { durable: { acceptors: {}, disk: 55 } });
    pad.hear(2, { kind: 'coordinator', epoch: 7, disk: 0 });
    pad.hear(1, { kind: 'coordinator', epoch: 6, disk: 55 });
    expect(answerTo(pad, enter(1, fence(7, 1)))).toEqual(['lost-disk']);
    pad.hear(2, { kind: 'coordinator', epoch: 8, disk: 55 });
    expect(answerTo(pad, enter(2, fence(8, 1)))).toEqual(['admit']);
  });
});

describe('a robot', () => {
  it('stops relying on its lease when it expires, though its role never leaves', () => {
    const robot = Actor.asking();
    const { attempt, fence: entry } = robot.messages('enter')[0]!;
    const { leaseMs, drift } = LAN;
    robot.hear(PAD, msg.admit(entry, attempt, { leaseMs }));
    robot.wait(beliefMs(leaseMs, drift) - 1);
    expect(robot.all('exited')).toEqual([]);
    robot.wait(2);
    expect(robot.all('exited')).toEqual([{ do: 'exited', pad: 0, reason: 'lease-over' }]);
    expect(robot.pad().entry).toBeNull();
  });

  it('neither votes for a pad controller nor follows one', () => {
    const robot = Actor.ready(0);
    robot
      .hear(PAD, { kind: 'claim', epoch: 9 })
      .hear(PAD, { kind: 'coordinator', epoch: 9, disk: 0 });
    expect(robot.wait(LAN.beatMs).messages('vote')).toEqual([]);
    expect(robot.state.election.leader).toBeNull();
    expect(
      robot.hear(2, { kind: 'claim', epoch: 9 }).wait(LAN.beatMs).messages('vote'),
    ).toHaveLength(1);
  });
});
