import { describe, expect, test } from 'vitest';
import type { Message } from '../../../src/protocol/index.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN } from './stage.ts';

const DOCKED_LEASE_MS = 180_000;
const timing = { ...LAN, dockedLeaseMs: DOCKED_LEASE_MS };
const present = (...pads: number[]): Message => ({ kind: 'present', pads });
const enter = (counter: number, attempt = 1): Message => msg.enter(fence(5, counter), attempt);

describe.each([
  ['a controller', () => Actor.ready(3, { pads: 2, timing })],
  ['a robot that guards the pad', () => Actor.ready(2, { guard: 'robots', pads: 2, timing })],
])('%s', (_, open) => {
  test.each([[[0]], [[0, 1]]])('refuses others while a robot may be on %j', (pads) => {
    const acceptor = open().hear(0, present(...pads));
    expect(acceptor.answer(1, enter(1))).toBe('contact');
    expect(acceptor.hear(0, present()).answer(1, enter(2))).toBe('admit');
  });

  test('admits others while the robot is on another pad', () => {
    expect(open().hear(0, present(1)).answer(1, enter(1))).toBe('admit');
  });

  test('admits the robot that is already on the pad', () => {
    expect(open().hear(0, present(0)).answer(0, enter(1))).toBe('admit');
  });

  test('keeps waiting for an occupant that fell silent', () => {
    const acceptor = open().hear(0, present(0));
    acceptor.now += 100 * DOCKED_LEASE_MS;
    expect(acceptor.answer(1, enter(1))).toBe('contact');
  });

  test.each([true, false])('waits for the report of a restarted occupant, offPad %s', (offPad) => {
    const acceptor = open().hear(0, present(0));
    acceptor.hear(0, { kind: 'hello', nonce: 1, disk: 100, offPad }, 2);
    expect(acceptor.answer(1, enter(1))).toBe('contact');
    expect(acceptor.hear(0, present(), 2).answer(1, enter(2))).toBe('admit');
  });

  test('ignores an announcement that was overtaken', () => {
    const acceptor = open();
    const heard = { type: 'message', from: 0, boot: 1, proven: true } as const;
    acceptor.step({ ...heard, sequence: 9, message: present(0) });
    acceptor.step({ ...heard, sequence: 8, message: present() });
    expect(acceptor.answer(1, enter(1))).toBe('contact');
  });
});

test('a robot that guards the pad refuses others while it is on the pad itself', () => {
  const robot = Actor.ready(2, { guard: 'robots' }).step({
    type: 'present',
    blocked: { pads: [0] },
  });
  expect(robot.answer(1, enter(1))).toBe('contact');
});

test.each([
  [[0], 'admit'],
  [[0, 1], 'contact'],
])('a closed contact is explained only by a robot that names this pad: %j', (pads, expected) => {
  const pad = Actor.ready(3, { pads: 2 });
  pad.step({ type: 'contact', pad: 0, contact: true, faulty: false }).hear(0, present(...pads));
  expect(pad.answer(0, enter(1))).toBe(expected);
});

describe('a robot that is on a pad', () => {
  const standing = () =>
    Actor.ready(0, { timing }).step({ type: 'present', blocked: { pads: [0] } });

  test('announces itself at the docked renewal rate, and sooner if a robot approaches', () => {
    const robot = standing().wait(60_000);
    robot.take();
    expect(robot.wait(60_000).messages('present')).toHaveLength(6);
    expect(robot.hear(1, enter(1)).wait(LAN.beatMs).messages('present')).toHaveLength(1);
  });

  test('repeats that it has left for as long as others may remember it', () => {
    const robot = standing().step({ type: 'present', blocked: { pads: [] } });
    expect(robot.wait(2 * DOCKED_LEASE_MS).messages('present').length).toBeGreaterThan(8);
    expect(robot.wait(2 * DOCKED_LEASE_MS).messages('present')).toEqual([]);
  });

  test('corrects an acceptor that still refuses others after it has left', () => {
    const robot = standing()
      .step({ type: 'present', blocked: { pads: [] } })
      .wait(60_000);
    robot.take();
    robot.hear(3, msg.refuse('contact', fence(5, 1), fence(5, 0), { robot: 1, waitMs: 300 }));
    expect(robot.wait(LAN.beatMs).messages('present')).toEqual([present()]);
  });
});

describe('the holder of the token', () => {
  const asking = (): Actor =>
    Actor.ready(0)
      .want()
      .hear(2, msg.token(fence(5, 10)));

  const admit = (robot: Actor) => {
    const { fence: asked, attempt } = robot.messages('enter').at(-1)!;
    robot.hear(3, msg.admit(asked, attempt));
    return robot.take(/^- entered/).length;
  };

  test('does not enter an occupied pad that an older controller offers', () => {
    const robot = asking().hear(1, present(0));
    expect(admit(robot)).toBe(0);
    expect(admit(robot.hear(1, present()).wait(LAN.beatMs))).toBe(1);
  });

  test('lets an occupant that asks go first, and asks again', () => {
    const robot = asking().hear(1, present(0)).wait(LAN.beatMs);
    expect(robot.messages('token')).toEqual([]);
    robot.hear(1, msg.request(5)).wait(LAN.beatMs);
    expect(robot.messages('token')[0]?.to).toBe(1);
    expect(robot.pad().want).not.toBeNull();
  });
});

test("a guard's grant to itself does not hide the record of its earlier process", () => {
  const guard = Actor.ready(0, { guard: 'robots', offPad: false });
  const pad = guard.state.pads[0]!;
  const { boot } = guard.disk;
  pad.acceptor!.noteDocking({ robot: 0, boot: boot - 1, fence: fence(5, 1), hasLeft: false });
  guard.hear(0, msg.enter(fence(5, 2)), boot);
  expect([pad.acceptor!.lease?.robot, pad.missing, pad.isSelfRecorded]).toEqual([0, [], true]);
});

test('a guard asks for a robot only while it hears others, and announces its departure', () => {
  const guard = Actor.ready(2, { guard: 'robots', timing }).hear(0, present(0));
  const announced = (): boolean[] => guard.messages('docking').map(({ hasLeft }) => hasLeft);
  guard.wait(LAN.leaseMs).take();
  guard.wait(2 * DOCKED_LEASE_MS);
  expect(announced()).toEqual([]);
  for (let ms = 0; ms < DOCKED_LEASE_MS; ms += LAN.beatMs)
    guard.hear(1, present()).wait(LAN.beatMs);
  expect(new Set(announced())).toEqual(new Set([false]));
  guard.step({ type: 'message', from: 0, boot: 1, sequence: 2, message: present(), proven: true });
  guard.wait(LAN.beatMs);
  expect(announced()).toEqual([true]);
});
