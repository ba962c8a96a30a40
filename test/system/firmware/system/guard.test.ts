/** The guard of a board, command by command, on a board that is a folder. */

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
import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import {
  etcTar,
  FAKE_SYSTEMCTL,
  type FakeRelease,
  GuardBoard,
  makeFakeRelease,
  ownArch,
  type ReleaseOptions,
  tarOf,
  writeSums,
} from '../../../support/guard-board.ts';
import { normalize } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';

// A machine that has much else to do is slow at starting so many programs.
vi.setConfig({ testTimeout: 60_000 });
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

/** What differs between runs and machines in the output of the guard. */
const VARYING = {
  board: /board-\w{6}/g,
  hash: /\b[0-9a-f]{12}\b/g,
  arch: ownArch(),
  tar: /(^tar: .*\n)+/gm,
};
const first = release({ version: '1.0.0' });
const second = release({ version: '1.1.0' });

const model = new GuardBoard(join(scratch, 'model'));
beforeAll(() => {
  try {
    expect(model.flash(first)).toBe('good 1');
  } finally {
    model.powerCut();
  }
}, 60_000);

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

test('shellcheck finds nothing in the guard and in what the package runs', () => {
  const parts = readdirSync(GUARD).filter((name) => name.endsWith('.sh'));
  const scripts = ['postinst', 'prerm', 'postrm'].map((name) => `firmware/system/debian/${name}`);
  const files = [join(GUARD, 'slots'), ...parts.map((name) => join(GUARD, name)), ...scripts];
  execFileSync('shellcheck', ['-x', ...files], { encoding: 'utf8' });
});

