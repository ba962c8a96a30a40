/** The commands on a swarm of real processes that has no broker. */

import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const TIMEOUT_MS = 120_000;
const cwd = scratchFolder();
const roost = (...args: string[]) => roostHere(args, { cwd });

test('init, up, doctor and rotate work over UDP alone', { timeout: 2 * TIMEOUT_MS }, async () => {
  await roost('init', '--swarm', 'farm', '--radio', 'udp', '--speed', '1000');
  const file = join(cwd, 'swarm.yaml');
  let text = readFileSync(file, 'utf8').replace('./swarm.key', '"./%id.key"');
  for (const [address] of text.matchAll(/127\.0\.0\.1:\d+"/g))
    text = text.replace(address, `127.0.0.1:${await freePort()}"`);
  writeFileSync(file, text);
  await roost('keygen', '--master');
  for (const id of ['r1', 'r2', 'r3', 'p1']) await roost('join', id, '--out', `${id}.key`);

  const args = ['up', 'r1', 'r2', 'p1', '--http', '0'];
  const up = spawn(ROOST, args, {
    cwd,
    env: cleanEnvironment(),
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  onTestFinished(() => void up.kill('SIGKILL'));
  const ended = new Promise((resolve) => up.once('close', resolve));
  let output = '';
  for (const stream of [up.stdout, up.stderr])
    stream.on('data', (chunk) => {
      output += chunk;
    });
  await until(
    'two robots charge',
    () => ['r1', 'r2'].every((id) => output.includes(`${id} is cleared to charge`)),
    TIMEOUT_MS,
  );
  expect(output).not.toMatch(/broker|warning/);
  expect((await fetch(/monitor: (http:[^#]*)/.exec(output)![1]!)).status).toBe(200);

  const radioRow = async () =>
    /^\w+ +radio .*/m.exec((await roost('doctor', '--as', 'r3')).stdout)![0];
  expect(await radioRow()).toMatch(
    /^ok .* free for r3; .*listening: r1, r2, p1; received a frame from \w+$/,
  );

  const rotated = await roost('rotate', '--without', 'r3', '--json');
  expect(JSON.parse(rotated.stdout)).toMatchObject({ key: 2, missing: ['r3'] });

  up.kill('SIGINT');
  expect(await ended).toBe(0);
  expect(output).toContain('never two robots on a pad at the same time');
});
