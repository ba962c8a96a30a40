/** A quarantine ends early when every robot has reported that it holds no lease. */

import { describe, expect, it } from 'vitest';
import type { LeaseReport } from '../../../src/protocol/message.ts';
import { quarantineMs } from '../../../src/protocol/timing.ts';
import * as msg from './messages.ts';
import { Actor, DOCKED_MS, fence, LAN, PAD, type StageOptions } from './stage.ts';

const timing = { ...LAN, dockedLeaseMs: DOCKED_MS };
const CLEAR: LeaseReport = { version: 0, pads: [] };

/** The quarantine of a pad with a new disk, after these answers of r1, r2 and so on. */
function quarantineAfter(
  reports: readonly (LeaseReport | undefined)[],
  staleBy = 0,
  options: StageOptions = {},
): number {
  const pad = new Actor(PAD, { timing, durable: { acceptors: {} }, ...options });
  const answers = [{ to: PAD, nonce: pad.state.join.nonce + staleBy, boot: 0, otherDisk: false }];
  reports.forEach((leases, robot) => {
    pad.hear(robot, { kind: 'welcome', answers, ...(leases && { leases }) });
  });
  return Math.round(pad.pad().acceptor!.quarantineUntilMs - pad.now);
}

const LONG = Math.round(quarantineMs(DOCKED_MS, LAN.drift));

describe('the quarantine of a new disk', () => {
  it.each([
    ['ends when all are clear', [CLEAR, CLEAR, CLEAR], 0],
    ['stays while one has not answered', [CLEAR, CLEAR], LONG],
    ['stays while one holds a lease', [CLEAR, CLEAR, { version: 0, pads: [0] }], LONG],
    ['stays while one has another roster', [CLEAR, CLEAR, { version: 1, pads: [] }], LONG],
    ['stays while one has sent no report', [CLEAR, undefined, CLEAR], LONG],
  ] as const)('%s', (_, reports, expectedMs) => {
    expect(quarantineAfter(reports)).toBe(expectedMs);
  });

  it('stays when the answers are to another HELLO', () => {
    expect(quarantineAfter([CLEAR, CLEAR, CLEAR], 1)).toBe(LONG);
  });

  it('stays while a visitor has not answered', () => {
    expect(quarantineAfter([CLEAR, CLEAR, CLEAR], 0, { visitors: 1 })).toBe(LONG);
  });
});

describe('a robot', () => {
  const ADMIT = msg.admit(fence(5, 11), 1, { leaseMs: 2000 });

  const asking = (): Actor => Actor.asking({ timing, pads: 2 });

  function reportOf(robot: Actor) {
    robot.hear(PAD, { kind: 'hello', nonce: 9, disk: 55, offPad: false }).wait(LAN.slotMs);
    return robot.messages('welcome')[0]!.leases?.pads;
  }

  it('reports the pad that it is on, and every pad while it may stand on one after a restart', () => {
    expect(reportOf(asking().hear(PAD, ADMIT))).toEqual([0]);
    expect(reportOf(Actor.ready(0, { timing, pads: 2, offPad: false }))).toEqual([0, 1]);
  });

  it('answers the same HELLO again when it has left the pad that it started on', () => {
    const robot = Actor.ready(0, { timing, pads: 2, offPad: false });
    reportOf(robot);
    robot.step({ type: 'off-pad' }).wait(LAN.slotMs);
    expect(robot.messages('welcome').at(-1)).toMatchObject({
      answers: [{ to: PAD, nonce: 9 }],
      leases: { pads: [], isGuess: true },
    });
  });

  it('does not enter on a late ADMIT from before the restart', () => {
    const robot = asking();
    expect(reportOf(robot)).toEqual([]);
    expect(robot.hear(PAD, ADMIT).pad().entry!.untilMs).toBeNull();
  });
});

it('a planned stop spares the next start its quarantine, but not a start after a crash', () => {
  const restart = (before: Actor) => new Actor(PAD, { durable: before.disk });
  const isQuarantined = (pad: Actor) => pad.pad().acceptor!.quarantineUntilMs > pad.now;
  const pad = Actor.ready(PAD).step({ type: 'stop', reason: 'shutdown' }).step({ type: 'rest' });
  const afterStop = restart(pad);
  expect([afterStop, restart(afterStop)].map(isQuarantined)).toEqual([false, true]);
});
