/** When a leader replaces the token: r3 leads r1 and r2; p1 has a controller. */

import { describe, expect, it } from 'vitest';
import type { Message, PadKnowledge } from '../../../src/protocol/message.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN, rosterOf, settled } from './stage.ts';

const known = (change: Partial<PadKnowledge> = {}): PadKnowledge => ({
  fence: fence(4, 8),
  holder: 0,
  holds: false,
  queue: [],
  ...change,
});
const vote = (epoch: number, pad: PadKnowledge): Message => msg.vote(epoch, 2, pad);

/** r3 has just won epoch 5 with a vote that says so much. */
const leading = (pad = known()): Actor => Actor.leading(pad);

/** Lets the leader win the epoch that it claims. */
function win(leader: Actor, pad: PadKnowledge = known()): Actor {
  return leader.hear(1, vote(leader.disk.epoch, pad));
}

const mints = (leader: Actor): string[] => leader.take(/mint/);
const NEVER = known({ fence: fence(0, 0), holder: null });

describe('a new leader', () => {
  it('mints the first token if no robot knows of one', () => {
    expect(mints(leading(NEVER))).toEqual(['* mint pad=0 fence=(5,1) reason=first-token']);
  });

  it('mints nothing while a voter holds the token, or its holder is still heard', () => {
    const leader = leading(known({ holder: 1, holds: true }));
    for (let beat = 0; beat < 20; beat += 1) {
      leader.hear(1, msg.hold(fence(4, 8)));
      leader.wait(LAN.beatMs);
    }
    expect(mints(leader)).toEqual([]);
  });

  it('mints when the holder is silent for two heartbeats and a slot', () => {
    const leader = leading();
    // Somebody waits, so the beat is quick.
    leader.hear(1, msg.request(4));
    leader.wait(2 * LAN.beatMs + LAN.slotMs - 1);
    expect(mints(leader)).toEqual([]);
    leader.wait(1);
    expect(mints(leader)).toEqual(['* mint pad=0 fence=(5,1) reason=holder-silent']);
  });

  it('mints if the holder sends only requests, which shows it lost the token (L1)', () => {
    // Its new life was not noticed by this leader; its requests must not pass for signs of holding.
    const leader = leading();
    for (let ms = 0; ms < 20 * LAN.beatMs; ms += 100) {
      if (ms % 400 === 0) leader.hear(0, msg.request(4));
      leader.wait(100);
    }
    expect(mints(leader)).toHaveLength(1);
  });

  it('wins a newer epoch before it mints if its own is superseded (S4)', () => {
    const leader = leading();
    // Somebody else was elected meanwhile; only a refusal tells of it.
    leader.hear(3, msg.refuse('stale', fence(4, 9), fence(8, 2)));
    for (let waits = 0; leader.disk.epoch <= 8 && waits < 100; waits += 1) leader.wait(LAN.slotMs);
    expect(mints(leader)).toEqual([]);
    expect(leader.disk.epoch).toBe(9);
    win(leader, known({ fence: fence(8, 2) }));
    expect(mints(leader)).toEqual(['* mint pad=0 fence=(9,1) reason=holder-silent']);
  });

  it('mints when a restart of the holder is heard', () => {
    const leader = leading();
    leader.hear(0, { kind: 'hello', nonce: 1, disk: 100, offPad: true }, 2);
    expect(mints(leader)).toEqual(['* mint pad=0 fence=(5,1) reason=holder-restarted']);
  });

  it('mints nothing for a holder that was added later and has not restarted', () => {
    const change = { do: 'add', place: 4, id: 'r4', rank: 0, disk: 9 } as const;
    const { peers } = settled(rosterOf({}));
    const leader = Actor.ready(2, {
      durable: {
        epoch: 4,
        changes: [{ epoch: 3, change }],
        peers: { ...peers, 4: { boot: 6, disk: 9, bootDisk: 9, otherBoot: 0 } },
      },
    });
    leader.state.context.setTimer('leader', leader.now);
    const holds = known({ holder: 4, holds: true });
    leader.step({ type: 'tick' }).hear(0, vote(5, holds)).hear(1, vote(5, holds));
    expect(leader.member.isLeading).toBe(true);
    leader.hear(4, msg.hold(fence(4, 8)), 6);
    expect(mints(leader)).toEqual([]);
  });

  it('mints when the token is STUCK at the newest fence, but not for an older one', () => {
    const leader = leading();
    leader.hear(1, { kind: 'stuck', pad: 0, fence: fence(4, 7), disk: 0 });
    expect(mints(leader)).toEqual([]);
    leader.hear(1, { kind: 'stuck', pad: 0, fence: fence(4, 8), disk: 0 });
    expect(mints(leader)).toEqual(['* mint pad=0 fence=(5,1) reason=token-stuck']);
  });

  it('serves the waiting robots that its voters report', () => {
    const queue = [{ robot: 1, life: 1, urgency: 1 as const, overtaken: 3 }];
    const leader = leading(known({ queue }));
    leader.wait(3 * LAN.beatMs);
    expect(leader.messages('token')[0]).toMatchObject({ to: 1, fence: fence(5, 2), queue: [] });
  });
});

