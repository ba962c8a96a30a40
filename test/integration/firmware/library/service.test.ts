/** A program that calls `joinSwarm()` in the environment that a board's systemd unit gives it. */

import { execFile, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { ROOST } from '../../../bin/run-roost.ts';
import { startAedes } from '../../../support/aedes-broker.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';

const BIN = join(import.meta.dirname, '../../../../bin');
const scratch = scratchFolder();

/** Resolves when the program has run `body`. Its stdout stands in for systemd's socket. */
async function startService(body: string) {
  const broker = await startAedes();
  onTestFinished(() => broker.kill());
  const folder = mkdtempSync(join(scratch, 'swarm-'));
  const config = join(folder, 'swarm.yaml');
  writeFileSync(join(folder, 'key'), randomBytes(32).toString('hex'), { mode: 0o600 });
  writeFileSync(
    config,
    `swarm: s\nzone: z\nkey: { file: ./key }\nradio: { mqtt: "${broker.url}" }\n` +
      `telemetry: { mqtt: "${broker.url}" }\n` +
      'robots: [{ id: r1, board: { own: true, leaveMs: 900 } }]\npads: [{ id: p1, board: virtual, guard: robots }]\n',
  );
  const program = `const { joinSwarm } = await import(${JSON.stringify(join(BIN, 'index.ts'))});
    const robot = await joinSwarm({ logLevel: 'error' });
    const reporting = setInterval(() => robot.report({ battery: 80 }), 100);
    ${body};
    console.log('started');`;
  const health = join(folder, 'health');
  const env = { ...process.env, ROOST_CONFIG: config, ROOST_ID: 'r1', ROOST_HEALTH: health };
  const script = 'ROOST_NOTIFY=1:$$ exec "$0" --input-type=module -e "$1"';
  const child = spawn('sh', ['-c', script, process.execPath, program], {
    env: { ...env, WATCHDOG_USEC: '600000' },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  child.stdout.on('data', (chunk) => {
    output += chunk;
  });
  const exit = once(child, 'close');
  const shows = (text: string) => until(text, () => output.includes(text), 60_000);
  await shows('started');
  return { child, config, health, exit, shows, output: () => output };
}

test('reports readiness, the watchdog and health, and stops gracefully on SIGTERM', async () => {
  const { child, health, exit, shows, output } = await startService('');
  await shows('READY=1');
  await shows('WATCHDOG=1');
  expect(readFileSync(health, 'utf8')).toContain('r1');
  child.kill('SIGTERM');
  expect(await exit).toEqual([0, null]);
  expect(output()).toContain('STOPPING=1');
});

test('a program with its own SIGTERM handler decides when to close', async () => {
  const { child, exit, output } = await startService(`process.once('SIGTERM', async () => {
    await new Promise(setImmediate);
    console.log('parked');
    await robot.close();
    clearInterval(reporting);
  })`);
  child.kill('SIGTERM');
  expect(await exit).toEqual([0, null]);
  expect(output()).toMatch(/parked.*STOPPING=1/s);
});

test('exits with 80 after the swarm is shut down, so that systemd does not restart it', async () => {
  const { config, exit, shows } = await startService('robot.ended.then(() => process.exit(0))');
  await shows('READY=1');
  await promisify(execFile)(ROOST, ['shutdown', '-c', config]);
  expect(await exit).toEqual([80, null]);
});
