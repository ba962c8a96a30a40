/** Which brokers `roost up` starts, and which it can do without. */

import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { readyBrokers } from '../../../tools/up/brokers.ts';
import { startAedes } from '../../support/aedes-broker.ts';
import { QuirkyBroker } from '../../support/quirky-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { absentBroker, linkSwarm, loopbackUdp } from '../link-swarm.ts';

const scratch = scratchFolder();
const UNREACHABLE = { about: 'unreachable' };

/** A broker with TLS is never started. */
const deadBroker = () => absentBroker('mqtts');

async function ready(radio: unknown, nodes: string[] = [], hasOtherLink = false) {
  const more = nodes.length === 0 ? {} : { telemetry: { mqtt: nodes } };
  const config = linkSwarm(scratch, radio, more).config();
  const lines: string[] = [];
  const needBroker = new Set(hasOtherLink ? [] : ['main']);
  const started = await readyBrokers([config], needBroker, (line) => lines.push(line));
  for (const broker of started) onTestFinished(() => broker.close());
  const warnings = lines.filter((line) => line.startsWith('warning: '));
  return { urls: started.map(({ url }) => url), warnings };
}

test('each missing local broker of a list is started', async () => {
  const urls = [await absentBroker(), await absentBroker()];
  expect(await ready(urls.map((mqtt) => ({ mqtt })))).toEqual({ urls, warnings: [] });
});

test.each([true, false])(
  'with homeAssistant: %s, up and doctor agree on a warning about MQTT 5',
  async (homeAssistant) => {
    const { url: mqtt } = await QuirkyBroker.start({ noMqtt5: true });
    const swarm = linkSwarm(scratch, { mqtt }, { telemetry: { mqtt, homeAssistant } });
    const lines: string[] = [];
    await readyBrokers([swarm.config()], new Set(), (line) => lines.push(line));
    const outputs = [lines.join(), (await swarm.roost('doctor', '--json')).stdout];
    for (const output of outputs)
      expect(/refuses MQTT 5.*Mosquitto/s.test(output)).toBe(homeAssistant);
  },
);

test('UDP alone needs no broker, not even that of its telemetry', async () => {
  const { link } = await loopbackUdp();
  expect(await ready(link, [], true)).toEqual({ urls: [], warnings: [] });
  expect((await ready(link, [await deadBroker()], true)).warnings).toHaveLength(2);
});

test('a dead broker is a warning while another link works, and an error otherwise', async () => {
  const [dead, other, { link }] = [await deadBroker(), await deadBroker(), await loopbackUdp()];
  const warnings = [expect.stringContaining(dead)];
  expect(await ready([{ mqtt: dead }, { mqtt: await absentBroker() }])).toMatchObject({ warnings });
  expect(await ready([{ mqtt: dead }, link], [], true)).toMatchObject({ warnings });
  await expect(ready([{ mqtt: dead }, link])).rejects.toMatchObject(UNREACHABLE);
  await expect(ready([{ mqtt: dead }, { mqtt: other }])).rejects.toMatchObject(UNREACHABLE);
  await expect(ready({ mqtt: dead })).rejects.toMatchObject(UNREACHABLE);
  await expect(ready({ mqtt: await absentBroker() }, [dead])).rejects.toMatchObject(UNREACHABLE);
});

test('the missing nodes of a cluster are one broker', async () => {
  const nodes = [await absentBroker(), await absentBroker()];
  await ready((await loopbackUdp()).link, nodes, true);
  const [sender, receiver] = await Promise.all(nodes.map((url) => connectAsync(url)));
  const received = new Promise((resolve) => receiver!.once('message', resolve));
  await receiver!.subscribeAsync('shared');
  await sender!.publishAsync('shared', '');
  expect(await received).toBe('shared');
  await Promise.all([sender!.endAsync(), receiver!.endAsync()]);
});

test('no broker replaces a node of a running cluster', async () => {
  const [running, stopped] = [await startAedes(), await absentBroker()];
  onTestFinished(() => running.kill());
  expect(await ready({ mqtt: running.url }, [stopped, running.url])).toEqual({
    urls: [],
    warnings: [expect.stringContaining(stopped)],
  });
});
