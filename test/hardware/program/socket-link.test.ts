/** A program that connects by itself can always get back to its robot or pad. */

import { spawnSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { SocketLink } from '../../../hardware/program/socket-link.ts';
import { FakeClock } from '../../support/clock.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const folder = scratchFolder();

async function openLink(path: string, group?: string) {
  const time = new FakeClock();
  const events: string[] = [];
  const link = await SocketLink.open(
    path,
    { clock: time, makeTimer: time.makeTimer, onNotice: () => events.push('notice') },
    {
      onUp: () => events.push('up'),
      onBytes: (chunk) => events.push(Buffer.from(chunk).toString()),
      onDown: () => events.push('down'),
    },
    group,
  );
  onTestFinished(() => link.close());
  /** Connects a program that sends one letter, and waits until the link has reacted. */
  async function startProgram(letter: string) {
    const received: string[] = [];
    const socket = connect(path).on('error', () => {});
    onTestFinished(() => void socket.destroy());
    socket.on('data', (chunk) => received.push(String(chunk))).write(letter);
    await until('the program is heard or rejected', () => events.includes(letter) || socket.closed);
    return { socket, received };
  }
  return { link, events, startProgram };
}

test('a new program replaces one that has hung and still prints, and alone receives the commands', async () => {
  const { link, events, startProgram } = await openLink(join(folder, 'hung.sock'));
  const first = await startProgram('a');
  link.answered();
  link.hung();
  first.socket.write('noise');
  await until('the noise arrives', () => events.includes('noise'));
  const second = await startProgram('b');
  expect(events).toEqual(['up', 'a', 'noise', 'down', 'up', 'b']);
  link.write('x');
  await until('the first program is disconnected', () => first.socket.closed);
  await until('the command arrives', () => second.received.length > 0);
  expect([first.received, second.received]).toEqual([[], ['x']]);
  expect(events).toHaveLength(6);
});

test('the socket file of a killed process is replaced', async () => {
  const path = join(folder, 'stale.sock');
  const listenAndDie = `require('node:net').createServer().listen(process.argv[1], () => process.kill(process.pid, 'SIGKILL'))`;
  spawnSync(process.execPath, ['-e', listenAndDie, path]);
  expect(statSync(path).isSocket()).toBe(true);
  const { events, startProgram } = await openLink(path);
  await startProgram('a');
  expect(events).toEqual(['up', 'a']);
});

test('a group may connect, and a missing group leaves no socket behind', async () => {
  const path = join(folder, 'shared.sock');
  await expect(openLink(path, 'no-such-group')).rejects.toThrow(/groupadd --system no-such-group/);
  expect(existsSync(path)).toBe(false);
  await openLink(path, spawnSync('id', ['-gn'], { encoding: 'utf8' }).stdout.trim());
  expect(statSync(path).mode & 0o777).toBe(0o660);
});
