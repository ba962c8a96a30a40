/**
 * The power fails while a board is flashed: before each program that the guard runs, so between any two of its steps.
 * Whatever step it was, `current` leads to a whole release; the next boot ends with the old release or the new one; and
 * flashing again succeeds.
 *
 * Programs are found over a folder of shims that count, and when it is time kill the whole process group. (What a
 * disk loses, test/system/machines/power-cut.test.ts sees.) ROOST_EVERY_STEP=1 tries each step; otherwise it is
 * each 58th, and with the bad release those in the middle between them.
 */

import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { etcTar, GuardBoard, makeFakeRelease, tarOf } from '../../../support/guard-board.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const releases = join(scratch, 'releases');
mkdirSync(releases);
const shims = join(scratch, 'shims');
/** A dot for each program: two of a pipe may count at once. */
const count = join(scratch, 'count');
const died = join(scratch, 'died');

const PROGRAMS =
  'awk cat chmod chown comm cp cut df dirname dpkg find flock getent grep head id ln ls mkdir mv ' +
  'readlink rm sed sha256sum sleep sort stat sync tail tar tr wc xargs';
const STEP = process.env.ROOST_EVERY_STEP === '1' ? 1 : 58;

/** Only those of the guard count: other programs have no DIES_AT. */
function makeShims(): void {
  mkdirSync(shims);
  for (const name of PROGRAMS.split(' ')) {
    const shim = `#!/bin/sh
if [ -n "\${DIES_AT:-}" ]; then
  printf . >>'${count}'
  read -r dots <'${count}' || true
  if [ "\${#dots}" -ge "$DIES_AT" ]; then
    : >'${died}'
    kill -KILL 0
  fi
fi
PATH=\${PATH#'${shims}':}
exec ${name} "$@"
`;
    writeFileSync(join(shims, name), shim);
    chmodSync(join(shims, name), 0o755);
  }
}

makeShims();
const good = makeFakeRelease(releases, { version: '1.0.0' });
const next = makeFakeRelease(releases, { version: '1.1.0', files: { 'lib/new': 'new' } });
const bad = makeFakeRelease(releases, { version: '1.2.0', behaviour: 'exits' });

/** Bytes of what is sent lie in files: the shell that is killed reads them. */
function flashUntil(board: GuardBoard, { id, folder }: typeof good, diesAt: number): void {
  writeFileSync(join(scratch, 'release.tar'), tarOf(folder));
  writeFileSync(join(scratch, 'etc.tar'), etcTar());
  for (const file of [count, died]) rmSync(file, { force: true });
  const { guard } = board;
  const script = `
    ${guard} receive ${id} <'${join(scratch, 'release.tar')}' &&
    number=$(${guard} deploy ${id} --etc <'${join(scratch, 'etc.tar')}') &&
    ${guard} try $number --wait 60`;
  spawnSync('setsid', ['--wait', 'sh', '-c', script], {
    env: {
      ...process.env,
      ...board.environment(),
      PATH: `${shims}:${board.environment().PATH}`,
      DIES_AT: `${diesAt}`,
      FAKE_TRIAL: 'foreground',
      ...board.env,
    },
    stdio: 'ignore',
    timeout: 60_000,
  });
}

function isWhole(board: GuardBoard): boolean {
  const release = join(board.root, 'opt/roost/current/release');
  return spawnSync('sha256sum', ['--status', '-c', 'SHA256SUMS'], { cwd: release }).status === 0;
}

const model = new GuardBoard(join(scratch, 'model'));

beforeAll(() => {
  try {
    expect(model.flash(good)).toBe('good 1');
  } finally {
    model.powerCut();
  }
}, 60_000);

for (const [what, release, ends, first] of [
  ['a good release', next, [good.id, next.id], 1],
  ['a bad release', bad, [good.id], Math.ceil((STEP + 1) / 2)],
] as const) {
  test(`a power cut at any step of flashing ${what} leaves a working board`, {
    timeout: 1_800_000,
  }, () => {
    let steps = 0;
    let [kept, taken] = [0, 0];
    for (let diesAt = first; ; diesAt += STEP) {
      const board = model.copy(join(scratch, `${release.id}-${steps++}`));
      onTestFinished(() => {
        if (existsSync(board.root)) board.powerCut();
      });
      flashUntil(board, release, diesAt);
      const isCut = existsSync(died);
      board.powerCut();
      const where = `step ${diesAt}`;
      expect(isWhole(board), where).toBe(true);
      board.boot();
      expect(ends, where).toContain(board.current());
      expect(board.must(['result']), where).not.toBe('trial');
      board.waitForMember();
      expect(board.facts().get('health_radio'), where).toBe('joined');
      if (board.current() === good.id) kept++;
      else taken++;
      const verdict = board.flash(release);
      expect(verdict, where).toMatch(release === bad ? /^rolled-back/ : /^good/);
      board.powerCut();
      rmSync(board.root, { recursive: true });
      if (!isCut) break;
    }
    process.stderr.write(
      `power cut at ${steps - 1} steps of flashing ${what}: ${kept} times the old release, ${taken} times the new\n`,
    );
    // The exact number depends on how many health checks the trial needs.
    expect(steps).toBeGreaterThan(4);
  });
}
