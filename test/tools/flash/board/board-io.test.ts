// Parsing of a board's text output, and the tar archives sent to a board.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { deviceWarnings } from '../../../../tools/flash/board/board-survey.ts';
import { parseVerdict } from '../../../../tools/flash/board/guard.ts';
import { errorSummary, shellCommand } from '../../../../tools/shell/board-shell.ts';
import { parseFailedLog } from '../../../../tools/shell/journal.ts';
import { etcTar, releaseTar } from '../../../../tools/shell/tar-stream.ts';
import { folderShell } from '../../../support/board-shell.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();

test.each([
  ['trial\n', { end: 'trial' }],
  ['good 4\n', { end: 'good', deployment: 4 }],
  [
    'rolled-back 5 it ended with 7\n',
    { end: 'rolled-back', deployment: 5, reason: 'it ended with 7' },
  ],
  ['', { end: 'none' }],
  ['something new', { end: 'none' }],
])('the verdict %j is parsed', (text, verdict) => {
  expect(parseVerdict(text)).toEqual(verdict);
});

test('the log of a failed trial is plain text, without repeats or lines of the former member', () => {
  const entry = (_PID: string, MESSAGE: unknown) =>
    JSON.stringify({ _SYSTEMD_INVOCATION_ID: `of ${_PID}`, _PID, MESSAGE });
  const text = [
    entry('former', 'the former member stops'),
    entry('a', '{"level":"error","msg":"no such pin"}'),
    JSON.stringify({ MESSAGE: 'systemd itself' }),
    entry('b', 'a plain line'),
    entry('b', [1, 2]),
    'no JSON',
    entry('c', 'a plain line'),
  ].join('\n');
  expect(parseFailedLog(text, 'former')).toMatchInlineSnapshot(`
    [
      "error: no such pin",
      "a plain line",
      "(binary data)",
    ]
  `);
  expect(parseFailedLog(entry('a', 'nothing ran before it'))).toEqual(['nothing ran before it']);
  expect(parseFailedLog('')).toEqual([]);
});

test('quoted words reach a shell unchanged', () => {
  const argv = ["it's", '$HOME', 'a b', '`x`', '\\', '', '"', '*'];
  const said = execFileSync('sh', ['-c', `printf '%s\\n' ${shellCommand(argv)}`], {
    encoding: 'utf8',
  });
  expect(said).toBe(`${argv.join('\n')}\n`);
});

test('an error summary is the end of the output, on one line', () => {
  expect(errorSummary({ stdout: 'out', stderr: ' a\n\nb\nc\nd\ne\n' })).toBe('b; c; d; e');
  expect(errorSummary({ stdout: 'out\n', stderr: '\n' })).toBe('out');
});

test("a configuration's archive keeps the file modes", () => {
  const into = join(scratch, 'etc');
  mkdirSync(into);
  const tar = etcTar([
    { path: 'broker/r1.password', content: Buffer.from('word\n'), isSecret: true },
    { path: 'swarm.yaml', content: Buffer.alloc(1024, 'x'), isSecret: false },
    { path: 'empty', content: Buffer.alloc(0), isSecret: false },
  ]);
  execFileSync('tar', ['-xpf', '-', '-C', into], { input: tar });
  expect(readFileSync(join(into, 'broker/r1.password'), 'utf8')).toBe('word\n');
  expect(statSync(join(into, 'broker/r1.password')).mode & 0o777).toBe(0o600);
  expect([statSync(join(into, 'swarm.yaml')).size, statSync(join(into, 'empty')).size]).toEqual([
    1024, 0,
  ]);
});

test("a release's archive has only the named files, and their bytes are counted", async () => {
  const [from, into] = [join(scratch, 'from'), join(scratch, 'into')];
  for (const folder of [join(from, 'lib'), into]) mkdirSync(folder, { recursive: true });
  writeFileSync(join(from, 'lib/a'), Buffer.alloc(100_000, 'a'));
  writeFileSync(join(from, 'lib/b'), 'not this');
  let counted = 0;
  const tar = await buffer(
    releaseTar(from, ['lib/a'], (bytes) => {
      counted = bytes;
    }),
  );
  expect(counted).toBe(tar.length);
  execFileSync('tar', ['-xf', '-', '-C', into], { input: tar });
  expect(execFileSync('find', ['.', '-type', 'f'], { cwd: into, encoding: 'utf8' })).toBe(
    './lib/a\n',
  );
});

test('missing or inaccessible ports and pins are reported with a fix', async () => {
  const manualCommand = (command: string) => `ssh pi@r3 ${command}`;
  const shell = { ...folderShell(scratch), shown: 'pi@r3', manualCommand };
  let said = await deviceWarnings(shell, ['/dev/null', '/dev/ttyNone 7'], ['dialout']);
  expect(said).toMatchInlineSnapshot(`
    [
      "/dev/ttyNone 7 not found on pi@r3; plug it in, or correct the port in the swarm file",
    ]
  `);
  said = await deviceWarnings(shell, ['/dev/gpiochipNone'], []);
  expect(said[0]).toMatchInlineSnapshot(
    `"pi@r3 has no gpio group, so the service may not be able to open /dev/gpiochipNone; run ssh pi@r3 sudo groupadd --system gpio, and assign the device to the group with a udev rule"`,
  );
  expect(said[1]).toMatchInlineSnapshot(
    `"/dev/gpiochipNone not found on pi@r3; the swarm file expects the GPIO pins of a Raspberry Pi"`,
  );
  said = await deviceWarnings(shell, [], []);
  expect(said).toEqual([]);
});
