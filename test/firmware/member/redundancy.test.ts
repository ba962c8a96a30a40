/** Members with several links, in virtual time and with default timing. */

import { describe, expect, test } from 'vitest';
import { headerOf } from '../../../src/wire/frame.ts';
import { PORT, UdpNetwork } from '../radio/udp/network.ts';
import { SECOND_BROKER_URL } from './machine.ts';
import { Operator, topicOf } from './operator.ts';
import {
  chargesThrough,
  each,
  FIRST,
  HC12,
  IDLE,
  SECOND,
  TWO_BROKERS,
  tap,
  WITH_SERIAL,
  warnings,
} from './redundancy.ts';
import { SERIAL_RADIO } from './serial-channel.ts';
import { MINUTE_MS, SECOND_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const SECOND_LOST = `redundancy lost: ${SECOND_BROKER_URL} is down`;

const alarms = (swarm: VirtualSwarm, ids = swarm.members) =>
  ids.map((id) => swarm.status(id).alarm);

describe('two brokers', () => {
  test('charging continues after a broker is cut', async () => {
    await withSwarm({ ...TWO_BROKERS, speed: 60 }, async (swarm) => {
      await chargesThrough(swarm, () => swarm.broker.setRoute(swarm.members, 'cut'));
      expect(swarm.lines({ event: 'suspect' })).toEqual([]);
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
    await withSwarm({ ...QUIET, expectedAlarms: ['no-majority'] }, async (swarm) => {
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

  test('gives way to any other alarm', async () => {
    const expectedAlarms = ['battery-critical'] as const;
    await withSwarm({ ...TWO_BROKERS, batteries: [5, 100, 100], expectedAlarms }, async (swarm) => {
      swarm.secondBroker.setRoute(swarm.members, 'cut');
      for (const id of swarm.robots) await swarm.start(id);
      await swarm.run(MINUTE_MS);
      expect(alarms(swarm, ['r1', 'r2'])).toEqual([
        expect.stringMatching(/^battery at \d+ %: r1 /),
        SECOND_LOST,
      ]);
    });
  });

  test('distinguishes reduced redundancy from none', async () => {
    const radio = `[${FIRST}, ${SECOND}, ${SERIAL_RADIO}]`;
    await withSwarm({ ...IDLE, radio }, async (swarm) => {
      swarm.channel!.missing.add('p1');
      await swarm.startAll();
      // The first connection may take a minute.
      await swarm.run(70 * SECOND_MS);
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
});

describe('a broker with a serial radio as backup', () => {
  test('a robot without a network charges over the serial link', async () => {
    await withSwarm({ ...WITH_SERIAL, speed: 30 }, async (swarm) => {
      await chargesThrough(swarm, () => swarm.broker.setRoute(['r1'], 'cut'));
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
});
