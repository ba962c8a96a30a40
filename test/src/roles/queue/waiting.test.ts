/** The WAITING frame, and the one queue that a robot shows to its program and to operators. */

import { describe, expect, test } from 'vitest';
import { NO_FENCE, requestNumber, type Urgency } from '../../../../src/protocol/index.ts';
import * as msg from '../../protocol/messages.ts';
import { fence, LAN } from '../../protocol/stage.ts';
import { RobotActor } from '../stage.ts';

/** 16 beats for each of three robots. */
const INTERVAL_MS = 3 * 16 * LAN.beatMs;
const ENTRY = { pad: 0, fence: fence(5, 100), attempt: 2, isDocked: true } as const;
const request = (urgency: Urgency = 0) => msg.request(5, 1, { urgency });
const waiting = (...pads: number[]) => ({ kind: 'waiting', pads }) as const;
const hold = (...asking: number[]) => msg.hold(ENTRY.fence, asking);

/** r2 charges on p1 for an hour. */
function occupy(robot = new RobotActor()): RobotActor {
  robot.hear(1, request()).hear(1, { kind: 'enter', ...ENTRY, released: null });
  return robot.hear(3, { kind: 'admit', ...ENTRY, robot: 1, leaseMs: 3_600_000 });
}

const first = () => occupy().body({ batteryPercent: 30 }).hear(1, hold(0));
const behindR3 = () => occupy().hear(2, request()).body({ batteryPercent: 30 }).hear(1, hold(2, 0));

function shown(robot: RobotActor) {
  const { pads, waiting: status } = robot.step({ type: 'tick' }).role.describe();
  const command = robot.all('body').at(-1)?.command;
  return {
    ahead: command?.do === 'wait' ? command.ahead : null,
    queue: pads[0]!.queue,
    position: (status as { position: number }).position,
  };
}

const FIRST = { ahead: 1, queue: ['r1'], position: 1 };
const SECOND = { ahead: 2, queue: ['r3', 'r1'], position: 2 };

describe('ahead, queue and position', () => {
  test('count the occupant once, and an earlier robot', () => {
    expect(shown(first())).toEqual(FIRST);
    expect(shown(behindR3())).toEqual(SECOND);
  });

  test('count a later robot only once it overtakes', () => {
    const robot = first().hear(2, request());
    expect(shown(robot)).toEqual({ ...FIRST, queue: ['r1', 'r3'] });
    expect(shown(robot.hear(2, request(3)))).toEqual(SECOND);
  });

  test('drop a robot that cancels immediately, although the holder still names it', () => {
    const robot = behindR3().hear(2, waiting());
    expect(shown(robot)).toEqual(FIRST);
    expect(shown(robot.hear(1, hold(2, 0)))).toEqual(FIRST);
  });

  test('drop a robot after four missed frames, and restore its place if it returns', () => {
    const robot = behindR3().hear(2, waiting(0)).wait(INTERVAL_MS).hear(2, waiting(0));
    expect(shown(robot.wait(4 * INTERVAL_MS - 1).hear(1, hold(2, 0)))).toEqual(SECOND);
    expect(shown(robot.wait(1))).toEqual(FIRST);
    expect(shown(robot.wait(INTERVAL_MS).hear(2, waiting(0)))).toEqual(SECOND);
  });

  test.each([
    ['drop a robot that had the token unnoticed', requestNumber(1, 1), ['r2']],
    ['keep a robot whose request the token has yet to serve', 0, ['r2', 'r3']],
  ])('%s', (_title, served, queue) => {
    const robot = new RobotActor()
      .hear(2, request(3))
      .hear(2, msg.token(ENTRY.fence, { to: 1, lastServed: [0, 0, served] }));
    expect(robot.step({ type: 'tick' }).role.describe().pads[0]!.queue).toEqual(queue);
  });

  test('keep a robot of an older release, which sends no WAITING', () => {
    expect(shown(behindR3().wait(20 * INTERVAL_MS))).toEqual(SECOND);
  });

  test('ignore a WAITING from the occupant, from a pad, or for an unknown pad', () => {
    expect(shown(first().hear(1, waiting(0)).hear(3, waiting(0)).hear(2, waiting(7)))).toEqual(
      FIRST,
    );
  });
});

