/** `.local` names with the real avahi-daemon and libnss-mdns, in namespaces without a way out. */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

async function lookUp(router: string, address: string) {
  const isolated = ['--net', '--mount', '--uts', '--pid', '--fork', '--mount-proc', '--kill-child'];
  const board = [process.execPath, join(import.meta.dirname, 'mdns-board.ts'), router, address];
  return JSON.parse((await promisify(execFile)('unshare', [...isolated, ...board])).stdout);
}

test.concurrent.each([
  ['ordinary', '192.0.2.10', '192.0.2.10', true],
  ['claims-local', '192.0.2.10', '192.0.2.10', false],
  ['ordinary', 'fe80::10', 'fe80::10%wlan0', false],
])(
  'behind a router that is %s, brokers and peers at %s resolve',
  async (router, address, found, system) => {
    expect(await lookUp(router, address)).toEqual({ broker: found, peer: [found], system });
  },
);
