/** When a robot asks before it has to, when it gives way, and what becomes of a turn that comes to nothing. */

import { describe, expect, it } from 'vitest';
import {
  type Refuse,
  requestNumber,
  type TokenPass,
  type Urgency,
} from '../../../src/protocol/index.ts';
import type { Assembly } from '../../../src/roles/robot/assembly.ts';
import * as msg from '../protocol/messages.ts';
import { fence, LAN } from '../protocol/stage.ts';
import { ALARM, CANNOT_DOCK } from './alarms.ts';
import { APPROACH, LEAVE, RobotActor, STOP, WORK } from './stage.ts';

const MINUTE_MS = 60_000;

/** r2 gives the token on. */
function pass(to: number, counter: number): TokenPass {
  return msg.token(fence(5, counter), { to });
}

const asks = (urgency: Urgency) => msg.request(5, 1, { urgency });

/** r2 takes the pad, and r3 waits for it. */
function occupy(robot: RobotActor): void {
  robot.hear(1, asks(0));
  robot.hear(1, msg.enter(fence(5, 100)));
  const leaseMs = 60 * MINUTE_MS;
  robot.hear(3, msg.admit(fence(5, 100), 1, { robot: 1, leaseMs }));
  robot.hear(2, asks(0));
}

/** Each `minutesEach` for a percent, from one level to another. */
function spend(robot: RobotActor, from: number, to: number, minutesEach: number): RobotActor {
  const step = from > to ? -1 : 1;
  for (let percent = from; percent !== to + step; percent += step)
    robot.wait(minutesEach * MINUTE_MS).body({ batteryPercent: percent });
  return robot;
}

/** A whole turn: it has asked, is admitted, takes a minute to dock, and charges two percent a minute up to 90 %. */
function visit(robot: RobotActor): RobotActor {
  robot.admit().body({ place: 'approaching' });
  robot.stay(MINUTE_MS).body({ place: 'docked' });
  for (let percent = 36; percent <= 90; percent += 1)
    robot.stay(MINUTE_MS / 2).body({ batteryPercent: percent });
  return robot.move('leaving', 'away');
}

/** Has worked from 80 % to 35 %, a percent a minute, charged once, and is at work again with 90 %. */
function experienced(): RobotActor {
  const robot = visit(spend(new RobotActor(), 80, 35, 1));
  expect(robot.role.describe()).toMatchObject({ phase: 'working', battery: 90 });
  return robot.forget();
}

describe('a robot that knows its consumption', () => {
  it('requests at its threshold if no other robot wants the pad', () => {
    const robot = spend(experienced(), 89, 36, 1);
    expect(robot.take(/phase requesting/)).toEqual([]);
    expect(spend(robot, 35, 35, 1).take(/phase requesting/)).toEqual(['phase requesting 35']);
  });

  it('requests earlier if the queue is long, keeps working, and rests when low', () => {
    const robot = experienced();
    // Half an hour each; it never rested long enough to know that this draws less.
    occupy(robot);
    robot.forget();
    spend(robot, 89, 63, 1);
    expect(robot.take(/phase|> request|body/)).toEqual([]);
    spend(robot, 62, 36, 1);
    const [asked, request, ...others] = robot.take(/phase|> request|body/);
    const [, percent] = /^phase requesting (\d+)$/.exec(asked ?? '') ?? [];
    expect(Number(percent)).toBeGreaterThan(40);
    expect(Number(percent)).toBeLessThanOrEqual(62);
    expect(request).toContain('urgency=0');
    expect(others.filter((line) => line.includes('body'))).toEqual([]);
    expect(spend(robot, 35, 34, 1).take(/^body/)).toEqual(['body {"do":"wait","pad":0,"ahead":2}']);
  });

  it('keeps working while it is next, until it has just enough time to approach', () => {
    const robot = spend(experienced(), 89, 60, 1);
    occupy(robot);
    spend(robot, 59, 50, 1);
    expect(robot.take(/phase/)).toEqual([expect.stringMatching(/^phase requesting/)]);
    // r3 has the pad next, for half an hour, and then it is this robot's turn.
    robot.hear(1, msg.exit(fence(5, 100)));
    const served = requestNumber(1, 1);
    robot.hear(1, { ...pass(2, 101), lastServed: [0, served, served] });
    robot.hear(2, msg.enter(fence(5, 101)));
    robot.hear(3, msg.admit(fence(5, 101), 1, { robot: 2, leaseMs: 30 * MINUTE_MS }));
    robot.body({ reachMs: { 0: 10 * MINUTE_MS } });
    robot.wait(5 * MINUTE_MS);
    expect(robot.take(/^body/)).toEqual([]);
    robot.wait(20 * MINUTE_MS);
    expect(robot.take(/^body/)).toEqual(['body {"do":"wait","pad":0,"ahead":1}']);
  });

  it('drives to the pad immediately if its turn comes earlier', () => {
    const robot = spend(experienced(), 89, 60, 1);
    occupy(robot);
    spend(robot, 59, 50, 1);
    expect(robot.take(/phase/)).toEqual([expect.stringMatching(/^phase requesting/)]);
    robot.hear(1, pass(0, 102)).renew();
    expect(robot.take(/^(phase|body)/)).toEqual(['phase approaching 50', APPROACH]);
  });
});

