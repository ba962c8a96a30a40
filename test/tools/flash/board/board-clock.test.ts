import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { advanceClock } from '../../../../tools/flash/board/board-clock.ts';
import { fakeShell } from '../../../support/board-shell.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const DAY_S = 86_400;
const PROGRAMS = {
  date: 'if [ "$1" = +%s ]; then echo "$CLOCK"; elif [ "$ERROR" ]; then echo "$ERROR" >&2; exit 1; else echo "$3" >set; fi',
  timedatectl: 'echo "$NTP"',
  'systemd-detect-virt': '[ "$CONTAINER" ]',
};

/** The PATH holds only PROGRAMS, so the script cannot reach this machine's clock. */
async function advance(behindS: number, given: Record<string, string> = {}) {
  const cwd = mkdtempSync(join(scratch, 'board'));
  for (const [name, script] of Object.entries(PROGRAMS))
    writeFileSync(join(cwd, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  writeFileSync(join(cwd, 'set'), '');
  const env = { PATH: cwd, CLOCK: String(Math.round(Date.now() / 1000) - behindS), ...given };
  const shell = fakeShell((script, { args = [] }) => {
    const options = { cwd, env, encoding: 'utf8' } as const;
    const { status, stdout, stderr } = spawnSync(
      '/bin/sh',
      ['-c', script, 'roost', ...args],
      options,
    );
    return { code: status, stdout, stderr };
  });
  const [logs, warnings]: [string[], string[]] = [[], []];
  await advanceClock(shell, {
    log: (line) => logs.push(line),
    warn: (line) => warnings.push(line),
  });
  return { logs, warnings, set: readFileSync(join(cwd, 'set'), 'utf8') };
}

test("a clock that is months behind gets this machine's time", async () => {
  const startS = Math.floor(Date.now() / 1000);
  const { set, ...output } = await advance(90 * DAY_S);
  expect(output).toEqual({ logs: ["advanced the board's clock by 90 d"], warnings: [] });
  expect(Number(set.slice(1))).toBeGreaterThanOrEqual(startS);
  expect(Number(set.slice(1))).toBeLessThanOrEqual(Math.ceil(Date.now() / 1000));
});

test('a clock that is right, ahead or unreadable is not changed', async () => {
  for (const result of [advance(30), advance(-DAY_S), advance(0, { CLOCK: '' })])
    expect(await result).toEqual({ logs: [], warnings: [], set: '' });
});

test.each([
  [{ NTP: 'yes' }, "check this machine's clock"],
  [{ ROOST_ROOT: '/board' }, 'belongs to the host'],
  [{ CONTAINER: 'yes' }, 'belongs to the host'],
  [{ ERROR: 'not permitted' }, '(not permitted); set it with sudo date -u -s @'],
])('a late clock with %o only causes a warning', async (env, text) => {
  expect(await advance(DAY_S, env)).toEqual({
    logs: [],
    warnings: [expect.stringContaining(text)],
    set: '',
  });
});
