import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, watch } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openHealthFile, type ServiceHealth } from '../../../firmware/service/health-file.ts';
import { normalize } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const scratch = scratchFolder();
const HEALTH: ServiceHealth = {
  pid: 77,
  release: '0.1.0-0123456789ab',
  role: 'robot',
  id: 'r1',
  since: 1_795_000_000,
  radio: 'up',
  store: 'ok',
  body: 'ok',
};

function folder(name: string): string {
  const path = join(scratch, name);
  mkdirSync(path);
  return path;
}

test('the health file has one field per line, and is world-readable with any umask', () => {
  const path = join(folder('a'), 'health');
  const before = process.umask(0o077);
  try {
    openHealthFile(path, expect.fail).write(HEALTH);
  } finally {
    process.umask(before);
  }
  expect(readFileSync(path, 'utf8')).toBe(
    'pid=77\nrelease=0.1.0-0123456789ab\nrole=robot\nid=r1\nsince=1795000000\nradio=up\nstore=ok\nbody=ok\n',
  );
  expect(statSync(path).mode & 0o777).toBe(0o644);
});

test('the health file is replaced atomically on a change, and is removed on close', async () => {
  const directory = folder('b');
  const path = join(directory, 'health');
  const file = openHealthFile(path, expect.fail);
  file.write(HEALTH);
  const { ino } = statSync(path);
  let looks = 0;
  const watcher = watch(directory, () => {
    looks += 1;
  });
  file.write({ ...HEALTH });
  expect(statSync(path).ino).toBe(ino);
  file.write({ ...HEALTH, radio: 'joined' });
  // Another file: whoever has the old one open reads that to its end.
  expect(statSync(path).ino).not.toBe(ino);
  expect(readFileSync(path, 'utf8')).toContain('\nradio=joined\n');
  await until('the folder changed', () => looks > 0);
  watcher.close();
  file.close();
  expect(readdirSync(directory)).toEqual([]);
});

test('a crashed member’s health file is removed before the next member is ready', () => {
  const path = join(folder('d'), 'health');
  openHealthFile(path, expect.fail).write(HEALTH);
  openHealthFile(path, expect.fail);
  expect(() => statSync(path)).toThrow('ENOENT');
});

test('a write failure is reported once, and the file is written when possible', () => {
  const directory = folder('c');
  const reported: string[] = [];
  const file = openHealthFile(join(directory, 'health'), (message) => reported.push(message));
  rmSync(directory, { recursive: true });
  file.write(HEALTH);
  file.write({ ...HEALTH, store: 'trouble' });
  expect(normalize(reported)).toMatchInlineSnapshot(`
    [
      "cannot write the health file <scratch>/c/health: ENOENT: no such file or directory, open '<scratch>/c/health.new'",
    ]
  `);
  mkdirSync(directory);
  file.write({ ...HEALTH, store: 'trouble' });
  expect(readFileSync(join(directory, 'health'), 'utf8')).toContain('store=trouble');
});
