/** Roost on a single NATS server. processes/nats-cluster.test.ts covers the loss of a cluster's node. */

import { expect, onTestFinished, test } from 'vitest';
import { createVdaFeed } from '../../../firmware/telemetry/vda5050/feed.ts';
import { startNatsCluster } from '../../support/nats-cluster.ts';
import { until } from '../../support/until.ts';
import { runBrokerScenario } from './broker-scenario.ts';

async function startNats() {
  const { nodes, dispose } = await startNatsCluster(1);
  onTestFinished(dispose);
  const { url } = nodes[0]!;
  const version = await nodes[0]!.version();
  const supportsDots = version.localeCompare('2.10', 'en', { numeric: true }) > 0;
  return { name: `nats-${version}`, url, supportsDots };
}

test('a swarm charges, reports, obeys and shuts down on NATS', async () => {
  await runBrokerScenario(await startNats());
});

test('a feed that NATS refuses for the dot in its serial number names the setting', async () => {
  const { url, supportsDots } = await startNats();
  const log: string[] = [];
  const record = (level: string) => (message: string) => void log.push(`${level} ${message}`);
  const feed = createVdaFeed({
    ...{ url, version: '2.1', swarm: 'orchard', id: 'r1', wallMs: Date.now },
    log: { info: record('info'), warn: record('warn') },
    onCommand: () => ({ status: 'ok' }),
  });
  onTestFinished(() => feed.close());
  await until('the feed reports its connection', () => log.length > 0, 60_000);
  expect(log.join('\n')).toMatch(
    supportsDots ? /^info/m : /^warn.*telemetry\.vda5050SerialNumber/m,
  );
});
