/** A robot over a scripted body: asks at 35 %, leaves at 90 %, is critical at 10 %. */

import { describe, expect, it } from 'vitest';
import { beliefMs } from '../../../src/protocol/index.ts';
import * as msg from '../protocol/messages.ts';
import { LAN } from '../protocol/stage.ts';
import { APPROACH, LEAVE, RobotActor, STOP, UNDOCK_MS, WAIT, WORK } from './stage.ts';

const BELIEF = beliefMs(LAN.leaseMs, LAN.drift);

describe('a turn on the pad', () => {
  it('starts and ends with the robot working', () => {
    const robot = new RobotActor();
    robot.body({ batteryPercent: 36 }).body({ batteryPercent: 35 });
    robot.hear(1, msg.hold({ epoch: 5, counter: 9 }, [0]));
    robot.admit();
    robot.move('approaching', 'docked');
    robot.body({ batteryPercent: 89 }).body({ batteryPercent: 90 });
    robot.move('leaving', 'away');
    expect(robot.take()).toMatchInlineSnapshot(`
      [
        "phase requesting 35",
        "body {"do":"wait","pad":0,"ahead":0}",
        "phase waiting 35",
        "phase approaching 35",
        "body {"do":"approach","pad":0}",
        "phase charging 35",
        "phase leaving 90",
        "body {"do":"leave"}",
        "phase working 90",
        "body {"do":"work"}",
      ]
    `);
  });

  it('approaches only with a lease, and reports the exit only after leaving (S1)', () => {
    const robot = new RobotActor({ batteryPercent: 30 });
    robot.wait(1000);
    expect(robot.take(/approach/)).toEqual([]);
    robot.admit();
    expect(robot.take(/approach/)).toHaveLength(2);
    robot.body({ place: 'approaching' }).body({ place: 'docked', batteryPercent: 95 });
    robot.body({ place: 'leaving' });
    expect(robot.take(/> exit/)).toEqual([]);
    robot.body({ place: 'away' });
    expect(robot.take(/> exit/)).toHaveLength(1);
  });

  it.each([
    [35, 0],
    [27, 0],
    [26, 1],
    [18, 2],
    [10, 3],
    [0, 3],
  ])('is requested at %i %% with urgency %i', (batteryPercent, urgency) => {
    const robot = new RobotActor({ batteryPercent });
    expect(robot.take(/> request/)[0]).toContain(`urgency=${urgency}`);
  });

  it('is requested once more when the battery becomes critical', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).forget();
    robot.body({ batteryPercent: 15 }).body({ batteryPercent: 10 }).body({ batteryPercent: 9 });
    expect(robot.take(/> request/)).toEqual([expect.stringContaining('urgency=3')]);
  });

  it('is not requested without a battery reading', () => {
    expect(new RobotActor({ batteryPercent: null }).wait(5000).take(/request/)).toEqual([]);
  });
});

describe('a missed docking', () => {
  it('is retried twice, and then the turn is given up', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).admit().forget();
    for (let time = 0; time < 3; time += 1) robot.move('approaching', 'away');
    const lines = robot.take();
    expect(lines.filter((said) => said.includes('approach"'))).toHaveLength(2);
    expect(lines).toContain('phase leaving 30');
    expect(robot.role.describe()).not.toMatchObject({ phase: 'approaching' });
  });

  it('is not assumed while the hardware reports that it is approaching', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).admit();
    robot.body({ place: 'approaching' }).take();
    robot.body({ batteryPercent: 29 }).body({ batteryPercent: 28 });
    expect(robot.take()).toEqual([]);
  });

  it('is also retried if the robot is pushed off the pad', () => {
    const robot = RobotActor.charging();
    expect(robot.body({ place: 'away' }).take()).toEqual(['phase approaching 30', APPROACH]);
  });
});

