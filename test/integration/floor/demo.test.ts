/** `roost demo --floor`, as docs/start/floor.md describes it. */

import { execFile } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';

const ROOT = join(import.meta.dirname, '../../..');
const folder = scratchFolder();

function demo(args: string[], env = process.env) {
  return new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) =>
    execFile(
      process.execPath,
      [join(ROOT, 'bin/main.ts'), 'demo', ...args],
      { cwd: folder, env },
      (error, stdout, stderr) => resolve({ code: error?.code ?? 0, stdout, stderr }),
    ),
  );
}

function withProgram(source: string): string[] {
  writeFileSync(join(folder, 'my rover.py'), source);
  return ['--floor', '--program', 'python3 "my rover.py"'];
}

const NEVER_DOCKS = `import roost_robot as roost
dock = undock = stop = lambda *_: None
battery = lambda: 80
`;

test('the example rover charges, on a computer with only a shell', async () => {
  const bin = join(folder, 'bin');
  mkdirSync(bin);
  symlinkSync('/bin/sh', join(bin, 'sh'));
  const args = ['--floor', '--robots', '2', '--for', '2min', '--json'];
  const { code, stdout } = await demo(args, { ...process.env, PATH: bin });
  const { charges, failures } = JSON.parse(stdout).floor;
  expect([code, charges > 0, failures]).toEqual([0, true, []]);
}, 300_000);

test("an owner's program is judged by the true charge", async () => {
  const program = withProgram(`${NEVER_DOCKS}import roost_floor\nroost.run()`);
  const { code, stdout } = await demo([
    ...program,
    '--robots',
    '1',
    '--speed',
    '6000000',
    '--for',
    '15s',
  ]);
  expect([code, stdout]).toEqual([6, expect.stringMatching(/floor: 0 charges.*FAILURE.* r1 /s)]);
});

test.each([
  ['import roost_floor\nroost_floor.drive(float("nan"), 0)', /ValueError.*finite/],
  ['def dock(:', /SyntaxError/],
  [`${NEVER_DOCKS}roost.run()`, /roost_floor/],
])('the program %j gets an error with its cause', async (source, cause) => {
  expect(await demo(withProgram(source))).toMatchObject({
    code: 4,
    stderr: expect.stringMatching(cause),
  });
});

test('a reply that an interrupted call has left unread does not answer the next call', async () => {
  const source = `import roost_floor as base
from unittest.mock import patch
with patch.object(base, "_replies", **{"readline.side_effect": InterruptedError}):
    try: base.drive(0, 0)
    except InterruptedError: pass
raise SystemExit(f"ranges={len(base.sense().ranges)}")`;
  expect((await demo(withProgram(source))).stderr).toContain('ranges=24');
});

test.each(['--pads 2', '--floor --pads 3', '--floor --robots 9'])('%s is refused', async (args) => {
  expect((await demo(args.split(' '))).code).toBe(2);
});
