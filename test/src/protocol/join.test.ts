/** Starting again: witnesses, lost disks, boots. r1 starts; r2, r3 and p1 (index 3) are there. */

import { describe, expect, it } from 'vitest';
import type { Message } from '../../../src/protocol/message.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN, line, type StageOptions } from './stage.ts';

const NEW: StageOptions = { durable: { standing: 'joining', disk: 55, peers: {} } };

function welcome(robot: Actor, change: { boot?: number; otherDisk?: boolean } = {}): Message {
  const { nonce } = robot.state.join;
  return {
    kind: 'welcome',
    answers: [{ to: robot.self, nonce, boot: 0, otherDisk: false, ...change }],
  };
}

const standing = (robot: Actor): string => robot.disk.standing;

describe('a new disk', () => {
  it('becomes a full member if a majority of the others has no other disk on record', () => {
    const robot = new Actor(0, NEW);
    robot.hear(1, welcome(robot)).hear(1, welcome(robot));
    expect(standing(robot)).toBe('joining');
    robot.hear(3, welcome(robot));
    expect(standing(robot)).toBe('member');
  });

  it('moves beyond the boot of its lost disk even if other new disks have vouched for it', () => {
    const robot = new Actor(0, NEW);
    robot.hear(1, welcome(robot)).hear(3, welcome(robot)).take();
    robot.hear(2, welcome(robot, { otherDisk: true, boot: 2 })).wait(LAN.leaseMs);
    expect([standing(robot), robot.disk.boot]).toEqual(['outsider', 3]);
    expect(robot.messages('hello').filter(({ offPad }) => offPad)).toEqual([]);
  });

  it('is still joining if the replies are to another HELLO', () => {
    const robot = new Actor(0, NEW);
    const stale: Message = {
      kind: 'welcome',
      answers: [
        { to: 0, nonce: (robot.state.join.nonce + 1) >>> 0, boot: 0, otherDisk: false },
        { to: 1, nonce: robot.state.join.nonce, boot: 0, otherDisk: false },
      ],
    };
    for (const from of [1, 2, 3]) robot.hear(from, stale);
    expect(standing(robot)).toBe('joining');
    expect(robot.take(/prove/)).toEqual([]);
  });

  it('becomes non-voting if even one witness has another disk on record', () => {
    const robot = new Actor(0, NEW);
    robot.hear(1, welcome(robot)).hear(2, welcome(robot, { boot: 6, otherDisk: true }));
    robot.hear(3, welcome(robot));
    expect(standing(robot)).toBe('joining');
    robot.take();
    robot.wait(4 * LAN.slotMs);
    expect(standing(robot)).toBe('outsider');
    expect(robot.disk.boot).toBe(7);
    const outputs = robot.take(/reboot|alarm|hello/);
    expect(outputs[0]).toMatchInlineSnapshot(
      `"* alarm code=state-lost reason=this member lost its state; it can charge, but cannot vote or admit robots"`,
    );
    expect(outputs).toEqual([
      expect.stringMatching(/^\* alarm /),
      '- reboot boot=7',
      expect.stringMatching(/^> hello! nonce=\d+ disk=55 offPad=false$/),
    ]);
  });

  it('with too few replies charges under an unused boot number, but cannot vote or admit', () => {
    const robot = new Actor(0, { ...NEW, robots: 5 });
    robot.hear(1, welcome(robot)).want();
    robot.hear(1, msg.hold(fence(4, 7)));
    robot.wait(LAN.leaseMs / 2);
    expect(robot.messages('request')).toEqual([]);
    robot.wait(5 * LAN.leaseMs);
    const alarms = robot.outputs.map(line).filter((shown) => shown?.startsWith('* alarm'));
    expect(alarms).toEqual([expect.stringMatching(/too few others answer/)]);
    expect(robot.messages('request').length).toBeGreaterThan(0);
    const { boot } = robot.disk;
    expect([standing(robot), boot > 1000]).toEqual(['joining', true]);
    const token = (toBoot: number): Message =>
      msg.token(fence(4, 8), { toBoot, lastServed: [0, 0, 0, 0, 0] });
    robot.hear(1, token(1));
    expect(robot.pad().entry).toBeNull();
    robot.hear(1, token(boot));
    expect(robot.pad().entry).not.toBeNull();
    robot.take();
    robot.hear(4, { kind: 'claim', epoch: 9 }).wait(LAN.leaseMs);
    expect(robot.messages('vote')).toEqual([]);
    robot.hear(2, welcome(robot)).hear(3, welcome(robot)).hear(4, welcome(robot));
    expect([standing(robot), robot.disk.boot]).toEqual(['member', boot]);
  });

  it('gives peers time to reply if its HELLO was sent late, as with a full disk', () => {
    const robot = new Actor(0, { ...NEW, robots: 5 }).want();
    robot.hear(1, msg.hold(fence(4, 7)));
    robot.wait(20 * LAN.leaseMs).take();
    robot.hear(1, welcome(robot)).wait(LAN.leaseMs);
    expect(robot.take(/alarm/)).toEqual([]);
    robot.hear(2, welcome(robot)).hear(3, welcome(robot));
    expect([standing(robot), robot.disk.boot]).toEqual(['member', 1]);
  });

  it('requests a pad with a controller even if the swarm is not running yet', () => {
    const robot = new Actor(0, { ...NEW, robots: 5 });
    robot.hear(5, welcome(robot)).want();
    expect(robot.wait(10_000).messages('request')).not.toEqual([]);
    expect(standing(robot)).toBe('joining');
    expect(robot.disk.boot).toBeGreaterThan(1000);
  });

  it('waits for the rest of a new swarm if robots guard the pad', () => {
    const robot = new Actor(0, { ...NEW, robots: 5, guard: 'robots' });
    robot.hear(1, welcome(robot)).want();
    robot.wait(60_000);
    expect(robot.messages('request')).toEqual([]);
    expect([standing(robot), robot.disk.boot]).toEqual(['joining', 1]);
  });

  it('retries with a growing backoff until it gets a reply', () => {
    const robot = new Actor(0, NEW);
    robot.wait(60_000);
    const hellos = robot.messages('hello').length;
    expect(hellos).toBeGreaterThan(10);
    expect(hellos).toBeLessThan(60_000 / (3 * LAN.beatMs));
  });

  it('needs one witness with two robots, and uses the pad as witness with one robot', () => {
    const two = new Actor(0, { ...NEW, robots: 2, guard: 'robots' });
    two.hear(1, welcome(two));
    expect(standing(two)).toBe('member');
    const one = new Actor(0, { ...NEW, robots: 1 });
    expect(standing(one)).toBe('joining');
    one.hear(1, welcome(one));
    expect(standing(one)).toBe('member');
    expect(standing(new Actor(0, { ...NEW, robots: 1, guard: 'robots' }))).toBe('member');
  });
});

