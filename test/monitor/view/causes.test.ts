/** Real members in virtual time: each problem has one root alarm, whose statements are true. */
import { expect, test } from 'vitest';
import { answersTo } from '../../../monitor/page/swarm/command-options.ts';
import { Operator } from '../../firmware/member/operator.ts';
import {
  MINUTE_MS,
  SECOND_MS,
  type SwarmOptions,
  type VirtualSwarm,
  withSwarm,
} from '../../firmware/member/virtual-swarm.ts';
import { Watcher } from './watcher.ts';

const TWO_PADS = 'pads=[{ id: p1, board: virtual }, { id: p2, board: virtual }]';
const once = (id: string) => [`+${id}`, `-${id}`];

function watched(
  options: SwarmOptions,
  scenario: (swarm: VirtualSwarm, watcher: Watcher) => Promise<void>,
) {
  return withSwarm({ telemetry: true, expectedAlarms: [/./], ...options }, async (swarm) => {
    const watcher = new Watcher(swarm);
    await swarm.startAll();
    for (const { id, guard } of swarm.config.roster.pads)
      if (guard === 'controller' && id !== 'p1') await swarm.start(id);
    await scenario(swarm, watcher);
  });
}

test.each(['controller', 'robots'] as const)(
  'a charging robot is killed, guard: %s',
  async (guard) => {
    await watched({ batteries: [20, 30, 31], guard }, async (swarm, watcher) => {
      const { from } = await swarm.nextCharge();
      await swarm.run(20 * SECOND_MS);
      swarm.crash(from);
      await swarm.run(MINUTE_MS);
      expect(watcher.alarms).toMatchSnapshot('during its lease');
      const late = new Watcher(swarm, { isSnapshot: true });
      await swarm.run(600);
      expect(late.roots).toEqual([`+member-silent:${from}`]);
      await swarm.run(4 * MINUTE_MS);
      expect(watcher.alarms).toMatchSnapshot('after another robot has docked');
      await swarm.start(from);
      await swarm.run(2 * MINUTE_MS);
      expect(watcher.roots).toEqual(once(`member-silent:${from}`));
    });
  },
);

test.each(['controller', 'robots'] as const)(
  'the majority is lost with a charging robot, guard: %s',
  async (guard) => {
    await watched({ batteries: [30, 20], guard }, async (swarm, watcher) => {
      const { from } = await swarm.nextCharge();
      await swarm.run(20 * SECOND_MS);
      swarm.crash(from);
      await swarm.run(2 * MINUTE_MS);
      expect(watcher.alarms).toMatchSnapshot();
      await swarm.run(5 * MINUTE_MS);
      await swarm.start(from);
      await swarm.run(2 * MINUTE_MS);
      expect(watcher.roots).toEqual(once(`member-silent:${from}`));
    });
  },
);

test('the only pad dies, and the robots run low', async () => {
  await watched({ batteries: [14, 13, 80], speed: 10 }, async (swarm, watcher) => {
    await swarm.nextCharge();
    await swarm.run(5 * SECOND_MS);
    swarm.crash('p1');
    await swarm.run(5 * SECOND_MS);
    expect(watcher.alarms).toContain('is still docked');
    await swarm.run(8 * MINUTE_MS);
    expect(watcher.alarms).toMatchSnapshot();
    expect(watcher.fold.view().figures.waitP99Ms).toBeGreaterThan(7 * MINUTE_MS);
    expect(watcher.roots).toEqual(['+member-silent:p1']);
  });
});

test('one of two pads dies', async () => {
  await watched({ batteries: [80, 80, 80], set: [TWO_PADS] }, async (swarm, watcher) => {
    await swarm.run(20 * SECOND_MS);
    swarm.crash('p1');
    await swarm.run(5 * SECOND_MS);
    expect(watcher.alarms).toMatchSnapshot('the other works');
    await new Operator(swarm).command('p2', 'hold');
    await swarm.run(5 * SECOND_MS);
    expect(watcher.alarms).toMatchSnapshot('the other is on hold');
  });
});

test('a robot may only use the pad that is stopped', async () => {
  const robots = [1, 2, 3].map(
    (n) => `{ id: r${n}, rank: ${n}, board: virtual${n === 1 ? ', pads: [p1]' : ''} }`,
  );
  const set = [TWO_PADS, `robots=[${robots.join(', ')}]`];
  await watched({ batteries: [80, 80, 80], set }, async (swarm, watcher) => {
    await swarm.run(20 * SECOND_MS);
    swarm.stop('p1', 'SIGTERM');
    await swarm.run(5 * SECOND_MS);
    expect(watcher.alarms).toMatchSnapshot();
  });
});

test('the only pad is left on hold, while robots need it', async () => {
  await watched({ batteries: [40, 45], speed: 5 }, async (swarm, watcher) => {
    const operator = new Operator(swarm);
    await swarm.run(5 * SECOND_MS);
    await operator.command('p1', 'hold');
    await swarm.run(3 * MINUTE_MS);
    expect(watcher.roots).toEqual([]);
    await swarm.run(5 * MINUTE_MS);
    expect(watcher.alarms).toMatchSnapshot();
    expect(watcher.roots).toEqual(['+pad-out-of-service:p1']);
  });
});

