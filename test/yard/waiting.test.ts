/** A waiting robot says why it waits, and a pad waits after its start no longer than it must. */
import { describe, expect, test } from 'vitest';
import type { Host } from '../../sim/world/host.ts';
import { SETTLE_MS } from '../../src/roles/charging/levels.ts';
import {
  bodyOf,
  connect,
  expectToCharge,
  lineUp,
  MINUTE_MS,
  open,
  removeRobot,
  restart,
  stall,
  switchOn,
  visit,
  type Yard,
  type YardOptions,
} from './yard.ts';

const waitOf = ({ role }: Host) => role!.describe().waiting as Record<string, unknown> | undefined;
const reasonsOf = (yard: Yard, name: string) =>
  yard.logged('waiting', name).map(({ event }) => event.reason);

test.each([
  {},
  { guard: 'robots' },
  { radio: 'wifi' },
  { radio: 'hc12' },
  { radio: 'lora-sf7', guard: 'robots' },
] as const)('robots in a queue know their positions, and give no other reason: %j', (options) => {
  const yard = open({ seed: 1, robots: 5, ...options });
  lineUp(yard, ['r1', 'r4', 'r2', 'r3']);
  const positions = () => ['r1', 'r4', 'r2', 'r3'].map((name) => waitOf(yard.host(name))?.position);
  expect(positions()).toEqual([undefined, 1, 2, 3]);
  yard.run(62 * MINUTE_MS);
  expect(positions()).toEqual([undefined, undefined, 1, 2]);
  expect(new Set(reasonsOf(yard, 'r3'))).toEqual(new Set(['queue']));
  expect(waitOf(yard.host('r3'))).toEqual({ pad: 'p1', reason: 'queue', position: 2 });
});

test.each([[['r2', 'r3']], [['r1']]])(
  'a new pad counts down its quarantine while %j cannot confirm',
  (absent) => {
    const yard = switchOn({ seed: 2, robots: 3, programs: true }, absent);
    const robot = yard.swarm.robots.find(({ alive }) => alive)!;
    bodyOf(robot).carryAway(30);
    yard.run(MINUTE_MS);
    expect(waitOf(robot)).toMatchObject({ reason: 'pad-starting' });
    expect(Math.abs(Number(waitOf(robot)!.secondsLeft) - 121)).toBeLessThanOrEqual(2);
    expect(reasonsOf(yard, robot.name)).not.toContain('pad-unreachable');
    yard.run(3 * MINUTE_MS);
    expect(yard.logged('enter')[0]!.atMs).toBeGreaterThan(180_000);
    expect(yard.logged('enter')[0]!.atMs).toBeLessThan(183_000);
  },
);

test('a new pad that restarts in its quarantine waits for the docked lease again', () => {
  const yard = switchOn({ seed: 3, robots: 3 }, ['r3']);
  bodyOf(yard.host('r1')).carryAway(30);
  yard.run(10_000);
  restart(yard, yard.host('p1'), 0);
  yard.run(4 * MINUTE_MS);
  expect(yard.logged('enter')[0]!.atMs).toBeGreaterThan(190_000);
});

test.each(['controller', 'robots'] as const)(
  'no quarantine when every robot confirms that it has no lease (%s)',
  (guard) => {
    const yard = switchOn({ seed: 4, robots: 3, programs: true, guard });
    bodyOf(yard.host('r1')).carryAway(30);
    yard.run(MINUTE_MS);
    expect(yard.logged('enter')[0]!.atMs).toBeLessThan(SETTLE_MS + 3000);
  },
);

test('the quarantine ends when the last robot is switched on', () => {
  const yard = switchOn({ seed: 5, robots: 3, programs: true }, ['r1']);
  bodyOf(yard.host('r2')).carryAway(30);
  yard.run(MINUTE_MS);
  yard.host('r1').dead = false;
  yard.host('r1').start();
  yard.run(3000);
  expect(yard.logged('enter', 'r2')).toHaveLength(1);
});

// A robot whose program has yet to report may be on the pad too.
test('a new robot that starts on the pad ends its own quarantine by leaving', () => {
  const yard = switchOn({ seed: 5, robots: 1, programs: true, guard: 'hub' }, ['r1']);
  const robot = yard.host('r1');
  robot.body = yard.swarm.makeBody(robot);
  bodyOf(robot).carryAway(100);
  bodyOf(robot).putOnPad(0);
  robot.dead = false;
  robot.start();
  yard.run(MINUTE_MS);
  bodyOf(robot).carryAway(30);
  yard.run(SETTLE_MS + 3000);
  expect(yard.logged('enter')).toHaveLength(1);
});

test('the reason is steady while only the hub is out of quarantine', () => {
  const yard = switchOn({ seed: 5, robots: 2, programs: true, guard: 'hub' }, ['r1']);
  yard.run(4 * MINUTE_MS);
  yard.host('r2').crash('fault', false);
  const robot = yard.host('r1');
  robot.dead = false;
  robot.start();
  bodyOf(robot).carryAway(30);
  yard.run(4 * MINUTE_MS);
  expect(yard.logged('enter')).toHaveLength(1);
  // The reason is repeated once its duration is known.
  const changes = reasonsOf(yard, 'r1').filter((reason, at, all) => reason !== all[at - 1]);
  expect(changes.filter((reason) => reason === 'pad-starting')).toHaveLength(1);
});