describe('a new disk that other new disks have vouched for', () => {
  const LOST = { otherDisk: true, boot: 1 };

  function vouched(): Actor {
    const robot = new Actor(0, NEW);
    return robot.hear(1, welcome(robot)).hear(3, welcome(robot));
  }

  it('stops voting immediately when another peer reports its lost disk (S5)', () => {
    const robot = vouched();
    robot.hear(2, welcome(robot, LOST));
    expect(standing(robot)).toBe('outsider');
    expect(robot.take(/alarm/)).toEqual([expect.stringContaining('code=state-lost')]);
    robot.hear(1, { kind: 'claim', epoch: 9 }).wait(10 * LAN.leaseMs);
    expect(robot.take(/^> (vote|claim)/)).toEqual([]);
  });

  it('keeps its vote if a peer changes its answer, as after hearing a duplicate', () => {
    const robot = vouched();
    expect(standing(robot.hear(1, welcome(robot, LOST)))).toBe('member');
  });

  it.each([
    ['outsider', 'has never heard', 2],
    ['member', 'already knew', 1],
  ])('is %s after a restart and a report from a peer that it %s', (expected, _, peer) => {
    const robot = new Actor(0, { durable: vouched().disk });
    expect(standing(robot.hear(peer, welcome(robot, LOST)))).toBe(expected);
  });

  it('keeps its vote once a roster change has accepted the disk', () => {
    const changes = [{ epoch: 1, change: { do: 'replace', place: 0, disk: 55 } }] as const;
    const robot = new Actor(0, { durable: { ...vouched().disk, changes } });
    expect(standing(robot.hear(2, welcome(robot, LOST)))).toBe('member');
  });
});

