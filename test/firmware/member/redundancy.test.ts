/** Members with several links, in virtual time and with default timing. */

import { describe, expect, test } from 'vitest';
import { headerOf } from '../../../src/wire/frame.ts';
import { ALARM } from '../../integration/processes/alarm-patterns.ts';
import { PORT, UdpNetwork } from '../radio/udp/network.ts';
import { SECOND_BROKER_URL } from './machine.ts';
import type { MemoryBroker } from './memory-broker.ts';
import { Operator, topicOf } from './operator.ts';
import { SERIAL_RADIO } from './serial-channel.ts';
import { BROKER_URL, MINUTE_MS, SECOND_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const FIRST = `{ mqtt: "${BROKER_URL}" }`;
const SECOND = `{ mqtt: "${SECOND_BROKER_URL}" }`;
const HC12 = '{ serial: { driver: transparent, path: ./ports/%id } }';

/** A charge takes 30 minutes, so an outage outlasts the docked lease of 3 minutes. */
const TWO_BROKERS = { batteries: [30, 31, 32], radio: `[${FIRST}, ${SECOND}]` };
/** HC-12 modules do not listen before they send, so badly timed frames collide. */
const WITH_SERIAL = { batteries: [30, 31, 32], radio: `[${FIRST}, ${HC12}]` };
/** No robot needs the pad, so only the leader sends. */
const IDLE = { batteries: [100, 100, 100] };

const RADIO_TOPIC = 'roost/virtual/radio/test';
const SECOND_LOST = `redundancy lost: ${SECOND_BROKER_URL} is down`;

const warnings = ({ log }: VirtualSwarm) => log.filter(({ message }) => /redundancy/.test(message));
const alarms = (swarm: VirtualSwarm, ids = swarm.members) =>
  ids.map((id) => swarm.status(id).alarm);
const each = <T>(ids: readonly string[], value: T) => ids.map(() => value);

/** The frames that members dropped for a reason. Needs `traceFrames`. */
const drops = (swarm: VirtualSwarm, reason: string, since = 0) =>
  swarm.lines({ event: 'drop', reason }, since);

/** A client of a broker that records the radio topic and can publish to it. */
function tap(broker: MemoryBroker) {
  const frames: Uint8Array[] = [];
  const link = broker.openLink('tap', {
    ...{ url: '', clientName: 'tap', backlogBytes: 0, topics: [RADIO_TOPIC] },
    ...{ onUp() {}, onDown() {} },
    onMessage: (_topic, frame) => void frames.push(frame),
  });
  return {
    frames,
    send: (frame: Uint8Array) => link.publish(Buffer.from(RADIO_TOPIC), frame, false),
  };
}

/** Fails a link during a charge. That charge must finish, and the other robots must follow. */
async function chargesThrough(swarm: VirtualSwarm, fail: () => void): Promise<void> {
  await swarm.startAll();
  const { from: robot } = await swarm.nextCharge();
  const failed = swarm.mark();
  fail();
  await swarm.line({ event: 'exit', from: robot }, failed);
  await swarm.eachEnters(
    swarm.robots.filter((id) => id !== robot),
    failed,
  );
  expect(swarm.lines(({ event, reason }) => event === 'exit' && reason !== 'done')).toEqual([]);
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

  test('a member that restarts while its frames are delayed is no duplicate identity', async () => {
    await withSwarm({ ...TWO_BROKERS, speed: 60 }, async (swarm) => {
      swarm.secondBroker.setDelay(swarm.members, 400);
      await swarm.startAll();
      for (let restarts = 0; restarts < 6; restarts += 1) {
        await swarm.run(500 + 100 * restarts);
        swarm.crash('r3');
        await swarm.start('r3');
      }
      await swarm.eachEnters();
      expect(swarm.status('r3').standing).toBe('member');
    });
  });

  test.each(['broker', 'secondBroker'] as const)(
    'a second process with the same id stops, even if it cannot reach %s',
    async (which) => {
      await withSwarm({ ...TWO_BROKERS, ...IDLE }, async (swarm) => {
        await swarm.startAll();
        await swarm.leads('r3');
        swarm[which].setRoute(['twin'], 'cut');
        const before = swarm.mark();
        await swarm.startOn('twin', 'r1');
        expect(await swarm.stopped('twin')).toMatchObject({ how: 'twin' });
        // The judge would take the second process for a restart of r1.
        swarm.trace.length = before;
      });
    },
  );

  test('a member starts without waiting for a link that never connects', async () => {
    await withSwarm({ ...TWO_BROKERS, ...IDLE }, async (swarm) => {
      swarm.broker.setRoute(swarm.members, 'blackhole');
      await swarm.startAll();
      await swarm.run(100);
      expect(swarm.lines({ event: 'boot' })).toHaveLength(swarm.members.length);
    });
  });
});