describe('a robot on the pad while another waits', () => {
  it('yields to a robot that is about to run empty, once it has enough charge', () => {
    const robot = RobotActor.charging().hear(1, asks(3));
    robot.body({ batteryPercent: 62 });
    expect(robot.take(/^(phase|body)/)).toEqual([]);
    robot.body({ batteryPercent: 63 });
    expect(robot.take()).toEqual(['phase leaving 63', LEAVE]);
    robot.move('leaving', 'away');
    expect(robot.take(/> token|phase/)).toEqual([
      'phase working 63',
      expect.stringMatching(/> token .*to=1/),
    ]);
  });

  it('leaves as soon as it hears that the other is about to run empty', () => {
    const robot = RobotActor.charging().body({ batteryPercent: 80 });
    expect(robot.hear(1, asks(2)).take()).toEqual([]);
    expect(robot.hear(2, asks(3)).take()).toEqual(['phase leaving 80', LEAVE]);
  });

  it('does not yield to a robot that has already been served', () => {
    const robot = RobotActor.charging().body({ batteryPercent: 80 });
    const { view } = (robot.role as unknown as { parts: Assembly }).parts.member.layers.pads[0]!;
    view.lastServed = [0, requestNumber(1, 1), 0];
    expect(robot.hear(1, asks(3)).take()).toEqual([]);
  });
});

describe('a turn in which the robot cannot dock', () => {
  /** Misses the contacts in all approaches of a turn. */
  function miss(robot: RobotActor): RobotActor {
    for (let time = 0; time < 3; time += 1) robot.move('approaching', 'away');
    return robot;
  }

  it('is yielded to the waiting robots, and requested again behind them', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).admit();
    robot.hear(1, msg.request(5));
    robot.forget();
    miss(robot);
    expect(robot.take(/> (token|exit|request)/)).toEqual([
      expect.stringMatching(/> token .*to=1 .*released=\(5,11\)/),
      expect.stringMatching(/> request /),
    ]);
    // The next turn begins with all its approaches.
    robot.hear(1, pass(0, 14)).renew().take();
    expect(miss(robot).take(/approach"/)).toHaveLength(2);
  });

  it('raises one alarm at the third failure in a row, until the robot docks', () => {
    const alarms: number[] = [];
    const robot = new RobotActor({ batteryPercent: 30 }).admit();
    for (let turn = 1; turn <= 5; turn += 1) {
      miss(robot);
      if (robot.take().includes(ALARM + CANNOT_DOCK)) alarms.push(turn);
      robot.renew();
    }
    expect(alarms).toEqual([3]);
    expect(robot.role.describe()).toMatchObject({
      alarm: CANNOT_DOCK,
    });
    robot.move('approaching', 'docked');
    expect(robot.role.describe()).toMatchObject({ phase: 'charging', alarm: null });
    // From there it is counted anew.
    robot.body({ batteryPercent: 90 }).move('leaving', 'away');
    robot.body({ batteryPercent: 30 }).renew();
    for (let turn = 1; turn <= 2; turn += 1) miss(robot).renew();
    expect(robot.take()).not.toContain(ALARM + CANNOT_DOCK);
    expect(miss(robot).take()).toContain(ALARM + CANNOT_DOCK);
  });
});

