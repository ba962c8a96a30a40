/**
 * The guard of a board, command by command, on a board that is a folder.
 * test/firmware/system/guard-messages.test.ts has its wording, and each cause of a refusal.
 */

import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import {
  etcTar,
  FAKE_SYSTEMCTL,
  GuardBoard,
  makeFakeRelease,
  type ReleaseOptions,
  tarOf,
} from '../../../support/guard-board.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';

const scratch = scratchFolder();
const releases = join(scratch, 'releases');
mkdirSync(releases);
const GUARD = 'firmware/system/guard';

/** Returns from `start` only when the member is up or has exited, so a trial needs no time to judge it. */
const WAITING_SYSTEMCTL = join(scratch, 'systemctl');
writeFileSync(
  WAITING_SYSTEMCTL,
  `#!/bin/sh
'${FAKE_SYSTEMCTL}' "$@" || exit
case "$*" in start*roost-robot.service*) ;; *) exit 0 ;; esac
cd "$ROOST_ROOT"
until [ -s run/fake/roost-robot.service.state ]; do sleep 0.02; done
case $(cat opt/roost/current/release/lib/behaviour) in
  silent) ;;
  calls) until [ -s run/roost/health.checked ]; do sleep 0.02; done ;;
  exits) until [ -s run/fake/roost-robot.service.code ]; do sleep 0.02; done ;;
  *) until [ -s run/roost/health ]; do sleep 0.02; done ;;
esac
`,
  { mode: 0o755 },
);

const boards: GuardBoard[] = [];
function newBoard(): GuardBoard {
  const board = new GuardBoard(newFolder());
  boards.push(board);
  return board;
}
const newFolder = () => mkdtempSync(join(scratch, 'board-'));
afterEach(() => {
  for (const board of boards.splice(0)) board.powerCut();
});

const release = (options: ReleaseOptions) => makeFakeRelease(releases, options);
const opt = (board: GuardBoard, path: string) => join(board.root, 'opt/roost', path);
const trialFile = (board: GuardBoard) => readFileSync(opt(board, 'trial'), 'utf8');
const inode = (path: string) => statSync(path).ino;

/** The guard's own words for a requirement that the member's health file does not meet. */
const failureText = (demand: string, radio: string) =>
  model.call(`get() { echo ${radio}; }; failure_text ${demand}`).stdout.trim();

const WAIT_MS = 60_000;
const first = release({ version: '1.0.0' });
const second = release({ version: '1.1.0' });

const model = new GuardBoard(join(scratch, 'model'));
beforeAll(() => {
  try {
    expect(model.flash(first)).toBe('good 1');
  } finally {
    model.powerCut();
  }
}, 2 * WAIT_MS);

/** A board with the first release, which runs. */
function flashed(): GuardBoard {
  const board = model.copy(newFolder());
  boards.push(board);
  return board;
}

/** Makes the guard run `commands` in place of its next start of a member from deployment 1. */
function interceptRestart(board: GuardBoard, commands: string): void {
  const folder = newFolder();
  const script = `#!/bin/sh
case "$* $(readlink "$ROOST_ROOT/opt/roost/current")" in
  start*roost-robot.service\\ deployments/1) if mkdir '${folder}/done'; then ${commands}; fi ;;
esac
exec '${FAKE_SYSTEMCTL}' "$@"
`;
  writeFileSync(join(folder, 'systemctl'), script, { mode: 0o755 });
  board.env.ROOST_SYSTEMCTL = join(folder, 'systemctl');
}

test('shellcheck accepts the guard and the package scripts', () => {
  const parts = readdirSync(GUARD).filter((name) => name.endsWith('.sh'));
  const scripts = ['postinst', 'prerm', 'postrm'].map((name) => `firmware/system/debian/${name}`);
  const files = [join(GUARD, 'slots'), ...parts.map((name) => join(GUARD, name)), ...scripts];
  execFileSync('shellcheck', ['-x', ...files], { encoding: 'utf8' });
});

