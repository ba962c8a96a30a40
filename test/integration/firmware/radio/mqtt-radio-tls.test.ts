import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { NO_CREDENTIALS, readAuthority } from '../../../../firmware/mqtt/broker-access.ts';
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
import { brokerError, NOT_TRUSTED } from '../../../support/broker-error.ts';
import { selfSigned } from '../../../support/certificate.ts';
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

test('an untrusted certificate is reported once', async () => {
  const broker = await startBroker(selfSigned());
  const station = radioOn({ url: broker.url });
  await until('a reason is told', () => station.links.length > 0);
  await sleep(150);
  expect(station.links).toEqual([{ up: false, reason: brokerError(broker.url, NOT_TRUSTED) }]);
});

test('only the configured CA is trusted, and its file is read at each attempt', async () => {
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
    return station.links[before]!.reason;
  };
  await until('a reason is told', () => station.links.length > 0);
  expect(station.links[0]!.reason).toBe(readAuthority(caFile));
  expect(await reasonWith('no certificate\n')).toBe(readAuthority(caFile));
  // What the system trusts is not trusted here.
  expect(await reasonWith(other.cert)).toBe(brokerError(broker.url, NOT_TRUSTED, caFile));
  // A renewal only replaces the file, which holds both certificates for a while.
  writeFileSync(caFile, `${other.cert}${own.cert}`);
  await allUp(station);
});

test('frames sent into a dead TLS connection are not delivered when it recovers', async () => {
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
