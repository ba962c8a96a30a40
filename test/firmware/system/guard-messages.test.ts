/**
 * The guard's refusals and verdicts, and their wording. No service runs: the board's state is
 * written as files, and shell functions replace systemd and the clock. Whole updates are tested in
 * test/system/firmware/system.
 */

import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ARCH } from '../../support/fake-release.ts';
import { GuardBoard, makeFakeRelease, tarOf } from '../../support/guard-board.ts';
import { normalize } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const release = makeFakeRelease(scratch);
const VARYING = { board: /board-\w{6}/g, hash: /\b[0-9a-f]{12}\b/g, arch: ARCH };

/** `sleep` advances the clock. To save process starts, silent steps do nothing and text tools are built in. */
const FAKES = `
clock=0 ActiveState=active MainPID=7 NRestarts=0 Result=success ExecMainStatus=0 journal=''
uptime_s() { echo "$clock"; }
sleep() { clock=$((clock + 60)); }
plain() { printf '%s\\n' "$*"; }
get() { [ ! -f "$2" ] || while IFS== read -r key value; do [ "$key" != "$1" ] || echo "$value"; done <"$2"; }
show() { eval "echo \\$$2"; }
journalctl() { printf '%s' "$journal"; }
for step in systemctl_ sync lock make_places take_guard start_units_at_boot start_members \\
  stop_members keep_in_trial journal_end clear_deployments clear_releases set_modes; do eval "$step() { :; }"; done
`;

function boardWith(files: Readonly<Record<string, string>> = {}): GuardBoard {
  const board = new GuardBoard(mkdtempSync(join(scratch, 'board-')));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(board.root, path)), { recursive: true });
    writeFileSync(join(board.root, path), content);
  }
  return board;
}

/** A board that runs deployment 2, and keeps deployment 1 as the previous one. */
function deployedBoard(files: Readonly<Record<string, string>> = {}): GuardBoard {
  const board = boardWith({
    'opt/roost/deployments/1/etc/member.env': 'ROOST_ROLE=robot\n',
    'opt/roost/deployments/2/etc/member.env': 'ROOST_ROLE=robot\n',
    'run/roost/health': 'pid=7\nradio=joined\nstore=ok\nbody=ok\n',
    ...files,
  });
  const opt = join(board.root, 'opt/roost');
  cpSync(release.folder, join(opt, 'releases', release.id), { recursive: true });
  for (const [index, link] of ['previous', 'current'].entries()) {
    symlinkSync(`../../releases/${release.id}`, join(opt, `deployments/${index + 1}/release`));
    symlinkSync(`deployments/${index + 1}`, join(opt, link));
  }
  return board;
}

/** Runs each command in a subshell, and returns its output with the exit code. */
function outputs(board: GuardBoard, commands: readonly string[]): unknown {
  const each = commands.map((command) => `(set -e; ${command}\n) 8>&1 2>&1; echo "exit $?"`);
  const { stdout } = board.call(`${FAKES}set +e\n${each.join('\n')}`);
  // The complaints of tar depend on its version.
  return normalize(stdout.replaceAll(/^tar: .*\n/gm, '').replaceAll('\nexit', ' -> exit'), VARYING);
}

describe('receive', () => {
  test('rejects an ID that is not a version with a hash', () => {
    const ids = ['', '..', '../x', '1.0.0', '1.0.0-xyz', '-rf'];
    const commands = [...ids, '1.0.0-0123456789ab/..'].map((id) => `run_receive '${id}'`);
    commands.push(`"$0" receive '1.0.0-0123456789ab\nx'`);
    expect(outputs(boardWith(), commands)).toMatchSnapshot();
  });

  test('rejects a release that differs from its checksum list or is for another machine', () => {
    const board = boardWith();
    const receive = (change: (folder: string) => void, options = {}, claimedId?: string) => {
      const { id, folder } = makeFakeRelease(scratch, options);
      change(folder);
      const move = `clear_incoming; mv -T ${folder} "$INCOMING"`;
      return `${move}; finish_release ${claimedId ?? id}`;
    };
    const writing = (path: string, text: string) => (folder: string) =>
      writeFileSync(join(folder, path), text);
    const commands = [
      receive(writing('lib/behaviour', 'changed')),
      receive(writing('lib/x', 'unlisted')),
      receive(() => {}, {}, '1.0.0-0123456789ab'),
      receive((folder) => symlinkSync('runtime', join(folder, 'lib/link'))),
      receive(() => {}, { arch: 's390x' }),
      receive(writing('SHA256SUMS', `${'0'.repeat(64)}  ../../outside\n`)),
      `clear_incoming; finish_release ${release.id}`,
    ];
    expect(outputs(board, commands)).toMatchSnapshot();
    const kept = readdirSync(join(board.root, 'opt/roost/releases'));
    expect(kept.filter((name) => !name.startsWith('.'))).toEqual([]);
  });

  test('distinguishes a full disk from an incomplete transfer', () => {
    const commands = [1000, 9000].map((kib) => `free_kib() { echo ${kib}; }; explain_half`);
    expect(outputs(boardWith(), commands)).toMatchSnapshot();
  });

  test('reports a release that is new, already installed or already running', () => {
    const adopt = `run_adopt ${release.folder}`;
    expect(outputs(boardWith(), [adopt, `run_receive ${release.id}`])).toMatchSnapshot();
    expect(outputs(deployedBoard(), [adopt])).toMatchSnapshot();
  });
});

