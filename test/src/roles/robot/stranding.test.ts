import { expect, test } from 'vitest';
import { fence, LAN } from '../../protocol/stage.ts';
import { APPROACH, LEAVE, RobotActor } from '../stage.ts';

const LOST = {
  isStranded: true,
  alarm: 'Nav2 is down',
  alarmCode: 'navigation-unavailable',
} as const;
const BACK = { isStranded: false, reachablePad: undefined, alarm: null } as const;

function strandedOnPad(): RobotActor {
  const robot = RobotActor.charging().body({ batteryPercent: 90 }).body({ place: 'leaving' });
  robot.body({ place: 'docked', ...LOST }).take();
  return robot;
}

/** A charged robot whose departure has ended in front of the pad. */
function inFront(isStranded: boolean): RobotActor {
  const robot = RobotActor.charging().body({ batteryPercent: 90 });
  robot.body({ place: 'leaving', reachablePad: 0, ...(isStranded && LOST) }).stay(2000);
  expect(robot.take()).not.toContain(APPROACH);
  return robot;
}

test('a stranded robot stands still, and leaves as soon as it can', () => {
  const robot = strandedOnPad().stay(5000);
  expect(robot.take()).toEqual([]);
  expect(robot.body(BACK).take()).toEqual(['phase leaving 90', LEAVE]);
});

test('release is refused with the cause', () => {
  expect(strandedOnPad().command('release').take()).toEqual([
    'reply 1 the robot cannot leave its pad: Nav2 is down',
  ]);
});

test('release ends the session of a stranded robot, so that a shutdown does not wait', () => {
  const robot = RobotActor.charging().body(LOST).command('release');
  expect(robot.role.describe().phase).toBe('parked');
});

test.for(['hold', 'park', 'resume', 'charge', 'cancel'] as const)(
  '%s moves no robot that is stranded on its pad',
  (verb) => {
    const robot = strandedOnPad().body({ batteryPercent: 60 });
    expect(robot.command(verb).stay(5000).take()).toEqual(['reply 1 ok']);
  },
);

test('charge is accepted for later if no pad is within reach', () => {
  expect(new RobotActor(LOST).command('charge').take(/reply/)).toEqual(['reply 1 ok']);
});

test('a stranded robot stops immediately, without releasing its pad', () => {
  const robot = strandedOnPad().step({ type: 'stop', reason: 'shutdown', now: false });
  const sent = robot.outputs.flatMap((output) => (output.do === 'send' ? output.message.kind : []));
  expect(sent).not.toContain('exit');
  expect(robot.take()).toEqual(['finished']);
});

test.for([
  ['stranded', true],
  ['blocked', false],
] as const)('a %s robot docks again when it is low, under a lease', ([, isStranded]) => {
  expect(inFront(isStranded).body({ batteryPercent: 35 }).take()).toContain(APPROACH);
  const robot = inFront(isStranded).wait(2 * LAN.leaseMs);
  expect(robot.body({ batteryPercent: 35 }).take()).not.toContain(APPROACH);
  expect(robot.offerToken(fence(6, 1)).renew().take()).toContain(APPROACH);
  robot.body({ place: 'approaching' }).body({ place: 'docked', reachablePad: undefined });
  expect(robot.role.describe().phase).toBe('charging');
});

test('a robot docks again under a lease that was renewed at the last moment', () => {
  const robot = RobotActor.charging().body({ batteryPercent: 90 });
  robot.body({ place: 'leaving', reachablePad: 0, ...LOST });
  robot.wait(LAN.leaseMs - 100).renew();
  expect(robot.body({ batteryPercent: 35 }).take()).toContain(APPROACH);
});

test('a blocked robot keeps trying to leave while it gets no lease', () => {
  const robot = inFront(false).wait(2 * LAN.leaseMs);
  robot.body({ batteryPercent: 35 }).take();
  expect(robot.wait(60_000).take()).toContain(LEAVE);
});

test('a robot on hold docks again only on command', () => {
  const robot = inFront(true).command('hold').body({ batteryPercent: 20 });
  expect(robot.take()).not.toContain(APPROACH);
  expect(robot.command('charge').take()).toContain(APPROACH);
});

test('the backoff after failed dockings ends when navigation returns', () => {
  const robot = inFront(true).body({ batteryPercent: 30 });
  for (let attempt = 0; attempt < 3; attempt += 1)
    robot.body({ place: 'approaching' }).stay(5000).body({ place: 'leaving' });
  expect(robot.take().filter((line) => line === APPROACH)).toHaveLength(3);
  expect(robot.body(BACK).body({ place: 'away' }).role.describe().phase).toBe('requesting');
});
