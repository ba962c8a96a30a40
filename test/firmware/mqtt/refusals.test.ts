/** A link on a broker that refuses some of what the link sends. */

import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { openBrokerLink } from '../../../firmware/mqtt/broker-link.ts';
import { type ClusterLinkOptions, openClusterLink } from '../../../firmware/mqtt/cluster-link.ts';
import { largestPayload } from '../../../firmware/mqtt/probe.ts';
import { type OutgoingMessage, Refusals } from '../../../firmware/mqtt/refusals.ts';
import { openMqttRadio } from '../../../firmware/radio/mqtt-radio.ts';
import { NO_CREDENTIALS } from '../../../firmware/settings/broker-url.ts';
import { QuirkyBroker } from '../../support/quirky-broker.ts';
import { until } from '../../support/until.ts';

const utf8 = (text: string) => new TextEncoder().encode(text);
const timing = { firstRetryMs: 5, longestRetryMs: 20 };

afterEach(() => void vi.restoreAllMocks());

/** Like a member: on every connect it publishes its status, an announcement and a state. */
function member(url: ClusterLinkOptions['url'], options: Partial<ClusterLinkOptions> = {}) {
  const log: string[] = [];
  const received: string[] = [];
  const publish = (topic: string, text: string) => link.publish(utf8(topic), utf8(text), true);
  const link = openClusterLink({
    ...{ url, timing, clientName: 'member', isOnly: true, backlogBytes: 65_536 },
    topics: ['birth', 'cmd'],
    will: { topic: 'status', payload: 'offline' },
    onUp() {
      publish('status', 'online');
      publish('announcement', 'a'.repeat(7000));
      publish('state', 's'.repeat(600));
    },
    onDown: (reason) => log.push(reason),
    onWarning: (message) => log.push(message),
    onMessage: (topic) => received.push(topic),
    ...options,
  });
  onTestFinished(() => link.close());
  return { link, log, received, publish };
}

const connects = (broker: QuirkyBroker) => broker.connects.filter((id) => id === 'member').length;

/** Waits for the last message of a connect, then shows that this connection lasts and works. */
async function expectStable(
  broker: QuirkyBroker,
  { received, publish }: ReturnType<typeof member>,
) {
  await until('the state arrives', () => broker.published.includes('state'));
  const before = connects(broker);
  publish('announcement', 'a'.repeat(7000));
  publish('end', 'x');
  broker.publish('cmd', 'x');
  await until(
    'both directions work',
    () => received.includes('cmd') && broker.published.includes('end'),
  );
  expect(connects(broker)).toBe(before);
}

