/** `roost up` makes a swarm that an earlier release set up match its edited file. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { storedStates } from '../../../firmware/member/index.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { copySecret, RELEASES } from '../../released/releases.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const scratch = scratchFolder();

test.each(RELEASES)(
  'a swarm of $name is reconciled and keeps its state',
  { timeout: 600_000 },
  async (release) => {
    const cwd = mkdtempSync(join(scratch, 'lab-'));
    const file = join(cwd, 'swarm.yaml');
    cpSync(join(release.folder, 'at-rest'), join(cwd, 'state'), { recursive: true });
    const broker = `127.0.0.1:${await freePort()}`;
    // r5 takes the line of r1. In the stored swarm, r4 has a new card and p2 is on hold.
    const text = release
      .text('swarm.yaml')
      .replaceAll('localhost:1883', broker)
      .replace('id: r1', 'id: r5');
    writeFileSync(file, text);
    for (const name of ['swarm.key', 'swarm.master'])
      copySecret(join(release.folder, name), join(cwd, name));
    const robots = ['r2', 'r3', 'r4', 'r5'];
    for (const id of [...robots, 'p1']) {
      const { code, stderr } = await roostHere(['join', id, '--out', `${id}.key`], { cwd });
      expect(code, stderr).toBe(0);
    }
    const states = () => storedStates(loadSwarm(file, { env: {} }));
    const before = states();

    const up = ['up', '--yes', '--switched-off', 'r1', '--erased', 'r4'];
    const child = spawn(ROOST, up, { cwd, env: cleanEnvironment() });
    const ended = once(child, 'close');
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => {
        output += chunk;
      });
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') console.error(output);
      child.kill('SIGKILL');
      await ended;
    });
    const isDone = () => {
      const now = states();
      return robots.every((id) => now.get(id)?.changes?.length === 5);
    };
    await until('all robots have stored three more changes', isDone, 300_000);
    const uncharged = new Set(robots);
    const client = await connectAsync(`mqtt://${broker}`);
    onTestFinished(() => client.endAsync(true));
    client.subscribe('roost/orchard/robots/+/state').on('message', (_, payload) => {
      const { id, phase } = JSON.parse(String(payload));
      if (phase === 'charging') uncharged.delete(id);
    });
    await until('every robot charges', () => uncharged.size === 0, 240_000);
    await client.endAsync();
    child.kill('SIGTERM');
    expect((await ended)[0]).toBe(0);

    const after = states();
    expect(robots.map((id) => after.get(id)!.standing)).toEqual(robots.map(() => 'member'));
    for (const [id, { disk, boot }] of before) {
      expect(after.get(id)!.disk, id).toBe(disk);
      // r1 is no longer started.
      expect(after.get(id)!.boot, id).toBeGreaterThanOrEqual(id === 'r1' ? boot : boot + 1);
    }
    const { changes, closures } = after.get('r2')!;
    expect(closures?.guests).toEqual(before.get('r2')!.closures!.guests);
    expect(changes!.slice(0, 2)).toEqual(before.get('r2')!.changes);
    const made = changes!.slice(2).map(({ change }) => `${change.do} ${change.place}`);
    expect(made.sort()).toEqual(['add 6', 'remove 0', 'replace 5']);
  },
);
