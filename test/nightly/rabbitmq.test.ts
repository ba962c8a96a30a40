import { onTestFinished, test } from 'vitest';
import { runBrokerScenario } from '../integration/peers/broker-scenario.ts';
import { startRabbitMq } from '../support/rabbitmq.ts';

test('a swarm charges, reports, obeys and shuts down on RabbitMQ', async () => {
  const { url, version, dispose } = await startRabbitMq();
  onTestFinished(dispose);
  console.log(`RabbitMQ ${version}`);
  await runBrokerScenario({ name: 'rabbitmq', url, supportsDots: false });
});