describe('a member that lost its disk', () => {
  /** A witness that last heard the former life, with disk 100, in `boot`. */
  const witness = (self: number, boot: number): Actor =>
    Actor.ready(self, {
      durable: { peers: { 0: { boot, disk: 100, bootDisk: 100, otherBoot: 0 } } },
    });

  /** Lets the witnesses hear what the robot has said, and it their answers. */
  function talk(robot: Actor, witnesses: readonly Actor[]): void {
    const hellos = robot.messages('hello');
    for (const other of witnesses) {
      for (const hello of hellos) other.hear(0, hello, robot.disk.boot);
      other.wait(LAN.slotMs);
      for (const answer of other.messages('welcome')) robot.hear(other.self, answer);
    }
    robot.wait(4 * LAN.slotMs);
  }

  /** A robot whose first HELLO can still be heard. */
  const wiped = (): Actor => new Actor(0, NEW).wait(LAN.beatMs);

  it('exceeds the boot number of its previous incarnation', () => {
    const robot = wiped();
    talk(robot, [witness(1, 6), witness(2, 6)]);
    expect(robot.disk).toMatchObject({ standing: 'outsider', boot: 7 });
  });

  it('exceeds that boot number even if the least informed peers reply first', () => {
    // Otherwise two lives share request numbers, frames and leases: seed 1144 of a storm starves.
    const robot = wiped();
    const [behind, ahead] = [witness(1, 2), witness(2, 3)];
    talk(robot, [behind]);
    expect(robot.disk.boot).toBe(3);
    for (let round = 0; round < 8; round += 1) {
      robot.step({ type: 'stranger', from: 2 }).wait(4 * LAN.beatMs);
      talk(robot, [behind, ahead]);
    }
    expect(robot.disk.boot).toBeGreaterThan(3);
  });

  it('does not raise its boot number forever because peers recall its latest boots', () => {
    const robot = wiped();
    const witnesses = [witness(1, 4), witness(2, 5)];
    for (let round = 0; round < 20; round += 1) {
      robot.step({ type: 'stranger', from: 2 }).wait(4 * LAN.beatMs);
      talk(robot, witnesses);
    }
    expect(robot.disk.boot).toBeLessThan(9);
  });

  it('reports being off the pad only with the disk that acquired the leases', () => {
    const hello = (options: StageOptions): boolean[] => {
      const hellos = new Actor(0, options).wait(2000).messages('hello');
      return hellos.map((message) => message.offPad);
    };
    expect(hello({})).toContain(true);
    expect(hello({ offPad: false })).not.toContain(true);
    for (const kind of ['joining', 'outsider'] as const)
      expect(hello({ durable: { standing: kind } })).not.toContain(true);
  });
});

describe('a witness', () => {
  const hello = (disk: number): Message => ({ kind: 'hello', nonce: 9, disk, offPad: false });

  it("reports its record of the newcomer's other disks", () => {
    const witness = Actor.ready(1, {
      durable: { peers: { 0: { boot: 4, disk: 100, bootDisk: 100, otherBoot: 0 } } },
    });
    witness.hear(0, hello(100), 5).wait(LAN.slotMs);
    expect(witness.messages('welcome')).toEqual([
      { kind: 'welcome', answers: [{ to: 0, nonce: 9, boot: 0, otherDisk: false }] },
    ]);
    witness.hear(0, hello(101), 1).wait(LAN.slotMs);
    expect(witness.messages('welcome')[0]!.answers).toMatchObject([{ boot: 5, otherDisk: true }]);
  });

  it("that lost its own disk infers another disk from a newcomer's later boot (S5)", () => {
    // Seed 2 of a storm: witnesses whose disks had been replaced one after the other took a lost disk for a new one.
    const witness = Actor.ready(1, { durable: { peers: {} } });
    witness.hear(0, { kind: 'answer', epoch: 1 }, 20).hear(0, hello(101), 1).wait(LAN.slotMs);
    expect(witness.messages('welcome')[0]!.answers).toMatchObject([{ boot: 20, otherDisk: true }]);
    witness.hear(0, hello(101), 21).wait(LAN.slotMs);
    expect(witness.messages('welcome')[0]!.answers).toMatchObject([{ otherDisk: false }]);
  });

  it('saves its record before it replies', () => {
    const witness = Actor.ready(1, { durable: { peers: {} } });
    witness.hear(0, hello(101), 1);
    expect(witness.disk.peers[0]).toMatchObject({ boot: 1, disk: 101 });
    witness.wait(LAN.slotMs);
    expect(witness.take(/welcome/)).toEqual([expect.stringMatching(/^> welcome! /)]);
  });

  it('keeps the first disk that it heard of, and answers several newcomers at once', () => {
    const witness = Actor.ready(1, { durable: { peers: {} } });
    witness.hear(0, hello(101), 1).hear(2, hello(102), 1).hear(0, hello(103), 1).wait(LAN.slotMs);
    expect(witness.messages('welcome')[0]!.answers).toHaveLength(2);
    expect(witness.disk.peers[0]!.disk).toBe(101);
  });
});

