// Assembled members over UDP, in virtual time and with default settings.

import { describe, expect, test } from 'vitest';
import { headerOf } from '../../../../src/wire/frame.ts';
import { MINUTE_MS, SECOND_MS } from '../../member/virtual-swarm.ts';
import { type Datagram, PORT } from './network.ts';
import {
  kindIn,
  logOf,
  NEW_IP,
  OUTAGE_ALARMS,
  OUTSIDER,
  withNetwork,
  withRunning,
} from './udp-swarm.ts';

describe('a swarm over UDP', () => {
  test('charges without a warning or a dropped frame, although each own name is 127.0.1.1', async () => {
    await withRunning({ traceFrames: true }, async (swarm, network) => {
      const since = swarm.mark();
      await swarm.eachEnters();
      expect(swarm.members.map((id) => network.listensOn(id))).toEqual([null, null, null, null]);
      expect(swarm.lines({ event: 'drop' }, since)).toEqual([]);
      expect(swarm.log.filter(({ message }) => message.startsWith('radio'))).toEqual([]);
    });
  });

  test('sends a WELCOME only to the members that it answers', async () => {
    await withRunning({}, async (swarm, network) => {
      const sinceMs = swarm.nowMs;
      swarm.crash('r1');
      await swarm.start('r1');
      await swarm.eachEnters();
      const welcomes = network.sent.filter(
        (one) => one.atMs >= sinceMs && kindIn(one) === 'welcome',
      );
      expect(new Set(welcomes.map(({ to }) => to.host))).toEqual(new Set(['10.0.0.1']));
    });
  });

  test('sends ENTER to the pad first, and keeps the order of frames for every member', async () => {
    await withRunning({}, async (_, network) => {
      const ofR1 = network.sent.filter(({ from }) => from.host === '10.0.0.1');
      const [first, ...copies] = ofR1.filter((one) => kindIn(one) === 'enter');
      expect(first!.to.host).toBe('10.0.0.4');
      expect(copies.filter(({ bytes }) => bytes === first!.bytes)).toHaveLength(2);
      for (const host of ['10.0.0.2', '10.0.0.3', '10.0.0.4']) {
        const sequences = ofR1.flatMap(({ to, bytes }) =>
          to.host === host ? [headerOf(bytes)!.sequence] : [],
        );
        expect(sequences).toEqual(sequences.toSorted((a, b) => a - b));
      }
    });
  });

  test('needs only one name of each pair to resolve', async () => {
    await withNetwork({}, async (swarm, network) => {
      network.names.delete('p1.test');
      await swarm.startAll();
      await swarm.eachEnters();
      expect(logOf(swarm, 'r1').match(/.*p1\.test.*/g)).toMatchInlineSnapshot(`
        [
          "radio: cannot resolve p1.test; retrying, and listening for that member in the meantime",
        ]
      `);
    });
  });

  test('starts before the network, reports that, and charges when it comes up', async () => {
    // The outage outlasts the batteries.
    const expectedAlarms = [...OUTAGE_ALARMS, 'battery-critical'] as const;
    await withNetwork({ expectedAlarms }, async (swarm, network) => {
      const ips = [...network.ips];
      network.ips.clear();
      await swarm.startAll();
      await swarm.run(10 * MINUTE_MS);
      expect(logOf(swarm, 'p1').match(/.*UDP.*/)?.[0]).toMatchInlineSnapshot(
        `"radio: no member heard over UDP for 10 s; check that the other members are running and that no firewall blocks port 7440"`,
      );
      for (const [id, ip] of ips) network.ips.set(id, ip);
      const upAtMs = swarm.nowMs;
      await swarm.line({ event: 'enter' });
      expect(swarm.nowMs - upAtMs).toBeLessThan(MINUTE_MS);
    });
  });

  test('reports the error of a network that goes away, once', async () => {
    await withRunning({ expectedAlarms: OUTAGE_ALARMS }, async (swarm, network) => {
      network.ips.delete('p1');
      await swarm.run(MINUTE_MS);
      expect(logOf(swarm, 'p1').match(/ENETUNREACH/g)).toHaveLength(1);
      network.ips.set('p1', '10.0.0.4');
      await swarm.eachEnters();
    });
  });
});

test('a member at a new address that no name points to is followed', async () => {
  await withRunning({}, async (swarm, network) => {
    network.ips.set('p1', NEW_IP);
    await swarm.nextCharge();
    expect(network.sentTo(NEW_IP).length).toBeGreaterThan(0);
  });
});

test('copies over two routes to one member are no replays, but a repeat on one route is', async () => {
  await withNetwork({ traceFrames: true }, async (swarm, network) => {
    const replays = () => swarm.lines({ event: 'drop', reason: 'replayed' }, 0);
    // p1 sends from a second interface too, whose copies arrive first.
    const isOfPad = ({ from }: Datagram) => from.host === network.ips.get('p1');
    network.tap = (datagram) => {
      if (isOfPad(datagram))
        network.inject(datagram.bytes, { host: NEW_IP, port: PORT }, datagram.to, 0);
    };
    await swarm.startAll();
    await swarm.eachEnters();
    expect(network.sentTo(NEW_IP).length).toBeGreaterThan(0);
    expect(replays()).toEqual([]);

    const { bytes, from, to } = network.sent.findLast((sent) => {
      return isOfPad(sent) && kindIn(sent) === 'admit' && sent.to.host === '10.0.0.1';
    })!;
    network.inject(bytes, from, to, 10);
    await swarm.run(SECOND_MS);
    expect(replays()).toHaveLength(1);
  });
});

describe('a non-member', () => {
  test('gets at most the handshake for replays of a member that is off', async () => {
    await withRunning({}, async (swarm, network) => {
      swarm.crash('r1');
      await swarm.run(MINUTE_MS);
      for (const { bytes, to } of network.sent) network.inject(bytes, OUTSIDER, to);
      await swarm.run(6 * SECOND_MS);
      const kinds = network.sentTo(OUTSIDER.host).map(kindIn);
      expect(kinds.filter((kind) => kind !== 'hello' && kind !== 'welcome')).toEqual([]);
      const sinceMs = swarm.nowMs;
      await swarm.start('r1');
      await swarm.eachEnters();
      expect(network.sentTo(OUTSIDER.host, sinceMs)).toEqual([]);
    });
  });
});