describe('the read-only commands', () => {
  test('work on a bare board when piped to sh, and change nothing', () => {
    const board = newBoard();
    const before = readdirSync(board.root, { recursive: true });
    const script = readFileSync(join(GUARD, 'slots'));
    const said = board.run(['sh', '-s', '--', 'facts'], script);
    expect(said.code).toBe(0);
    expect(said.stdout).toMatch(/^arch=\w+\nkernel=.+\nfree_kib=\d+\nclock=\d+\ninit=systemd\n/);
    expect(board.run(['sh', '-s', '--', 'has'], script)).toEqual({
      code: 0,
      stdout: '',
      stderr: '',
    });
    expect(board.run(['sh', '-s', '--', 'result'], script).stdout).toBe('');
    expect(board.run(['sh', '-s', '--', 'status'], script)).toMatchObject({ code: 0, stderr: '' });
    expect(readdirSync(board.root, { recursive: true })).toEqual(before);
  });

  test('facts lists the current and previous deployments, and the health', () => {
    const board = flashed();
    board.flash(second);
    expect(Object.fromEntries(board.facts())).toMatchObject({
      current: '2',
      current_release: second.id,
      previous: '1',
      previous_release: first.id,
      previous_bad: '',
      trial: '',
      result: 'good 2',
      role: 'robot',
      id: 'r1',
      configuration: '0123456789ab',
      readonly_root: 'no',
      health_radio: 'joined',
    });
  });

  test('has prints the actual checksums, not the listed ones', () => {
    const board = flashed();
    const list = readFileSync(join(first.folder, 'SHA256SUMS'), 'utf8');
    expect(`${board.must(['has']).split('\n').sort().join('\n')}\n`).toBe(
      `${list.trim().split('\n').sort().join('\n')}\n`,
    );
    truncateSync(opt(board, `releases/${first.id}/lib/runtime`), 10);
    const sum = list.split('\n').find((line) => line.endsWith('lib/runtime'));
    expect(board.must(['has'])).not.toContain(sum);
  });
});

describe('receive', () => {
  test('needs only the missing files, and links the others', () => {
    const board = flashed();
    const had = board.must(['has']);
    const list = readFileSync(join(second.folder, 'SHA256SUMS'), 'utf8').trim().split('\n');
    const missing = list.filter((line) => !had.includes(line.slice(0, 64)));
    expect(missing.map((line) => line.slice(66))).toEqual(['manifest.json']);
    board.must(['receive', second.id], tarOf(second.folder, ['SHA256SUMS', 'manifest.json']));
    for (const path of ['lib/runtime', 'bin/roost', 'guard/slots']) {
      const [a, b] = [first, second].map(({ id }) => inode(opt(board, `releases/${id}/${path}`)));
      expect(a).toBe(b);
    }
    const mode = (path: string) =>
      statSync(opt(board, `releases/${second.id}/${path}`)).mode & 0o777;
    expect([mode('bin/roost'), mode('guard/slots'), mode('lib/runtime')]).toEqual([
      0o755, 0o755, 0o644,
    ]);
    expect(board.slots(['receive', second.id], 'not a tar archive').code).toBe(0);
  });

  test('resumes an interrupted transfer', () => {
    const board = flashed();
    const big = release({
      version: '1.2.0',
      files: { 'lib/one': '1'.repeat(9e5), 'lib/two': '2'.repeat(9e5) },
    });
    const tar = tarOf(big.folder, ['SHA256SUMS', 'manifest.json', 'lib/one', 'lib/two']);
    const cut = board.slots(['receive', big.id], tar.subarray(0, 1_200_000));
    expect(cut.code).toBe(1);
    expect(board.current()).toBe(first.id);
    const sum = readFileSync(join(big.folder, 'SHA256SUMS'), 'utf8').match(/.*lib\/one/)?.[0];
    expect(board.must(['has'])).toContain(sum);
    board.must(['receive', big.id], tarOf(big.folder, ['SHA256SUMS', 'lib/two']));
    expect(readdirSync(opt(board, 'releases')).sort()).toEqual([first.id, big.id].sort());
  });

  test('repairs the corrupted files of the running release', () => {
    const board = flashed();
    truncateSync(opt(board, `releases/${first.id}/lib/runtime`), 10);
    const refused = board.slots(['deploy', first.id, '--keep-etc']);
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining(first.id) });
    board.must(['receive', first.id], tarOf(first.folder, ['SHA256SUMS', 'lib/runtime']));
    board.must(['deploy', first.id, '--keep-etc']);
  });

  test('refuses a modified release, a link and an empty archive, and keeps the running release', () => {
    const board = flashed();
    const [modified, linking] = [release({ version: '6.6.6' }), release({ version: '6.6.7' })];
    writeFileSync(join(modified.folder, 'lib/behaviour'), 'evil');
    symlinkSync('/etc/passwd', join(linking.folder, 'lib/link'));
    for (const [{ id, folder }, named] of [
      [modified, 'lib/behaviour'],
      [linking, 'lib/link'],
      [{ id: second.id, folder: newFolder() }, 'slots: '],
    ] as const) {
      const refused = board.slots(['receive', id], tarOf(folder));
      expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining(named) });
      expect(board.current()).toBe(first.id);
      const left = readdirSync(opt(board, 'releases')).filter((name) => !name.startsWith('.'));
      expect(left).toEqual([first.id]);
    }
  });

  test('writes nothing outside its directory for a path with ..', () => {
    const board = flashed();
    const folder = mkdtempSync(join(scratch, 'tar-'));
    writeFileSync(join(folder, 'evil'), 'evil');
    const tar = execFileSync('tar', [
      '-c',
      '-P',
      '--transform',
      's|^|../../../|',
      '-C',
      folder,
      'evil',
    ]);
    expect(board.slots(['receive', second.id], tar).code).toBe(1);
    expect(
      readdirSync(board.root, { recursive: true }).filter((name) => `${name}`.includes('evil')),
    ).toEqual([]);
  });
});

