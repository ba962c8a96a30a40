/** The links that `roost flash` prints, from the files of a board that is a folder. */

import { X509Certificate } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parseTokens } from '../../../../monitor/web/tokens.ts';
import { newAuthority } from '../../../../tools/broker/mosquitto/broker-certificates.ts';
import { bridgeStatus, monitorPage, pageText } from '../../../../tools/flash/hub/monitor.ts';
import { BRIDGE_FILE } from '../../../../tools/hub/bridge/plan.ts';
import { FakeMonitor, startTestWeb } from '../../../monitor/web/stage.ts';
import { folderShell } from '../../../support/board-shell.ts';
import { writeTree } from '../../../support/file-tree.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const [ETC, STATE] = ['opt/roost/current/etc', 'var/lib/roost'];
const [OWN, OWNERS] = ['own', 'owners'].map((name) => newAuthority(name, 0).certificate) as [
  string,
  string,
];
const TOKENS = 'wall token-of-the-wall-display read-only\nanna token-of-the-owner\n';

function board(options: string, files: Record<string, string> = {}) {
  const root = writeTree(mkdtempSync(join(scratch, 'board-')), {
    [`${ETC}/member.env`]: `ROOST_MONITOR_OPTIONS=${options}\n`,
    [`${STATE}/monitor-tls.crt`]: OWN,
    [`${STATE}/site.crt`]: OWNERS,
    ...files,
  });
  return folderShell(root);
}

test.each([
  ['--host 0.0.0.0', 'https://10.0.0.5:8080/', OWN],
  ['"--host=10.1.1.1 --http 9000"', 'https://10.1.1.1:9000/', OWN],
  ['--host fd00::5', 'https://[fd00::5]:8080/', OWN],
  ['--host 0.0.0.0 --tls-cert site.crt --tls-key k', 'https://10.0.0.5:8080/', OWNERS],
  ['--host 0.0.0.0 --url https://hub.example:8080/', 'https://hub.example:8080/', OWN],
  ['--host 0.0.0.0 --url http://hub.example:8080/', 'https://10.0.0.5:8080/', OWN],
  ['--host 127.0.0.1 --url https://hub.example/roost/', 'https://hub.example/roost/', null],
  ['', 'http://127.0.0.1:8080/', null],
])('the link and the fingerprint follow the options %s', async (options, address, pem) => {
  const page = await monitorPage(board(options, { [`${ETC}/monitor.tokens`]: TOKENS }), '10.0.0.5');
  const fingerprint = pem && new X509Certificate(pem).fingerprint256;
  expect(page).toMatchObject({ links: [`${address}#token=token-of-the-owner`], fingerprint });
  expect(pageText(page).match(/(\w\w:){31}\w\w/)?.[0] ?? null).toBe(fingerprint);
  expect(pageText(page)).not.toContain('--tokens');
});

test('a board without a hub has a link that reads, and the steps to enable commands', async () => {
  const files = { [`${STATE}/monitor.tokens`]: TOKENS.split('\n')[0]! };
  const page = await monitorPage(board('--host 0.0.0.0', files), '10.0.0.5');
  expect(page.links).toEqual(['https://10.0.0.5:8080/#token=token-of-the-wall-display']);
  expect(pageText(page)).toContain('--tokens');
});

test("the bridge's status is read from a monitor that requires a token locally", async () => {
  const monitor = new FakeMonitor();
  Object.assign(monitor.swarm.hub, { bridge: { up: false, reason: 'refused' } });
  const tokens = parseTokens(TOKENS, 'tokens');
  const web = await startTestWeb(monitor, { tokens, mayBeProxied: true });
  onTestFinished(() => web.close());
  const files = { [`${ETC}/monitor.tokens`]: TOKENS, [`${ETC}/${BRIDGE_FILE}`]: '{}' };
  expect(await bridgeStatus(board(`--http ${web.port}`, files))).toBe('refused');
});
