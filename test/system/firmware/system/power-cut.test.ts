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
import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { sha256 } from '../../../../firmware/update/index.ts';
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
  const { guard } = board;
  const script = `
    ${guard} receive ${id} <'${join(scratch, 'release.tar')}' &&
    number=$(${guard} deploy ${id} --etc <'${join(scratch, 'etc.tar')}') &&
    ${guard} try $number --wait 60`;
  runUntil(board, script, diesAt);
}

function runUntil(board: GuardBoard, script: string, diesAt: number): void {
  for (const file of [count, died]) rmSync(file, { force: true });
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

const follower = makeFakeRelease(releases, { behaviour: 'follows' });

/** The program has two files, so that a mixture of versions would show. */
function programOf(text: string): Record<string, string> {
  const sum = sha256(Buffer.from(text));
  return { drive: text, motors: text, 'program.list': `${sum}  drive\n${sum}  motors\n` };
}

function installedProgram({ root }: GuardBoard): Record<string, string> {
  const read = (name: string) => readFileSync(join(root, 'opt/roost/current/etc', name), 'utf8');
  return Object.fromEntries(Object.keys(programOf('')).map((name) => [name, read(name)]));
}

/** Returns a board that runs the program `old`, and the commands that edit it. */
function editable(name: string, text: string) {
  const first = new GuardBoard(join(scratch, name));
  onTestFinished(() => first.powerCut());
  const more = { ...programOf('old'), 'roost-access.list': 'body program\n' };
  expect(first.flash(follower, { etc: etcTar({ more }) })).toBe('good 1');
  const sent = join(scratch, `${name}-sent`);
  mkdirSync(sent);
  for (const [file, content] of Object.entries(programOf(text)))
    writeFileSync(join(sent, file), content);
  writeFileSync(`${sent}.tar`, tarOf(sent));
  const script = ({ guard }: GuardBoard) =>
    `number=$(${guard} deploy ${follower.id} --edit <'${sent}.tar') && ${guard} try $number`;
  return { first, script };
}

test.each([
  ['new', 'new'],
  ['bad', 'old'],
])(
  'a power cut at any step of an edit to a %s program leaves a whole program',
  { timeout: 3_600_000 },
  (text, last) => {
    const { first, script } = editable(text, text);
    first.powerCut();
    let steps = 0;
    for (let isCut = true; isCut; steps++) {
      const board = first.copy(join(scratch, `${text}-${steps}`));
      const diesAt = 1 + steps * Math.ceil(STEP / 2);
      const where = `step ${diesAt}`;
      try {
        runUntil(board, script(board), diesAt);
        isCut = existsSync(died);
        board.powerCut();
        expect(['old', text].map(programOf), where).toContainEqual(installedProgram(board));
        board.boot();
        board.waitForMember();
        expect(['old', last].map(programOf), where).toContainEqual(installedProgram(board));
        const pid = board.facts().get('health_pid');
        board.run(['sh', '-c', script(board)]);
        expect(installedProgram(board), where).toEqual(programOf(last));
        expect(Object.fromEntries(board.facts()), where).toMatchObject({
          health_pid: pid,
          health_body: 'ok',
          trial: '',
        });
      } finally {
        board.powerCut();
        rmSync(board.root, { recursive: true });
      }
    }
    process.stderr.write(`power cut at ${steps - 1} steps of an edit to a ${text} program\n`);
    expect(steps).toBeGreaterThan(4);
  },
);

test('a member that does not follow an edit is restarted', { timeout: 120_000 }, () => {
  const { first: board, script } = editable('frozen', 'new');
  board.env.ROOST_FOLLOW_S = '1';
  process.kill(Number(board.facts().get('health_pid')), 'SIGSTOP');
  expect(board.run(['sh', '-c', script(board)]).code).toBe(0);
  expect(board.facts().get('health_deployment')).toBe('2');
});
