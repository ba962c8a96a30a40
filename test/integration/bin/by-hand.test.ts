/** A swarm that is only started by hand keeps its numbers when its file gains a first line. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { memberIds } from '../../../src/protocol/index.ts';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { linkSwarm } from '../../tools/link-swarm.ts';

const scratch = scratchFolder();
const WAIT_MS = 120_000;

test('a robot at the top of the file joins a running swarm', { timeout: 600_000 }, async () => {
  const broker = await startMosquitto();
  const client = await connectAsync(broker.url);
  onTestFinished(async () => {
    await client.endAsync(true);
    await broker.dispose();
  });
  const link = { mqtt: broker.url };
  const swarm = linkSwarm(scratch, link, { telemetry: link, timing: 'lan' });
  const states = new Map<string, { standing: string; phase: string }>();
  client.on('message', (topic, payload) =>
    states.set(topic.split('/')[3]!, JSON.parse(`${payload}`)),
  );
  await client.subscribeAsync('roost/farm/+/+/state');
  const start = (role: string, id: string): void => {
    const options = { cwd: swarm.folder, env: cleanEnvironment(), stdio: 'ignore' } as const;
    const child = spawn(ROOST, [role, id], options);
    const ended = once(child, 'close');
    onTestFinished(async () => {
      child.kill('SIGKILL');
      await ended;
    });
  };
  start('pad', 'p1');
  for (const id of ['r1', 'r2']) start('robot', id);
  await until('the lock', () => existsSync(join(swarm.folder, 'members.lock')), WAIT_MS);
  const hasJoined = (id: string) => states.get(id)?.standing === 'member';
  await until('both robots', () => ['r1', 'r2'].every(hasJoined), WAIT_MS);

  const line = '{"id":"r0","rank":7,"board":"virtual"},';
  writeFileSync(swarm.file, readFileSync(swarm.file, 'utf8').replace('robots: [', `$&${line}`));
  expect(memberIds(swarm.config().roster)).toEqual(['r1', 'r2', 'p1', 'r0']);
  start('robot', 'r0');
  await until('the start of r0', () => states.has('r0'), WAIT_MS);
  const added = await swarm.roost('member', 'add', 'r0', '--patience', '2min');
  expect(added.code, added.stderr).toBe(0);
  await until('r0 is a member', () => hasJoined('r0'), WAIT_MS);
  await client.publishAsync('roost/farm/robots/r0/cmd/charge', '{}');
  await until('r0 charges', () => states.get('r0')?.phase === 'charging', WAIT_MS);
});