describe('a lease that is not renewed', () => {
  it('makes the robot leave early enough to be clear when it expires', () => {
    const robot = RobotActor.charging();
    robot.wait(BELIEF - UNDOCK_MS - LAN.slotMs - 1);
    expect(robot.take()).toEqual([]);
    expect(robot.wait(1).take()).toEqual(['phase leaving 30', LEAVE]);
    robot
      .body({ place: 'leaving' })
      .wait(UNDOCK_MS - 10)
      .body({ place: 'away' });
    expect(robot.take(/exit/)).toEqual(['* exit pad=0 fence=(5,11) reason=not-renewed']);
  });

  it('makes the robot leave earlier if its hardware reports needing longer', () => {
    const leaveMs = UNDOCK_MS + 300;
    const robot = RobotActor.charging({ leaveMs });
    robot.wait(BELIEF - leaveMs - LAN.slotMs - 1);
    expect(robot.take()).toEqual([]);
    expect(robot.wait(1).take()).toEqual(['phase leaving 30', LEAVE]);
  });

  it('expires with the robot on the pad, which keeps leaving and releases nothing', () => {
    const robot = RobotActor.charging();
    robot.wait(BELIEF + 100);
    expect(robot.take(/phase|body|\* exit/)).toEqual([
      'phase leaving 30',
      LEAVE,
      '* exit pad=0 fence=(5,11) reason=lease-over',
    ]);
    expect(robot.body({ place: 'away' }).take()).toEqual([
      'phase working 30',
      WORK,
      'phase requesting 30',
      WAIT,
    ]);
  });

  it('expires when a frozen process resumes, before hardware reports count (S1)', () => {
    const robot = RobotActor.charging();
    robot.now += 60_000;
    robot.body({ batteryPercent: 60 });
    expect(robot.take()).toEqual(['phase leaving 30', LEAVE]);
  });

  it('keeps the robot on the pad if a renewal does arrive in time', () => {
    const robot = RobotActor.charging();
    for (let third = 0; third < 30; third += 1) {
      robot.wait(LAN.leaseMs / 3);
      robot.renew();
    }
    expect(robot.take(/^(body|phase)/)).toEqual([]);
  });
});

describe('a hardware report that predates the approach', () => {
  /** The host is slow: what it hears now was said before it told the body to drive. */
  function misled(): RobotActor {
    const robot = new RobotActor({ batteryPercent: 30 }).admit().forget();
    return robot.command('hold').command('release');
  }

  it('does not release the pad that the robot is about to reach', () => {
    const robot = misled();
    expect(robot.take(/^body|exit/)).toEqual([LEAVE]);
    for (const place of ['approaching', 'docked', 'leaving'] as const) robot.body({ place });
    expect(robot.take(/^body|exit/)).toEqual([]);
    expect(robot.body({ place: 'away' }).take(/^body|\* exit/)).toEqual([
      'body {"do":"work","held":true}',
      expect.stringContaining('exit'),
    ]);
  });

  it('is accepted once the robot must have left in any case', () => {
    const robot = misled().forget();
    expect(robot.wait(LAN.leaseMs).take(/^(body|phase)/)).toEqual([
      'phase working 30',
      'body {"do":"work","held":true}',
    ]);
  });

  it('does not release the pad after a fault either', () => {
    const robot = new RobotActor({ batteryPercent: 30 })
      .admit()
      .body({ fault: 'no answer' })
      .forget();
    expect(robot.body({ fault: null }).take(/^body|exit/)).toEqual([LEAVE]);
    robot.body({ place: 'leaving' });
    expect(robot.body({ place: 'away' }).take(/\* exit/)).toHaveLength(1);
  });

  it('times out only once, even if the robot cannot drive', () => {
    const robot = misled()
      .body({ fault: 'the motors do not answer' })
      .wait(2 * LAN.leaseMs);
    expect(robot.role.nextDeadlineMs() ?? Number.POSITIVE_INFINITY).toBeGreaterThan(robot.now);
  });
});

