/** `roost bench` on a flashed board, with a systemctl that records its calls. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { writeTree } from '../../support/file-tree.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const scratch = scratchFolder();
const RESTARTED = ['stop', 'reset-failed', 'start'];
const WITHIN_MS = 90_000;

function bench(args: string[], files: Record<string, string> = {}) {
  const root = mkdtempSync(join(scratch, 'board-'));
  writeTree(root, {
    'etc/roost/swarm.yaml': `swarm: farm
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://127.0.0.1:1883" }
robots: [{ id: r1, board: { program: [./drive] } }]
pads: [{ id: p1, board: { johnny-five: firmata, port: ${root}/unplugged } }]`,
    'etc/roost/drive': `#!/bin/sh\necho "$ROOST_DATA" >${root}/started\necho '{"battery":50,"place":"away"}'\nexec cat >/dev/null\n`,
    'etc/roost/member.env': 'ROOST_ROLE=robot\nROOST_ID=r1\n',
    'var/lib/roost/r1.state': '',
    systemctl: `#!/bin/sh\ncd ${root}\n[ $1 != show ] || exec cat unit\n[ ! -e denied ] && echo $1 >>calls\n`,
    unit: 'ActiveState=active\n',
    calls: '',
    started: '',
    ...files,
  });
  const child = spawn(ROOST, ['bench', ...args], {
    cwd: root,
    env: { ...cleanEnvironment(), ROOST_ROOT: root, ROOST_SYSTEMCTL: join(root, 'systemctl') },
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const words = (name: string): string[] =>
    readFileSync(join(root, name), 'utf8').match(/\S+/g) ?? [];
  return { root, child, words, code: once(child, 'exit').then(([code]) => code) };
}

test.each(['SIGHUP', 'SIGKILL'] as const)('the service restarts after %s', async (signal) => {
  const { root, child, words } = bench(['r1']);
  await until('the program has started', () => words('started').length > 0, WITHIN_MS);
  expect(words('started')).toEqual([`${root}/var/lib/roost-data`]);
  child.kill(signal);
  await until('the service starts', () => words('calls').includes('start'), WITHIN_MS);
  expect(words('calls')).toEqual(RESTARTED);
});

const PAD = { 'etc/roost/member.env': 'ROOST_ROLE=pad\nROOST_ID=p1\n' };

test('the service restarts after a failed test', async () => {
  const { code, words } = bench(['p1', 'read'], PAD);
  expect(await code).toBe(4);
  await until('the service starts', () => words('calls').includes('start'), WITHIN_MS);
  expect(words('calls')).toEqual(RESTARTED);
});

test.each([
  ['it was stopped', 4, { ...PAD, unit: 'ActiveState=inactive\n' }],
  ['it runs another member', 4, {}],
  ['an update is on trial', 3, { ...PAD, 'opt/roost/trial': '' }],
  ['the user may not stop it', 3, { ...PAD, denied: '' }],
])('the service is left alone if %s', async (_, expected, files) => {
  const { code, words } = bench(['p1', 'read'], files);
  expect([await code, words('calls')]).toEqual([expected, []]);
});
