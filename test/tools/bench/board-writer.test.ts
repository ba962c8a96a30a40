// Calibration writes one number into the user's file, and leaves all else as it is.

import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { readBoardFile } from '../../../firmware/config/board-file.ts';
import { ConfigError } from '../../../firmware/settings/config-error.ts';
import { shippedBoardFile } from '../../../firmware/settings/default-boards.ts';
import { systemFiles } from '../../../firmware/store/disk.ts';
import { StoreError } from '../../../firmware/store/store-error.ts';
import { writeBoardNumber } from '../../../tools/bench/board-file.ts';
import { shippedText } from '../../firmware/config/boards/complaints.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const RATIO = ['battery', 'volts', 'divider', 'ratio'];
let count = 0;
let home: string;
let file: string;

beforeEach(() => {
  count += 1;
  home = join(folder, String(count));
  mkdirSync(home);
  file = join(home, 'r1.yaml');
  writeFileSync(file, shippedText('robot-uno'));
});

const write = (value: number, path: readonly string[] = RATIO) =>
  writeBoardNumber({ file, role: 'robot', path, value });

/** The text of the error, with the folder left out. */
async function complaint(promise: Promise<void>, kind: typeof ConfigError | typeof StoreError) {
  const error = await promise.then(
    () => null,
    (reason: Error) => reason,
  );
  expect(error).toBeInstanceOf(kind);
  return error!.message.replaceAll(`${home}/`, '');
}

test('writing a value changes no other character of the board file', async () => {
  const before = readFileSync(file, 'utf8');
  await write(3.0417);
  expect(readFileSync(file, 'utf8')).toBe(before.replace('ratio: 3.0 ', 'ratio: 3.0417 '));
  expect(readBoardFile(file, 'robot').board).toMatchObject({
    battery: { volts: { ratio: 3.0417 } },
  });
});

test('a value is written in any layout of the file', async () => {
  const text = shippedText('robot-uno').replace(
    'volts: { divider: { pin: A0, ratio: 3.0 } }',
    'volts:\r\n    divider:   # 20k, 10k\r\n      ratio:    &r 3   # by hand\r\n      pin: A0',
  );
  writeFileSync(file, `\uFEFF${text}`);
  await write(2.97);
  expect(readFileSync(file, 'utf8')).toBe(`\uFEFF${text.replace('&r 3 ', '&r 2.97 ')}`);
});

test('the file keeps its permissions, and a link to it stays a link', async () => {
  const umask = process.umask(0o077);
  onTestFinished(() => void process.umask(umask));
  chmodSync(file, 0o640);
  const link = join(home, 'link.yaml');
  symlinkSync('r1.yaml', link);
  await writeBoardNumber({ file: link, role: 'robot', path: RATIO, value: 2.5 });
  expect(statSync(file).mode & 0o777).toBe(0o640);
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
  expect(readFileSync(file, 'utf8')).toContain('ratio: 2.5 ');
});

test('a value that the board cannot have is refused', async () => {
  const before = readFileSync(file, 'utf8');
  expect(await complaint(write(0.2), ConfigError)).toMatchInlineSnapshot(
    `"r1.yaml:14:39: battery.volts.divider.ratio must be at least 1, but is 0.2; use a higher value"`,
  );
  expect(await complaint(write(1.2), ConfigError)).toMatchInlineSnapshot(
    `"r1.yaml:14:39: a full battery would put 6.92 V on the pin, which is rated for at most 5 V; use a voltage divider with a ratio of at least 1.66"`,
  );
  expect(await complaint(write(Number.NaN), ConfigError)).toMatchInlineSnapshot(
    `"r1.yaml:14:39: battery.volts.divider.ratio must be a number, but is the string 'NaN'; for example, use ratio: 3"`,
  );
  expect(readFileSync(file, 'utf8')).toBe(before);
});

test('a setting that the file lacks is refused', async () => {
  expect(
    await complaint(write(3, ['battery', 'volts', 'ratio']), ConfigError),
  ).toMatchInlineSnapshot(
    `"r1.yaml: cannot update battery.volts.ratio: it is missing or not a number; add it manually: ratio: 3"`,
  );
  expect(await complaint(write(3, ['dock', 'pin']), ConfigError)).toMatchInlineSnapshot(
    `"r1.yaml: cannot update dock.pin: it is missing or not a number; add it manually: pin: 3"`,
  );
  writeFileSync(file, 'board: [');
  expect(await complaint(write(3), ConfigError)).toMatchInlineSnapshot(
    `"r1.yaml: cannot update battery.volts.divider.ratio: it is missing or not a number; add it manually: ratio: 3"`,
  );
});

test('a shipped board file is not changed', async () => {
  const shipped = shippedBoardFile('robot-uno.yaml');
  const before = readFileSync(shipped, 'utf8');
  const change = { file: shipped, role: 'robot', path: RATIO, value: 2 } as const;
  expect(await complaint(writeBoardNumber(change), ConfigError)).toMatchInlineSnapshot(
    `"hardware/boards/robot-uno.yaml: cannot change a board file that ships with Roost; copy it next to swarm.yaml, and set the board's file setting to the copy"`,
  );
  expect(readFileSync(shipped, 'utf8')).toBe(before);
});

test('a failed write is reported', async () => {
  const files = {
    ...systemFiles,
    rename: async () => {
      throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
    },
  };
  const before = readFileSync(file, 'utf8');
  const change = { file, role: 'robot', path: RATIO, value: 2 } as const;
  expect(await complaint(writeBoardNumber(change, files), StoreError)).toMatchInlineSnapshot(
    `"cannot change r1.yaml: the disk is full (ENOSPC); free up some space"`,
  );
  expect(readFileSync(file, 'utf8')).toBe(before);
  const gone = { ...change, file: join(home, 'gone.yaml') };
  expect(await complaint(writeBoardNumber(gone), StoreError)).toMatchInlineSnapshot(
    `"cannot change gone.yaml: the directory no longer exists (ENOENT); create it again, or restart Roost to recreate it"`,
  );
});

test('no temporary file is left', async () => {
  await write(3.2);
  expect(readdirSync(home)).toEqual(['r1.yaml']);
});
