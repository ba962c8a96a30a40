/** The commands on a swarm of real processes that has no broker. */

import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Row } from '../../../tools/doctor/row.ts';
import { plainLine } from '../../../tools/up/run-swarm.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { record } from '../../firmware/telemetry/gateway/reports/stage.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const TIMEOUT_MS = 120_000;
const cwd = scratchFolder();
const roost = (...args: string[]) => roostHere(args, { cwd });

/** The line that `up` prints when a robot is admitted, without its time. */
const admissionOf = (from: string): string =>
  plainLine({ ...record('enter', { pad: 'p1' }), from }, undefined)!.replace(/^\S+|\n/g, '');

test('init, up, doctor and rotate work over UDP without a broker', {
  timeout: 2 * TIMEOUT_MS,
}, async () => {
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
    () => ['r1', 'r2'].every((id) => output.includes(admissionOf(id))),
    TIMEOUT_MS,
  );
  expect(output).not.toMatch(/broker|warning/);
  expect((await fetch(/ (http:[^#]*)/.exec(output)![1]!)).status).toBe(200);

  const rows: Row[] = JSON.parse((await roost('doctor', '--as', 'r3', '--json')).stdout).rows;
  // The last ID is the member from which a frame was received.
  expect(rows.find(({ check }) => check === 'radio')).toMatchObject({
    status: 'ok',
    detail: expect.stringMatching(/\br3\b.*\br1, r2, p1\b.*\b(r1|r2|p1)$/),
  });

  const rotated = await roost('rotate', '--without', 'r3', '--json');
  expect(JSON.parse(rotated.stdout)).toMatchObject({ key: 2, missing: ['r3'] });

  up.kill('SIGINT');
  // Two robots on one pad would make this 6.
  expect(await ended).toBe(0);
});
