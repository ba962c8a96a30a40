/** A link's `retainedTopics`, on brokers that differ in how they deliver. */

import { expect, test } from 'vitest';
import { type Quirks, QuirkyBroker, RABBITMQ } from '../../support/quirky-broker.ts';
import { until } from '../../support/until.ts';
import { linkTo } from './link.ts';

const TOPICS = Array.from({ length: 200 }, (_, index) => `robots/r${index}/state`);

/** Resolves to all messages that a new link receives until it has fetched everything. */
async function receive(broker: QuirkyBroker): Promise<string[]> {
  const received: string[] = [];
  linkTo(broker.url, {
    timing: { firstRetryMs: 5 },
    topics: ['robots/+/state', 'end'],
    retainedTopics: TOPICS,
    onRetainedFetched: () => broker.publish('end', 'x'),
    onMessage: (topic, payload) => received.push(`${topic} ${Buffer.from(payload)}`),
  });
  await until('the fetch ends', () => received.includes('end x'));
  await until('only the wildcards remain', () => broker.filters.length === 2);
  return received.slice(0, -1);
}

test.each<[string, Quirks]>([
  ['Mosquitto', {}],
  ['RabbitMQ', RABBITMQ],
  ['NATS', { copyPerFilter: true }],
])('each retained message arrives once, as on %s', async (_name, quirks) => {
  const broker = await QuirkyBroker.start(quirks);
  const kept = TOPICS.filter((_, index) => index % 3 > 0);
  for (const topic of kept) broker.publish(topic, 'old', true);
  expect(await receive(broker)).toEqual(kept.map((topic) => `${topic} old`));
});

test('live messages arrive once while filters overlap, and a retained copy does not follow', async () => {
  const broker = await QuirkyBroker.start({ copyPerFilter: true });
  broker.onSubscribe = (filters) => {
    for (const topic of filters.filter((filter) => TOPICS.includes(filter)))
      for (const text of ['a', 'a', 'b']) broker.publish(topic, text, true);
  };
  expect(await receive(broker)).toEqual(
    TOPICS.flatMap((topic) => [`${topic} a`, `${topic} a`, `${topic} b`]),
  );
});

test('a broker that allows only the wildcards is still used', async () => {
  const broker = await QuirkyBroker.start({ forbidden: /^robots\/r/ });
  broker.publish(TOPICS[7]!, 'old', true);
  expect(await receive(broker)).toContain(`${TOPICS[7]} old`);
});
