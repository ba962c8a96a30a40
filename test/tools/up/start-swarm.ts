/** A new swarm of real processes under `roost up`, observed over its embedded broker. */

import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'mqtt';
import { expect, onTestFinished } from 'vitest';
import type { EventRecord } from '../../../src/runtime/trace.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { until } from '../../support/until.ts';

export const TIMEOUT_MS = 120_000;
export const MEMBERS = ['r1', 'r2', 'p1'];

export function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Starts a new swarm, and resolves when all members are online. */
export async function startSwarm(scratch: string) {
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
  const events: EventRecord[] = [];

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
