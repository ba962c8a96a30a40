import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { lockBoard } from '../../../../tools/flash/board/board-lock.ts';
import { folderShell } from '../../../support/board-shell.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const asRoot = true;

async function locked() {
  const direct = folderShell(mkdtempSync(join(scratch, 'board-')));
  const lock = await lockBoard(direct);
  onTestFinished(() => lock.release());
  return { direct, shell: lock.shell };
}

test('one command carries any arguments, input, output and exit codes', async () => {
  const { direct, shell } = await locked();
  const text = fc.string({ unit: fc.constantFrom(...'a é\n\r\'"`$(){}\\;#') });
  const script = 'printf %s "$1"; cat; printf "%s.\n" "$1" >&2; exit $2';
  const property = fc.property(text, text, fc.nat(255), async (word, input, code) => {
    const options = { asRoot, args: [word, `${code}`], input: Buffer.from(input) };
    expect(await shell.run(script, options)).toEqual({
      code,
      stdout: word + input,
      stderr: `${word}.\n`,
      isCut: false,
    });
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
  expect(direct.commands).toBe(1);
});

test('concurrent scripts get their own output', async () => {
  const { shell } = await locked();
  const results = await Promise.all([1, 2].map((word) => shell.run(`echo ${word}`, { asRoot })));
  expect(results.map(({ stdout }) => stdout)).toEqual(['1\n', '2\n']);
});

test('a broken connection cuts the script and frees the lock, and the next script reconnects', async () => {
  const { direct, shell } = await locked();
  await expect(lockBoard(direct)).rejects.toMatchObject({ kind: 'refused' });
  const running = shell.run('while echo x; do sleep 0.1; done', { asRoot, onLine: direct.cut });
  expect(await running).toMatchObject({ code: null, isCut: true });
  expect(
    await shell.run('flock "$ROOST_ROOT/run/roost-flash.lock" true', { asRoot }),
  ).toMatchObject({ code: 0 });
});
