import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { NO_CREDENTIALS } from '../../../../firmware/mqtt/broker-access.ts';
import { type MqttRadioOptions, openMqttRadio } from '../../../../firmware/radio/mqtt-radio.ts';
import {
  type Air,
  allUp,
  isUp,
  radioContract,
  type Station,
  stationOn,
} from '../../../contracts/radio.ts';
import { startAedes } from '../../../support/aedes-broker.ts';
import { selfSigned } from '../../../support/certificate.ts';
import { normalize } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { startTcpProxy } from '../../../support/tcp-proxy.ts';
import { until } from '../../../support/until.ts';

const topic = 'roost/orchard/radio/east';
const quick = { firstRetryMs: 20, longestRetryMs: 100 };
const folder = scratchFolder();
const trusted = selfSigned();
setDefaultCACertificates([...getCACertificates('default'), trusted.cert]);

radioContract('the MQTT radio, over TLS,', async (): Promise<Air> => {
  const broker = await startAedes(trusted);
  return {
    open: (listener) => openMqttRadio({ url: broker.url, topic, listener, connect: quick }),
    fail: () => broker.kill(),
    restore: () => broker.restart(),
    dispose: () => broker.kill(),
  };
});

async function startBroker(certificate: ReturnType<typeof selfSigned>) {
  const broker = await startAedes(certificate);
  onTestFinished(() => broker.kill());
  return broker;
}

function radioOn(options: Omit<MqttRadioOptions, 'topic' | 'listener'>): Station {
  const station = stationOn((listener) =>
    openMqttRadio({ topic, listener, connect: quick, ...options }),
  );
  onTestFinished(() => station.radio.close());
  return station;
}

test('a certificate that is not trusted is told, with the mend', async () => {
  const broker = await startBroker(selfSigned());
  const station = radioOn({ url: broker.url });
  await until('a reason is told', () => station.links.length > 0);
  await sleep(150);
  expect(normalize(station.links)).toMatchInlineSnapshot(`
    [
      {
        "reason": "this machine does not trust the certificate of mqtts://127.0.0.1:<port>; specify its CA certificate with broker: { caFile: ./ca.crt }",
        "up": false,
      },
    ]
  `);
});

test('the authority that the configuration names is trusted, and no other', async () => {
  const [own, other] = [selfSigned(), selfSigned()];
  const broker = await startBroker(own);
  const caFile = join(folder, 'ca.crt');
  const credentials = { ...NO_CREDENTIALS, caFile };
  const station = radioOn({ url: broker.url, credentials });
  const reasonWith = async (content: string) => {
    const before = station.links.length;
    // The link may read the file at any moment, so it must never be half written.
    writeFileSync(`${caFile}.new`, content);
    renameSync(`${caFile}.new`, caFile);
    await until('another reason is reported', () => station.links.length > before);
    return normalize(station.links[before]!.reason);
  };
  await until('a reason is told', () => station.links.length > 0);
  expect(normalize(station.links[0]!.reason)).toMatchInlineSnapshot(
    `"the CA certificate <scratch>/ca.crt was not found; copy the broker's ca.crt to that path, or fix broker.caFile"`,
  );
  expect(await reasonWith('no certificate\n')).toMatchInlineSnapshot(
    `"<scratch>/ca.crt is not a valid CA certificate; copy the broker's ca.crt to that path, or fix broker.caFile"`,
  );
  // What the system trusts is not trusted here.
  expect(await reasonWith(other.cert)).toMatchInlineSnapshot(
    `"the certificate of mqtts://127.0.0.1:<port> was not signed by the CA in <scratch>/ca.crt; copy this broker's ca.crt to that path, or fix broker.caFile"`,
  );
  // Whoever renews it copies a file, and that is all; for a while with the old one in it.
  writeFileSync(caFile, `${other.cert}${own.cert}`);
  await allUp(station);
});

test('what was sent into a dead TLS connection does not come out when it heals', async () => {
  const broker = await startBroker(trusted);
  const proxy = await startTcpProxy(broker.port);
  onTestFinished(() => proxy.close());
  const connect = { ...quick, keepaliveSeconds: 1 };
  const [a, b] = [`mqtts://localhost:${proxy.port}`, broker.url].map((url) =>
    radioOn({ url, connect }),
  );
  await allUp(a!, b!);
  proxy.blackhole();
  for (let i = 0; i < 10; i++) a!.radio.send(Uint8Array.of(0xdd, i));
  await until('it is noticed', () => !isUp(a!));
  await sleep(50);
  proxy.heal();
  await allUp(a!);
  a!.radio.send(Uint8Array.of(1));
  await until('the next passes', () => b!.heard.includes('01'));
  await sleep(100);
  expect(b!.heard).toEqual(['01']);
});