describe('a member with a duplicate ID', () => {
  it('is not reported because of one frame from a lost incarnation', () => {
    const fresh = new Actor(0, NEW);
    fresh.step({ type: 'own-frame', boot: 4 }).wait(4 * LAN.slotMs);
    expect(fresh.take(/twin/)).toEqual([]);
    expect(fresh.disk).toMatchObject({ standing: 'outsider', boot: 5 });
  });

  it('is distinguished from a replay of an incarnation that no witness has heard', () => {
    const member = Actor.ready(0, { durable: { boot: 7 } });
    const { boot } = member.hear(2, welcome(member)).disk;
    member.step({ type: 'own-frame', boot });
    expect(member.disk.boot).toBe(boot + 1);
    // A living twin hears this, and answers.
    expect(member.take(/twin|hello/)).toEqual([
      expect.stringMatching(/^> hello! .* offPad=false$/),
    ]);
    member.hear(0, welcome(member));
    expect(member.take(/twin/)).toHaveLength(1);
  });

  it("is reported when a reply arrives under the receiver's own ID", () => {
    const member = new Actor(0);
    member.hear(0, welcome(member));
    expect(member.take(/twin/)).toHaveLength(1);
  });

  // A disk or a host was slow, so that it went on beyond the boot of the one that was there first. Speaking on, it ended that one too.
  it('is reported even if its reply arrives after the next boot', () => {
    const second = new Actor(0, NEW);
    const late = welcome(second);
    second.step({ type: 'own-frame', boot: 4 }).wait(4 * LAN.slotMs);
    expect(second.disk.boot).toBe(5);
    expect(second.hear(0, late).take(/twin/)).toHaveLength(1);
  });

  it('is not inferred from an echo of an earlier boot', () => {
    const member = Actor.ready(0, { durable: { boot: 7 } });
    member.step({ type: 'stranger', from: 1 }).wait(LAN.beatMs);
    const hello = member.messages('hello')[0]!;
    const { boot } = member.hear(2, welcome(member)).disk;
    member.step({ type: 'own-frame', boot }).take();
    member.step({ type: 'own-hello', boot, hello });
    expect(member.messages('welcome')).toEqual([]);
  });
});

describe('a restored backup that no peer has answered', () => {
  const restored = () => Actor.ready(0, { durable: { boot: 3, disk: 55 } });
  const hello = { kind: 'hello', nonce: 5, disk: 55, offPad: false } as const;

  it.each([
    { type: 'own-hello', boot: 5, hello },
    { type: 'own-frame', boot: 5 },
  ] as const)('is still detected after a replayed $type (S5)', (replay) => {
    const robot = restored().step(replay);
    const peer = Actor.ready(1, { durable: { peers: {} } }).hear(0, hello, 5);
    peer.hear(0, { ...hello, nonce: robot.state.join.nonce }, robot.disk.boot).wait(LAN.beatMs);
    robot.hear(1, peer.messages('welcome').at(-1)!);
    expect(standing(robot)).toBe('outsider');
  });

  it('answers a burst of frames under its own ID with one HELLO, which a duplicate must answer', () => {
    const robot = restored().wait(LAN.beatMs);
    robot.step({ type: 'own-frame', boot: 5 }).step({ type: 'own-frame', boot: 5 });
    expect(robot.messages('hello')).toHaveLength(1);
  });
});

describe('unverified peers', () => {
  it('are challenged within eight heartbeats despite steady traffic on a fast link', () => {
    const robot = Actor.ready(0, { robots: 20, pads: 8 });
    for (let beat = 0; beat < 8; beat += 1) {
      for (let pad = 0; pad < 8; pad += 1) {
        const message = { kind: 'hold', pad, fence: fence(1, 1), asking: [] } as const;
        robot.step({ type: 'stranger', from: 1 + pad, message });
      }
      robot.wait(LAN.beatMs);
    }
    expect(robot.messages('hello')).not.toEqual([]);
  });

  it('are challenged again within eight heartbeats while they keep sending (L1)', () => {
    const robot = Actor.ready(0).step({ type: 'stranger', from: 1 });
    // Its HELLOs are lost, and become ever rarer.
    robot.wait(500 * LAN.beatMs).take();
    for (let beat = 0; beat < 80; beat += 1)
      robot.step({ type: 'stranger', from: 1 }).wait(LAN.beatMs);
    const hellos = robot.messages('hello').length;
    expect(hellos).toBeGreaterThanOrEqual(9);
    // Nor oftener: what is heard may be a recording.
    expect(hellos).toBeLessThanOrEqual(11);
  });

  it('are challenged only until they are verified', () => {
    const robot = Actor.ready(0).step({ type: 'stranger', from: 1 });
    robot.wait(500);
    expect(robot.messages('hello').length).toBeGreaterThan(0);
    robot.hear(1, welcome(robot)).wait(5000);
    expect(robot.messages('hello')).toEqual([]);
  });

  it('that never reply are not challenged forever, as all members answer each HELLO', () => {
    const robot = Actor.ready(0);
    robot.hear(2, welcome(robot)).step({ type: 'stranger', from: 1 });
    robot.wait(600_000);
    expect(robot.messages('hello').length).toBeLessThan(60);
  });
});

