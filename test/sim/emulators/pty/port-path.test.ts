import { lstatSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { PortPath } from '../../../../sim/emulators/pty/port-path.ts';
import { normalize, rejectionOf } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const take = (path: string) => PortPath.take(path, 'radio.serial.path');

test.each<[what: string, make: (path: string) => void]>([
  ['a file', (path) => writeFileSync(path, 'mine')],
  ['a directory', (path) => mkdirSync(path)],
  ['a link to a device', (path) => symlinkSync('/dev/null', path)],
  ['a link to a file', (path) => symlinkSync('swarm.yaml', path)],
])('a path with %s is refused and left unchanged', async (_what, make) => {
  const path = join(mkdtempSync(join(scratch, 'port-')), 'taken');
  make(path);
  const before = lstatSync(path).ino;
  expect(normalize(await rejectionOf(take(path)), { path })).toMatchSnapshot();
  expect(lstatSync(path).ino).toBe(before);
});

test('a real device is refused', async () => {
  expect(normalize(await rejectionOf(take('/dev/null')))).toMatchSnapshot();
});

test('a path that is locked is refused', async () => {
  const path = join(scratch, 'locked');
  const first = await take(path);
  onTestFinished(() => first.release());
  expect(normalize(await rejectionOf(take(path)))).toMatchSnapshot();
});
