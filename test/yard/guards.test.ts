/** Serving a minority and long leases must not make a pad unsafe. */
import { expect, test } from 'vitest';
import { RandomStream } from '../../sim/world/random-stream.ts';
import {
  bodyOf,
  connect,
  expectToCharge,
  MINUTE_MS,
  open,
  removeRobot,
  restart,
  watchPads,
} from './yard.ts';

test.each([{ seed: 17, robots: 5 }] as const)(
  'a minority of $robots robots cannot dock at a pad without a controller',
  (yard) => {
    const stage = open({ ...yard, guard: 'robots' });
    const seen = watchPads(stage);
    connect(stage, stage.swarm.robots.slice(-2));
    bodyOf(stage.swarm.robots.at(-1)!).carryAway(30);
    stage.run(15 * MINUTE_MS);
    expect([stage.swarm.failure, seen.docked]).toEqual([null, []]);
  },
);

test.each([{ seed: 18, robots: 3 }] as const)(
  'a pad on hold serves no minority of $robots',
  (yard) => {
    const stage = open(yard);
    const seen = watchPads(stage);
    stage.host('p1').command('hold');
    connect(stage, ['p1', 'r1'].map(stage.host));
    bodyOf(stage.host('r1')).carryAway(30);
    stage.run(15 * MINUTE_MS);
    expect([stage.swarm.failure, seen.docked]).toEqual([null, []]);
  },
);

test.each([{ seed: 19, robots: 3 }] as const)(
  'if one of $robots dies on the pad, power stops, and the next docks only after its removal',
  (yard) => {
    const stage = open(yard);
    const { swarm, run, host } = stage;
    expectToCharge(stage, host('r1'));
    const seen = watchPads(stage);
    host('r1').crash('fault', false);
    bodyOf(host('r2')).carryAway(30);
    run(5 * MINUTE_MS);
    expect([swarm.givesCharge(0), seen.docked]).toEqual([false, []]);
    removeRobot(stage, 'r1');
    run(2 * MINUTE_MS);
    expect([swarm.failure, seen.docked]).toEqual([null, ['r2']]);
  },
);

test.each([
  { seed: 20, robots: 5 },
  { seed: 21, robots: 3 },
  { seed: 22, robots: 4, sensorless: true },
  { seed: 23, robots: 5, pads: 2, programs: true },
] as const)(
  'safety holds for $robots robots while links flap and members restart (seed $seed)',
  (yard) => {
    const stage = open(yard);
    const { swarm, run } = stage;
    const random = new RandomStream(yard.seed, 'links');
    const fail = swarm.fail.bind(swarm);
    swarm.fail = (promise, what) => {
      if (!promise.startsWith('L')) fail(promise, what);
    };
    for (let round = 0; round < 100; round += 1) {
      const share = random.between(0, 0.7);
      for (const from of swarm.hosts)
        for (const to of swarm.hosts)
          swarm.air.setLink(
            from.station,
            to.station,
            random.happens(from.isRobot && to.isRobot ? share : 0.7),
          );
      for (const robot of swarm.robots) robot.command(random.happens(0.6) ? 'charge' : 'release');
      const member = swarm.hosts[random.below(swarm.hosts.length)]!;
      if (random.happens(0.1)) member.crash('fault', false);
      member.start();
      run(random.between(2, 100) * swarm.options.timing.beatMs);
    }
    expect(swarm.failure).toBeNull();
  },
);

test.each([false, true])(
  'a pad with a new card waits for the docked lease (robot cut off: %s)',
  (isCutOff) => {
    const yard = open({ seed: 24, robots: 3, sensorless: true });
    const { swarm, run, host } = yard;
    expectToCharge(yard, host('r1'));
    if (isCutOff) connect(yard, ['r2', 'r3', 'p1'].map(host));
    bodyOf(host('r2')).carryAway(30);
    host('p1').loseDisk();
    host('p1').start();
    run(170_000);
    const reasons = yard.logged('refuse', 'p1').map(({ event }) => event.reason);
    expect(new Set(reasons)).toEqual(new Set(['quarantine']));
    host('r1').crash('fault', false);
    run(3 * MINUTE_MS);
    expect(bodyOf(host('r2')).onPad).toBeNull();
    removeRobot(yard, 'r1');
    run(2 * MINUTE_MS);
    expect([swarm.failure, bodyOf(host('r2')).onPad]).toEqual([null, 0]);
  },
);

test('two changes of the roster do not outrun a docked lease that robots have granted', () => {
  const yard = open({ seed: 25, robots: 5, late: 2, guard: 'robots' });
  const { swarm, run, host } = yard;
  connect(yard, ['r1', 'r2'].map(host));
  expectToCharge(yard, host('r1'));
  connect(yard, ['r2', 'r3', 'r4', 'r5'].map(host));
  bodyOf(host('r3')).carryAway(30);
  const addedAtMs = [1, 2].map((version) => {
    const { name: id, index: place } = host(`r${3 + version}`);
    while (swarm.members.version < version && !swarm.failure) {
      for (const robot of swarm.robots)
        robot.command('member', undefined, { how: 'add', id, place, rank: 10 + version });
      run(1000);
    }
    return yard.schedule.nowMs;
  });
  removeRobot(yard, 'r1', 'r2');
  run(2 * MINUTE_MS);
  expect([swarm.failure, bodyOf(host('r3')).onPad]).toEqual([null, 0]);
  expect(addedAtMs[1]! - addedAtMs[0]!).toBeGreaterThan(2 * MINUTE_MS);
});

test('a robot that is stuck in the lane tells a pad that has forgotten it', () => {
  const yard = open({ seed: 26, robots: 2, sensorless: true });
  const { swarm, run, host } = yard;
  const body = bodyOf(host('r1'));
  host('r1').command('charge');
  while (body.dockState !== 'approaching') run(100);
  body.setDefects({ stuck: 'both' });
  host('p1').command('release');
  run(MINUTE_MS);
  host('p1').loseDisk();
  host('p1').start();
  restart(yard, host('r2'), 0);
  bodyOf(host('r2')).carryAway(30);
  run(5 * MINUTE_MS);
  expect([swarm.failure, yard.logged('enter', 'r2')]).toEqual([null, []]);
  expect(yard.logged('refuse', 'p1').at(-1)!.event.reason).toBe('contact');
});