describe('deploy', () => {
  test('refuses a missing release and an invalid configuration, and keeps the deployment', () => {
    const board = flashed();
    const refused = (words: string[], input: Buffer | string = '') => {
      const { code, stderr } = board.slots(words, input);
      expect(code).toBe(1);
      expect(board.current()).toBe(first.id);
      expect(readdirSync(opt(board, 'deployments'))).toEqual(['1']);
      return stderr;
    };
    const missing = '9.9.9-0123456789ab';
    expect(refused(['deploy', missing, '--etc'], etcTar())).toContain(missing);
    refused(['deploy', first.id, '--etc'], '');
    const etc = etcTar({ more: { 'member.env': 'ROOST_ROLE=robot\nROOST_ID=r1\nPATH=/evil\n' } });
    expect(refused(['deploy', first.id, '--etc'], etc)).toContain('member.env');
    const refuses = release({ version: '2.0.0', behaviour: 'refuses' });
    board.must(['receive', refuses.id], tarOf(refuses.folder));
    expect(refused(['deploy', refuses.id, '--keep-etc'])).toContain('swarm.yaml:3:1');
  });

  test('keeps the configuration, and uses the next free number', () => {
    const board = flashed();
    board.must(['receive', second.id], tarOf(second.folder));
    expect(board.must(['deploy', second.id, '--keep-etc'])).toBe('2');
    expect(readFileSync(opt(board, 'deployments/2/etc/swarm.key'), 'utf8')).toBe('secret\n');
    // One that was never tried makes room for the next.
    expect(board.must(['deploy', second.id, '--keep-etc'])).toBe('2');
  });

  test.each(['644', '600'])(
    'compiles the configuration, with the mode of the swarm file: %s',
    (octal) => {
      const mode = Number.parseInt(octal, 8);
      const board = flashed();
      const compiles = release({ version: '1.2.0', behaviour: 'compiles' });
      board.must(['receive', compiles.id], tarOf(compiles.folder));
      chmodSync(opt(board, 'deployments/1/etc/swarm.yaml'), mode);
      board.must(['deploy', compiles.id, '--keep-etc']);
      const compiled = opt(board, 'deployments/2/etc/swarm.yaml.compiled.json');
      expect(readFileSync(compiled, 'utf8')).toBe('compiled\n');
      expect(statSync(compiled).mode & 0o777).toBe(mode);
      // The member reads what was made of its code, and writes nothing there.
      const cache = ['cache', 'cache/v1', 'cache/v1/code'];
      const modes = cache.map((path) => statSync(opt(board, `deployments/2/${path}`)).mode & 0o777);
      expect(modes).toEqual([0o755, 0o755, 0o644]);
      // What does not know it keeps none of another.
      board.must(['deploy', first.id, '--keep-etc']);
      expect(existsSync(compiled)).toBe(false);
    },
  );

  test('makes keys and passwords readable only by the member', () => {
    const board = newBoard();
    board.flash(first, {
      etc: etcTar({ more: { 'files/r1.key': 'k', 'passwords/r1': 'p', 'boards/uno.yaml': 'b' } }),
    });
    const mode = (path: string) => statSync(join(opt(board, 'current/etc'), path)).mode & 0o777;
    expect(['swarm.key', 'files/r1.key', 'boards/uno.yaml', 'boards'].map(mode)).toEqual([
      0o600, 0o600, 0o644, 0o755,
    ]);
  });

  test('makes a private swarm file readable by the member, and writable only by root', () => {
    const etc = mkdtempSync(join(scratch, 'etc-'));
    const modes = () => {
      const script = `MEMBER_USER=nobody; . ${GUARD}/deploy.sh; set_etc_modes ${etc}`;
      execFileSync('sh', ['-c', script], { env: { PATH: process.env.PATH } });
      return ['swarm.yaml', 'r1.key'].map((name) => {
        const { mode, uid, gid } = statSync(join(etc, name));
        return [(mode & 0o777).toString(8), uid === 0, gid === 0];
      });
    };
    for (const name of ['swarm.yaml', 'r1.key'])
      writeFileSync(join(etc, name), 'x', { mode: 0o600 });
    const isRoot = process.getuid!() === 0;
    const expected = isRoot
      ? [
          ['640', true, false],
          ['600', false, false],
        ]
      : [
          ['600', false, false],
          ['600', false, false],
        ];
    expect(modes()).toEqual(expected);
    // As with an update, which keeps it.
    expect(modes()).toEqual(expected);
  });

  test('keeps a file private that was sent with mode 600', () => {
    const board = newBoard();
    const folder = mkdtempSync(join(scratch, 'etc-'));
    for (const name of ['swarm.yaml', 'ca.crt']) writeFileSync(join(folder, name), 'x\n');
    writeFileSync(join(folder, 'member.env'), 'ROOST_ROLE=robot\nROOST_ID=r1\n');
    chmodSync(join(folder, 'swarm.yaml'), 0o600);
    board.flash(first, { etc: tarOf(folder) });
    const mode = (name: string) => statSync(opt(board, `current/etc/${name}`)).mode & 0o777;
    expect([mode('swarm.yaml'), mode('ca.crt')]).toEqual([0o600, 0o644]);
  });
});

