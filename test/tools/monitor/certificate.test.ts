/** The monitor's certificate, and HTTPS with it. */

import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, statSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { connect } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { EXIT } from '../../../tools/cli/errors.ts';
import { openCertificate } from '../../../tools/monitor/certificate.ts';
import { ask, FakeMonitor, startTestWeb } from '../../monitor/web/stage.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const DAY_MS = 86_400_000;

function fixture() {
  const state = mkdtempSync(join(scratch, 'state-'));
  const warnings: string[] = [];
  const open = async (wanted: object = {}, nowMs = Date.now(), folder = state) =>
    (await openCertificate(
      { state: folder },
      { isOnNetwork: true, names: ['p1.local', 'Jürgens Mac'], ...wanted },
      { warn: (text) => warnings.push(text) },
      nowMs,
    ))!;
  const [tlsCert, tlsKey] = [join(state, 'monitor-tls.crt'), join(state, 'monitor-tls.key')];
  return { open, warnings, tlsCert, tlsKey };
}

test('is no CA, lasts at most 825 days, and has a private key file', async () => {
  const { open, tlsKey } = fixture();
  const { ca, validFromDate, validToDate } = new X509Certificate((await open()).cert);
  expect(ca).toBe(false);
  expect(validToDate.getTime() - validFromDate.getTime()).toBeLessThanOrEqual(825 * DAY_MS);
  expect(statSync(tlsKey).mode & 0o777).toBe(0o600);
  expect(await open({ isOnNetwork: false })).toBeNull();
});

test('is kept until it expires, lacks a name or is damaged', async () => {
  const { open, tlsKey } = fixture();
  const first = await open();
  for (const nowMs of [0, Date.now() + 800 * DAY_MS]) expect(await open({}, nowMs)).toEqual(first);
  const renewed = await open({}, Date.now() + 830 * DAY_MS);
  const renamed = await open({ names: ['hub.example'] });
  writeFileSync(tlsKey, first.key);
  const repaired = await open({ names: ['hub.example'] });
  expect(new Set([first, renewed, renamed, repaired].map(({ cert }) => cert)).size).toBe(4);
});

test('is used even if it cannot be saved', async () => {
  const { open, warnings, tlsCert } = fixture();
  await open();
  expect(await open({}, Date.now(), join(tlsCert, 'state'))).toHaveProperty('cert');
  expect(warnings).toHaveLength(1);
});

test("the owner's files are used unchanged, or refused", async () => {
  const [{ open, tlsCert, tlsKey }, other] = [fixture(), fixture()];
  const [own] = [await open(), await other.open()];
  expect(await other.open({ tlsCert, tlsKey, names: ['new.example'] })).toEqual(own);
  await expect(open({ tlsCert })).rejects.toMatchObject({ exitCode: EXIT.usage });
  for (const wrong of [other.tlsKey, tlsCert, `${tlsKey}.missing`])
    await expect(open({ tlsCert, tlsKey: wrong })).rejects.toMatchObject({ exitCode: EXIT.config });
});

test('one port serves HTTPS that a client can verify, and HTTP to this computer', async () => {
  const tls = await fixture().open();
  const web = await startTestWeb(new FakeMonitor(), { tls });
  onTestFinished(() => web.close());
  const broken = connect(web.port, '127.0.0.1').on('error', () => {});
  broken.resume().write('\x16\x03\x01\x00\x05hello');
  await new Promise((resolve) => broken.once('close', resolve));
  const target = { host: '127.0.0.1', port: web.port, servername: 'p1.local', path: '/api/state' };
  const [response] = await once(get({ ...target, ca: tls.cert }), 'response');
  expect([response.statusCode, (await ask(web.port, '/api/state')).status]).toEqual([200, 200]);
  // A client that has sent nothing must not delay the shutdown.
  const silent = connect(web.port, '127.0.0.1').on('error', () => {});
  await once(silent, 'connect');
  await web.close();
});
