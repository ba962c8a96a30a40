/** Leases and epochs that have been overtaken give nobody the pad. */
import { describe, expect, it } from 'vitest';
import type { Enter } from '../../../src/protocol/message.ts';
import { beliefMs } from '../../../src/protocol/timing.ts';
import { Actor, fence, LAN } from './stage.ts';

const PAD = 3;
const timing = { ...LAN, dockedLeaseMs: 180_000 };

const enter = (attempt: number, at = fence(5, 11)): Enter => ({
  kind: 'enter',
  pad: 0,
  fence: at,
  attempt,
  released: null,
});
const docked = (attempt: number): Enter => ({ ...enter(attempt), isDocked: true });

/** The acceptor's answer to an ENTER of r1: `admit`, or the reason for the refusal. */
function answerTo(pad: Actor, asked: Enter): string[] {
  pad.outputs = [];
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
    pad.hear(1, { kind: 'exit', pad: 0, fence: fence(5, 13) });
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
    const robot = Actor.ready(0).step({ type: 'want', pad: 0, urgency: 0 });
    const token = { fence: fence(5, 10), released: null, lastServed: [0, 0, 0], queue: [] };
    robot.hear(1, { kind: 'token', pad: 0, to: 0, toBoot: 1, ...token });
    const { attempt, fence: entry } = robot.messages('enter')[0]!;
    const { leaseMs, drift } = LAN;
    robot.hear(PAD, { kind: 'admit', pad: 0, robot: 0, fence: entry, attempt, leaseMs });
    const exits = () => robot.outputs.filter((output) => output.do === 'exited');
    robot.wait(beliefMs(leaseMs, drift) - 1);
    expect(exits()).toEqual([]);
    robot.wait(2);
    expect(exits()).toEqual([{ do: 'exited', pad: 0, reason: 'lease-over' }]);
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
