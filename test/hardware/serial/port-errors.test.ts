import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { describePortError, type PortEnvironment } from '../../../hardware/serial/port-errors.ts';
import type { PortHolder } from '../../../hardware/serial/port-holder.ts';
import { scratchFolder } from '../../support/scratch.ts';

const around = (
  ports: string[],
  group: string | null = null,
  holder: PortHolder | null = null,
): PortEnvironment => ({
  ports: async () => ports,
  groupOf: async () => group,
  holderOf: async () => holder,
});

const folder = scratchFolder();

const PATH = '/dev/ttyUSB0';

describe('the words for', () => {
  test.each<[name: string, error: string, around: PortEnvironment]>([
    [
      'a path with nothing there',
      'Error: No such file or directory, cannot open /dev/ttyUSB0',
      around(['/dev/serial/by-id/usb-FTDI-0', '/dev/serial/by-id/usb-FTDI-1']),
    ],
    [
      'a machine without ports',
      'Error: No such file or directory, cannot open /dev/ttyUSB0',
      around([]),
    ],
    [
      'a port of another group',
      'Error: Permission denied, cannot open /dev/ttyUSB0',
      around([], 'dialout'),
    ],
    [
      'a port of root alone',
      'Error: Permission denied, cannot open /dev/ttyUSB0',
      around([], 'root'),
    ],
    [
      'a port that another process has locked',
      'Error Resource temporarily unavailable Cannot lock port',
      around([]),
    ],
    [
      'a port of a process that is known',
      'Error Resource temporarily unavailable Cannot lock port',
      around([], null, { pid: 42, command: 'minicom -D /dev/ttyUSB0' }),
    ],
    [
      'a port that another process has for itself',
      'Error: Device or resource busy, cannot open /dev/ttyUSB0',
      around([]),
    ],
    [
      'a file',
      'Error: Inappropriate ioctl for device setting custom baud rate of 9600',
      around([]),
    ],
    ['a folder', 'Error: Is a directory, cannot open /dev/ttyUSB0', around([])],
    ['a plug that was pulled', 'bad file descriptor', around([])],
    [
      'a device that vanished while it was written to',
      'Error: Input/output error, calling write',
      around([]),
    ],
    [
      'a speed that the adapter lacks',
      'Error: Invalid argument || while setting custom baud rate of 250001',
      around([]),
    ],
    ['anything else', 'Error: The moon is full', around([])],
  ])('%s', async (_name, error, environment) => {
    expect(await describePortError(PATH, error, environment)).toMatchSnapshot();
  });
});

test('a list of ports stays short', async () => {
  const many = Array.from({ length: 40 }, (_, i) => `/dev/ttyUSB${i + 1}`);
  const message = await describePortError(PATH, 'ENOENT', around(many));
  expect(message).toMatch(/\/dev\/ttyUSB6, \.\.\.$/);
});

test('on this machine, the group of a port is found by its name', async () => {
  const path = join(folder, 'port');
  await writeFile(path, '');
  await chmod(path, 0o600);
  const message = await describePortError(path, 'Permission denied');
  // The advice depends on the group of the user who runs this.
  const group = /usermod -aG (\S+)/.exec(message)?.[1] ?? null;
  expect(message).toBe(await describePortError(path, 'Permission denied', around([], group)));
});

test('on this machine, the error for a missing port lists any available ports', async () => {
  const message = await describePortError('/dev/ttyNOPE', 'No such file');
  const withoutPorts = await describePortError('/dev/ttyNOPE', 'No such file', around([]));
  expect(message === withoutPorts || /ttyNOPE.*\/dev\//.test(message), message).toBe(true);
});