describe('a trial', () => {
  test('accepts a healthy release, and keeps only the previous one', () => {
    const board = flashed();
    const third = release({ version: '1.2.0' });
    expect(board.flash(second)).toBe('good 2');
    expect(board.flash(third)).toBe('good 3');
    expect(board.current()).toBe(third.id);
    expect(readdirSync(opt(board, 'deployments'))).toEqual(['2', '3']);
    expect(readdirSync(opt(board, 'releases')).sort()).toEqual([second.id, third.id].sort());
    expect(existsSync(opt(board, 'trial'))).toBe(false);
  });

  test('enables only the units of the deployed role', () => {
    const board = newBoard();
    const wanted = () =>
      readdirSync(join(board.root, 'etc/systemd/system/multi-user.target.wants')).sort();
    board.flash(first);
    expect(wanted()).toEqual(['roost-robot.service', 'roost-trial.service', 'roost-update.path']);
    const env = 'ROOST_ROLE=pad\nROOST_ID=p1\nROOST_MONITOR=yes\n';
    board.flash(first, { etc: etcTar({ more: { 'member.env': env } }) });
    expect(wanted()).toEqual([
      'roost-monitor.service',
      'roost-pad.service',
      'roost-trial.service',
      'roost-update.path',
    ]);
  });

  test.each([
    ['accepts', 'no peer answered before', 'up', [], /^good 2/],
    ['rolls back', 'a peer answered before', 'joined', [], /^rolled-back 2/],
    ['rolls back', '--need requires one', 'up', ['--need', 'radio=joined'], /^rolled-back 2/],
  ])('%s a release that reaches no peer if %s', (_verb, _when, radio, options, verdict) => {
    const board = newBoard();
    board.env.ROOST_SYSTEMCTL = WAITING_SYSTEMCTL;
    board.flash(release({ behaviour: 'calls', files: { 'lib/checked-radio': radio } }));
    const { id, folder } = release({ version: '3.0.0', behaviour: 'alone' });
    board.must(['receive', id], tarOf(folder));
    board.slots(['try', board.must(['deploy', id, '--keep-etc']), '--wait', '1', ...options]);
    expect(board.must(['result'])).toMatch(verdict);
  });

  test('still requires peers if the member does not finish its check', () => {
    const board = flashed();
    const { stdout } = board.call(`cp "$HEALTH" "$HEALTH.checked"; CHECK_WITHIN_S=0
      has_lost_peers || [ -e "$HEALTH.checked" ] || echo required`);
    expect(stdout).toBe('required\n');
  });

  // A member that exits ends the trial by itself, so the wait need not run out.
  test.each([
    ['exits', '60', () => /\bexit-code\b.*\b7\b/],
    ['silent', '1', () => /\bactive\b.*\bsuccess\b/],
    ['offline', '1', () => failureText('radio=joined', 'down')],
    ['alone', '1', () => failureText('radio=joined', 'up')],
  ] as const)(
    'rolls back a release that behaves as "%s", with the reason',
    (behaviour, wait, reason) => {
      const board = flashed();
      board.env.ROOST_SYSTEMCTL = WAITING_SYSTEMCTL;
      const verdict = board.flash(release({ version: '3.0.0', behaviour }), { wait });
      expect(verdict).toMatch(/^rolled-back 2 /);
      expect(verdict).toMatch(reason());
      expect(board.current()).toBe(first.id);
      board.waitForMember();
      expect(board.facts().get('health_radio')).toBe('joined');
      expect(board.must(['status'])).toContain(verdict);
      // The next one is not in the way of it.
      expect(board.flash(second)).toBe('good 3');
    },
  );

  test('prints every progress line, even those written during a read', () => {
    const board = flashed();
    const slow = join(newFolder(), 'bin');
    mkdirSync(slow);
    // Who watches has read what there was, and then comes to run when all is over.
    const script = `#!/bin/sh
PATH=\${PATH#*:}
tail "$@"
case $2 in +*) while [ -f "$ROOST_ROOT/opt/roost/trial" ]; do sleep 0.05; done ;; esac
`;
    writeFileSync(join(slow, 'tail'), script, { mode: 0o755 });
    board.env.PATH = `${slow}:${board.environment().PATH}`;
    board.must(['bootstrap']);
    board.must(['receive', second.id], tarOf(second.folder));
    board.must(['deploy', second.id, '--etc'], etcTar());
    const printed = board.must(['try', '2']);
    expect(printed.split('\n').length).toBeGreaterThan(1);
    expect(`${printed}\n`).toBe(readFileSync(join(board.root, 'run/roost-trial.progress'), 'utf8'));
  });

  test('restarts a member that systemd has skipped', () => {
    const board = flashed();
    board.env.FAKE_SKIP = 'once';
    expect(board.flash(second)).toBe('good 2');
  });

  test('leaves no current deployment if the first release fails', () => {
    const board = newBoard();
    board.env.ROOST_SYSTEMCTL = WAITING_SYSTEMCTL;
    const verdict = board.flash(release({ version: '3.0.0', behaviour: 'offline' }), { wait: '1' });
    expect(verdict).toBe(`rolled-back 1 ${failureText('radio=up', 'down')}`);
    expect(board.current()).toBe(null);
    expect(board.flash(first)).toBe('good 2');
  });

  test('requires only the health that the previous deployment had', () => {
    const board = newBoard();
    const offline = release({ version: '3.0.0', behaviour: 'offline' });
    board.must(['bootstrap']);
    board.must(['receive', offline.id], tarOf(offline.folder));
    board.must(['deploy', offline.id, '--etc'], etcTar());
    const tried = board.slots(['try', '1', '--need', 'store=ok']);
    expect(tried.code).toBe(0);
    expect(board.must(['result'])).toBe('good 1');
    expect(board.flash(release({ version: '3.1.0', behaviour: 'offline' }))).toBe('good 2');
    expect(board.flash(release({ version: '3.2.0', behaviour: 'silent' }), { wait: '1' })).toMatch(
      /^rolled-back/,
    );
  });

  test('blocks other updates, and continues after its client has exited', async () => {
    const board = flashed();
    board.env = { ...board.env, FAKE_TRIAL: 'never' };
    board.must(['receive', second.id], tarOf(second.folder));
    board.must(['deploy', second.id, '--keep-etc']);
    await board.tryAndGo('2');
    for (const words of [
      ['receive', first.id],
      ['deploy', first.id],
      ['try', '1'],
    ]) {
      expect(board.slots(words)).toMatchObject({ code: 1, stderr: board.call('no_trial').stderr });
    }
    board.must(['trial']);
    expect(board.must(['result'])).toBe('good 2');
  });

  test('that is not running is resumed by the next command', async () => {
    const board = flashed();
    board.env = { ...board.env, FAKE_TRIAL: 'never' };
    board.must(['receive', second.id], tarOf(second.folder));
    board.must(['deploy', second.id, '--keep-etc']);
    await board.tryAndGo('2');
    board.env = { ...board.env, FAKE_TRIAL: '' };
    expect(board.slots(['receive', first.id]).code).toBe(1);
    await until('the verdict', () => !existsSync(opt(board, 'trial')), WAIT_MS);
    expect(board.must(['result'])).toBe('good 2');
  });

  test('ends at a manual rollback', async () => {
    const board = flashed();
    board.must(['receive', second.id], tarOf(second.folder));
    board.must(['deploy', second.id, '--keep-etc']);
    board.env = { ...board.env, FAKE_TRIAL: 'never' };
    await board.tryAndGo('2');
    board.must(['rollback', 'no, not now']);
    expect(board.must(['result'])).toBe('rolled-back 2 no, not now');
    expect(board.current()).toBe(first.id);
  });

  test('can follow immediately on one that was rolled back by hand', async () => {
    const board = flashed();
    board.must(['receive', second.id], tarOf(second.folder));
    board.must(['deploy', second.id, '--keep-etc']);
    // The first trial sleeps between two health checks for the rest of the test.
    const slow = newFolder();
    const script = `#!/bin/sh
PATH=\${PATH#*:}
[ "$1" != 0.5 ] || { mkdir '${slow}/asleep' && exec sleep 300; }
exec sleep "$@"
`;
    writeFileSync(join(slow, 'sleep'), script, { mode: 0o755 });
    const usual = board.env;
    board.env = { ...usual, ROOST_STAY_S: '600', PATH: `${slow}:${board.environment().PATH}` };
    await board.tryAndGo('2');
    await until('the trial sleeps', () => existsSync(join(slow, 'asleep')), WAIT_MS);
    board.env = usual;
    board.must(['rollback']);
    board.must(['try', '2']);
    expect(board.must(['result'])).toBe('good 2');
  });

  test('that is killed while it rolls back starts the old release when it resumes', async () => {
    const board = flashed();
    const bad = release({ version: '3.0.0', behaviour: 'exits' });
    board.must(['receive', bad.id], tarOf(bad.folder));
    board.must(['deploy', bad.id, '--keep-etc']);
    board.env.FAKE_TRIAL = 'never';
    await board.tryAndGo('2');
    interceptRestart(board, 'kill -KILL $PPID; exit');
    expect(board.slots(['trial']).code).toBe(null);
    expect(board.must(['result'])).toBe('trial');
    // What Restart=on-failure does.
    board.must(['trial']);
    expect(board.must(['result'])).toMatch(/^rolled-back 2 /);
    board.waitForMember();
    expect(board.current()).toBe(first.id);
  });

  test('ends even if the old release cannot be started, so the board can be flashed again', () => {
    const board = flashed();
    const bad = release({ version: '3.0.0', behaviour: 'exits' });
    board.must(['receive', bad.id], tarOf(bad.folder));
    board.must(['deploy', bad.id, '--keep-etc']);
    interceptRestart(board, 'exit 1');
    const { code, stdout } = board.slots(['try', '2']);
    expect(code).toBe(1);
    expect(stdout.trim().split('\n').at(-1)).toContain('journalctl -u roost-robot.service');
    expect(board.flash(second)).toBe('good 3');
  });

  test('rolls back at the fourth boot', async () => {
    const board = flashed();
    board.must(['receive', second.id], tarOf(second.folder));
    board.must(['deploy', second.id, '--keep-etc']);
    board.env = { ...board.env, FAKE_TRIAL: 'never' };
    await board.tryAndGo('2', '--wait', '60');
    // The member never stays up long enough, so only the count of boots can end the trial.
    board.env = { ...board.env, FAKE_TRIAL: '', ROOST_STAY_S: '600' };
    for (let boot = 1; boot <= 3; boot++) {
      board.run([FAKE_SYSTEMCTL, 'start', 'roost-trial.service']);
      await until(
        `boot ${boot} is counted`,
        () => trialFile(board).includes(`boots=${boot}`),
        WAIT_MS,
      );
      board.powerCut();
    }
    expect(board.must(['result'])).toBe('trial');
    board.boot();
    expect(board.must(['result'])).toMatch(/^rolled-back 2 .*\b4\b/);
    expect(board.current()).toBe(first.id);
  });
});

