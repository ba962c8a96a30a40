/** Commands during and after a private trial of `roost up`, beside the real swarm's broker. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { linkSwarm } from '../../tools/link-swarm.ts';

const scratch = scratchFolder();
const BOOT_MS = 120_000;

test('a command reaches the swarm that it names, also after a crash', {
  timeout: 600_000,
}, async () => {
  const broker = await startMosquitto();
  onTestFinished(() => broker.dispose());
  const link = { mqtt: broker.url };
  const { folder, file } = linkSwarm(scratch, link, {
    ...{ hub: 'p1', ssh: 'pi@127.0.0.1', telemetry: link },
    robots: [{ id: 'r1', board: 'virtual' }],
  });
  const start = (...args: string[]) => {
    const env = { ...cleanEnvironment(), TMPDIR: scratch };
    const child = spawn(ROOST, args, { cwd: folder, env, stdio: 'ignore' });
    const ended = once(child, 'close');
    const kill = async () => {
      child.kill('SIGKILL');
      await ended;
    };
    onTestFinished(kill);
    return kill;
  };
  const roost = (...args: string[]) => roostHere([...args, '-c', file], { cwd: scratch });
  const isHeld = async (choice: string): Promise<boolean | undefined> => {
    const { stdout } = await roost('top', '--json', choice);
    const r1 = stdout === '' ? undefined : JSON.parse(stdout).robots.r1;
    return r1?.online && r1.phase ? Boolean(r1.held) : undefined;
  };
  const client = await connectAsync(broker.url);
  onTestFinished(() => client.endAsync(true));
  const commands: string[] = [];
  client.on('message', (topic) => commands.push(topic.split('/').at(-1)!));
  await client.subscribeAsync('roost/+/+/+/cmd/+');

  const crash = start('up');
  await until('the trial', async () => (await isHeld('--trial')) === false, BOOT_MS);
  expect(existsSync(join(folder, 'members.lock'))).toBe(false);
  start('robot', 'r1');
  await until('the real robot', async () => (await isHeld('--no-trial')) === false, BOOT_MS);

  expect((await roost('park', 'r1')).code).toBe(2);
  expect((await roost('hold', 'r1', '--trial', '--patience', '2min')).code).toBe(0);
  await until('the hold', async () => (await isHeld('--trial')) === true, BOOT_MS);
  expect(await isHeld('--no-trial')).toBe(false);
  expect((await roost('resume', 'r1', '--no-trial', '--patience', '2min')).code).toBe(0);

  await crash();
  expect((await roost('park', 'r1', '--trial')).code).toBe(4);
  expect((await roost('hold', 'r1', '--patience', '2min')).code).toBe(0);
  await expect.poll(() => [...new Set(commands)], { timeout: BOOT_MS }).toEqual(['resume', 'hold']);
});
