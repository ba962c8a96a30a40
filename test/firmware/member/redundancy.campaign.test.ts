/** The long runs of redundancy.test.ts. */

import { describe, expect, test } from 'vitest';
import { UdpNetwork } from '../radio/udp/network.ts';
import { Operator, topicOf } from './operator.ts';
import {
  chargesThrough,
  drops,
  each,
  FIRST,
  HC12,
  IDLE,
  TWO_BROKERS,
  tap,
  WITH_SERIAL,
  WITH_UDP,
  warnings,
} from './redundancy.ts';
import { SERIAL_RADIO } from './serial-channel.ts';
import { BROKER_URL, MINUTE_MS, SECOND_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

function expectLinkDown(swarm: VirtualSwarm, link: string, ids = swarm.members): void {
  const status = { alarmCode: 'link-down', alarm: expect.stringContaining(link) };
  expect(ids.map((id) => swarm.status(id))).toMatchObject(each(ids, status));
}

function expectNoAlarm(swarm: VirtualSwarm): void {
  expect(swarm.members.map((id) => swarm.status(id).alarm)).toEqual(each(swarm.members, null));
}

describe('two brokers', () => {
  test.each([
    ['broker', 'cut', 'controller'],
    ['broker', 'blackhole', 'robots'],
    ['secondBroker', 'cut', 'robots'],
    ['secondBroker', 'blackhole', 'controller'],
  ] as const)('charging continues after %s is %s (guard: %s)', async (which, state, guard) => {
    await withSwarm({ ...TWO_BROKERS, guard, speed: 10 }, async (swarm) => {
      await chargesThrough(swarm, () => swarm[which].setRoute(swarm.members, state));
      expect(swarm.lines({ event: 'suspect' })).toEqual([]);
      expect(
        warnings(swarm)
          .map(({ from }) => from)
          .sort(),
      ).toEqual(swarm.members.toSorted());
    });
  });

  test('a member that knows only one broker shares the swarm, and raises no alarm as the leader', async () => {
    await withSwarm({ ...TWO_BROKERS, speed: 60 }, async (swarm) => {
      for (const id of ['r1', 'r2', 'p1']) await swarm.start(id);
      await swarm.start('r3', [`radio=${FIRST}`]);
      await swarm.leads('r3');
      await swarm.eachEnters(swarm.robots, 0);
      swarm.stop('r1', 'SIGTERM');
      await swarm.run(5 * MINUTE_MS);
      expect(warnings(swarm)).toEqual([]);
    });
  });

  test('two addresses of one cluster deliver each frame four times, which is no replay', async () => {
    const radio = `[${FIRST}, { mqtt: "mqtt://another-node.invalid" }]`;
    await withSwarm({ ...TWO_BROKERS, radio, speed: 60, traceFrames: true }, async (swarm) => {
      await swarm.startAll();
      await swarm.nextCharge();
      const settled = swarm.mark();
      await swarm.eachEnters();
      expect(drops(swarm, 'replayed', settled)).toEqual([]);
    });
  });

  test('copies, echoes and a late backlog are no replays, but a real replay is', async () => {
    await withSwarm({ ...TWO_BROKERS, traceFrames: true }, async (swarm) => {
      const [first, second] = [tap(swarm.broker), tap(swarm.secondBroker)];
      await swarm.startAll();
      await swarm.nextCharge();
      // Frames from before a peer was verified count as replays on a single link too.
      const settled = swarm.mark();
      swarm.secondBroker.setDelay(swarm.members, 2 * SECOND_MS);
      await swarm.run(MINUTE_MS);
      swarm.secondBroker.setDelay(swarm.members, 0);
      await swarm.run(10 * SECOND_MS);

      const frozenAt = first.frames.length;
      swarm.secondBroker.setRoute(swarm.members, 'blackhole');
      await swarm.run(7 * SECOND_MS);
      const backlog = first.frames.slice(frozenAt);
      expect(backlog.length).toBeGreaterThan(3);
      await swarm.run(10 * MINUTE_MS);
      swarm.secondBroker.setRoute(swarm.members, 'up');
      await swarm.run(6 * SECOND_MS);
      for (const frame of backlog) second.send(frame);
      await swarm.run(SECOND_MS);
      expect(drops(swarm, 'replayed', settled)).toEqual([]);

      await swarm.run(10 * SECOND_MS);
      second.send(first.frames.at(-3)!);
      await swarm.run(SECOND_MS);
      expect(drops(swarm, 'replayed', settled)).toHaveLength(swarm.members.length - 1);
    });
  });
});

describe('the redundancy alarm', () => {
  test('stays off while a stopping robot takes long to leave the pad', async () => {
    await withSwarm(
      { ...TWO_BROKERS, speed: 0.05, expectedAlarms: ['blocking-pad'] },
      async (swarm) => {
        await swarm.startAll();
        const { from: robot } = await swarm.nextCharge();
        const stopMs = swarm.nowMs;
        swarm.stop(robot, 'SIGTERM');
        swarm.secondBroker.setRoute([robot], 'cut');
        await swarm.stopped(robot);
        expect(swarm.nowMs - stopMs).toBeGreaterThan(12 * SECOND_MS);
        expect(warnings(swarm)).toEqual([]);
      },
    );
  });

  test('stays on while a link keeps failing and returning', async () => {
    await withSwarm({ ...TWO_BROKERS, ...IDLE }, async (swarm) => {
      await swarm.startAll();
      for (let round = 0; round < 30; round += 1) {
        swarm.secondBroker.setRoute(['r1'], 'cut');
        await swarm.run(15 * SECOND_MS);
        swarm.secondBroker.setRoute(['r1'], 'up');
        await swarm.run(20 * SECOND_MS);
      }
      expect(warnings(swarm).length).toBeOneOf([1, 2, 3]);
      await swarm.run(3 * MINUTE_MS);
      expect(swarm.status('r1').alarm).toBeNull();
    });
  });
});

describe('a broker with UDP', () => {
  test.each(['broker', 'udp'])('charging continues when the %s link falls silent', async (link) => {
    await withSwarm({ ...WITH_UDP, speed: 10 }, async (swarm) => {
      const network = new UdpNetwork(swarm);
      await chargesThrough(swarm, () => {
        if (link === 'udp') network.loss = 1;
        else swarm.broker.setRoute(swarm.members, 'blackhole');
      });
      const name = link === 'udp' ? link : `${BROKER_URL}:1883`;
      expectLinkDown(swarm, name);
      network.loss = 0;
      swarm.broker.setRoute(swarm.members, 'up');
      await swarm.run(20 * SECOND_MS);
      expectNoAlarm(swarm);
    });
  });

  test('peers that are switched off and on again raise no alarm', async () => {
    await withSwarm({ ...WITH_UDP, ...IDLE, expectedAlarms: ['no-majority'] }, async (swarm) => {
      new UdpNetwork(swarm);
      await swarm.startAll();
      await swarm.run(MINUTE_MS);
      for (const id of ['r2', 'r3', 'p1']) swarm.crash(id);
      await swarm.run(5 * MINUTE_MS);
      for (const id of ['r2', 'r3', 'p1']) await swarm.start(id);
      await swarm.run(MINUTE_MS);
      expect(warnings(swarm)).toEqual([]);
    });
  });

  test('names that never resolve delay no charge, and raise the alarm', async () => {
    await withSwarm({ ...WITH_UDP, speed: 30 }, async (swarm) => {
      new UdpNetwork(swarm).names.clear();
      await chargesThrough(swarm, () => {});
      expectLinkDown(swarm, 'udp');
    });
  });
});

describe('a broker with a serial radio as backup', () => {
  const unplugAll = ({ channel, members }: VirtualSwarm) => {
    for (const station of members.keys()) channel!.ether.unplug(station);
  };

  test.each([
    ['HC-12', HC12],
    ['SiK', SERIAL_RADIO],
  ])('charging continues over %s when the broker freezes', async (_name, serial) => {
    const radio = `[${FIRST}, ${serial}]`;
    await withSwarm({ ...WITH_SERIAL, radio }, async (swarm) => {
      await chargesThrough(swarm, () => swarm.broker.setRoute(swarm.members, 'blackhole'));
    });
  });

  test('charging continues when the modules fall silent, and members notice it', async () => {
    await withSwarm(WITH_SERIAL, async (swarm) => {
      await chargesThrough(swarm, () => unplugAll(swarm));
      await swarm.run(3 * MINUTE_MS);
      const followers = swarm.members.filter((id) => id !== swarm.leader());
      expectLinkDown(swarm, 'serial', followers);
      for (const station of swarm.members.keys()) swarm.channel!.ether.plug(station);
      await swarm.run(MINUTE_MS);
      expectNoAlarm(swarm);
    });
  });

  test('replies to the network copy do not collide with the request on the air', async () => {
    await withSwarm({ ...WITH_SERIAL, speed: 20, traceFrames: true }, async (swarm) => {
      await swarm.startAll();
      await swarm.eachEnters();
      const { ether } = swarm.channel!;
      const [before, since] = [ether.statistics(), swarm.mark()];
      await swarm.run(20 * MINUTE_MS);
      const after = ether.statistics();
      const frames = after.frames - before.frames;
      expect(frames).toBeGreaterThan(200);
      expect(after.collisions - before.collisions).toBeLessThan(frames / 20);
      expect(drops(swarm, 'replayed', since)).toEqual([]);
      expect(warnings(swarm)).toEqual([]);
    });
  });

  test.each(['r1', 'r3', 'p1'])('%s takes part while only it has no network', async (id) => {
    await withSwarm({ ...WITH_SERIAL, speed: 10 }, async (swarm) => {
      await chargesThrough(swarm, () => swarm.broker.setRoute([id], 'cut'));
      await swarm.eachEnters();
    });
  });

  test.each([
    [[], undefined],
    [['telemetry.gateway=p1'], 'p1'],
  ])('with %j, telemetry comes via %s', async (set, via) => {
    await withSwarm({ ...WITH_SERIAL, speed: 10, telemetry: true, set }, async (swarm) => {
      const operator = new Operator(swarm);
      await swarm.startAll();
      await swarm.eachEnters();
      const state = operator.json(topicOf('r1', 'state')).at(-1);
      expect([state?.id, state?.via]).toEqual(['r1', via]);
      expect(await operator.command('r1', 'hold')).toMatchObject({ status: 'ok' });
      expect(warnings(swarm)).toEqual([]);
    });
  });

  test('a radio that loses a fifth of its frames raises no alarm', async () => {
    await withSwarm({ ...WITH_SERIAL, speed: 5 }, async (swarm) => {
      swarm.channel!.ether.setImpairments({ loss: 0.2 });
      await swarm.startAll();
      await swarm.run(120 * MINUTE_MS);
      expect(warnings(swarm)).toEqual([]);
    });
  });
});
