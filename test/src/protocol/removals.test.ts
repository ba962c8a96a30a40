/** docs/protocol.md, "A person's statement". */

import { describe, expect, test } from 'vitest';
import { type Message, notesOf } from '../../../src/protocol/index.ts';
import { Actor, fence, LAN, PAD } from './stage.ts';

const timing = { ...LAN, dockedLeaseMs: 180_000 };
const present = (...pads: number[]): Message => ({ kind: 'present', pads });
const STAY = { boot: 1, fence: fence(5, 4), sequence: null };
const ABOUT_R1 = { id: 7, robot: 0, left: 0, ...STAY, ageMs: 0 };

function resultsOf({ outputs }: Actor): string[] {
  return outputs.flatMap((output) => (output.do === 'removal-ended' ? output.result : []));
}

function recorded(actor: Actor, pad = 0): number[] {
  return actor.pad(pad).acceptor!.record.occupants.map(({ robot }) => robot);
}

describe('an acceptor', () => {
  /** r1 announces the pad, and a person states that they have moved it. */
  function pressed(): Actor {
    const pad = Actor.ready(PAD, { timing, pads: 2 }).hear(0, present(0));
    return pad.step({ type: 'moved', pad: 0, robot: 0, ticket: 1 });
  }
  const idOf = (pad: Actor): number => notesOf(pad.disk).removals![0]!.id;

  test('keeps the robot in its record if the robot reports closed contacts', () => {
    const pad = pressed();
    pad.hear(0, { kind: 'whereabouts', id: idOf(pad), answer: 'contacts' }).wait(10_000);
    expect([resultsOf(pad), recorded(pad)]).toEqual([['contacts'], [0]]);
    expect(notesOf(pad.disk).removals).toBeUndefined();
  });

  test("takes no other robot's answer, and none to another statement", () => {
    const pad = pressed();
    pad.hear(1, { kind: 'whereabouts', id: idOf(pad), answer: 'clear' });
    pad.hear(0, { kind: 'whereabouts', id: idOf(pad) + 1, answer: 'clear' });
    expect([resultsOf(pad), recorded(pad)]).toEqual([[], [0]]);
  });

  test('clears a robot that has only just fallen silent, within the 5 s of a command', () => {
    const pad = pressed().wait(4000);
    expect([resultsOf(pad), recorded(pad)]).toEqual([['silent'], []]);
  });

  test('clears a robot whose last start it knows only from a witness', () => {
    const pad = Actor.ready(PAD, { timing });
    pad.hear(1, { kind: 'docking', pad: 0, robot: 0, boot: 9, fence: fence(5, 4), hasLeft: false });
    expect(recorded(pad)).toEqual([0]);
    pad.step({ type: 'moved', pad: 0, robot: 0, ticket: 1 }).wait(4000);
    expect([resultsOf(pad), recorded(pad)]).toEqual([['silent'], []]);
  });

  test('does not clear an older robot, which answers only HELLO', () => {
    const pad = pressed().hear(0, { kind: 'welcome', answers: [] }).wait(4000);
    expect([resultsOf(pad), recorded(pad)]).toEqual([['unanswered'], [0]]);
  });

  test('refuses the statement while its own sensor feels the robot', () => {
    const pad = Actor.ready(PAD, { timing });
    pad.step({ type: 'contact', pad: 0, contact: true, faulty: false, hasSensor: true });
    pad.hear(0, present(0)).step({ type: 'moved', pad: 0, robot: 0, ticket: 1 });
    expect([resultsOf(pad), pad.messages('moved')]).toEqual([['felt'], []]);
  });

  test('repeats the statement when the robot returns, until it answers', () => {
    const pad = pressed().wait(60_000);
    pad.take();
    const statements = pad.hear(0, present(0), 2).messages('moved');
    expect(statements).toMatchObject([{ robot: 0, boot: 1 }]);
    pad.hear(0, { kind: 'whereabouts', id: statements[0]!.id, answer: 'later-stay' }, 2);
    expect(pad.hear(0, present(0), 2).messages('moved')).toEqual([]);
  });

  test("tells the statement's age, which a restart makes unknown", () => {
    const pad = pressed().wait(60_000);
    const restarted = Actor.ready(PAD, { timing, pads: 2, durable: pad.disk });
    const ages = [pad, restarted].map((actor) => {
      actor.take();
      return actor.hear(0, present(0), 2).messages('moved')[0]!.ageMs;
    });
    expect(ages).toEqual([60_000, null]);
  });

  test.each([
    ['the same PRESENT', 1, []],
    ['another PRESENT', 8, [0]],
  ])('of another pad, which recorded the robot for %s', (_, sequence, expected) => {
    const other = Actor.ready(PAD + 1, { timing, pads: 2 });
    other.hear(0, present(0, 1)).hear(PAD, { kind: 'moved', ...ABOUT_R1, sequence });
    expect(recorded(other, 1)).toEqual(expected);
  });
});

