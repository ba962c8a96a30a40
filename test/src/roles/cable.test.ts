/** The expected values are those of docs/reference/settings.md. */
import { describe, expect, test } from 'vitest';
import type { BodyReport } from '../../../src/roles/body.ts';
import type { Learned } from '../../../src/roles/index.ts';
import { RobotActor } from './stage.ts';

const MINUTE_MS = 60_000;

function start(report: Partial<BodyReport>, learned?: Learned, offDock?: 'onboard'): RobotActor {
  return new RobotActor({ charging: false, ...report }, { settleMs: 3000, learned, offDock });
}

const plugged = (batteryPercent: number) =>
  start({ batteryPercent }).body({ charging: true }).wait(20_000);

function commands({ outputs }: RobotActor): string[] {
  return outputs.flatMap((output) => (output.do === 'body' ? [output.command.do] : []));
}

function isOnCable({ role }: RobotActor): boolean {
  return role.describe().alarms?.some(({ code }) => code === 'charging-off-dock') ?? false;
}

/** Moves the level by one point at a time. */
function drift(robot: RobotActor, to: number, pointMs = 10_000): RobotActor {
  for (let at = robot.report.batteryPercent!; at !== to;) {
    at += Math.sign(to - at);
    robot.wait(pointMs).body({ batteryPercent: at });
  }
  return robot;
}

describe('a robot on a cable', () => {
  test('stays if the first change of its reading is the drop when the charger slows down', () => {
    const robot = start({ batteryPercent: 94, charging: true }).wait(MINUTE_MS);
    robot.body({ batteryPercent: 72 }).wait(MINUTE_MS);
    expect([commands(robot).includes('work'), isOnCable(robot)]).toEqual([false, true]);
  });

  test('stops working after two seconds, and resumes when it is unplugged', () => {
    const robot = start({ batteryPercent: 61 }).body({ charging: true }).wait(1900);
    expect(commands(robot)).toEqual([]);
    expect(commands(robot.wait(200))).toEqual(['stop']);
    expect(isOnCable(drift(robot, 70))).toBe(true);
    robot.body({ charging: false }).wait(3100);
    expect([commands(robot), isOnCable(robot)]).toEqual([['stop', 'work'], false]);
  });

  test('declines a turn that comes just after it was plugged in', () => {
    const robot = start({ batteryPercent: 21 }).body({ charging: true }).admit().wait(5000);
    expect(commands(robot)).not.toContain('approach');
    expect(commands(robot).at(-1)).toBe('stop');
  });

  test('does not retry a missed docking', () => {
    const robot = start({ batteryPercent: 21 }).admit().body({ place: 'approaching' }).forget();
    expect(commands(robot.body({ place: 'away', charging: true }).wait(5000))).toEqual(['stop']);
  });

  test.each(['charge', 'resume', 'park', 'hold'] as const)('stands still after %s', (verb) => {
    const robot = plugged(61).command(verb).wait(MINUTE_MS);
    expect([commands(robot), robot.role.describe().phase]).toEqual([['stop'], 'parked']);
  });

  test('stands still through the hold and release of a shutdown', () => {
    expect(commands(plugged(61).command('hold').command('release'))).toEqual(['stop']);
  });

  test('no longer asks for help with a critical battery', () => {
    const codes = plugged(8)
      .role.describe()
      .alarms!.map(({ code }) => code);
    expect(codes).not.toContain('battery-critical');
  });

  test('stays although a reading that the charger has lifted sinks a little', () => {
    const robot = start({ batteryPercent: 68 }).body({ charging: true, batteryPercent: 93 });
    expect(commands(drift(robot.wait(20_000), 90).wait(10 * MINUTE_MS))).toEqual(['stop']);
  });

  test('stays although a noisy gauge first shows a loss', () => {
    const robot = drift(drift(plugged(61), 55), 65).wait(10 * MINUTE_MS);
    expect(commands(robot)).toEqual(['stop']);
  });

  test('stays when a slower charger lowers the reading of a voltage gauge', () => {
    const robot = drift(drift(plugged(61), 92), 78, 500).wait(MINUTE_MS);
    expect(commands(robot.body({ batteryPercent: 62 }).wait(MINUTE_MS))).toEqual(['stop']);
  });

  test.each([
    ['point by point', (robot: RobotActor) => drift(robot, 52, 1000)],
    ['at once', (robot: RobotActor) => robot.body({ batteryPercent: 52 })],
  ])('stays when a slower charger lowers the reading %s, before a clear rise', (_, lower) => {
    const robot = start({ batteryPercent: 70 });
    drift(robot, 62, MINUTE_MS).body({ charging: true });
    lower(drift(robot, 64, 3 * MINUTE_MS).wait(MINUTE_MS)).wait(30 * MINUTE_MS);
    expect(commands(robot)).toEqual(['stop']);
    expect(commands(drift(robot, 42, MINUTE_MS))).toEqual(['stop', 'work']);
  });

  test('waits 21 minutes for a rise if it starts on a cable, although its reading sinks', () => {
    const robot = start({ batteryPercent: 80, charging: true });
    expect(commands(drift(robot, 76, 5 * MINUTE_MS))).toEqual(['stop']);
    expect(commands(robot.wait(2 * MINUTE_MS))).toEqual(['stop', 'work']);
  });

  test('stays on a charger that takes ten hours', () => {
    expect(commands(drift(plugged(61), 68, 6 * MINUTE_MS))).toEqual(['stop']);
  });

  test.each([
    ['its battery is full', 100, { charging: false }],
    ['its sensor fails', 71, { charging: null }],
  ])('waits for a falling level if %s', (_, level, report) => {
    const robot = drift(plugged(level - 8), level)
      .body(report)
      .wait(30 * MINUTE_MS);
    expect(commands(robot)).toEqual(['stop']);
    expect(commands(drift(robot, level - 1))).toEqual(['stop', 'work']);
  });

  test('stays during a reported pause, and a brief gap in the current', () => {
    const robot = plugged(61).body({ charging: false }).wait(2500).body({ charging: true });
    robot.body({ charging: false, paused: true }).wait(5 * MINUTE_MS);
    expect(commands(robot)).toEqual(['stop']);
  });

  test.each([8, 21, 61])('gets only stop after a restart at %i percent', (batteryPercent) => {
    const { learned } = plugged(61).all('remember').at(-1)!;
    const robot = start({ batteryPercent, charging: true }, learned).wait(MINUTE_MS);
    expect([commands(robot), isOnCable(robot)]).toEqual([['stop'], true]);
  });
});