describe('the redundancy alarm', () => {
  const QUIET = { ...TWO_BROKERS, ...IDLE };

  test('is logged and published with the status of each link, and clears on recovery', async () => {
    await withSwarm({ ...QUIET, telemetry: true }, async (swarm) => {
      const operator = new Operator(swarm);
      const state = () => operator.json(topicOf('r3', 'state')).at(-1);
      await swarm.startAll();
      await swarm.leads('r3');
      swarm.secondBroker.setRoute(swarm.members, 'cut');
      await swarm.run(12 * SECOND_MS);
      expect(alarms(swarm)).toEqual(each(swarm.members, SECOND_LOST));
      expect(warnings(swarm)[0]?.message).toBe(`radio: ${SECOND_LOST} (the broker is unreachable)`);
      expect(state()).toMatchObject({
        alarm: SECOND_LOST,
        links: [{ up: true }, { name: SECOND_BROKER_URL, transport: 'mqtt', up: false }],
      });

      swarm.secondBroker.setRoute(swarm.members, 'up');
      await swarm.run(17 * SECOND_MS);
      expect(alarms(swarm)).toEqual(each(swarm.members, null));
      expect(state()).toMatchObject({ alarm: null, links: [{ up: true }, { up: true }] });
    });
  });

  test('stays off at a start, for a short outage, while peers are off, and at a stop', async () => {
    await withSwarm({ ...QUIET, expectedAlarms: [ALARM.noMajority] }, async (swarm) => {
      await swarm.start('r1');
      await swarm.run(MINUTE_MS);
      for (const id of ['r2', 'r3', 'p1']) await swarm.start(id);
      await swarm.run(MINUTE_MS);
      swarm.secondBroker.setRoute(swarm.members, 'cut');
      await swarm.run(3 * SECOND_MS);
      swarm.secondBroker.setRoute(swarm.members, 'up');
      await swarm.run(MINUTE_MS);
      for (const id of ['r2', 'r3', 'p1']) swarm.crash(id);
      await swarm.run(5 * MINUTE_MS);
      swarm.stop('r1', 'SIGTERM');
      await swarm.stopped('r1');
      expect(warnings(swarm)).toEqual([]);
    });
  });

  test('stays off while a stopping robot takes long to leave the pad', async () => {
    await withSwarm(
      { ...TWO_BROKERS, speed: 0.05, expectedAlarms: [/still blocking/] },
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

  test('is raised by a broker that is connected but carries only echoes and noise', async () => {
    await withSwarm(QUIET, async (swarm) => {
      const noise = tap(swarm.secondBroker);
      for (const id of ['r2', 'r3', 'p1']) await swarm.start(id, [`radio=${FIRST}`]);
      await swarm.start('r1');
      for (let second = 0; second < 30; second += 1) {
        noise.send(new Uint8Array(30).fill(second));
        await swarm.run(SECOND_MS);
      }
      expect(swarm.status('r1')).toMatchObject({ alarm: SECOND_LOST, alarmCode: 'link-down' });
      expect(warnings(swarm)).toEqual([
        { from: 'r1', message: expect.stringMatching(/not receiving/) },
      ]);
    });
  });

  test('stays on while a link keeps failing and returning', async () => {
    await withSwarm(QUIET, async (swarm) => {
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

  test('gives way to any other alarm', async () => {
    const expectedAlarms = [ALARM.runsLow];
    await withSwarm({ ...TWO_BROKERS, batteries: [5, 100, 100], expectedAlarms }, async (swarm) => {
      swarm.secondBroker.setRoute(swarm.members, 'cut');
      for (const id of swarm.robots) await swarm.start(id);
      await swarm.run(MINUTE_MS);
      expect(alarms(swarm, ['r1', 'r2'])).toEqual([
        expect.stringMatching(ALARM.runsLow),
        SECOND_LOST,
      ]);
    });
  });

  test('distinguishes reduced redundancy from none', async () => {
    const radio = `[${FIRST}, ${SECOND}, ${SERIAL_RADIO}]`;
    await withSwarm({ ...IDLE, radio }, async (swarm) => {
      swarm.channel!.missing.add('p1');
      await swarm.startAll();
      await swarm.run(20 * SECOND_MS);
      expect(swarm.status('p1').alarm).toBe('redundancy reduced: serial is down');
      swarm.secondBroker.setRoute(['p1'], 'cut');
      await swarm.run(20 * SECOND_MS);
      expect(swarm.status('p1').alarm).toBe(
        `redundancy lost: ${SECOND_BROKER_URL} and serial are down`,
      );
      swarm.broker.setRoute(['p1'], 'cut');
      await swarm.run(20 * SECOND_MS);
      expect(swarm.status('p1').alarm).toBe('redundancy lost: all links are down');
    });
  });
});

describe('a broker with UDP', () => {
  const WITH_UDP = { ...TWO_BROKERS, radio: `[${FIRST}, { udp: "%id.test:${PORT}" }]` };

  test.each(['broker', 'udp'])('charging continues when the %s link falls silent', async (link) => {
    await withSwarm({ ...WITH_UDP, speed: 10 }, async (swarm) => {
      const network = new UdpNetwork(swarm);
      await chargesThrough(swarm, () => {
        if (link === 'udp') network.loss = 1;
        else swarm.broker.setRoute(swarm.members, 'blackhole');
      });
      const name = link === 'udp' ? link : `${BROKER_URL}:1883`;
      expect(alarms(swarm)).toEqual(each(swarm.members, `redundancy lost: ${name} is down`));
      network.loss = 0;
      swarm.broker.setRoute(swarm.members, 'up');
      await swarm.run(20 * SECOND_MS);
      expect(alarms(swarm)).toEqual(each(swarm.members, null));
    });
  });

  test('peers that are switched off and on again raise no alarm', async () => {
    await withSwarm({ ...WITH_UDP, ...IDLE, expectedAlarms: [ALARM.noMajority] }, async (swarm) => {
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

  test('blocked UDP is noticed sooner than a slow radio sends eight heartbeats', async () => {
    const radio = `[{ udp: "%id.test:${PORT}" }, ${HC12}]`;
    await withSwarm({ ...IDLE, radio }, async (swarm) => {
      const network = new UdpNetwork(swarm);
      await swarm.startAll();
      await swarm.run(5 * MINUTE_MS);
      network.loss = 1;
      await swarm.run(45 * SECOND_MS);
      const followers = swarm.members.filter((id) => id !== swarm.leader());
      expect(alarms(swarm, followers)).toEqual(each(followers, 'redundancy lost: udp is down'));
    });
  });

  test('names that never resolve delay no charge, and raise the alarm', async () => {
    await withSwarm({ ...WITH_UDP, speed: 30 }, async (swarm) => {
      new UdpNetwork(swarm).names.clear();
      await chargesThrough(swarm, () => {});
      expect(alarms(swarm)).toEqual(each(swarm.members, 'redundancy lost: udp is down'));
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
      expect(alarms(swarm, followers)).toEqual(each(followers, 'redundancy lost: serial is down'));
      for (const station of swarm.members.keys()) swarm.channel!.ether.plug(station);
      await swarm.run(MINUTE_MS);
      expect(alarms(swarm)).toEqual(each(swarm.members, null));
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

  test('a radio that loses a fifth of its frames raises no alarm', async () => {
    await withSwarm({ ...WITH_SERIAL, speed: 5 }, async (swarm) => {
      swarm.channel!.ether.setWeather({ loss: 0.2 });
      await swarm.startAll();
      await swarm.run(120 * MINUTE_MS);
      expect(warnings(swarm)).toEqual([]);
    });
  });

  test('the duty cycle limits the serial link and not the network', async () => {
    const set = ['radio.serial.dutyPercent=0.1'];
    await withSwarm({ ...WITH_SERIAL, speed: 30, set, traceFrames: true }, async (swarm) => {
      await swarm.startAll();
      await swarm.line({ event: 'drop', reason: 'unsent-duty-cycle' });
      await swarm.eachEnters();
      await swarm.eachEnters();
    });
  });

  test('a repeater repeats on the serial link what it heard there, and nothing on the network', async () => {
    await withSwarm({ ...WITH_SERIAL, speed: 10, repeater: true }, async (swarm) => {
      const { frames } = tap(swarm.broker);
      // r1 has no network and hears only the pad. The pad gets the others' network copies first.
      swarm.broker.setRoute(['r1'], 'cut');
      for (const other of ['r2', 'r3']) swarm.channel!.cut('r1', other);
      await swarm.startAll();
      await swarm.line({ event: 'leader', from: 'r1', leader: 'r3' });
      await swarm.eachEnters(swarm.robots, 0);
      const texts = frames.map((frame) => Buffer.from(frame).toString('hex'));
      expect(new Set(texts).size).toBe(texts.length);
      expect(frames.filter((frame) => headerOf(frame)!.source === 0)).toEqual([]);
    });
  });

  test('a repeater does not repeat a frame that it heard only on the network', async () => {
    await withSwarm(
      { ...WITH_SERIAL, ...IDLE, repeater: true, traceFrames: true },
      async (swarm) => {
        swarm.broker.setRoute(['r1'], 'cut');
        swarm.channel!.missing.add('r3');
        await swarm.startAll();
        await swarm.run(10 * MINUTE_MS);
        const senders = swarm
          .lines({ event: 'rx', from: 'r1' })
          .map((line) => (line as { sender?: string }).sender);
        expect(senders).toContain('r2');
        expect(senders).not.toContain('r3');
      },
    );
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
});