describe('a member whose duplicate was mistaken for its next incarnation', () => {
  const hello = { kind: 'hello', nonce: 5, disk: 99, offPad: true } as const;

  it('announces itself to the duplicate', () => {
    const first = Actor.ready(0);
    first.step({ type: 'own-hello', boot: 9, hello });
    expect(first.messages('welcome')[0]).toMatchObject({ answers: [{ to: 0, nonce: 5 }] });
  });

  it("exceeds the duplicate's boot number, so that its frames are accepted again", () => {
    const first = Actor.ready(0);
    const { boot } = first.disk;
    first.step({ type: 'own-hello', boot: boot + 3, hello });
    expect(first.disk.boot).toBe(boot + 4);
    // It may stand on a pad: its own new boot must not free that.
    expect(first.messages('hello').map((said) => said.offPad)).toEqual([false]);
  });

  it("keeps its boot number if the duplicate's is lower", () => {
    const first = Actor.ready(0, { durable: { boot: 7 } });
    const { boot } = first.disk;
    first.step({ type: 'own-hello', boot: 1, hello });
    expect(first.disk.boot).toBe(boot);
  });
});

describe('a replay of a later boot from a lost disk', () => {
  const hello = { kind: 'hello', nonce: 5, disk: 99, offPad: true } as const;
  const answers = [{ to: 2, nonce: 1, boot: 0, otherDisk: false }];
  /** Lost its disk, was told so, and runs in a boot of its own since. */
  const outsider = () => Actor.ready(0, { durable: { boot: 7, standing: 'outsider' } });
  const beyond = (robot: Actor) => robot.wait(10 * LAN.slotMs).disk.boot;

  it('in a HELLO, WELCOME or TOKEN makes the member exceed that boot number', () => {
    expect(beyond(outsider().step({ type: 'own-hello', boot: 20, hello }))).toBe(21);
    expect(beyond(outsider().hear(0, { kind: 'welcome', answers }, 20))).toBe(21);
    const token = msg.token(fence(5, 10), { toBoot: 20 });
    expect(beyond(outsider().hear(1, token))).toBe(21);
  });

  it('is ignored if it has an earlier boot number or the current disk', () => {
    const { boot, disk } = outsider().disk;
    expect(beyond(outsider().step({ type: 'own-hello', boot: 3, hello }))).toBe(boot);
    const own = { ...hello, disk };
    expect(beyond(outsider().step({ type: 'own-hello', boot: 20, hello: own }))).toBe(boot);
    expect(beyond(outsider().hear(0, { kind: 'welcome', answers }, boot))).toBe(boot);
  });

  it('gives a running duplicate time to identify itself', () => {
    const robot = outsider().step({ type: 'own-hello', boot: 20, hello });
    const { boot } = robot.disk;
    expect(robot.wait(LAN.slotMs).disk.boot).toBe(boot);
  });

  it('does not affect a full member, whose disk records all its boots', () => {
    const member = Actor.ready(0, { durable: { boot: 7 } });
    const { boot } = member.disk;
    expect(beyond(member.hear(0, { kind: 'welcome', answers }, 20))).toBe(boot);
  });
});

it.each(['joining', 'outsider'] as const)(
  'a restored disk with the standing %s gets a number that no roster accepts',
  (was) => {
    const robot = new Actor(0, { durable: { standing: was, disk: 55, boot: 3 } });
    robot.hear(1, welcome(robot, { boot: 2, otherDisk: true }));
    expect(robot.disk.disk).toBe(55);
    robot.hear(2, welcome(robot, { boot: 9, otherDisk: true })).wait(4 * LAN.slotMs);
    expect(robot.disk.disk).not.toBe(55);
    expect(robot.disk).toMatchObject({ standing: 'outsider', boot: 10 });
  },
);
