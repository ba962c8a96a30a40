/** The rows of `roost doctor` about the machine. */

import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { portsRow } from '../../../tools/doctor/board/pins.ts';
import { architectureRow, clockRow, nodeRow } from '../../../tools/doctor/machine.ts';
import { stateRow } from '../../../tools/doctor/storage.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const machine = {
  nodeVersion: '26.15.1',
  pinnedNode: '26.15.1',
  platform: 'linux',
  architecture: 'arm64',
};

test('the node row warns about an untested version, and fails an old one', () => {
  expect(nodeRow(machine).status).toBe('ok');
  expect(nodeRow({ ...machine, nodeVersion: '26.9.0' })).toMatchInlineSnapshot(`
      {
        "check": "node",
        "detail": "26.9.0 (tested version: 26.15.1)",
        "mend": "use the bundled Node.js: run bin/roost in a checkout after npm ci, or install the package built for this board",
        "status": "warn",
      }
    `);
  expect(nodeRow({ ...machine, nodeVersion: '24.24.0' }).status).toBe('fail');
});

test('the machine row warns about an untested platform', () => {
  expect(architectureRow(machine).status).toBe('ok');
  expect(architectureRow({ ...machine, architecture: 'arm' })).toMatchInlineSnapshot(`
      {
        "check": "machine",
        "detail": "linux on arm is not a tested platform",
        "mend": "use 64-bit Linux on robots, for example a Raspberry Pi 3 or later with a 64-bit OS",
        "status": "warn",
      }
    `);
});

test('the clock row reports suspends, and warns about a coarse or inconsistent clock', () => {
  const fine = { stepMicroseconds: 0.04, uptimeSeconds: 100, awakeSeconds: 99.99 };
  expect(clockRow(fine)).toMatchInlineSnapshot(`
      {
        "check": "clock",
        "detail": "resolution 0.0 us; suspend can be detected",
        "mend": null,
        "status": "ok",
      }
    `);
  expect(clockRow({ ...fine, awakeSeconds: 40 })).toMatchInlineSnapshot(`
    {
      "check": "clock",
      "detail": "resolution 0.0 us; detected 1 min of suspend since boot",
      "mend": null,
      "status": "ok",
    }
  `);
  expect(clockRow({ ...fine, uptimeSeconds: 50 }).status).toBe('warn');
  expect(clockRow({ ...fine, stepMicroseconds: 4000 }).status).toBe('warn');
});

test('the ports row lists serial ports, and warns about missing permissions', () => {
  const devices = join(folder, 'dev');
  expect(portsRow(devices)).toMatchInlineSnapshot(`
      {
        "check": "ports",
        "detail": "no serial ports",
        "mend": null,
        "status": "ok",
      }
    `);
  mkdirSync(join(devices, 'serial/by-id'), { recursive: true });
  for (const name of ['ttyUSB0', 'ttyACM1', 'tty1', 'null']) writeFileSync(join(devices, name), '');
  symlinkSync('../../ttyUSB0', join(devices, 'serial/by-id/usb-FTDI'));
  expect(portsRow(devices, () => true)).toEqual({
    check: 'ports',
    status: 'ok',
    detail: `${devices}/serial/by-id/usb-FTDI, ${devices}/ttyACM1`,
    mend: null,
  });
  const denied = portsRow(devices, (path) => !path.includes('ACM'));
  expect({ ...denied, detail: denied.detail.replace(folder, '') }).toMatchInlineSnapshot(`
      {
        "check": "ports",
        "detail": "permission denied for /dev/ttyACM1",
        "mend": "run sudo usermod -aG dialout $USER, then log in again",
        "status": "warn",
      }
    `);
});

test('the state row fails if the directory is not writable, and leaves no files', () => {
  const state = join(folder, 'a/b/state');
  expect(stateRow(state, 1e6)).toMatchObject({
    status: expect.stringMatching(/ok|warn/),
    detail: expect.stringContaining(state),
  });
  expect(stateRow(folder, 0).status).toBe('warn');
  const blocked = join(folder, 'swarm.yaml/state');
  writeFileSync(join(folder, 'swarm.yaml'), '');
  const { status, detail } = stateRow(blocked, 25);
  expect(status).toBe('fail');
  expect(detail.replace(`${folder}/`, '')).toMatchInlineSnapshot(
    `"cannot write to swarm.yaml/state (will be created): ENOTDIR"`,
  );
  expect(readdirSync(folder).filter((name) => name.startsWith('.roost'))).toEqual([]);
});