describe('a waiting robot', () => {
  const sent = ({ outputs }: RobotActor) =>
    outputs
      .splice(0)
      .flatMap((output) =>
        output.do === 'send' && output.message.kind === 'waiting' ? [output.message.pads] : [],
      );

  test('sends one WAITING in each interval', () => {
    expect(sent(first().wait(3 * INTERVAL_MS))).toEqual([[0], [0], [0]]);
  });

  test.each<[string, (robot: RobotActor) => RobotActor]>([
    ['is put on hold', (robot) => robot.command('hold')],
    ['starts a job', (robot) => robot.body({ activity: 'busy' })],
    ['has a fault', (robot) => robot.body({ fault: 'a wheel is blocked' })],
    ['shuts down', (robot) => robot.step({ type: 'stop', reason: 'SIGTERM', now: false })],
  ])('withdraws immediately, and only once, when it %s', (_, cancel) => {
    const robot = cancel(first());
    expect(sent(robot)).toEqual([[]]);
    expect(sent(robot.wait(2 * INTERVAL_MS))).toEqual([]);
  });

  test('withdraws a request that the holder has not acknowledged yet', () => {
    const robot = occupy().body({ batteryPercent: 30 });
    expect(sent(robot.body({ activity: 'busy' }))).toEqual([[]]);
  });

  test('names both pads that it has requested', () => {
    const robot = occupy(new RobotActor({ batteryPercent: 30 }, { pads: 2 })).hear(1, hold(0));
    expect(sent(robot.wait(2000))).toEqual([[0, 1]]);
  });
});

test('the occupant does not give way to a critical robot that has canceled', () => {
  const robot = RobotActor.charging().hear(1, request(3)).hear(1, waiting());
  expect(robot.body({ batteryPercent: 70 }).take(/phase/)).toEqual([]);
});

describe('a queue that moves', () => {
  const pass = (robot: RobotActor, from: number, to: number, counter: number, next: number[]) =>
    robot.hear(
      from,
      msg.token(fence(5, counter), {
        to,
        released: fence(5, counter - 1),
        queue: next.map((index) => ({ robot: index, life: 1, urgency: 0, overtaken: 0 })),
      }),
    );
  const position = (robot: RobotActor) =>
    (robot.role.describe().waiting as { position: number }).position;
  const passTwice = (gapMs: number) => {
    const robot = pass(behindR3().hear(1, { ...request(), n: 2 }), 1, 2, 101, [1, 0]);
    expect(position(robot)).toBe(3);
    return pass(robot.wait(gapMs), 2, 1, 102, [0]);
  };

  test('is shown immediately at an ordinary pace', () => {
    expect(position(passTwice(50))).toBe(2);
  });

  test('is shown 50 ms after the last of several rapid hand-overs', () => {
    const robot = passTwice(5);
    expect(position(robot)).toBe(3);
    expect(position(robot.wait(50))).toBe(2);
  });
});

describe('a docked robot that no longer renews its lease', () => {
  const overdue = { kind: 'refuse', pad: 0, robot: 1, attempt: 0, reason: 'occupied' } as const;
  const hello = { kind: 'hello', nonce: 9, disk: 55, offPad: false } as const;

  function reasonAfter(robot: RobotActor, ms: number): unknown {
    const fences = { fence: NO_FENCE, highest: NO_FENCE };
    robot.wait(ms).hear(3, { ...overdue, ...fences, waitMs: 3_000_000 });
    return robot.role.describe().waiting?.reason;
  }

  test('is reported as silent', () => {
    expect(reasonAfter(first(), 20_000)).toBe('occupant-silent');
  });

  test('is not reported for a minute after it has restarted', () => {
    const robot = first().hear(1, hello, 2);
    expect(reasonAfter(robot, 59_000)).toBe('queue');
    expect(reasonAfter(robot.hear(1, hello, 2), 2000)).toBe('occupant-silent');
  });
});
