/** End to end: `roost up` runs real member processes on its embedded broker. */

import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'mqtt';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { TraceRecord } from '../../../../src/runtime/trace.ts';
import { freePort } from '../../../support/free-port.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';
import { roostHere } from '../../roost-here.ts';
import { cleanEnvironment, ROOST } from '../../run-roost.ts';

const TIMEOUT_MS = 120_000;
const MEMBERS = ['r1', 'r2', 'p1'];
const scratch = scratchFolder();

// `until` must time out before the test does, because its error names what is missing.
vi.setConfig({ testTimeout: 2 * TIMEOUT_MS });

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Starts a new swarm, and resolves when all members are online. */
async function startSwarm() {
  const cwd = mkdtempSync(join(scratch, 'swarm-'));
  const url = `mqtt://127.0.0.1:${await freePort()}`;
  const options = ['--swarm', 'orchard', '--robots', '2', '--speed', '1000', '--broker', url];
  expect((await roostHere(['init', ...options], { cwd })).code).toBe(0);

  const env = cleanEnvironment();
  const child = spawn(ROOST, ['up', '--json'], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].setEncoding('utf8').on('data', (chunk) => {
      output[name] += chunk;
    });
  }
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  // The client keeps trying until the embedded broker listens.
  const client = connect(url, { reconnectPeriod: 100 }).on('error', () => {});
  onTestFinished(async () => {
    client.end(true);
    // The members exit with their supervisor.
    child.kill('SIGKILL');
    await ended;
  });

  const online = new Set<string>();
  const wentOffline: string[] = [];
  const events: TraceRecord[] = [];

  client.on('message', (topic, payload) => {
    const [, , , id = '', leaf] = topic.split('/');
    const text = String(payload);
    if (leaf === 'event') events.push(JSON.parse(text));
    else if (leaf !== 'availability') return;
    else if (text === 'online') online.add(id);
    else if (online.delete(id)) wentOffline.push(id);
  });
  client.once('connect', () => client.subscribe('roost/orchard/+/+/+'));

  const waitFor = (what: string, condition: () => boolean): Promise<void> =>
    until(what, () => condition() || child.exitCode !== null, TIMEOUT_MS).then(() => {
      expect(condition(), `${what}; roost up printed: ${output.stderr}`).toBe(true);
    });
  const pidOf = (id: string): number =>
    Number(readFileSync(join(cwd, 'state', `${id}.pid`), 'utf8'));
  await waitFor('all members are online', () => online.size === MEMBERS.length);
  return { cwd, child, output, ended, online, wentOffline, events, waitFor, pidOf };
}

test('a robot completes a charge, a killed robot is restarted, and the pad stops last', async () => {
  const { child, output, ended, online, wentOffline, events, waitFor, pidOf } = await startSwarm();
  // A robot leaves with the reason `done` only when its battery has reached the target.
  await waitFor('a robot completes a charge', () =>
    events.some(({ event, reason }) => event === 'exit' && reason === 'done'),
  );

  const killed = pidOf('r1');
  process.kill(killed, 'SIGKILL');
  await waitFor('r1 is back', () => wentOffline.includes('r1') && online.has('r1'));
  expect(pidOf('r1')).not.toBe(killed);
  expect(output.stderr).toMatch(/\br1 .*SIGKILL/);

  const pids = MEMBERS.map(pidOf);
  child.kill('SIGINT');
  expect(await ended).toBe(0);
  await waitFor('all members are offline', () => online.size === 0);
  expect(wentOffline.at(-1)).toBe('p1');
  expect(pids.filter(isAlive)).toEqual([]);
  const summary = JSON.parse(output.stdout);
  expect(summary).toMatchObject({ overlaps: 0, restarts: { r1: 1 } });
  expect(summary.entries).toBeGreaterThan(0);
});

test('a second roost up is refused, and no member outlives a killed one', async () => {
  const { cwd, child, pidOf } = await startSwarm();
  const pids = MEMBERS.map(pidOf);
  const second = await roostHere(['up', 'r1'], { cwd });
  expect(second.code).toBe(3);
  expect(second.stderr).toMatch(new RegExp(`\\br1\\b.*\\b${pids[0]}\\b`));
  child.kill('SIGKILL');
  await until('all members have exited', () => !pids.some(isAlive), TIMEOUT_MS);
});
