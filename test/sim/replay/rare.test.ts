/** What storms seldom bring, or never: twins, commands, orderly ends, noise, a pad with a sensor. */
import { expect, it } from 'vitest';
import { type RecordedInput, validateInput } from '../../../sim/replay/shapes.ts';
import { memberCount } from '../../../src/protocol/index.ts';
import type { Incarnation } from '../../../src/runtime/incarnation.ts';
import { Link } from '../../../src/wire/link.ts';
import { CODEC, MemberRig, ROBOT, ROSTER, start } from './rig.ts';
import { replay } from './storms.ts';

const PAD = memberCount(ROSTER) - 1;

const PAD_INCARNATION: Incarnation = {
  ...start(PAD),
  role: 'pad',
  report: { contact: false, fault: null, alarm: null },
};

it('replays a duplicate member that reuses sequence numbers and answers a challenge', () => {
  const rig = new MemberRig(ROBOT);
  const duplicate = new Link(CODEC, 0);
  duplicate.startBoot(rig.driver.bootNumber);
  rig.driver.hear(duplicate.seal({ kind: 'claim', epoch: 9 })!);
  const hello = CODEC.open(rig.sent.at(-1)!);
  if (typeof hello === 'string' || hello.message.kind !== 'hello') throw new Error('no HELLO');
  const answer = { to: 0, nonce: hello.message.nonce, boot: 1, otherDisk: true };
  rig.driver.hear(duplicate.seal({ kind: 'welcome', answers: [answer] })!);
  expect(rig.events().slice(-3)).toEqual(['rx', 'twin', 'closed']);
  expect(replay(rig.lines)).toMatchObject({ differences: [], lives: 1 });
});

it('replays a HELLO with the name of its receiver, and the following incarnation', () => {
  const rig = new MemberRig(ROBOT);
  const duplicate = new Link(CODEC, 0);
  duplicate.startBoot(7);
  rig.driver.hear(duplicate.seal({ kind: 'hello', nonce: 1, disk: 2, offPad: false })!);
  expect(rig.events()).toContain('reboot');
  expect(rig.wait(500).driver.bootNumber).toBe(8);
  expect(replay(rig.lines).differences).toEqual([]);
});

it('replays operator commands and a graceful stop', () => {
  const rig = new MemberRig(ROBOT);
  rig.driver.feed({ type: 'command', verb: 'charge', ticket: 1 });
  rig.wait(40).driver.feed({ type: 'command', verb: 'release', ticket: 2 });
  rig.wait(700).driver.feed({ type: 'command', verb: 'hold', ticket: 3 });
  rig.wait(5000).driver.feed({ type: 'stop', reason: 'SIGTERM', now: false });
  rig.wait(100).driver.close();
  expect(rig.events()).toEqual(expect.arrayContaining(['reply', 'finished', 'stop', 'closed']));
  expect(replay(rig.lines)).toMatchObject({ differences: [], lives: 1 });
});

const REPAIR = { type: 'command', verb: 'member', ticket: 1 } as const;

/** The compiler asks for an example of each new kind of input. */
const INPUTS: { [Input in RecordedInput as Input['type']]: readonly Input[] } = {
  start: [{ type: 'start', offPad: false, reason: 'again', levels: { park: true } }],
  body: [{ type: 'body', report: { ...ROBOT.report, batteryPercent: 20, isPlugged: true } }],
  'pad-body': [{ type: 'pad-body', report: { contact: true, fault: 'hot', alarm: null } }],
  levels: [{ type: 'levels', levels: { requestBelow: 70 } }],
  charging: [{ type: 'charging', charging: { requestBelow: 70, chargeTo: 95, criticalBelow: 5 } }],
  calendar: [
    { type: 'calendar', calendar: { wallMs: 5, deadline: { name: 'x', untilMs: 9, to: 90 } } },
  ],
  'new-program': [{ type: 'new-program' }],
  call: [{ type: 'call' }],
  rest: [{ type: 'rest' }],
  disk: [{ type: 'disk', report: { saved: 1, isSlow: true, saveMs: 3000, error: 'full' } }],
  stop: [{ type: 'stop', reason: 'update', now: false, keepsCharge: true }],
  command: [
    { type: 'command', verb: 'release', ticket: 1, pad: 0, moved: 'r2' },
    { ...REPAIR, member: { how: 'remove', id: 'r2', repairs: 0 } },
    { ...REPAIR, member: { how: 'probe', id: 'r1' } },
    { ...REPAIR, member: { how: 'join', id: 'r1', repairs: 0 } },
    { ...REPAIR, member: { how: 'add', id: 'r4', place: 4, rank: 4 } },
    { ...REPAIR, member: { how: 'rank', id: 'r2', rank: 9 } },
  ],
};

it.each(Object.values(INPUTS).flat())('replays the input %j', (input) => {
  const rig = new MemberRig(input.type === 'pad-body' ? PAD_INCARNATION : ROBOT).wait(100);
  rig.driver.feed(input);
  expect(rig.lines.map((line) => JSON.parse(line).input)).toContainEqual(input);
  expect(validateInput(input)).toEqual({ value: input });
  expect(replay(rig.wait(5000).lines).differences).toEqual([]);
});

it('replays noise between the records of a step', () => {
  const rig = new MemberRig(ROBOT).wait(30);
  rig.driver.hear(Uint8Array.of(1, 2, 3));
  rig.driver.drop('noise', 30);
  rig.wait(300).driver.close();
  rig.driver.drop('noise', 30);
  expect(rig.events().filter((event) => event === 'drop')).toHaveLength(3);
  expect(replay(rig.lines).differences).toEqual([]);
});

it('reports a difference if the sequence numbers were exhausted artificially', () => {
  const rig = new MemberRig(ROBOT);
  // A replay has no link that was turned on so far, so it must not be able to follow.
  (rig.link as unknown as { sequence: number }).sequence = 0xffffff;
  rig.wait(200);
  expect(rig.events()).toContain('own');
  expect(replay(rig.lines).differences[0]).toMatchObject({
    expected: { event: 'drop', reason: 'sequence-exhausted' },
    got: { event: 'tx', frame: 'r1/1/2' },
  });
});

it('replays a pad with an object on it', () => {
  const rig = new MemberRig(PAD_INCARNATION).wait(100);
  const report = { contact: true, fault: null, alarm: null };
  rig.driver.feed({ type: 'pad-body', report });
  rig.driver.feed({ type: 'command', verb: 'hold', ticket: 1 });
  rig.wait(3000).driver.feed({ type: 'stop', reason: 'SIGTERM', now: false });
  expect(rig.events()).toEqual(expect.arrayContaining(['alarm', 'reply', 'finished']));
  expect(replay(rig.lines)).toMatchObject({ differences: [], members: ['p1'] });
});