describe('at most one token in an epoch (S2)', () => {
  it('despite further losses, restarts or stuck tokens', () => {
    const leader = leading(NEVER);
    const seen = new Set<number>();
    for (let turn = 0; turn < 300; turn += 1) {
      const { epoch } = leader.disk;
      const now = { holder: 0, fence: fence(epoch, 40 + turn) };
      if (turn % 7 === 0) leader.hear(0, { kind: 'stuck', pad: 0, fence: now.fence, disk: 0 });
      if (turn % 5 === 0)
        leader.hear(0, { kind: 'hello', nonce: 1, disk: 100, offPad: true }, 2 + turn);
      if (turn % 11 === 0) leader.hear(3, { kind: 'stuck', pad: 0, fence: now.fence, disk: 5 });
      leader.hear(1, msg.request(epoch, turn + 1));
      leader.wait(90);
      win(leader, known(now));
      for (const output of leader.outputs)
        if (output.do === 'event' && output.event.event === 'mint') {
          expect(seen.has(output.event.fence.epoch)).toBe(false);
          expect(output.event.fence.epoch).toBeLessThanOrEqual(leader.disk.epoch);
          expect(output.event.fence.counter).toBe(1);
          seen.add(output.event.fence.epoch);
        }
      leader.forget();
    }
    expect(seen.size).toBeGreaterThan(10);
  });

  it('a second token requires winning a new epoch', () => {
    const leader = leading(NEVER).forget();
    leader.hear(0, msg.request(5));
    leader.hear(0, { kind: 'hello', nonce: 1, disk: 100, offPad: true }, 2);
    expect(leader.take(/mint|claim/)).toEqual(['>@ claim! epoch=6']);
    leader.hear(0, { kind: 'hello', nonce: 1, disk: 100, offPad: true }, 3);
    expect(leader.take(/mint|claim/)).toEqual([]);
    win(leader, known({ fence: fence(5, 2), holder: 0 }));
    expect(mints(leader)).toEqual(['* mint pad=0 fence=(6,1) reason=holder-restarted']);
  });

  it('only the leader mints', () => {
    const robot = Actor.ready(2).hear(1, msg.token(fence(4, 8)));
    robot.hear(1, { kind: 'stuck', pad: 0, fence: fence(4, 8), disk: 0 });
    robot.hear(0, { kind: 'hello', nonce: 1, disk: 100, offPad: true }, 2);
    expect(robot.take(/mint|claim/)).toEqual([]);
  });
});

describe('a pad that lost its disk', () => {
  const stuck: Message = { kind: 'stuck', pad: 0, fence: fence(0, 0), disk: 77 };

  it('gets an epoch claimed after its request, even if the current one had no token', () => {
    const leader = leading().forget();
    leader.hear(3, stuck);
    expect(leader.take(/claim|mint/)).toEqual(['>@ claim! epoch=6']);
    win(leader);
    expect(leader.take(/coordinator|mint/)).toEqual([
      '> coordinator epoch=6 disk=77',
      '* mint pad=0 fence=(6,1) reason=pad-lost-disk',
    ]);
  });

  it("cannot be reported by a robot, nor can a pad send a robot's STUCK", () => {
    const leader = leading().forget();
    leader.hear(0, stuck).hear(3, { ...stuck, disk: 0, fence: fence(4, 8) });
    expect(leader.take(/claim|mint/)).toEqual([]);
  });
});

describe('a token of an older epoch (S4)', () => {
  const pass: Message = msg.token(fence(4, 8));

  it('is dropped by its holder when a newer one is heard of', () => {
    const holder = Actor.ready(0).hear(1, pass);
    expect(holder.pad().token).not.toBeNull();
    holder.hear(1, msg.request(5));
    expect(holder.pad().token).toBeNull();
    expect(holder.messages('token')).toEqual([]);
  });

  it('is rejected if a newer one is known', () => {
    const robot = Actor.ready(0).hear(1, { kind: 'passed', pad: 0, fence: fence(5, 1) });
    robot.hear(1, pass);
    expect(robot.pad().token).toBeNull();
  });

  it('is accepted only once, and only by the incarnation that it was sent to', () => {
    const holder = Actor.ready(0).hear(1, pass);
    holder.hear(2, msg.request(4));
    expect(holder.messages('token')).toMatchObject([{ to: 2, fence: fence(4, 9) }]);
    holder.hear(1, pass);
    expect(holder.pad().token).toBeNull();
    expect(holder.messages('passed')).toMatchObject([{ fence: fence(4, 9) }]);
    const other = Actor.ready(0, { durable: { boot: 1 } }).hear(1, pass);
    expect(other.pad().token).toBeNull();
    expect(other.messages('stuck')).toMatchObject([{ fence: fence(4, 8), disk: 0 }]);
  });

  it('is rejected by a member with a new disk, which may have held it before', () => {
    // Boots of a new disk start at one again, so the number of the life does not tell them apart.
    const robot = Actor.ready(0, { durable: { standing: 'joining', disk: 55 } }).hear(1, pass);
    expect(robot.pad().token).toBeNull();
  });
});