describe('a robot that reports a charge without a cable', () => {
  test('works and docks without delay with offDock: onboard', () => {
    const robot = start({ batteryPercent: 41, charging: true }, undefined, 'onboard');
    drift(robot, 30).admit();
    expect(commands(robot)).toEqual(['wait', 'approach']);
  });

  test.each([61, 100])('works again 3 s after it has braked at %i percent', (batteryPercent) => {
    const robot = start({ batteryPercent }).body({ charging: true }).wait(6000);
    robot.body({ charging: false }).wait(3100);
    expect([commands(robot), robot.take(/alarm/)]).toEqual([['stop', 'work'], []]);
  });

  test('keeps working if the signal lags behind an undocking', () => {
    const robot = start({ batteryPercent: 30 }).admit().body({ place: 'docked', charging: true });
    robot.command('release').body({ place: 'away', batteryPercent: 61 }).wait(MINUTE_MS);
    expect(commands(robot)).not.toContain('stop');
  });

  test('raises no alarm and does not work if the charge shows before a docking', () => {
    const robot = start({ batteryPercent: 61 }).body({ charging: true }).wait(5000);
    expect(isOnCable(robot)).toBe(false);
    robot.body({ place: 'docked' }).wait(1500).admit();
    expect([...new Set(commands(robot)), robot.role.describe().phase]).toEqual([
      'stop',
      'charging',
    ]);
  });

  test('completes an approach whose contacts close early', () => {
    const robot = start({ batteryPercent: 21 }).admit();
    robot.body({ place: 'approaching', charging: true }).stay(8000);
    expect(commands(robot).at(-1)).toBe('approach');
  });

  test.each<[string, (robot: RobotActor) => RobotActor]>([
    ['a loss of ten points', (robot) => drift(robot, 51, MINUTE_MS)],
    ['a slow rise for 21 minutes', (robot) => drift(robot, 63, 10.5 * MINUTE_MS)],
    ['a rise and a loss of ten points', (robot) => drift(drift(robot, 80), 70, MINUTE_MS)],
    ['an operator has released it', (robot) => robot.command('release')],
  ])('works after %s, also when the sun comes out again', (_, refute) => {
    const robot = refute(plugged(61));
    expect(commands(robot)).toEqual(['stop', 'work']);
    robot.body({ charging: false }).wait(MINUTE_MS).body({ charging: true }).wait(MINUTE_MS);
    expect([commands(robot), isOnCable(robot)]).toEqual([['stop', 'work'], false]);
  });

  test('works after 21 minutes if the sun comes out just after a charge', () => {
    expect(commands(plugged(91).wait(21 * MINUTE_MS))).toEqual(['stop', 'work']);
  });

  test('recognizes a cable again after a day without that report', () => {
    const robot = plugged(61).command('release').body({ charging: false });
    robot.now += 24 * 60 * MINUTE_MS;
    expect(isOnCable(drift(robot, 60).body({ charging: true }).wait(10_000))).toBe(true);
  });
});