describe('deploy', () => {
  test('rejects a missing release, and a configuration that is incomplete or invalid', () => {
    const board = deployedBoard();
    const tar = join(board.root, 'etc.tar');
    writeFileSync(tar, tarOf(release.folder).subarray(0, 100));
    const checkEnv = (text: string) =>
      `printf '${text}' >"$ROOT/env"; check_member_env "$ROOT/env"`;
    const complain =
      'ask_release() { echo "roost: swarm.yaml:3:1: typo" >"$folder/said"; return 3; }';
    const commands = [
      'run_deploy 9.9.9-0123456789ab',
      `run_deploy ${release.id} --etc <${tar}`,
      checkEnv('ROOST_ROLE=robot\\nPATH=/elsewhere\\n'),
      checkEnv('ROOST_ROLE=x\\n'),
      checkEnv('ROOST_ROLE=pad\\nROOST_ID=../x\\n'),
      `${complain}; close_cache() { :; }; mkdir -p "$DEPLOYMENTS/3/etc"; check_configuration 3`,
    ];
    expect(outputs(board, commands)).toMatchSnapshot();
    expect(readdirSync(join(board.root, 'opt/roost/deployments'))).toEqual(['1', '2']);
  });

  test('rejects each grant that is malformed, unsafe or cannot work on the board', () => {
    const paths = [
      'srv/a"b/a',
      'srv/data/a',
      'opt/a',
      'home/pi/drive.py',
      'dev/sda',
      'new/etc/swarm.key',
    ];
    const board = boardWith(Object.fromEntries(paths.map((path) => [path, ''])));
    appendFileSync(join(board.root, 'new/etc/member.env'), 'ROOST_ROLE=robot\n');
    symlinkSync('../opt', join(board.root, 'srv/keys'));
    symlinkSync('../home/pi', join(board.root, 'srv/rover'));
    const prepare = (line: string) =>
      `echo '${line}' >"$ROOT/new/$ACCESS_LIST"; prepare_access "$ROOT/new"`;
    const lines = [
      'group no-such-group',
      'socket-group root',
      'group lp User=root',
      'folder /srv/none',
      'folder /srv/keys',
      'folder /srv/rover',
      'folder /srv/a"b',
      'device /dev/lidar',
      'device /dev/sda',
      'class 1',
      'family AF_PACKET',
      'User=root',
      'command python9',
      'command ./drive',
      'script /home/pi/drive.py',
      'script /srv/rover/drive.py',
      'script /opt/rover/drive.py',
      'socket /tmp/r1.sock',
      'socket /etc/roost/swarm.key',
    ];
    const denied = `PROTECTED_FOLDERS='' HIDDEN_FOLDERS=''; member_can() { false; }; owners_of() { echo OWNERS; }`;
    const commands = [...lines.map(prepare), `${denied}; ${prepare('folder /srv/data')}`];
    expect(outputs(board, commands)).toMatchSnapshot();
  });
});

describe('a trial', () => {
  const TRIAL = 'deployment=2\nfrom=1\nwait=30\nneed=radio=joined,body=ok\nboots=0\nstate=wait\n';
  const onTrial = (text = TRIAL, files = {}) =>
    deployedBoard({ 'opt/roost/trial': text, ...files });
  const waitWith = (health: string, unit = '') =>
    `printf '%s\\n' ${health} >"$HEALTH"; number=2 started_at='' ${unit}; tell() { :; }; wait_for_health`;

  test('blocks other updates, and reports the switch and the passed health check', () => {
    expect(outputs(onTrial(), ['no_trial', 'STAY_S=0; run_trial'])).toMatchSnapshot();
  });

  test('names the reason why a member failed its health check', () => {
    const commands = [
      waitWith('pid=7 radio=up body=ok'),
      waitWith('pid=7 radio=down body=ok'),
      waitWith('pid='),
      waitWith('pid=', 'NRestarts=2 Result=exit-code ExecMainStatus=7'),
    ];
    expect(outputs(onTrial(), commands)).toMatchSnapshot();
  });

  test("names the user's program and its last exception", () => {
    const list = { 'opt/roost/deployments/2/etc/roost-access.list': 'body program\n' };
    const journal = `journal='program: NameError: motors\nprogram: cleaning up\n'`;
    const commands = [
      waitWith('pid=7 radio=joined body=ok losses=2'),
      waitWith('pid=7 radio=joined body=lost', journal),
      'health_text; echo',
    ];
    expect(outputs(onTrial(TRIAL, list), commands)).toMatchSnapshot();
  });

  test('reports a rollback after too many boots, and a previous deployment that does not start', () => {
    const board = onTrial(TRIAL.replace('boots=0', 'boots=3'));
    expect(outputs(board, ['start_members() { false; }; run_trial'])).toMatchSnapshot();
  });

  test('reports that a first deployment was stopped', () => {
    const stop = "number=2 from=''; verdict_back REASON";
    expect(outputs(onTrial(), [stop])).toMatchSnapshot();
  });
});