describe('a pad that is broken', () => {
  const refusal = (pad: number, robot: number): Refuse =>
    msg.refuse('fault', fence(5, 20), fence(5, 10), { pad, robot, waitMs: 1000 });
  /** Two pads: p1 and p2 are members 3 and 4. */
  const waiting = () => {
    const robot = new RobotActor({ batteryPercent: 30 }, { pads: 2 });
    expect(robot.take(/> request/)).toEqual([expect.stringContaining('pad=0')]);
    return robot;
  };

  it.each(['fault', 'contact'] as const)(
    'makes all waiting robots switch pads as soon as they hear of the fault: %s',
    (reason) => {
      const robot = waiting().hear(3, { ...refusal(0, 1), reason });
      expect(robot.take(/> request|phase/)).toEqual([
        'phase working 30',
        'phase requesting 30',
        expect.stringContaining('pad=1'),
      ]);
    },
  );

  it('is not inferred from a refusal for another reason', () => {
    const robot = waiting().hear(3, { ...refusal(0, 1), reason: 'occupied' });
    expect(robot.take(/phase/)).toEqual([]);
  });

  it('keeps its waiting robot if the other pad is also broken', () => {
    const robot = waiting().hear(4, refusal(1, 1)).hear(3, refusal(0, 1));
    expect(robot.take(/phase/)).toEqual([]);
    expect(new RobotActor({ batteryPercent: 30 }).hear(3, refusal(0, 1)).take(/phase/)).toEqual([
      'phase requesting 30',
    ]);
  });

  it('is avoided, and retried after a delay or when it admits a robot', () => {
    const asked = (robot: RobotActor) => {
      robot.forget();
      return robot.body({ batteryPercent: 30 }).take(/> request/)[0];
    };
    const broken = () => new RobotActor({}, { pads: 2 }).hear(3, refusal(0, 1));
    expect(asked(broken())).toContain('pad=1');
    expect(asked(broken().wait(60 * LAN.beatMs - 1))).toContain('pad=1');
    expect(asked(broken().wait(60 * LAN.beatMs))).toContain('pad=0');
    const repaired = broken().hear(3, msg.admit(fence(5, 21), 1, { robot: 1 }));
    repaired.hear(1, msg.exit(fence(5, 21)));
    expect(asked(repaired)).toContain('pad=0');
  });

  it('is requested for a top-up by the lowest battery first, once it may work again', () => {
    const [lower, higher] = [40, 79].map((batteryPercent) => {
      const robot = new RobotActor({ batteryPercent, activity: 'idle' }, { settleMs: 3000 });
      robot.hear(3, refusal(0, 1));
      while (robot.role.describe().phase === 'working' && robot.now < MINUTE_MS)
        robot.wait(100).step({ type: 'tick' });
      return robot.now;
    });
    expect(lower).toBeLessThan(higher!);
  });

  it('makes a robot switch pads even after a charge command', () => {
    const robot = new RobotActor({}, { pads: 2 }).command('charge').forget();
    expect(robot.hear(3, refusal(0, 1)).take(/> request/)).toEqual([
      expect.stringContaining('pad=1'),
    ]);
  });
});

describe('a fault', () => {
  it('is reported once for each reason', () => {
    const robot = new RobotActor().forget();
    robot.body({ fault: 'the board does not answer' }).body({ fault: 'the board does not answer' });
    expect(robot.take()).toEqual([
      '* alarm reason=the board does not answer',
      'phase fault 80',
      STOP,
    ]);
    expect(robot.role.describe()).toMatchObject({
      fault: 'the board does not answer',
      alarm: null,
    });
    robot.body({ fault: 'the left motor draws too much' });
    expect(robot.take()).toEqual(['* alarm reason=the left motor draws too much', STOP]);
    robot.body({ fault: null }).take();
    expect(robot.body({ fault: 'the board does not answer' }).take(/alarm/)).toHaveLength(1);
  });

  it('that is latched is cleared by `resume`', () => {
    const robot = new RobotActor().body({ fault: 'lifted off the pad' }).forget();
    expect(robot.command('resume').take()).toEqual([
      'body {"do":"stop","resume":true}',
      'reply 1 ok',
    ]);
    expect(robot.body({ fault: null }).take()).toEqual(['phase working 80', WORK]);
  });

  it('at startup blocks requests, and delays undocking until the robot can drive', () => {
    const robot = new RobotActor({
      place: 'docked',
      isPlaceRemembered: true,
      batteryPercent: 20,
      fault: 'no board',
    });
    expect(robot.take()).toEqual(['* alarm reason=no board', 'phase fault 20', STOP]);
    expect(robot.wait(LAN.leaseMs).take(/request|leave/)).toEqual([]);
    robot.body({ fault: null });
    expect(robot.take()).toEqual(['phase leaving 20', LEAVE]);
    robot.move('leaving', 'away');
    expect(robot.take(/hello|phase/)).toEqual([
      expect.stringContaining('offPad=true'),
      'phase working 20',
      'phase requesting 20',
    ]);
  });

  it('at startup is followed by an off-pad HELLO if the robot turns out to be away', () => {
    const robot = new RobotActor({
      place: 'docked',
      batteryPercent: 80,
      fault: 'no board',
    }).forget();
    robot.body({ place: 'away', fault: null });
    expect(robot.take(/hello|phase/)).toEqual([
      'phase working 80',
      expect.stringContaining('offPad=true'),
    ]);
  });
});