test('an idle pad restarts with the short quarantine, although a robot is off', () => {
  const yard = open({ seed: 6, robots: 3 });
  visit(yard, yard.host('r1'));
  yard.host('r2').crash('fault', false);
  restart(yard, yard.host('p1'), 1000);
  bodyOf(yard.host('r3')).carryAway(30);
  yard.run(4000);
  expect(yard.logged('enter', 'r3')).toHaveLength(1);
});

const OBSTACLES: Readonly<Record<string, (yard: Yard) => () => void>> = {
  'pad-unreachable': ({ host }) => {
    host('p1').crash('fault', false);
    return () => host('p1').start();
  },
  'pad-out-of-service': ({ host }) => {
    host('p1').command('hold');
    return () => host('p1').command('resume');
  },
  'pad-fault': ({ host, swarm }) => {
    swarm.setPadFault(host('p1'), 'too hot');
    return () => swarm.setPadFault(host('p1'), null);
  },
  'pad-blocked': (yard) => {
    expectToCharge(yard, yard.host('r4'));
    yard.host('r4').crash('fault', false);
    yard.run(3 * MINUTE_MS);
    return () => removeRobot(yard, 'r4');
  },
};

test.each(
  Object.keys(OBSTACLES).flatMap((reason) =>
    [true, false].map((hasMajority) => ({ reason, hasMajority })),
  ),
)('%j', ({ reason, hasMajority }) => {
  const yard = open({ seed: 7, robots: 5 });
  const remove = OBSTACLES[reason]!(yard);
  if (!hasMajority) for (const name of ['r3', 'r4', 'r5']) yard.host(name).crash('fault', false);
  lineUp(yard, ['r1', 'r2']);
  expect(['r1', 'r2'].map((name) => waitOf(yard.host(name))?.reason)).toEqual([reason, reason]);
  remove();
  yard.run(2 * MINUTE_MS);
  const reasons = ['r1', 'r2'].map((name) => waitOf(yard.host(name))?.reason);
  expect([yard.swarm.failure, reasons.sort()]).toEqual([null, ['queue', undefined]]);
});

test.each([
  { on: ['r4', 'r5'], first: false },
  { on: ['r1', 'r2'], first: false },
  { on: ['r1'], first: false },
  { on: ['r1', 'r2'], first: true },
])('robots that guard a pad report the missing majority: %j', ({ on, first }) => {
  const absent = ['r1', 'r2', 'r3', 'r4', 'r5'].filter((name) => first && !on.includes(name));
  const yard = open({ seed: 8, robots: 5, guard: 'robots' }, absent);
  connect(yard, on.map(yard.host));
  lineUp(yard, on);
  expect(on.map((name) => waitOf(yard.host(name))?.reason)).toEqual(on.map(() => 'no-majority'));
  expect(yard.logged('enter')).toEqual([]);
  for (const robot of yard.swarm.robots) {
    robot.dead = false;
    robot.start();
  }
  connect(yard, yard.swarm.hosts);
  yard.run(2 * MINUTE_MS);
  expect(yard.logged('enter')).toHaveLength(1);
});

test.each([
  { guard: 'controller', off: ['r1'] },
  { guard: 'controller', off: ['r1', 'r3', 'r4', 'r5'] },
  { guard: 'robots', off: ['r1'] },
] as const)(
  'the docked robot dies, and those who wait report it until it is removed: %j',
  ({ guard, off }) => {
    const yard = open({ seed: 10, robots: 5, guard });
    lineUp(yard, ['r1', 'r2']);
    for (const name of off) yard.host(name).crash('fault', false);
    yard.run(MINUTE_MS);
    expect(waitOf(yard.host('r2'))).toEqual({ pad: 'p1', reason: 'occupant-silent', position: 1 });
    removeRobot(yard, 'r1', guard === 'robots' ? 'r5' : 'p1');
    yard.run(MINUTE_MS);
    expect(yard.logged('enter', 'r2')).toHaveLength(1);
  },
);

test('a robot reports that it is waiting for a corridor', () => {
  const yard = open({ seed: 9, robots: 3, corridors: 1, programs: true });
  yard.host('w1').crash('fault', false);
  lineUp(yard, ['r1']);
  expect(waitOf(yard.host('r1'))).toMatchObject({ pad: 'w1', reason: 'pad-unreachable' });
});