describe('a robot', () => {
  /** Whether the robot asks its body, or else its answer. */
  function reaction(robot: Actor, removal = {}, from = PAD): string {
    robot.take();
    robot.hear(from, { kind: 'moved', ...ABOUT_R1, ...removal });
    if (robot.outputs.some((output) => output.do === 'moved')) return 'asks';
    return robot.messages('whereabouts')[0]?.answer ?? 'nothing';
  }

  function restartedAfter(stay: object): Actor {
    const notes = { savedInBoot: 5, stay: { boot: 3, ...stay } };
    return Actor.ready(0, { timing, pads: 2, offPad: false, durable: { boot: 5, notes } });
  }

  test.each([
    ['that turn', { turn: { pad: 0, fence: fence(5, 4) } }, { boot: 3 }, 'asks'],
    [
      'a turn before the last boot that the pad knew',
      { turn: { pad: 0, fence: fence(5, 9) } },
      { boot: 4 },
      'asks',
    ],
    ['a later turn', { turn: { pad: 0, fence: fence(5, 5) } }, { boot: 3 }, 'later-stay'],
    ['a turn in a later boot', { turn: { pad: 0, fence: fence(5, 4) } }, { boot: 2 }, 'later-stay'],
    ['a turn at another pad', { turn: { pad: 1, fence: fence(5, 1) } }, { boot: 4 }, 'later-stay'],
    ['a docking without a turn that the pad knew', {}, { boot: 3, sequence: 8 }, 'asks'],
    ['a docking without a turn that the pad did not know', {}, { boot: 3 }, 'later-stay'],
  ])('whose last stay was %s', (_, stay, removal, expected) => {
    expect(reaction(restartedAfter(stay), removal)).toBe(expected);
  });

  test('stores each stay', () => {
    const robot = Actor.ready(0, { timing }).step({ type: 'present', blocked: { pads: [0] } });
    expect(notesOf(robot.disk).stay).toEqual({ boot: robot.disk.boot });
  });

  test('ignores a statement about another robot, and one from a member that is no acceptor', () => {
    const robot = Actor.ready(0, { timing });
    expect([reaction(robot, { robot: 1 }), reaction(robot, {}, 1)]).toEqual(['nothing', 'nothing']);
  });

  test('never accepts a statement that its contacts have refuted, but takes a new one', () => {
    const robot = Actor.ready(0, { timing });
    robot.step({ type: 'whereabouts', id: ABOUT_R1.id, answer: 'contacts' });
    const restarted = Actor.ready(0, { timing, durable: robot.disk });
    expect([reaction(restarted), reaction(restarted, { id: 8 })]).toEqual(['contacts', 'asks']);
  });

  test('asks its body about a statement only once, although a crash has lost the next stay', () => {
    const robot = Actor.ready(0, { timing });
    robot.step({ type: 'whereabouts', id: ABOUT_R1.id, answer: 'clear' });
    const restarted = Actor.ready(0, { timing, offPad: false, durable: robot.disk });
    expect([reaction(restarted), reaction(restarted, { id: 8 })]).toEqual(['clear', 'asks']);
  });
});