describe('a fault', () => {
  it('stops the motors, and gives up the turn if the robot is away from the pad', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).admit().forget();
    robot.body({ place: 'approaching' }).body({ place: 'away', fault: 'wheel' });
    expect(robot.take(/phase|body|exit/)).toEqual([
      'phase fault 30',
      STOP,
      '* exit pad=0 fence=(5,11) reason=fault',
      '> exit pad=0 fence=(5,11)',
    ]);
    robot.body({ fault: null });
    expect(robot.take().slice(0, 2)).toEqual(['phase working 30', WORK]);
  });

  it('on the pad keeps the lease as long as possible, because the robot blocks it', () => {
    const robot = RobotActor.charging();
    robot.body({ fault: 'wheel' });
    expect(robot.take(/phase|body|exit/)).toEqual(['phase fault 30', STOP]);
    robot.wait(LAN.leaseMs / 3);
    expect(robot.take(/> enter/)).toHaveLength(1);
    robot.body({ fault: null });
    expect(robot.take()).toEqual(['phase charging 30', STOP]);
  });

  it('removes a waiting robot from the queue', () => {
    const robot = new RobotActor({ batteryPercent: 30 });
    robot.body({ fault: 'wheel' }).take();
    expect(() => robot.admit()).toThrow('no ENTER');
    expect(robot.take(/approach/)).toEqual([]);
  });
});

describe('a command', () => {
  it('charge requests a pad above the threshold, but is refused with a full battery', () => {
    const robot = new RobotActor().command('charge', 7);
    expect(robot.take()).toEqual(['reply 7 ok', 'phase requesting 80', WAIT]);
    expect(
      new RobotActor({ batteryPercent: 95 }).command('charge').take(/reply/),
    ).toMatchInlineSnapshot(`
      [
        "reply 1 the battery is full",
      ]
    `);
    const broken = new RobotActor().body({ fault: 'wheel' }).command('charge');
    expect(broken.take(/reply/)).toMatchInlineSnapshot(`
      [
        "reply 1 the robot has a fault: wheel",
      ]
    `);
  });

  it('charge runs only once if it is sent twice, also on hold', () => {
    const robot = new RobotActor().command('hold').command('charge').command('charge');
    expect(robot.role.describe()).toMatchObject({ phase: 'requesting' });
  });

  it('charge does not report success if it is dropped', () => {
    const robot = RobotActor.charging().command('release', 2);
    robot.body({ place: 'leaving' }).take();
    const [reply] = robot.command('charge', 3).take(/reply/);
    robot.body({ place: 'away', batteryPercent: 60 });
    const asks = robot.take(/phase requesting/).length > 0;
    expect(asks || reply !== 'reply 3 ok').toBe(true);
  });

  it('release makes the robot leave the pad, and is refused elsewhere', () => {
    expect(RobotActor.charging().command('release').take()).toEqual([
      'phase leaving 30',
      LEAVE,
      'reply 1 ok',
    ]);
    expect(new RobotActor().command('release').take()).toMatchInlineSnapshot(`
      [
        "reply 1 the robot is not on a pad",
      ]
    `);
  });

  it('cancel withdraws a charge command, also on hold', () => {
    for (const robot of [
      new RobotActor(),
      new RobotActor({ batteryPercent: 30 }).command('hold'),
    ]) {
      robot.command('charge').take();
      expect(robot.command('cancel', 2).take(/reply/)).toEqual(['reply 2 ok']);
      expect(robot.wait(10_000).role.describe()).toMatchObject({ phase: 'working' });
    }
  });

  it('cancel keeps a request that the battery needed before or after the command', () => {
    const before = new RobotActor({ batteryPercent: 30 }).command('charge');
    const after = new RobotActor().command('charge').body({ batteryPercent: 30 });
    for (const robot of [before, after]) {
      robot.forget();
      expect(robot.command('cancel', 2).take(/phase|reply/)).toEqual([
        'reply 2 the battery needs this charge, so the request cannot be canceled',
      ]);
      expect(robot.role.describe()).toMatchObject({ phase: 'requesting' });
    }
  });

  it('hold withdraws a request, and blocks new ones until resume', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).forget();
    expect(robot.command('hold').take(/phase|reply/)).toEqual(['reply 1 ok', 'phase working 30']);
    robot.body({ batteryPercent: 5 }).wait(10_000);
    expect(robot.take(/phase|> request/)).toEqual(['phase parked 5']);
    expect(robot.command('resume').take(/phase|reply/)).toEqual([
      'reply 1 ok',
      'phase requesting 5',
    ]);
  });

  it('hold does not move a robot off the pad', () => {
    expect(RobotActor.charging().command('hold').take()).toEqual(['reply 1 ok']);
  });
});