describe('at a pad without a sensor', () => {
  const INIT = { programs: true, sensorless: true } as const;

  /** The docked robot dies while all others wait. */
  function withDeadOccupant(options: YardOptions, dead: string): Yard {
    const yard = open({ ...options, ...INIT });
    lineUp(yard, [dead]);
    for (const robot of yard.swarm.robots) if (robot.name !== dead) bodyOf(robot).carryAway(30);
    yard.run(20_000);
    yard.host(dead).crash('fault', false);
    return yard;
  }

  /** All reasons and countdowns that the running robots report in this time. */
  function reportedIn(yard: Yard, seconds: number): unknown[] {
    const reported = new Set<unknown>();
    for (let second = 0; second < seconds; second += 1) {
      yard.run(1000);
      for (const wait of yard.swarm.robots.filter(({ alive }) => alive).map(waitOf)) {
        if (wait) reported.add(wait.reason);
        if (wait?.secondsLeft !== undefined) reported.add('countdown');
      }
    }
    return [...reported];
  }

  test.each([
    { seed: 2, robots: 3, guard: 'controller', dead: 'r2' },
    { seed: 4, robots: 4, guard: 'robots', dead: 'r4' },
  ] as const)('the lease of a dead occupant has no countdown: %j', ({ dead, ...options }) => {
    const yard = withDeadOccupant({ ...options, radio: 'wifi' }, dead);
    yard.run(30_000);
    expect(reportedIn(yard, 200)).toEqual(['occupant-silent', 'pad-blocked']);
  });

  test.each([
    { dead: 'r2', starts: ['r1', 'p1'] },
    { dead: 'r1', starts: ['p1', 'r3', 'r2'] },
    { dead: 'r2', starts: ['r1', 'r3', 'p1', 'r4', 'r5'] },
  ])('a dead occupant remains the reason after a power cut: %j', ({ dead, starts }) => {
    const yard = withDeadOccupant({ seed: 11, robots: starts.length }, dead);
    for (const name of starts) yard.host(name).crash('fault', false);
    for (const name of starts) {
      yard.host(name).start();
      expect(reportedIn(yard, 3)).not.toContain('countdown');
    }
    expect(reportedIn(yard, 10)).not.toContain('countdown');
    expect(reportedIn(yard, 200)).toEqual(['pad-blocked']);
  });

  test('a controller that has named a wait is not unreachable if its DOCKING frames are lost', () => {
    const yard = withDeadOccupant({ seed: 12, robots: 3 }, 'r1');
    const survivors = ['p1', 'r2', 'r3'].map(yard.host);
    for (const host of survivors) restart(yard, host, 0);
    const role = yard.host('p1').role!;
    const step = role.step.bind(role);
    role.step = (input, nowMs) =>
      step(input, nowMs).filter(
        (output) => output.do !== 'send' || output.message.kind !== 'docking',
      );
    expect(reportedIn(yard, 120)).not.toContain('pad-unreachable');
  });

  test('a controller that stays off remains unreachable when a robot tries to enter', () => {
    const yard = withDeadOccupant({ seed: 1, robots: 3 }, 'r1');
    for (const name of ['p1', 'r2', 'r3']) yard.host(name).crash('fault', false);
    yard.host('r2').start();
    yard.run(15_000);
    yard.host('r3').start();
    yard.run(5000);
    expect(waitOf(yard.host('r2'))?.reason).toBe('pad-unreachable');
  });

  test('a quarantine has a countdown once it is clear that the pad has no occupant', () => {
    const yard = switchOn({ seed: 2, robots: 3, ...INIT }, ['r1']);
    bodyOf(yard.host('r2')).carryAway(30);
    yard.run(MINUTE_MS);
    const starting = yard
      .logged('waiting', 'r2')
      .filter(({ event }) => event.reason === 'pad-starting');
    expect(starting.map(({ event }) => 'secondsLeft' in event)).toEqual([false, true]);
    expect(Math.abs(Number(waitOf(yard.host('r2'))!.secondsLeft) - 121)).toBeLessThanOrEqual(2);
  });
});

test.each([
  { guard: 'hub', robots: 2 },
  { guard: 'controller', robots: 2 },
  { guard: 'controller', sensorless: false, robots: 3 },
  { guard: 'robots', robots: 3 },
] as const)(
  'a docked robot that needs 30 s to restart is not reported to those that wait: %j',
  (options) => {
    const yard = open({ seed: 1, programs: true, sensorless: true, ...options });
    lineUp(yard, ['r1', 'r2']);
    const r1 = yard.host('r1');
    // Like a robot whose program is starting, it says HELLO and then renews nothing.
    let isSlow = true;
    yard.swarm.observers.push({
      onSay(host, { kind }) {
        if (host !== r1 || kind !== 'hello' || !isSlow) return;
        isSlow = false;
        yard.schedule.after(0, () => stall(yard, r1, 30_000));
      },
    });
    r1.stop('update', true);
    yard.run(3000);
    r1.start();
    yard.run(MINUTE_MS);
    expect(yard.logged('enter').at(-1)).toMatchObject({ name: 'r1', event: { resumed: true } });
    // Where robots accept, r1 is also an acceptor that has just started.
    const reasons = options.guard === 'controller' ? ['queue'] : ['queue', 'pad-starting'];
    expect(new Set(reasonsOf(yard, 'r2'))).toEqual(new Set(reasons));
  },
);
