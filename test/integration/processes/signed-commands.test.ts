/** Signed commands with Mosquitto, real members and the files of `roost init`. */

import { copyFileSync, mkdirSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { roost } from '../../bin/run-roost.ts';
import { LATEST_RELEASE } from '../../released/releases.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { programOf } from './release-suite.ts';
import { killAll } from './run.ts';
import { type Launch, roost as launchRoost, withSwarm } from './swarm.ts';

const scratch = scratchFolder();
const PATIENCE_MS = 120_000;

test('a repair needs the key, also after a rotation', { timeout: 600_000 }, async () => {
  const broker = await startMosquitto();
  onTestFinished(() => broker.dispose());
  const cwd = mkdtempSync(join(scratch, 'lab-'));
  const run = (...args: string[]) => roost(args, { cwd });
  const succeed = async (...args: string[]) => {
    const { code, stderr } = await run(...args);
    expect(code, stderr).toBe(0);
  };
  const plan = ['--swarm', 'lab', '--robots', '2', '--guard', 'robots', '--broker', broker.url];
  await succeed('init', ...plan);
  await succeed('init', 'other', ...plan);
  mkdirSync(join(cwd, 'keyless'));
  copyFileSync(join(cwd, 'swarm.yaml'), join(cwd, 'keyless/swarm.yaml'));
  await succeed('keygen', '--master');

  const client = await connectAsync(broker.url);
  onTestFinished(() => client.endAsync(true));
  const latest = new Map<string, string>();
  client.on('message', (topic, payload) => latest.set(topic.split('/robots/')[1]!, `${payload}`));
  await client.subscribeAsync('roost/lab/robots/#');
  const stateOf = (id: string) => JSON.parse(latest.get(`${id}/state`) ?? '{}');
  const ids = ['r1', 'r2'];
  for (const id of ids) await succeed('join', id, '--out', `${id}.key`);
  const robots = ids.map((id) =>
    launchRoost(id, [
      'robot',
      id,
      '-c',
      join(cwd, 'swarm.yaml'),
      '--set',
      `key.file=${cwd}/${id}.key`,
    ]),
  );
  onTestFinished(() => killAll(robots));
  await until('a robot leads', () => ids.every((id) => stateOf(id).leader), PATIENCE_MS);
  await succeed('rotate');
  await killAll(robots.slice(1));
  await until('r2 is offline', () => latest.get('r2/availability') === 'offline', PATIENCE_MS);

  await client.publishAsync('roost/lab/robots/r1/cmd/member', '{"change":"repair 0 remove r2"}');
  await until('r1 replies', () => latest.has('r1/cmd/member/reply'), PATIENCE_MS);
  expect(JSON.parse(latest.get('r1/cmd/member/reply')!).code).toBe('signature-required');

  const remove = ['member', 'remove', 'r2', '--switched-off', 'r2', '--patience', '2min'];
  const keyless = await run(...remove, '-c', 'keyless/swarm.yaml');
  expect(keyless.stderr).toMatch(/must be signed.*keyless\/swarm\.key/);
  const foreign = await run(...remove, '-c', 'other/swarm.yaml');
  expect(foreign.stderr).toContain('another swarm');
  const shutdown = await run('shutdown', '-c', 'other/swarm.yaml');
  expect([keyless.code, foreign.code, shutdown.code]).not.toContain(0);
  expect(stateOf('r1')).toMatchObject({ held: false });
  expect(stateOf('r1').roster).toBeUndefined();

  await succeed('hold', 'r1', '--patience', '2min', '-c', 'keyless/swarm.yaml');
  await succeed(...remove);
  await until('r2 is removed', () => stateOf('r1').roster?.removed?.includes('r2'), PATIENCE_MS);
});

test.concurrent.each([LATEST_RELEASE])(
  'a robot of $name executes a signed command',
  async (release) => {
    const former = programOf(release);
    const launch: Launch = (id, args) => (id === 'r2' ? former : launchRoost)(id, args);
    await withSwarm({ name: 'signed', robots: 2, telemetry: true, launch }, async (swarm) => {
      const client = await swarm.connect();
      const messages: [topic: string, text: string][] = [];
      client.on('message', (topic, payload) => messages.push([topic, `${payload}`]));
      await client.subscribeAsync('roost/+/robots/#');
      const on = (ending: string) =>
        messages.flatMap(([topic, text]) => (topic.endsWith(ending) ? JSON.parse(text) : []));
      swarm.startAll();
      for (const id of swarm.robots) {
        await swarm.until(`${id} reports`, () => on(`${id}/state`).length > 0);
        const { code, stderr } = await roost(['hold', id, '-c', swarm.file, '--patience', '1min']);
        expect(code, stderr).toBe(0);
        await swarm.until(`${id} is on hold`, () => on(`${id}/state`).at(-1).held);
      }
      const signed = { transaction: expect.stringMatching(/^sig1\./) };
      expect(on('r1/cmd/hold')).toMatchObject([signed, signed]);
      expect(on('r2/cmd/hold')).toMatchObject([signed, signed]);
    });
  },
);