describe('a stop', () => {
  const stop = { type: 'stop' as const, reason: 'SIGTERM', now: false };

  it('completes immediately away from the pad', () => {
    const robot = new RobotActor().forget();
    expect(robot.step(stop).take(/finished|stop/)).toEqual(['* stop reason=SIGTERM', 'finished']);
  });

  it('withdraws the request of a waiting robot', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).forget();
    expect(robot.step(stop).take(/finished|stop/)).toEqual(['* stop reason=SIGTERM', 'finished']);
  });

  it('on the pad completes after the robot has left and released it', () => {
    const robot = RobotActor.charging();
    expect(robot.step(stop).take()).toEqual(['phase leaving 30', LEAVE]);
    expect(robot.body({ place: 'leaving' }).take()).toEqual([]);
    expect(robot.body({ place: 'away' }).take(/exit|finished|stop/)).toEqual([
      '* exit pad=0 fence=(5,11) reason=shutdown',
      '> exit pad=0 fence=(5,11)',
      '* stop reason=SIGTERM',
      'finished',
    ]);
  });

  it('that is forced does not release a pad that the robot is still on (S1)', () => {
    const robot = RobotActor.charging();
    robot.step(stop).take();
    robot.step({ ...stop, now: true });
    expect(robot.take(/exit|token|finished/)).toEqual([
      '* exit pad=0 fence=(5,11) reason=stopped',
      'finished',
    ]);
  });

  it('finishes once', () => {
    const robot = new RobotActor()
      .step(stop)
      .step(stop)
      .step({ ...stop, now: true });
    expect(robot.take(/finished/)).toHaveLength(1);
  });

  it('refuses to charge from then on', () => {
    const robot = RobotActor.charging().step(stop).command('charge');
    expect(robot.take(/reply/)).toMatchInlineSnapshot(`
      [
        "reply 1 the robot is stopping",
      ]
    `);
  });
});

describe('a restart on the pad', () => {
  it('makes the robot leave without a lease, and then announce that it is off', () => {
    const robot = new RobotActor({ place: 'docked', batteryPercent: 30, isPlaceRemembered: true });
    expect(robot.take()).toEqual(['phase leaving 30', LEAVE]);
    robot.wait(100);
    robot.forget();
    robot.body({ place: 'leaving' });
    expect(robot.take(/hello/)).toEqual([]);
    robot.body({ place: 'away' });
    expect(robot.take(/hello|phase/)).toEqual([
      expect.stringContaining('offPad=true'),
      'phase working 30',
      'phase requesting 30',
    ]);
  });

  it('first announces that the robot may still be on the pad', () => {
    const robot = new RobotActor({ place: 'docked' });
    expect(robot.take(/hello/)).toEqual([expect.stringContaining('offPad=false')]);
    expect(new RobotActor().take(/hello/)).toEqual([expect.stringContaining('offPad=true')]);
  });
});

// Reduced from seed 55055 of `--faults all,updates`.
it('a robot that stopped for an update leaves no deadline due while it saves', () => {
  const robot = RobotActor.charging({ charging: false });
  robot.step({ type: 'stop', reason: 'update', now: false, keepsCharge: true }).wait(120_000);
  expect(robot.role.nextDeadlineMs() ?? Number.POSITIVE_INFINITY).toBeGreaterThan(robot.now);
});
