// The double follows avahi-daemon/simple-protocol.c. test/system/firmware/mdns.test.ts runs the real daemon.

import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { lookUpMdns } from '../../../firmware/platform/mdns.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const V4 = '+ 2 0 hub.local 192.0.2.10\n';
const V6 = '+ 2 1 hub.local fd00::10\n';
const TIMEOUT = '-15 Timeout reached\n';

/** A null answer never comes. */
async function avahi(v4: string | null, v6: string | null) {
  const folder = mkdtempSync(join(scratch, 'a'));
  const files = { socket: join(folder, 'socket'), hosts: join(folder, 'hosts') };
  writeFileSync(files.hosts, '192.0.2.7\tpinned Pinned.local # not hub.local\r\n');
  const server = createServer((client) => {
    client.on('error', () => {});
    client.on('data', (line) => {
      const answer = String(line) === 'RESOLVE-HOSTNAME-IPV4 hub.local\n' ? v4 : v6;
      if (answer !== null) client.end(answer);
    });
  }).listen(files.socket);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return files;
}

test.each([
  [V4, V6, '192.0.2.10'],
  [null, V6, 'fd00::10'],
  [TIMEOUT, TIMEOUT, null],
  [V4.slice(0, -2), '', null],
])('the answers %j and %j give %s', async (v4, v6, address) => {
  expect(await lookUpMdns('Hub.local.', await avahi(v4, v6))).toBe(address);
});

test.each(['pinned.local', 'hub.test', 'hub.corp.local', 'a\nHELP\nb.local'])(
  "%j is left to the system's resolver",
  async (name) => {
    expect(lookUpMdns(name, await avahi(V4, V6))).toBeNull();
  },
);

test('a daemon that has died gives no address', async () => {
  const { hosts } = await avahi(V4, V6);
  expect(await lookUpMdns('hub.local', { hosts, socket: hosts })).toBeNull();
});
