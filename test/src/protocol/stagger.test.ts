/** Where one channel is shared by all, answers to one frame come one after the other. r1..r5 by rank. */

import { describe, expect, it } from 'vitest';
import type { Message } from '../../../src/protocol/message.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN, type StageOptions } from './stage.ts';

const STAGGER_MS = 100;
const SHARED: StageOptions = { robots: 5, timing: { ...LAN, staggerMs: STAGGER_MS } };
const PASSIVE: StageOptions = { ...SHARED, guard: 'robots' };

const claim = (epoch: number): Message => ({ kind: 'claim', epoch });
const coordinator = (epoch: number): Message => ({ kind: 'coordinator', epoch, disk: 0 });
const enter = (attempt: number, counter = 4): Message => msg.enter(fence(3, counter), attempt);
const admit = (attempt: number): Message => msg.admit(fence(3, 4), attempt);
const hello = (asks?: number[]): Message => ({
  kind: 'hello',
  nonce: 9,
  disk: 100,
  offPad: false,
  ...(asks ? { asks } : {}),
});

describe('votes', () => {
  it('are saved immediately, and sent in descending order of rank', () => {
    // For r4: r5, then r3, then r2.
    const r2 = Actor.ready(1, SHARED).hear(3, claim(7));
    expect(r2.disk.votedFor).toBe(3);
    expect(r2.messages('vote')).toEqual([]);
    expect(r2.wait(2 * STAGGER_MS - 1).messages('vote')).toEqual([]);
    expect(r2.wait(1).messages('vote')).toHaveLength(1);
    expect(Actor.ready(4, SHARED).hear(3, claim(7)).messages('answer')).toEqual([]);
  });

  it('are suppressed if the candidate already has a majority', () => {
    const r1 = Actor.ready(0, SHARED).hear(3, claim(7));
    r1.hear(2, msg.vote(7, 3))
      .hear(1, msg.vote(7, 3))
      .wait(5 * STAGGER_MS);
    expect(r1.messages('vote')).toEqual([]);
    // It has not heard them, and asks again.
    r1.hear(3, claim(7))
      .hear(2, msg.vote(7, 3))
      .hear(1, msg.vote(7, 2))
      .wait(5 * STAGGER_MS);
    expect(r1.messages('vote')).toHaveLength(1);
  });

  it('are suppressed once the leader is heard, or the voter makes its own claim', () => {
    const r1 = Actor.ready(0, SHARED).hear(3, claim(7)).hear(3, coordinator(7));
    expect(r1.wait(5 * STAGGER_MS).messages('vote')).toEqual([]);
  });

  it('for an older claim are still sent when a newer claim is refused', () => {
    const r1 = Actor.ready(0, SHARED).hear(3, claim(7)).hear(1, claim(7));
    r1.wait(5 * STAGGER_MS);
    expect(r1.take(/^> (vote|answer)/)).toEqual([
      expect.stringContaining('> vote! epoch=7 candidate=3'),
      '> answer epoch=7',
    ]);
  });

  it('are awaited until all have had time to arrive', () => {
    const r5 = Actor.ready(4, SHARED);
    r5.missLeader();
    expect(r5.messages('claim')).toHaveLength(1);
    const roundMs = 2 * LAN.slotMs + 6 * STAGGER_MS;
    expect(r5.wait(roundMs - 1).messages('claim')).toEqual([]);
    expect(r5.wait(1).messages('claim')).toHaveLength(1);
  });
});

describe('a claim from a lower rank', () => {
  it('is answered only by the highest rank, which then makes its own claim', () => {
    const r4 = Actor.ready(3, SHARED).hear(0, claim(7));
    expect(r4.messages('answer')).toEqual([]);
    r4.wait(LAN.slotMs);
    expect(r4.take(/answer|claim/)).toEqual(['> answer epoch=7', '>@ claim! epoch=8']);
    const silenced = Actor.ready(3, SHARED).hear(0, claim(7));
    silenced.hear(4, { kind: 'answer', epoch: 7 }).wait(LAN.slotMs);
    expect(silenced.take(/answer|claim/)).toEqual([]);
  });
});