test('a robot is left on hold, and runs empty', async () => {
  await watched({ batteries: [40, 95], speed: 10 }, async (swarm, watcher) => {
    const operator = new Operator(swarm);
    await swarm.run(SECOND_MS);
    await operator.command('r1', 'hold');
    await swarm.line({ from: 'r1', phase: 'parked' });
    await swarm.run(10 * SECOND_MS);
    expect(watcher.alarms).toMatchSnapshot();
  });
});

test('a robot dies in a corridor', async () => {
  const set = [
    'timing.leaseMs=60000',
    'pads=[{ id: p1, board: virtual, through: [way] }, { id: p2, board: virtual, through: [way] }]',
    'corridors=[{ id: way }]',
  ];
  await watched({ batteries: [36, 36.2, 36.4], set }, async (swarm, watcher) => {
    const { from } = await swarm.line({ event: 'enter', pad: 'way' });
    await swarm.run(SECOND_MS);
    swarm.crash(from);
    await swarm.run(20 * SECOND_MS);
    expect(watcher.alarms).toMatchSnapshot();
    const late = new Watcher(swarm, { isSnapshot: true });
    await swarm.run(600);
    expect(late.fold.view().alarms).toMatchObject([{ member: from, pad: 'way' }]);
    await swarm.run(3 * MINUTE_MS);
    expect(watcher.alarms).toMatchSnapshot();
    expect(watcher.roots).toEqual([`+member-silent:${from}`]);

    const view = watcher.fold.view();
    const buttons = answersTo(view.alarms, view).map(([, { request }]) => request);
    expect(buttons).toMatchObject([{ verb: 'release', member: 'way', moved: from }]);
    await new Operator(swarm).command(swarm.leader()!, 'release', { pad: 'way', moved: from });
    await swarm.run(10 * SECOND_MS);
    expect(watcher.fold.view().alarms).toMatchObject([{ member: from, severity: 'warning' }]);
  });
});

test('the gateway dies while a robot charges, and returns', async () => {
  await watched({ batteries: [20, 30, 80], serial: true }, async (swarm, watcher) => {
    await swarm.nextCharge();
    await swarm.run(MINUTE_MS);
    swarm.crash('p1');
    await swarm.run(2 * MINUTE_MS);
    expect(watcher.alarms).toMatchSnapshot();
    const { robots, pads } = watcher.fold.view();
    expect([robots.r1!.unknown, pads.p1!.lost]).toEqual(['gateway', []]);
    await swarm.start('p1');
    await swarm.run(3 * MINUTE_MS);
    expect(watcher.roots).toEqual(once('member-silent:p1'));
  });
});

test('a charging robot behind a gateway dies', async () => {
  await watched({ batteries: [20, 30, 80], serial: true }, async (swarm, watcher) => {
    const { from } = await swarm.nextCharge();
    await swarm.run(MINUTE_MS);
    swarm.crash(from);
    await swarm.run(150 * SECOND_MS);
    expect(watcher.alarms).toMatchSnapshot();
    expect(watcher.roots).toEqual([
      '+robot-unheard:p1',
      `+member-silent:${from}`,
      '-robot-unheard:p1',
    ]);
  });
});

test('the broker is the only link, and fails for five minutes', async () => {
  await watched({ batteries: [20, 30, 80] }, async (swarm, watcher) => {
    await swarm.nextCharge();
    const hosts = ['monitor', ...swarm.members];
    swarm.broker.setRoute(hosts, 'cut');
    await swarm.run(5 * MINUTE_MS);
    expect(watcher.alarms).toMatchSnapshot();
    expect(swarm.status('p1').power).toBe(false);
    swarm.broker.setRoute(hosts, 'up');
    await swarm.run(3 * MINUTE_MS);
    // The monitor and the pad may reconnect before the robot that they last saw on the pad.
    const early = ['robot-unheard:p1', 'member-alarm:p1:robot-left-on-pad'];
    const roots = watcher.roots.filter((root) => !early.includes(root.slice(1)));
    expect(roots).toEqual(once('broker-down'));
    expect(watcher.alarms).toBe('');
  });
});

test('the radio broker fails, and telemetry does not', async () => {
  const radio = '{ mqtt: "mqtt://second.invalid:1883" }';
  await watched({ batteries: [37, 37, 80], radio }, async (swarm, watcher) => {
    await swarm.run(20 * SECOND_MS);
    swarm.secondBroker.setRoute(swarm.members, 'cut');
    await swarm.run(10 * MINUTE_MS);
    expect(watcher.alarms).toMatchSnapshot();
    expect(watcher.roots).toEqual(['+token-old:p1']);
  });
});

test('the zone loses power, and its members boot one by one', async () => {
  await watched({ batteries: [20, 30, 80] }, async (swarm, watcher) => {
    await swarm.nextCharge();
    for (const id of swarm.members) swarm.crash(id);
    await swarm.run(MINUTE_MS);
    expect(watcher.alarms).toMatchSnapshot();
    for (const id of swarm.members) {
      await swarm.start(id);
      await swarm.run(12 * SECOND_MS);
    }
    await swarm.run(3 * MINUTE_MS);
    expect(watcher.roots).toEqual(once('all-silent:test'));
  });
});

test('two unrelated problems stay separate', async () => {
  await watched({ batteries: [80, 80, 80] }, async (swarm, watcher) => {
    await swarm.run(20 * SECOND_MS);
    swarm.crash('r1');
    swarm.crash('p1');
    await swarm.run(MINUTE_MS);
    expect(watcher.roots.toSorted()).toEqual(['+member-silent:p1', '+member-silent:r1']);
  });
});