describe('a crash loop after the trial', () => {
  test('is rolled back once, and then the same deployment is restarted', () => {
    const board = flashed();
    board.flash(second);
    board.must(['crashed']);
    expect(board.current()).toBe(first.id);
    expect(board.must(['result'])).toMatch(/^rolled-back 2 /);
    expect(board.must(['status'])).toContain(board.facts().get('previous_bad')!);
    expect(board.facts().get('previous_bad')).not.toBe('');
    board.must(['crashed']);
    expect(board.current()).toBe(first.id);
    // A manual rollback is still allowed.
    board.must(['rollback']);
    expect(board.current()).toBe(second.id);
  });
});

describe('manual commands', () => {
  test('a second rollback undoes the first', () => {
    const board = flashed();
    expect(board.slots(['rollback']).code).toBe(1);
    board.flash(second);
    expect(board.must(['rollback', 'it squeaks'])).toContain(first.id);
    expect(board.current()).toBe(first.id);
    expect(board.facts().get('previous_bad')).toBe('it squeaks');
    board.must(['rollback']);
    expect(board.current()).toBe(second.id);
  });

  test('rollback refuses a corrupted previous release', () => {
    const board = flashed();
    board.flash(release({ version: '4.0.0', files: { 'lib/runtime': 'other' } }));
    truncateSync(opt(board, `releases/${first.id}/lib/runtime`), 3);
    const refused = board.slots(['rollback']);
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining(first.id) });
    expect(board.current()).toMatch(/^4\.0\.0-/);
  });

  test('a usage error exits with code 2, and refers to the help', () => {
    const board = flashed();
    const options = ['--wait', '--need x=y', '--wait -1'].map((option) => `try 1 ${option}`);
    for (const line of ['frobnicate', 'receive ../x', 'try x', 'try 7', ...options]) {
      const { code, stderr } = board.slots(line.split(' '));
      expect([code, stderr], line).toEqual([2, expect.stringContaining('slots help')]);
    }
  });

  test('remove stops and unlinks; purge deletes', () => {
    const board = flashed();
    board.must(['remove']);
    expect(existsSync(join(board.root, 'run/roost/health'))).toBe(false);
    expect(readdirSync(join(board.root, 'etc/systemd/system/multi-user.target.wants'))).toEqual([]);
    expect(existsSync(join(board.root, 'usr/bin/roost'))).toBe(false);
    expect(board.current()).toBe(first.id);
    board.must(['adopt', first.folder]);
    expect(readdirSync(join(board.root, 'etc/systemd/system/multi-user.target.wants'))).toContain(
      'roost-robot.service',
    );
    board.must(['purge']);
    expect(existsSync(join(board.root, 'opt/roost'))).toBe(false);
    expect(existsSync(join(board.root, 'var/lib/roost'))).toBe(false);
  });

  test('bootstrap refuses to replace a directory that is not from Roost', () => {
    const board = newBoard();
    mkdirSync(join(board.root, 'etc/roost'));
    const stderr = expect.stringContaining(join(board.root, 'etc/roost'));
    expect(board.slots(['bootstrap'])).toMatchObject({ code: 1, stderr });
  });
});

describe('adopt', () => {
  test('installs a local release, with a trial only if the board has a deployment', () => {
    const board = newBoard();
    board.must(['adopt', first.folder]);
    expect(board.current()).toBe(null);
    const number = board.must(['deploy', first.id, '--etc'], etcTar());
    board.must(['try', number]);
    board.must(['adopt', second.folder]);
    expect(board.must(['result'])).toBe('good 2');
    expect(inode(opt(board, `releases/${second.id}/bin/roost`))).toBe(
      inode(join(second.folder, 'bin/roost')),
    );
    board.must(['adopt', second.folder]);
    expect(board.must(['result'])).toBe('good 2');
    const bad = release({ version: '5.0.0', behaviour: 'exits' });
    expect(board.slots(['adopt', bad.folder]).code).toBe(1);
    expect(board.current()).toBe(second.id);
    expect(board.slots(['adopt', scratch]).code).toBe(2);
  });
});
