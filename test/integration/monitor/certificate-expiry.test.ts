// A real monitor, connected to a broker whose certificates were issued years ago.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { isExpiring } from '../../../monitor/host/certificate-watch.ts';
import { openMonitor } from '../../../monitor/host/open-monitor.ts';
import type { PageFiles } from '../../../monitor/web/page-files.ts';
import {
  newAuthority,
  newServer,
  renewedAuthority,
  YEAR_MS,
} from '../../../tools/broker/mosquitto/broker-certificates.ts';
import { startAedes } from '../../support/aedes-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { swarmFile } from '../../tools/broker/mosquitto/stage.ts';

const DAY_MS = 86_400_000;
const folder = scratchFolder();
const issuedAtMs = (years: number, daysLeft: number): number =>
  Date.now() - years * YEAR_MS + daysLeft * DAY_MS;

test.each([
  [825, 61, false],
  [825, 59, true],
  [90, 29, false],
  [90, 14, true],
  [6, 2, false],
])('a certificate for %i days with %i left is expiring: %s', (days, left, expected) => {
  const dates = { isAuthority: false, fromMs: 0, untilMs: days * DAY_MS };
  expect(isExpiring(dates, (days - left) * DAY_MS)).toBe(expected);
});

test("warns of the broker's certificate and of the CA until each is renewed", async () => {
  const ca = newAuthority('orchard', issuedAtMs(30, 59));
  const { certificate: cert, key } = newServer(ca, ['127.0.0.1'], issuedAtMs(10, 50));
  const tls = { cert, key };
  const broker = await startAedes(tls);
  onTestFinished(() => broker.kill());
  const [caFile, file] = [join(folder, 'ca.crt'), join(folder, 'swarm.yaml')];
  const link = `{ mqtt: "${broker.url}" }`;
  writeFileSync(caFile, ca.certificate);
  writeFileSync(file, swarmFile({ radio: link, telemetry: link, broker: '{ caFile: ./ca.crt }' }));
  const { monitor, close } = await openMonitor({
    zones: [{ ...loadSwarm(file, { env: {} }), hub: 'p1' }],
    host: '127.0.0.1',
    port: 0,
    names: [],
    history: null,
    keepMs: null,
    maxBytes: 0,
    tokens: null,
    metrics: false,
    files: {} as PageFiles,
    log: { info() {}, warn() {} },
  });
  onTestFinished(close);
  const alarm = () => monitor.view().alarms.find(({ code }) => code === 'certificate-expiring');
  await until('the warning', () => alarm() !== undefined);
  expect(alarm()).toMatchObject({
    severity: 'warning',
    text: expect.stringContaining(`The certificate of ${broker.url}`),
    mend: expect.stringContaining('roost flash --all'),
  });

  tls.cert = newServer(ca, ['127.0.0.1'], Date.now(), key).certificate;
  await broker.restart();
  await until('the warning about the CA', () => alarm()?.text.startsWith('The CA') === true);

  const unrelated = newAuthority('other', issuedAtMs(30, 1));
  const bundle = [unrelated, ca, renewedAuthority(ca, Date.now())];
  writeFileSync(caFile, bundle.map(({ certificate }) => certificate).join(''));
  await broker.restart();
  await until('no warning', () => monitor.view().broker.up && alarm() === undefined);
});