describe('a broker that closes the connection', () => {
  test.each(['one broker', 'a cluster'])(
    'on a large message keeps the others (%s)',
    async (kind) => {
      const broker = await QuirkyBroker.start({ maxPacketBytes: 4000 });
      const robot = member(kind === 'a cluster' ? [broker.url, broker.url] : broker.url);
      await expectStable(broker, robot);
      expect(connects(broker)).toBe(kind === 'a cluster' ? 7 : 4);
      expect(robot.log.at(-1)).toMatch(/7000 bytes on announcement.*too large.*max_packet_size/);
      expect(String(broker.retained.get('status'))).toBe('online');
    },
  );

  test('gets the large message once it has been restarted with a higher limit', async () => {
    const broker = await QuirkyBroker.start({ maxPacketBytes: 4000 });
    const robot = member(broker.url);
    await expectStable(broker, robot);
    // A close during the trial of `end` would be blamed on it. A repeat follows that trial.
    robot.publish('end', 'y');
    await until('the trial is over', () => String(broker.retained.get('end')) === 'y');
    broker.quirks = {};
    broker.dropClients();
    await until('the announcement arrives', () => broker.retained.has('announcement'));
  });

  test('on a forbidden topic keeps the others', async () => {
    const broker = await QuirkyBroker.start({ forbidden: /^state$/ });
    const { log, publish } = member(broker.url);
    await until('the cause is logged', () => /on state.*allow this user/.test(log.join()));
    await until('later messages arrive', () => publish('end', 'x') && broker.retained.has('end'));
    expect(log.join()).not.toContain('too large');
    expect(connects(broker)).toBe(4);
  });

  test('on a forbidden filter keeps the other filters', async () => {
    const broker = await QuirkyBroker.start({ forbidden: /^birth$/ });
    const robot = member(broker.url);
    await expectStable(broker, robot);
    expect(robot.log.at(-1)).toContain('does not allow this user to subscribe to birth;');
  });

  test('on a large SUBSCRIBE gets smaller ones', async () => {
    const broker = await QuirkyBroker.start({ maxPacketBytes: 200 });
    const topics = Array.from({ length: 300 }, (_, index) => `roost/orchard/radio/zone-${index}`);
    member(broker.url, { topics, onUp() {} });
    await until('all are subscribed', () => broker.filters.length === topics.length);
  });

  test('on anything retained gets messages and a will without retain', async () => {
    const broker = await QuirkyBroker.start({ noRetain: true });
    const robot = member(broker.url);
    await expectStable(broker, robot);
    expect(robot.log.at(-1)).toMatch(/refuses retained messages.*retain_available/);
    broker.published.length = 0;
    broker.onPublish = (_topic, payload) => broker.published.push(String(payload));
    broker.dropClients();
    await until('the will arrives', () => broker.published.includes('offline'));
  });

  test.each([
    ['with', { topic: 'status', payload: 'offline', qos: 1 }],
    ['without', { topic: 'status', payload: 'offline' }],
  ] as const)('on QoS 1 gets QoS 0, %s such a will', async (_name, will) => {
    const broker = await QuirkyBroker.start({ noQos: true });
    const { link, log } = member(broker.url, { will, onUp: () => link.assure('feed', 'ONLINE') });
    await until('the message is retained', () => broker.retained.has('feed'));
    expect(log.at(-1)).toContain('max_qos');
  });

  test('on the topic of the will is used without a will', async () => {
    const broker = await QuirkyBroker.start({ forbidden: /^will$/ });
    const robot = member(broker.url, { will: { topic: 'will', payload: 'offline' } });
    await expectStable(broker, robot);
    expect(robot.log.at(-1)).toContain('refuses the last will on will');
  });

  test('on large radio frames still carries the small ones', async () => {
    const broker = await QuirkyBroker.start({ maxPacketBytes: 150 });
    const reasons: string[] = [];
    const heard: number[] = [];
    const radio = openMqttRadio({
      ...{ url: broker.url, topic: 'radio', connect: timing },
      listener: {
        onLink(isUp, reason) {
          reasons.push(reason);
          if (isUp) for (const bytes of [40, 200, 41]) radio.send(new Uint8Array(bytes));
        },
        onFrame: ({ length }) => heard.push(length),
        onDrop() {},
      },
    });
    onTestFinished(() => radio.close());
    await until('the frame after the large one arrives', () => heard.includes(41));
    expect(reasons.at(-2)).toMatch(/200 bytes on radio.*too large/);
  });

  test('for no reason loses no message afterwards', async () => {
    const broker = await QuirkyBroker.start();
    let drops = 0;
    broker.onPublish = (topic) => topic === 'announcement' && ++drops <= 2 && broker.dropClients();
    const { log } = member(broker.url);
    await until('the third announcement arrives', () => drops === 3);
    expect(log.join()).not.toContain('not sent');
  });
});