describe('what only looks', () => {
  test('works on a bare board, fed to sh, and leaves nothing there', () => {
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
    expect(
      normalize(board.run(['sh', '-s', '--', 'status'], script).stdout, VARYING),
    ).toMatchInlineSnapshot(`
      "no firmware is deployed on this board; install it with roost flash
      "
    `);
    expect(readdirSync(board.root, { recursive: true })).toEqual(before);
  });

  test('facts name what runs, what was before, and how it is', () => {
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

  test('has tells what files really are, not what they should be', () => {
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
  test('needs only what is not there, and links the rest', () => {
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
    expect(
      normalize(board.slots(['receive', second.id], 'not read').stderr, VARYING),
    ).toMatchInlineSnapshot(`
      "slots: release 1.1.0-<hash> is already installed
      "
    `);
  });

  test('goes on where a broken connection has ended', () => {
    const board = flashed();
    const big = release({
      version: '1.2.0',
      files: { 'lib/one': '1'.repeat(9e5), 'lib/two': '2'.repeat(9e5) },
    });
    const tar = tarOf(big.folder, ['SHA256SUMS', 'manifest.json', 'lib/one', 'lib/two']);
    const cut = board.slots(['receive', big.id], tar.subarray(0, 1_200_000));
    expect(cut.code).toBe(1);
    expect(normalize(cut.stderr, VARYING)).toMatchInlineSnapshot(`
      "<tar>slots: the transfer of the release was incomplete, so nothing was deployed; flash the board again to resume it
      "
    `);
    expect(board.current()).toBe(first.id);
    const sum = readFileSync(join(big.folder, 'SHA256SUMS'), 'utf8').match(/.*lib\/one/)?.[0];
    expect(board.must(['has'])).toContain(sum);
    board.must(['receive', big.id], tarOf(big.folder, ['SHA256SUMS', 'lib/two']));
    expect(readdirSync(opt(board, 'releases')).sort()).toEqual([first.id, big.id].sort());
  });

  test('mends a release whose files were damaged, also the one that runs', () => {
    const board = flashed();
    truncateSync(opt(board, `releases/${first.id}/lib/runtime`), 10);
    expect(
      normalize(board.slots(['deploy', first.id, '--keep-etc']).stderr, VARYING),
    ).toMatchInlineSnapshot(`
      "slots: release 1.0.0-<hash> is missing or corrupted on this board; flash it again
      "
    `);
    board.must(['receive', first.id], tarOf(first.folder, ['SHA256SUMS', 'lib/runtime']));
    board.must(['deploy', first.id, '--keep-etc']);
  });

  const changed = (change: (folder: string) => void, resum = false): FakeRelease => {
    const made = release({ version: '6.6.6' });
    change(made.folder);
    return { folder: made.folder, id: resum ? `6.6.6-${writeSums(made.folder)}` : made.id };
  };
  const hostile: Record<string, () => FakeRelease> = {
    'a changed file': () =>
      changed((folder) => writeFileSync(join(folder, 'lib/behaviour'), 'evil')),
    'a changed list': () => changed((folder) => writeFileSync(join(folder, 'lib/x'), 'x')),
    'another list': () => ({
      ...changed((folder) => writeFileSync(join(folder, 'lib/x'), 'x'), true),
      id: first.id.replace(/^1.0.0-./, (start) => (start.endsWith('f') ? '1.0.0-0' : '1.0.0-f')),
    }),
    'a symbolic link': () =>
      changed((folder) => symlinkSync('/etc/passwd', join(folder, 'lib/link'))),
    'another kind of machine': () => release({ version: '6.6.7', arch: 's390x' }),
    'a list that leads out': () => {
      const made = changed(() => {});
      writeFileSync(join(made.folder, 'SHA256SUMS'), `${'0'.repeat(64)}  ../../evil\n`);
      return made;
    },
    'nothing at all': () => ({ id: second.id, folder: join(scratch, 'empty') }),
  };
  mkdirSync(join(scratch, 'empty'));
  for (const [what, make] of Object.entries(hostile)) {
    test(`refuses ${what}, and leaves what runs`, () => {
      const board = flashed();
      const { id, folder } = make();
      const { code, stderr } = board.slots(['receive', id], tarOf(folder));
      expect(normalize(stderr, VARYING)).toMatchSnapshot();
      expect(code).toBe(1);
      expect(board.current()).toBe(first.id);
      const left = readdirSync(opt(board, 'releases')).filter((name) => !name.startsWith('.'));
      expect(left).toEqual([first.id]);
    });
  }

  test('lets nothing out of its folder, whatever the tar says', () => {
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

  test.each([
    '',
    '..',
    '../x',
    '1.0.0',
    '1.0.0-xyz',
    '1.0.0-0123456789ab/..',
    '1.0.0-0123456789ab\nx',
    '-rf',
  ])('refuses the id %j', (id) => {
    const { code, stderr } = newBoard().slots(['receive', id]);
    expect(code).toBe(2);
    expect(stderr).toMatchSnapshot();
  });
});

describe('deploy', () => {
  test('refuses a release that is not there, one that is not whole, a configuration that is not', () => {
    const board = flashed();
    const refused = (words: string[], input: Buffer | string = '') => {
      const { code, stderr } = board.slots(words, input);
      expect(code).toBe(1);
      expect(board.current()).toBe(first.id);
      expect(readdirSync(opt(board, 'deployments'))).toEqual(['1']);
      return stderr;
    };
    expect(
      normalize(refused(['deploy', '9.9.9-0123456789ab', '--etc'], etcTar()), VARYING),
    ).toMatchInlineSnapshot(`
      "slots: release 9.9.9-<hash> is missing or corrupted on this board; flash it again
      "
    `);
    const etc = (more: Record<string, string>) => etcTar({ more });
    expect(normalize(refused(['deploy', first.id, '--etc'], ''), VARYING)).toMatchInlineSnapshot(`
      "<tar>slots: the transfer of the configuration was incomplete; flash the board again. Nothing was deployed
      "
    `);
    expect(
      normalize(
        refused(
          ['deploy', first.id, '--etc'],
          etc({ 'member.env': 'ROOST_ROLE=robot\nPATH=/evil\n' }),
        ),
        VARYING,
      ),
    ).toMatchInlineSnapshot(`
      "slots: member.env: every line must have the form ROOST_NAME=VALUE. Nothing was deployed
      "
    `);
    expect(
      normalize(
        refused(['deploy', first.id, '--etc'], etc({ 'member.env': 'ROOST_ROLE=x\n' })),
        VARYING,
      ),
    ).toMatchInlineSnapshot(`
      "slots: member.env: ROOST_ROLE must be robot or pad, not 'x'. Nothing was deployed
      "
    `);
    expect(
      normalize(
        refused(
          ['deploy', first.id, '--etc'],
          etc({ 'member.env': 'ROOST_ROLE=pad\nROOST_ID=../x\n' }),
        ),
        VARYING,
      ),
    ).toMatchInlineSnapshot(`
      "slots: member.env: ROOST_ID is not a valid member ID. Nothing was deployed
      "
    `);
    const refuses = release({ version: '2.0.0', behaviour: 'refuses' });
    board.must(['receive', refuses.id], tarOf(refuses.folder));
    expect(
      normalize(refused(['deploy', refuses.id, '--keep-etc']), VARYING),
    ).toMatchInlineSnapshot(`
      "slots: the configuration is not valid for this release: roost: swarm.yaml:3:1: this is not for me. Nothing was deployed
      "
    `);
  });

  test('keeps the configuration, and counts up', () => {
    const board = flashed();
    board.must(['receive', second.id], tarOf(second.folder));
    expect(board.must(['deploy', second.id, '--keep-etc'])).toBe('2');
    expect(readFileSync(opt(board, 'deployments/2/etc/swarm.key'), 'utf8')).toBe('secret\n');
    // One that was never tried makes room for the next.
    expect(board.must(['deploy', second.id, '--keep-etc'])).toBe('2');
  });

  test.each(['644', '600'])(
    'has the configuration compiled, as readable as the swarm file: %s',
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

  test('gives keys and passwords to the member alone', () => {
    const board = newBoard();
    board.flash(first, {
      etc: etcTar({ more: { 'files/r1.key': 'k', 'passwords/r1': 'p', 'boards/uno.yaml': 'b' } }),
    });
    const mode = (path: string) => statSync(join(opt(board, 'current/etc'), path)).mode & 0o777;
    expect(['swarm.key', 'files/r1.key', 'boards/uno.yaml', 'boards'].map(mode)).toEqual([
      0o600, 0o600, 0o644, 0o755,
    ]);
  });

  test('a swarm file with a password is for the member to read, and root alone may change it', () => {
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

  test('what was sent for one user stays so', () => {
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
  test('takes over what gets well, and keeps the release before', () => {
    const board = flashed();
    const third = release({ version: '1.2.0' });
    expect(board.flash(second)).toBe('good 2');
    expect(board.flash(third)).toBe('good 3');
    expect(board.current()).toBe(third.id);
    expect(readdirSync(opt(board, 'deployments'))).toEqual(['2', '3']);
    expect(readdirSync(opt(board, 'releases')).sort()).toEqual([second.id, third.id].sort());
    expect(existsSync(opt(board, 'trial'))).toBe(false);
  });

  test('starts the units of whom the board is, and no others', () => {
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

  // A member that exits ends the trial by itself, so the wait need not run out.
  test.each([
    ['exits', '60'],
    ['silent', '1'],
    ['offline', '1'],
    ['alone', '1'],
  ] as const)('takes back a release that behaves as "%s", and says why', (behaviour, wait) => {
    const board = flashed();
    board.env.ROOST_SYSTEMCTL = WAITING_SYSTEMCTL;
    const verdict = board.flash(release({ version: '3.0.0', behaviour }), { wait });
    expect(verdict).toMatch(/^rolled-back 2 /);
    expect(normalize(verdict, { state: /(?<=state )(active|failed)/g })).toMatchSnapshot();
    expect(board.current()).toBe(first.id);
    board.waitForMember();
    expect(board.facts().get('health_radio')).toBe('joined');
    expect(board.must(['status'])).toContain(verdict);
    // The next one is not in the way of it.
    expect(board.flash(second)).toBe('good 3');
  });

  test('tells whoever watches all that happens, also while it is written down', () => {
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
    expect(normalize(board.must(['try', '2']).split('\n'), VARYING)).toMatchInlineSnapshot(`
      [
        "Switching to deployment 2 (release 1.1.0-<hash>)",
        "Health check passed for deployment 2: radio joined, storage OK, hardware OK",
      ]
    `);
  });

  test('starts a member again that systemd has passed over', () => {
    const board = flashed();
    board.env.FAKE_SKIP = 'once';
    expect(board.flash(second)).toBe('good 2');
  });

  test('leaves nothing behind when the first release of a board is bad', () => {
    const board = newBoard();
    board.env.ROOST_SYSTEMCTL = WAITING_SYSTEMCTL;
    const verdict = board.flash(release({ version: '3.0.0', behaviour: 'offline' }), { wait: '1' });
    expect(verdict).toMatchInlineSnapshot(`"rolled-back 1 radio disconnected"`);
    expect(board.current()).toBe(null);
    expect(board.flash(first)).toBe('good 2');
  });

  test('asks no more than what was before: who had no radio needs none', () => {
    const board = newBoard();
    const offline = release({ version: '3.0.0', behaviour: 'offline' });
    board.must(['bootstrap']);
    board.must(['receive', offline.id], tarOf(offline.folder));
    board.must(['deploy', offline.id, '--etc'], etcTar());
    const tried = board.slots(['try', '1', '--need', 'store=ok']);
    expect(tried.code).toBe(0);
    expect(normalize(tried.stdout, VARYING)).toMatchInlineSnapshot(`
      "Switching to deployment 1 (release 3.0.0-<hash>)
      Health check passed for deployment 1: radio disconnected, storage OK, hardware OK
      "
    `);
    expect(board.flash(release({ version: '3.1.0', behaviour: 'offline' }))).toBe('good 2');
    expect(board.flash(release({ version: '3.2.0', behaviour: 'silent' }), { wait: '1' })).toMatch(
      /^rolled-back/,
    );
  });

  test('keeps others away, and goes on without who asked for it', async () => {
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
      expect(normalize(board.slots(words).stderr, VARYING)).toMatchInlineSnapshot(`
        "slots: the health check of deployment 2 is still running; try again when it has finished (see slots result)
        "
      `);
    }
    board.must(['trial']);
    expect(board.must(['result'])).toBe('good 2');
  });

  test('that nobody is at goes on when the next one comes along', async () => {
    const board = flashed();
    board.env = { ...board.env, FAKE_TRIAL: 'never' };
    board.must(['receive', second.id], tarOf(second.folder));
    board.must(['deploy', second.id, '--keep-etc']);
    await board.tryAndGo('2');
    board.env = { ...board.env, FAKE_TRIAL: '' };
    expect(board.slots(['receive', first.id]).code).toBe(1);
    await until('its verdict', () => board.must(['result']) === 'good 2', 20_000);
  });

  test('ends when somebody goes back by hand', async () => {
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
    await until('the trial sleeps', () => existsSync(join(slow, 'asleep')));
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
    expect(stdout.trim().split('\n').at(-1)).toMatchInlineSnapshot(
      `"Cannot start deployment 1; see journalctl -u roost-robot.service"`,
    );
    expect(board.flash(second)).toBe('good 3');
  });

  test('goes back when the board starts again and again in it', async () => {
    const board = flashed();
    board.must(['receive', second.id], tarOf(second.folder));
    board.must(['deploy', second.id, '--keep-etc']);
    board.env = { ...board.env, FAKE_TRIAL: 'never' };
    await board.tryAndGo('2', '--wait', '60');
    // The member never stays up long enough, so only the count of boots can end the trial.
    board.env = { ...board.env, FAKE_TRIAL: '', ROOST_STAY_S: '600' };
    for (let boot = 1; boot <= 3; boot++) {
      board.run([FAKE_SYSTEMCTL, 'start', 'roost-trial.service']);
      await until(`boot ${boot} is counted`, () => trialFile(board).includes(`boots=${boot}`));
      board.powerCut();
    }
    expect(board.must(['result'])).toBe('trial');
    board.boot();
    expect(board.must(['result'])).toMatchInlineSnapshot(
      `"rolled-back 2 the board booted 4 times without passing the health check"`,
    );
    expect(board.current()).toBe(first.id);
  });
});

describe('a crash loop later on', () => {
  test('goes back once, and then starts the same again and again', () => {
    const board = flashed();
    board.flash(second);
    board.must(['crashed']);
    expect(board.current()).toBe(first.id);
    expect(normalize(board.must(['result']), VARYING)).toMatchInlineSnapshot(
      `"rolled-back 2 service keeps crashing (state active, result success, exit code 0)"`,
    );
    expect(board.must(['status'])).toContain(board.facts().get('previous_bad')!);
    expect(board.facts().get('previous_bad')).not.toBe('');
    expect(normalize(board.slots(['crashed']).stderr, VARYING)).toMatchInlineSnapshot(`
      "slots: the service keeps crashing, and there is no working deployment to roll back to; restarting it in 0 s
      "
    `);
    expect(board.current()).toBe(first.id);
    // By hand one may.
    board.must(['rollback']);
    expect(board.current()).toBe(second.id);
  });
});

describe('by hand', () => {
  test('back, and forth', () => {
    const board = flashed();
    expect(normalize(board.slots(['rollback']).stderr, VARYING)).toMatchInlineSnapshot(`
      "slots: cannot roll back: this board has no previous deployment
      "
    `);
    board.flash(second);
    expect(normalize(board.must(['rollback', 'it squeaks']), VARYING)).toMatchInlineSnapshot(
      `"Rolled back to deployment 1 (release 1.0.0-<hash>) from release 1.1.0-<hash>"`,
    );
    expect(board.facts().get('previous_bad')).toBe('it squeaks');
    board.must(['rollback']);
    expect(board.current()).toBe(second.id);
  });

  test('refuses to go back to what is damaged', () => {
    const board = flashed();
    board.flash(release({ version: '4.0.0', files: { 'lib/runtime': 'other' } }));
    truncateSync(opt(board, `releases/${first.id}/lib/runtime`), 3);
    expect(normalize(board.slots(['rollback']).stderr, VARYING)).toMatchInlineSnapshot(`
      "slots: cannot roll back: the previous release 1.0.0-<hash> is corrupted; flash the board instead
      "
    `);
  });

  test.each([
    ['frobnicate'],
    ['try', 'x'],
    ['try', '7'],
    ['try', '1', '--wait'],
    ['try', '1', '--need', 'x=y'],
    ['try', '1', '--wait', '-1'],
  ])('a wrong call is told: %s %s %s %s', (...words) => {
    const { code, stderr } = flashed().slots(words.filter((word) => word !== undefined));
    expect(code).toBe(2);
    expect(stderr).toContain('slots help');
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

  test('does not take what is not its own', () => {
    const board = newBoard();
    mkdirSync(join(board.root, 'etc/roost'));
    expect(normalize(board.slots(['bootstrap']).stderr, VARYING)).toMatchInlineSnapshot(`
      "slots: <scratch>/<board>/etc/roost already exists and was not created by Roost; move it and try again
      "
    `);
  });
});

describe('adopt', () => {
  test('takes a release of this machine: on a bare board without a trial, else with', () => {
    const board = newBoard();
    expect(normalize(board.slots(['adopt', first.folder]).stderr, VARYING)).toMatchInlineSnapshot(`
      "slots: release 1.0.0-<hash> received and verified
      slots: release 1.0.0-<hash> is installed; run roost flash to configure this board
      "
    `);
    expect(board.current()).toBe(null);
    const number = board.must(['deploy', first.id, '--etc'], etcTar());
    board.must(['try', number]);
    board.must(['adopt', second.folder]);
    expect(board.must(['result'])).toBe('good 2');
    expect(inode(opt(board, `releases/${second.id}/bin/roost`))).toBe(
      inode(join(second.folder, 'bin/roost')),
    );
    expect(normalize(board.slots(['adopt', second.folder]).stderr, VARYING)).toMatchInlineSnapshot(`
      "slots: release 1.1.0-<hash> is already running
      "
    `);
    const bad = release({ version: '5.0.0', behaviour: 'exits' });
    expect(board.slots(['adopt', bad.folder]).code).toBe(1);
    expect(board.current()).toBe(second.id);
    expect(board.slots(['adopt', scratch]).code).toBe(2);
  });
});
