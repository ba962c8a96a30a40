/** The errors with which `roost monitor` and `roost top` refuse to start. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openMonitor } from '../../../monitor/host/open-monitor.ts';
import type { PageFiles } from '../../../monitor/web/page-files.ts';
import { normalize, rejectionOf } from '../../support/messages.ts';
import { QuirkyBroker } from '../../support/quirky-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { linkSwarm } from '../link-swarm.ts';

const scratch = scratchFolder();

async function swarm() {
  const { url: mqtt } = await QuirkyBroker.start();
  return { port: new URL(mqtt).port, ...linkSwarm(scratch, { mqtt }, { telemetry: { mqtt } }) };
}

test.each<[what: string, args: string, code: number]>([
  ['a port that is out of range', '--http 70000', 2],
  ['a token file that others can read', '--tokens open-tokens', 3],
  ['a missing token file', '--tokens none', 3],
  ['an invalid duration', '--keep long', 2],
])('monitor refuses %s', async (_what, args, code) => {
  const { folder, roost } = await swarm();
  writeFileSync(join(folder, 'open-tokens'), 'alice a-token-of-alice-alone\n', { mode: 0o644 });
  const outcome = await roost('monitor', ...args.split(' '));
  expect(outcome.code).toBe(code);
  expect(/^roost: .*/m.exec(outcome.stderr)?.[0]).toMatchSnapshot();
});

// The command would build the page before it opens the hub.
test.each<[what: string, change: object, about: string]>([
  ['a port that is in use', {}, 'unreachable'],
  ['an address of another machine', { host: '203.0.113.7' }, 'unreachable'],
  ['a directory as its history', { history: scratch }, 'config'],
])('the hub refuses %s', async (_what, change, about) => {
  const { port, config } = await swarm();
  const error = await rejectionOf(
    openMonitor({
      zones: [config()],
      host: '127.0.0.1',
      port: Number(port),
      names: [],
      history: null,
      keepMs: null,
      maxBytes: 1024 * 1024,
      tokens: null,
      metrics: false,
      files: {} as PageFiles,
      log: { info() {}, warn() {} },
      ...change,
    }),
  );
  expect(error).toMatchObject({ about });
  expect(normalize(error)).toMatchSnapshot();
});

test('top exits with 3 if the swarm has no telemetry', async () => {
  const { folder, roost } = await swarm();
  const { code, stderr } = await roost('top', '--json', '--set', 'telemetry=null');
  expect(code).toBe(3);
  expect(stderr.replace(`${folder}/`, '').trim()).toMatchSnapshot();
});

test('top exits with 2 without a terminal', async () => {
  const { code, stdout, stderr } = await (await swarm()).roost('top');
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toMatchInlineSnapshot(`
    "roost: the live view requires a terminal; in a script or a pipe, use roost top --json
    "
  `);
});
