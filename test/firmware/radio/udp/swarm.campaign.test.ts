// The long runs of swarm.test.ts.

import { describe, expect, test } from 'vitest';
import { RandomStream } from '../../../../sim/world/random-stream.ts';
import { SEED } from '../../../support/seed.ts';
import { MINUTE_MS, SECOND_MS } from '../../member/virtual-swarm.ts';
import {
  kindIn,
  logOf,
  NEW_IP,
  OUTAGE_ALARMS,
  OUTSIDER,
  UDP,
  withNetwork,
  withRunning,
} from './udp-swarm.ts';

describe('a swarm over UDP', () => {
  test('completes charges of real length at 10 % loss, and never reports the link as down', async () => {
    await withNetwork({ batteries: [34, 36], speed: 1 }, async (swarm, network) => {
      network.loss = 0.1;
      await swarm.startAll();
      await swarm.eachEnters();
      expect(swarm.lines({ event: 'exit' }).map(({ reason }) => reason)).toEqual(['done']);
      expect(logOf(swarm, 'p1')).not.toMatch(/^radio/m);
    });
  });

  test('keeps the last addresses when the name server fails', async () => {
    await withRunning({}, async (swarm, network) => {
      network.names.clear();
      swarm.crash('p1');
      await swarm.run(2 * MINUTE_MS);
      await swarm.start('p1');
      await swarm.eachEnters();
    });
  });
});

describe('a member at a new address that no name points to', () => {
  test.each(['r1', 'r3', 'p1'])('%s is followed while it runs', async (id) => {
    await withRunning({}, async (swarm, network) => {
      network.ips.set(id, NEW_IP);
      const movedAtMs = swarm.nowMs;
      await swarm.run(4 * SECOND_MS);
      const senders = network.sentTo(NEW_IP, movedAtMs).map(({ from }) => from.host);
      expect(senders.length).toBeGreaterThan(0);
      await swarm.eachEnters();
      await swarm.eachEnters();
      expect(network.sentTo(network.names.get(`${id}.test`)!, movedAtMs + MINUTE_MS)).toEqual([]);
    });
  });

  test.each(['r1', 'p1'])('%s gets back in after a restart', async (id) => {
    await withRunning({}, async (swarm, network) => {
      swarm.crash(id);
      network.ips.set(id, NEW_IP);
      await swarm.start(id);
      await swarm.eachEnters();
    });
  });

  test('gets back in after losing its disk', async () => {
    await withRunning(
      { lostDisks: ['r1'], expectedAlarms: ['state-lost'] },
      async (swarm, network) => {
        swarm.crash('r1');
        await swarm.start('r1');
        await swarm.eachEnters();
        swarm.crash('r1');
        swarm.machine('r1').files.clear();
        network.ips.set('r1', NEW_IP);
        await swarm.start('r1');
        await swarm.eachEnters();
      },
    );
  });

  test('is found again by peers that restart', async () => {
    await withRunning({}, async (swarm, network) => {
      network.ips.set('p1', NEW_IP);
      await swarm.eachEnters();
      for (const id of swarm.robots) swarm.crash(id);
      for (const id of swarm.robots) await swarm.start(id);
      await swarm.eachEnters();
    });
  });

  test.each([
    ['simultaneously', false],
    ['and restarts', true],
  ])('is introduced to a member that moves %s', async (_, restarts) => {
    await withRunning({}, async (swarm, network) => {
      network.ips.set('p1', NEW_IP);
      network.ips.set('r1', '10.0.0.98');
      if (restarts) {
        swarm.crash('r1');
        await swarm.start('r1');
      }
      await swarm.eachEnters();
      await swarm.eachEnters();
    });
  });

  test('is followed when the broker delivers every frame first', async () => {
    const radio = `[{ mqtt: "mqtt://broker.invalid" }, ${UDP}]`;
    await withRunning({ radio }, async (swarm, network) => {
      network.delayMs = 40;
      network.ips.set('p1', NEW_IP);
      await swarm.run(10 * SECOND_MS);
      expect(new Set(network.sentTo(NEW_IP).map(({ from }) => from.host)).size).toBe(3);
    });
  });
});

test('members that all move at once find each other by name', async () => {
  await withRunning({ expectedAlarms: OUTAGE_ALARMS }, async (swarm, network) => {
    for (const [index, id] of swarm.members.entries()) {
      network.ips.set(id, `10.0.1.${index + 1}`);
      network.names.set(`${id}.test`, `10.0.1.${index + 1}`);
    }
    await swarm.eachEnters();
    await swarm.eachEnters();
  });
});

describe('a non-member', () => {
  test('gets no answer to random, truncated, altered or oversized datagrams', async () => {
    await withRunning({}, async (swarm, network) => {
      const random = new RandomStream(SEED, 'datagrams');
      network.tap = ({ bytes, to }) => {
        const altered = Uint8Array.from(bytes);
        altered[random.below(altered.length)]! ^= 1 << random.below(8);
        const noise = Uint8Array.from({ length: random.below(400) }, () => random.below(256));
        for (const junk of [altered, noise, bytes.slice(0, random.below(bytes.length))])
          network.inject(junk, OUTSIDER, to, 0);
      };
      await swarm.eachEnters();
      expect(network.sentTo(OUTSIDER.host)).toEqual([]);
    });
  });

  test('gets nothing for replays, whether immediate or old', async () => {
    await withRunning({}, async (swarm, network) => {
      for (const { bytes, to } of network.sent) network.inject(bytes, OUTSIDER, to);
      network.tap = ({ bytes, to }) => network.inject(bytes, OUTSIDER, to, 2);
      await swarm.eachEnters();
      expect(network.sentTo(OUTSIDER.host).map(kindIn)).toEqual([]);
    });
  });

  test.each([
    ['its configured address', '10.0.0.4'],
    ['a learned address', NEW_IP],
  ])('that overtakes every frame from changing ports takes nothing from %s', async (_, ip) => {
    await withRunning({}, async (swarm, network) => {
      network.ips.set('p1', ip);
      await swarm.run(10 * SECOND_MS);
      const sinceMs = swarm.nowMs;
      let port = 2000;
      network.tap = ({ bytes, from, to }) => {
        if (from.host === ip) network.inject(bytes, { ...OUTSIDER, port: port++ }, to, 0);
      };
      await swarm.eachEnters();
      const ofR1 = (host: string) =>
        network.sentTo(host, sinceMs).flatMap(({ from, bytes }) => {
          return from.host === '10.0.0.1' ? [bytes] : [];
        });
      expect(ofR1(ip)).toEqual(ofR1('10.0.0.2'));
    });
  });
});