it("the state shows the hardware's charging flag and alarm", () => {
  const robot = RobotActor.charging();
  robot.body({ charging: true, alarm: 'the left motor is hot' });
  expect(robot.take(/alarm/)).toEqual(['* alarm reason=the left motor is hot']);
  expect(robot.role.describe()).toMatchObject({
    phase: 'charging',
    charging: true,
    fault: null,
    alarm: 'the left motor is hot',
  });
});

describe('a robot that a person has put on its pad', () => {
  it('stays if that also ends its fault', () => {
    const robot = new RobotActor({ batteryPercent: 25 }, { settleMs: 3000 }).wait(4000).admit();
    robot.body({ place: 'approaching' }).body({ place: 'leaving', fault: 'it pauses' }).take();
    robot.body({ place: 'docked', fault: null });
    expect(robot.take(/phase|leave/)).toEqual(['phase charging 25']);
  });

  it('waits out its old lease if it names that pad a moment later', () => {
    const robot = new RobotActor({ batteryPercent: 70 }, { pads: 2 }).command('charge').admit();
    robot.body({ place: 'approaching' }).body({ place: 'leaving', fault: 'it pauses' });
    expect(robot.take(/approach"/)).toHaveLength(1);
    robot.body({ place: 'docked', fault: null }).wait(200).body({ pad: 0 });
    expect(robot.wait(LAN.leaseMs + 1000).take(/"leave"/)).toEqual([]);
  });

  describe('a late statement that it was moved', () => {
    function reaction(robot: RobotActor, ageMs: number | null): string[] {
      robot.forget();
      const stay = { boot: 9, fence: fence(9, 9), sequence: 1 };
      robot.hear(3, { kind: 'moved', id: 7, robot: 0, left: 0, ...stay, ageMs });
      return robot.take(/whereabouts|moved/).map((line) => /answer=\w+|moved/.exec(line)![0]);
    }

    // Reduced from seeds 564 and 920800072 of `--mix owners --faults everything`.
    it.each([
      [null, 'answer=contacts'],
      [300, 'answer=contacts'],
      [100, 'moved'],
    ])('is %s ms old, 200 ms after the contacts have opened: %s', (ageMs, expected) => {
      const robot = new RobotActor({ place: 'docked' }).wait(500).body({ place: 'leaving' });
      expect(reaction(robot.wait(200), ageMs)).toEqual([expected]);
    });

    it.each([
      [300, 'answer=lane'],
      [100, 'moved'],
    ])('is %s ms old, 200 ms after a body without a sensor has set out: %s', (ageMs, expected) => {
      const robot = new RobotActor({ batteryPercent: 70 }).command('charge').admit();
      robot.body({ place: 'approaching' }).wait(100);
      robot.body({ place: 'docked', isPlaceRemembered: true }).wait(100);
      expect(reaction(robot, ageMs)).toEqual([expected]);
    });

    it('still reaches a body that has reported the contacts all along', () => {
      const robot = new RobotActor({ place: 'docked' }).command('hold').wait(500);
      expect(reaction(robot, 300)).toEqual(['moved']);
    });
  });

  it('does not wait for a turn after its start if the pad is on hold', () => {
    const robot = new RobotActor({ place: 'docked', batteryPercent: 25 });
    expect(robot.wait(3000).take(/leave/)).toEqual([]);
    const none = fence(0, 0);
    robot.hear(3, msg.refuse('held', none, none, { attempt: 0, waitMs: 9000 }));
    expect(robot.wait(2500).take(/"leave"/)).toEqual([LEAVE]);
  });
});

it('pauses before its next turn, although its program fails to dock immediately', () => {
  const robot = new RobotActor({ batteryPercent: 25 }, { settleMs: 3000 }).wait(5000).admit();
  for (let attempt = 0; attempt < 3; attempt += 1) robot.move('approaching', 'away');
  expect(robot.wait(2900).role.describe().phase).toBe('working');
  expect(robot.wait(200).role.describe().phase).toBe('requesting');
});
