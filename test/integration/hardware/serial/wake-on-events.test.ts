// A process whose next timer is far away must get serial data as it arrives.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { runtimeEnvironment } from '../../../../hardware/program/node-runtime.ts';
import { openPort } from '../../../../hardware/serial/open-port.ts';
import { ptyPair } from '../../../firmware/radio/serial/pty-pair.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';

const folder = scratchFolder();
const OPEN_PORT = import.meta.resolve('../../../../hardware/serial/open-port.ts');
const OWN_PORT = `const { SerialPort } = await import('serialport');
const port = new SerialPort({ path: process.argv[1], baudRate: 9600 });
await new Promise((resolve) => port.once('open', resolve));`;

test.each([
  [
    'roost',
    `const port = await (await import('${OPEN_PORT}')).openPort(process.argv[1], 9600);`,
    {},
  ],
  ['program', OWN_PORT, runtimeEnvironment()],
])('a port that %s has opened echoes every byte', async (name, open, env) => {
  const { a, b, unplug } = await ptyPair(folder, name);
  onTestFinished(unplug);
  const source = `${open}
port.on('data', (bytes) => port.write(bytes));
setTimeout(() => {}, 3_600_000);
console.log('open');`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', source, b], {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  const port = await openPort(a, 9600);
  onTestFinished(() => void port.close());
  const echoed: number[] = [];
  port.on('data', (bytes) => echoed.push(...bytes));
  for (const byte of [1, 2, 3, 4, 5]) {
    port.write(Uint8Array.of(byte));
    await until(`${byte} has returned`, () => echoed.includes(byte));
  }
  expect(echoed).toEqual([1, 2, 3, 4, 5]);
});