describe('disconnects that are not refusals', () => {
  const frame = (bytes: number): OutgoingMessage => ({
    topic: 'radio',
    payload: new Uint8Array(bytes),
    retain: false,
    qos: 0,
  });

  test('withhold no frame if every connection ends right after its start', async () => {
    const broker = await QuirkyBroker.start();
    let cuts = 0;
    broker.onSubscribe = () => ++cuts <= 6 && setImmediate(() => broker.dropClients());
    const reasons: string[] = [];
    let isHeard = false;
    const radio = openMqttRadio({
      ...{ url: broker.url, topic: 'radio', connect: timing },
      listener: {
        onLink: (isUp, reason) => (isUp ? radio.send(new Uint8Array(40)) : reasons.push(reason)),
        onFrame() {
          isHeard ||= cuts > 6;
        },
        onDrop() {},
      },
    });
    onTestFinished(() => radio.close());
    await until('a frame arrives', () => isHeard);
    expect(reasons.join()).not.toContain('not sent');
  });

  test('withhold no message if the broker stalls before each of them', async () => {
    const broker = await QuirkyBroker.start();
    const now = performance.now.bind(performance);
    let stalls = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => now() + stalls * 2000);
    broker.onPublish = (topic) => {
      if (topic !== 'announcement' || stalls === 4) return;
      stalls += 1;
      broker.dropClients();
    };
    const { log } = member(broker.url);
    await until('the state arrives', () => broker.retained.has('state'), 30_000);
    expect([stalls, log.join()]).toEqual([4, expect.not.stringContaining('not sent')]);
  });

  test('withhold no message like one that has passed', () => {
    const refusals = new Refusals();
    refusals.trialPassed(frame(40));
    refusals.trialFailed(frame(60), 'b');
    refusals.trialFailed(frame(40), 'b');
    expect(refusals.restrict(frame(60))).not.toBeNull();
  });

  test('are forgotten once the message passes', () => {
    const refusals = new Refusals();
    for (const _ of [1, 2]) refusals.trialFailed(frame(60), 'b');
    refusals.trialPassed(frame(60));
    expect(refusals.trialFailed(frame(80), 'b')).toBeNull();
  });

  test('do not cost a subscription for the rest of the connection', async () => {
    const broker = await QuirkyBroker.start({ forbidden: /^cmd$/ });
    const link = openBrokerLink({
      ...{ url: broker.url, timing, clientName: 'member', backlogBytes: 1024 },
      topics: ['birth', 'cmd'],
      refusals: new Refusals(500),
      onWarning() {
        broker.quirks = {};
      },
      ...{ onUp() {}, onDown() {}, onMessage() {} },
    });
    onTestFinished(() => link.close());
    await until('the filter is subscribed', () => broker.filters.includes('cmd'));
  });

  test('do not lower the measured size limit', async () => {
    const broker = await QuirkyBroker.start();
    let cuts = 0;
    broker.onPublish = (_topic, { length }) =>
      length === 5000 && ++cuts === 1 && broker.dropClients();
    const target = { url: broker.url, credentials: NO_CREDENTIALS };
    expect(await largestPayload(target, 'probe', 5000)).toBe(5000);
  });
});

test('a refused filter takes a link down only if it has no use for the others', async () => {
  const broker = await QuirkyBroker.start({ refusedFilters: /^birth$/ });
  await expectStable(broker, member(broker.url));
  const { log } = member(broker.url, { topics: ['birth'], onUp: () => log.push('up') });
  await until('the link reports', () => log.length > 0);
  expect(log).toEqual([expect.stringContaining('subscribe to birth')]);
});

describe('a broker that drops large messages silently', () => {
  test.each([
    [4000, ['announcement']],
    [500, ['announcement', 'state']],
  ])('is reported at a limit of %i bytes', async (maxPayloadBytes, topics) => {
    const broker = await QuirkyBroker.start({ maxPayloadBytes });
    const { log } = member(broker.url, { probeTopic: 'probe' });
    await until('the warnings are logged', () => log.length === topics.length);
    expect(log).toEqual(
      topics.map((topic) =>
        expect.stringMatching(`drops the message on ${topic},.*too large.*message_size_limit`),
      ),
    );
    expect(connects(broker)).toBe(1);
  });

  test.each([
    ['publishes nothing if it can read the message back', {}, false],
    [
      'does not take a missing right to read for a limit',
      { refusedFilters: /^announcement$/ },
      true,
    ],
  ])('the test %s', async (_name, quirks, isPublished) => {
    const broker = await QuirkyBroker.start(quirks);
    const { log } = member(broker.url, { probeTopic: 'probe' });
    let hasProbed = false;
    broker.onSubscribe = (filters) => {
      hasProbed ||= filters.includes(isPublished ? 'probe' : 'announcement');
    };
    await until('the probe has left', () => hasProbed && broker.filters.length === 2);
    expect([log, broker.published.includes('probe')]).toEqual([[], isPublished]);
  });
});

test('a refused operation is retried with a growing backoff', () => {
  let nowMs = 1;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const message = (bytes: number): OutgoingMessage => ({
    topic: 't',
    payload: new Uint8Array(bytes),
    retain: false,
    qos: 0,
  });
  const refusals = new Refusals();
  refusals.trialPassed(message(10));
  refusals.trialFailed(message(5000), 'b');
  const trialMinutes: number[] = [];
  for (let minute = 0; minute < 24 * 60; minute += 1, nowMs += 60_000) {
    expect(refusals.restrict(message(2000))).not.toBeNull();
    if (refusals.restrict(message(5000)) === null) continue;
    trialMinutes.push(minute);
    refusals.trialFailed(message(5000), 'b');
  }
  expect(trialMinutes).toEqual([0, 1, 7, 43, 259]);
});
