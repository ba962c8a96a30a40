// Assembled members over UDP, in virtual time and with default settings.

import { describe, expect, test } from 'vitest';
import { Chance } from '../../../../sim/world/chance.ts';
import { kindOf } from '../../../../src/wire/codec.ts';
import { headerOf } from '../../../../src/wire/frame.ts';
import { ALARM } from '../../../integration/processes/alarm-patterns.ts';
import { SEED } from '../../../support/seed.ts';
import { MINUTE_MS, SECOND_MS, type VirtualSwarm, withSwarm } from '../../member/virtual-swarm.ts';
import { type Datagram, PORT, UdpNetwork } from './network.ts';

const UDP = `{ udp: "%id.test:${PORT}" }`;
const OUTSIDER = { host: '10.0.0.66', port: PORT };
const NEW_IP = '10.0.0.99';
const OUTAGE_ALARMS = [ALARM.noMajority];

type Options = Partial<Parameters<typeof withSwarm>[0]>;
type Scenario = (swarm: VirtualSwarm, network: UdpNetwork) => Promise<void>;

function withNetwork(options: Options, scenario: Scenario) {
  const defaults = { batteries: [34, 36, 38], speed: 60, radio: UDP };
  return withSwarm({ ...defaults, ...options }, (swarm) => scenario(swarm, new UdpNetwork(swarm)));
}

/** The scenario begins when every robot has charged once. */
function withRunning(options: Options, scenario: Scenario) {
  return withNetwork(options, async (swarm, network) => {
    await swarm.startAll();
    await swarm.eachEnters();
    await scenario(swarm, network);
  });
}

const kindIn = ({ bytes }: Datagram) => kindOf(bytes[0]! & 0x3f);
const logOf = ({ log }: VirtualSwarm, id: string) =>
  log.flatMap(({ from, message }) => (from === id ? [message] : [])).join('\n');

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

  test('completes charges of real length at 10 % loss, and never reports the link as down', async () => {
    await withNetwork({ batteries: [34, 36], speed: 1 }, async (swarm, network) => {
      network.loss = 0.1;
      await swarm.startAll();
      await swarm.eachEnters();
      expect(swarm.lines({ event: 'exit' }).map(({ reason }) => reason)).toEqual(['done']);
      expect(logOf(swarm, 'p1')).not.toContain('no member heard');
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
      expect(logOf(swarm, 'r1').match(/cannot resolve p1.test/g)).toHaveLength(1);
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

  test('starts before the network, reports that, and charges when it comes up', async () => {
    await withNetwork({ expectedAlarms: OUTAGE_ALARMS }, async (swarm, network) => {
      const ips = [...network.ips];
      network.ips.clear();
      await swarm.startAll();
      await swarm.run(10 * MINUTE_MS);
      expect(logOf(swarm, 'p1')).toContain('no member heard over UDP');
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
      expect(logOf(swarm, 'p1').match(/sending fails: send ENETUNREACH/g)).toHaveLength(1);
      network.ips.set('p1', '10.0.0.4');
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
      { lostDisks: ['r1'], expectedAlarms: [ALARM.lostState] },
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
    ['at the same time', false],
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

describe('an outsider', () => {
  test('gets no answer to random, truncated, altered or oversized datagrams', async () => {
    await withRunning({}, async (swarm, network) => {
      const random = new Chance(SEED, 'datagrams');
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