describe('recovery', () => {
  test('rolls back once after a crash loop, and not after manual restarts or a slow stop', () => {
    const board = deployedBoard();
    const crashed = (result: string) => `Result=${result}; run_crashed`;
    const commands = ['start-limit-hit', 'timeout', 'exit-code', 'exit-code'].map(crashed);
    expect(outputs(board, commands)).toMatchSnapshot();
    expect(readFileSync(join(board.root, 'opt/roost/result'), 'utf8')).toMatchSnapshot();
  });

  test('refuses to roll back to a corrupted release', () => {
    const corrupt = 'echo changed >"$PREVIOUS/release/lib/runtime"; run_rollback';
    expect(outputs(deployedBoard(), [corrupt])).toMatchSnapshot();
  });
});

test('a bare board has no status and no rollback, and keeps a directory that is not from Roost', () => {
  const board = boardWith({ 'etc/roost/notes': '' });
  const commands = ['status', 'run_rollback', 'link_own "$ROOT/etc/roost" /opt/roost/current/etc'];
  expect(outputs(board, commands)).toMatchSnapshot();
});

describe('a rollback restores no replaced key', () => {
  const key = (namespace: string, sending: number) =>
    `roost-key-1 swarm=farm zone=main namespace=${namespace} kek=k sending=${sending} key=${sending},k,0, sum=s\n`;
  const update = (publicKey: string) => `update: { publicKey: "ed25519:${publicKey}=" }\n`;
  const boardOf = (name: string, before: string, now: string, kept = '') =>
    deployedBoard({
      [`opt/roost/deployments/1/etc/${name}`]: before,
      [`opt/roost/deployments/2/etc/${name}`]: now,
      'var/lib/roost/r1.keys': kept,
    });
  /** The exit code of a command, and the deployment that runs afterward. */
  const after = (board: GuardBoard, command: string) => [
    board.call(`${FAKES}Result=exit-code\n${command}`).code,
    readlinkSync(join(board.root, 'opt/roost/current')).at(-1),
  ];

  test.each<[string, Parameters<typeof boardOf>]>([
    ['a new swarm key', ['keys/r1.key', key('aa', 1), key('bb', 1), key('aa', 2)]],
    ['a rotation that the member missed', ['swarm.key', key('aa', 9), key('aa', 10), key('aa', 9)]],
    ['a new release key', ['swarm.yaml', update('AAA'), `# ${update('AAA')}${update('BBB')}`]],
    ['a deleted release key', ['swarm.yaml', update('AAA'), '']],
    ['a new access token', ['monitor.tokens', 'anna 1\nben 2\n', 'anna 1\nben 3\n']],
  ])('after %s, neither a command nor a crash loop rolls back', (_, files) => {
    const board = boardOf(...files);
    expect([after(board, 'run_rollback'), after(board, 'run_crashed')]).toEqual([
      [1, '2'],
      [0, '2'],
    ]);
  });

  test.each<[string, Parameters<typeof boardOf>]>([
    ['an update with the same key', ['swarm.key', key('aa', 1), key('aa', 1)]],
    [
      'a rotation that the member received',
      ['swarm.key', key('aa', 1), key('aa', 2), key('aa', 2)],
    ],
    ['a first release key', ['swarm.yaml', '', update('AAA')]],
    ['another access token', ['monitor.tokens', 'anna 1\n', 'anna 1\nben 2\n']],
  ])('after %s, a crash loop rolls back, and a command undoes that', (_, files) => {
    const board = boardOf(...files);
    expect([after(board, 'run_crashed'), after(board, 'run_rollback')]).toEqual([
      [0, '1'],
      [0, '2'],
    ]);
  });

  test('a new key that fails its health check is reported as not installed', () => {
    const board = boardOf('swarm.key', key('aa', 1), key('bb', 1));
    const fail = 'echo deployment=2 >"$TRIAL"; number=2 from=1; verdict_back "radio disconnected"';
    expect(outputs(board, ['run_rollback', fail])).toMatchSnapshot();
  });
});