describe('admissions to a passive pad', () => {
  it('are sent in roster order, starting from the requesting robot', () => {
    // r1 asks: r2 answers at once, r4 after two others.
    expect(Actor.ready(1, PASSIVE).hear(0, enter(1)).messages('admit')).toHaveLength(1);
    const r4 = Actor.ready(3, PASSIVE).hear(0, enter(1));
    expect(r4.pad().acceptor?.lease?.robot).toBe(0);
    expect(r4.wait(2 * STAGGER_MS - 1).messages('admit')).toEqual([]);
    expect(r4.wait(1).messages('admit')).toHaveLength(1);
  });

  it('begin with another robot at each attempt', () => {
    // r1 asks: it may not hear those that answer first, and they silence the rest.
    const positions = [1, 2, 3, 4, 5].map((attempt) =>
      [1, 2, 3, 4].map((self) => {
        const robot = Actor.ready(self, PASSIVE).hear(0, enter(attempt));
        let position = 0;
        for (; position < 9 && robot.messages('admit').length === 0; position += 1)
          robot.wait(STAGGER_MS);
        return position;
      }),
    );
    expect(positions).toEqual([
      [0, 1, 2, 3],
      [1, 2, 3, 0],
      [2, 3, 0, 1],
      [3, 0, 1, 2],
      [0, 1, 2, 3],
    ]);
  });

  it('are suppressed once a quorum has admitted the same attempt', () => {
    const r5 = Actor.ready(4, PASSIVE).hear(0, enter(1));
    for (const other of [1, 2, 3]) r5.hear(other, admit(2));
    expect(r5.wait(5 * STAGGER_MS).messages('admit')).toHaveLength(1);
    r5.hear(0, enter(5));
    for (const other of [1, 2, 3]) r5.hear(other, admit(5));
    expect(r5.wait(5 * STAGGER_MS).messages('admit')).toEqual([]);
  });

  it('are never sent after the lease has ended', () => {
    const r4 = Actor.ready(3, PASSIVE).hear(0, enter(1));
    r4.hear(0, msg.exit(fence(3, 4)));
    expect(r4.wait(5 * STAGGER_MS).messages('admit')).toEqual([]);
  });
});

describe('WELCOMEs', () => {
  it('are staggered, and each answers all HELLOs received so far', () => {
    // In the round in which r1 spoke first, r4 has its place after three others.
    const r4 = Actor.ready(3, SHARED).hear(0, hello()).wait(STAGGER_MS).hear(1, hello());
    expect(r4.wait(STAGGER_MS - 1).messages('welcome')).toEqual([]);
    const [both] = r4.wait(1).messages('welcome');
    expect(both).toMatchObject({ answers: [{ to: 0 }, { to: 1 }] });
    // The next one not before everybody else could speak.
    r4.wait(2 * STAGGER_MS).hear(4, hello());
    expect(r4.wait(4 * STAGGER_MS - 1).messages('welcome')).toEqual([]);
    expect(r4.wait(1).messages('welcome')).toHaveLength(1);
  });

  it('and HELLOs from one member are never sent in the same time slot', () => {
    const r4 = Actor.ready(3, SHARED);
    const spoke: number[] = [];
    for (let position = 0; position < 60; position += 1) {
      const from = { type: 'message', from: 0, boot: 2, sequence: 1 } as const;
      if (position % 6 === 0) r4.step({ ...from, message: hello(), proven: false });
      const kinds = r4.wait(STAGGER_MS).take(/^> (?:hello|welcome)/);
      spoke.push(...kinds.map(() => position));
    }
    expect(spoke).toHaveLength(10);
    expect(new Set(spoke)).toHaveLength(10);
  });

  it('are requested from a robot that is not a member yet, once it has been heard', () => {
    const r1 = new Actor(0, SHARED);
    const answers = [{ to: 0, nonce: r1.state.join.nonce, boot: 0, otherDisk: false }];
    r1.hear(2, { kind: 'welcome', answers }).step({ type: 'stranger', from: 7 });
    r1.wait(60 * STAGGER_MS);
    expect(r1.messages('hello').at(-1)).toMatchObject({ asks: [1, 3, 4, 5, 7] });
  });

  it('are requested again only from members that have not replied', () => {
    const r1 = new Actor(0, { ...SHARED, durable: { standing: 'joining', disk: 55, peers: {} } });
    const { nonce } = r1.state.join;
    const answers = [{ to: 0, nonce, boot: 0, otherDisk: false }];
    r1.hear(2, { kind: 'welcome', answers }).wait(60 * STAGGER_MS);
    expect(r1.messages('hello').at(-1)).toMatchObject({ asks: [1, 3, 4, 5] });
    const r3 = Actor.ready(2, SHARED).hear(0, hello([1, 3]));
    expect(r3.wait(20 * STAGGER_MS).messages('welcome')).toEqual([]);
    const r4 = Actor.ready(3, SHARED).hear(0, hello([1, 3]));
    expect(r4.wait(20 * STAGGER_MS).messages('welcome')).toHaveLength(1);
  });
});

describe('a medium that carries concurrent replies', () => {
  it('lets all members reply immediately', () => {
    const side: StageOptions = { robots: 5, guard: 'robots' };
    expect(Actor.ready(0, side).hear(3, claim(7)).messages('vote')).toHaveLength(1);
    expect(Actor.ready(4, side).hear(0, enter(1)).messages('admit')).toHaveLength(1);
  });
});
