/** The guard's handling of a user's program and its grants, on a board that is a folder. */

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { LATEST_RELEASE } from '../../../released/releases.ts';
import { etcTar, GuardBoard, makeFakeRelease, tarOf } from '../../../support/guard-board.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const releases = mkdtempSync(join(scratch, 'releases-'));
const release = makeFakeRelease(releases);
const DROP_INS = 'etc/systemd/system/roost-robot.service.d';

const newBoard = () => new GuardBoard(mkdtempSync(join(scratch, 'board-')));
const listing = (list: string, more = {}) =>
  etcTar({ more: { 'roost-access.list': `${list}\n`, ...more } });

function put(board: GuardBoard, path: string, content = '', mode = 0o755): void {
  mkdirSync(dirname(join(board.root, path)), { recursive: true });
  writeFileSync(join(board.root, path), content, { mode });
}

/** The directives that systemd would read through the drop-in's link. */
function grants(board: GuardBoard): string[] {
  const file = join(board.root, readlinkSync(join(board.root, DROP_INS, '10-roost-access.conf')));
  return existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(2, -1) : [];
}

describe('before the switch', () => {
  const board = newBoard();
  const deploy = (list: string, more = {}) =>
    board.slots(['deploy', release.id, '--etc'], listing(list, more));
  const written = (number: string, path: string) =>
    join(board.root, 'opt/roost/deployments', number.trim(), 'etc', path);

  beforeAll(() => {
    board.must(['bootstrap']);
    board.must(['receive', release.id], tarOf(release.folder));
    for (const path of ['srv/my maps/a', 'home/pi/drive.py']) put(board, path);
    symlinkSync('../opt', join(board.root, 'srv/keys'));
    symlinkSync('my maps', join(board.root, 'srv/maps'));
  });

  // test/firmware/system/guard-messages.test.ts has every kind of refused grant.
  test.each([
    ['group no-such-group', 'no-such-group'],
    ['folder /srv/keys', '/opt/roost'],
    ['script /home/pi/drive.py', '/home/pi/drive.py'],
  ])('deploy refuses %s, and leaves no deployment', (line, named) => {
    const { code, stderr } = deploy(line);
    expect([code, stderr]).toEqual([1, expect.stringContaining(named)]);
    expect(readdirSync(join(board.root, 'opt/roost/deployments'))).toEqual([]);
  });

  test('only the list decides what the drop-in contains', () => {
    const list = 'optional-group no-such-group\ngroup lp\nclass 81\nfolder /srv/maps\ncommand sh';
    const { stdout } = deploy(list, { 'roost-access.conf': '[Service]\nUser=root\n' });
    expect(readFileSync(written(stdout, 'roost-access.conf'), 'utf8').split('\n').slice(1)).toEqual(
      [
        ...['[Service]', 'SupplementaryGroups=lp', 'DeviceAllow=char-81 rw'],
        ...['ReadWritePaths="-/srv/my maps"', ''],
      ],
    );
  });

  test('a socket inside the deployment becomes a link into /run/roost', () => {
    const { stdout } = deploy('socket /etc/roost/run/r1.sock');
    expect(readlinkSync(written(stdout, 'run/r1.sock'))).toBe('/run/roost/r1.sock');
  });

  test('a socket in /run/roost is accepted under any name of that folder', () => {
    symlinkSync('../run', join(board.root, 'var/run'));
    expect(deploy('socket /var/run/roost/r1.sock').code).toBe(0);
  });

  test("paths are accepted if an operator's drop-in changes the sandbox", () => {
    put(board, `${DROP_INS}/override.conf`, '[Service]\nProtectHome=no\n');
    expect(deploy('script /home/pi/drive.py\nsocket /home/pi/r1.sock').code).toBe(0);
  });
});

test.each([LATEST_RELEASE])('the guard of $name rolls grants back and forth', (earlier) => {
  const board = newBoard();
  onTestFinished(() => board.powerCut());
  execFileSync('tar', ['-x', '-C', board.root], { input: earlier.unpacked('board.tar.br') });
  const oldGuard = join(board.root, 'old-guard');
  execFileSync('cp', ['-RL', join(board.root, 'opt/roost/guard'), oldGuard]);
  board.boot();
  board.waitForMember();
  board.must(['receive', release.id], tarOf(release.folder));
  const newGuard = join(release.folder, 'guard/slots');
  const { stdout } = board.run([newGuard, 'deploy', release.id, '--etc'], listing('family AF_CAN'));
  expect(grants(board)).toEqual([]);
  board.must(['try', stdout.trim()]);
  expect(grants(board)).toEqual(['RestrictAddressFamilies=AF_CAN']);
  board.run([join(oldGuard, 'slots'), 'rollback']);
  expect(grants(board)).toEqual([]);
  board.run([join(oldGuard, 'slots'), 'rollback']);
  expect(grants(board)).toEqual(['RestrictAddressFamilies=AF_CAN']);

  board.must(['remove']);
  expect(existsSync(join(board.root, DROP_INS))).toBe(false);
  board.must(['bootstrap']);
  expect(grants(board)).toEqual(['RestrictAddressFamilies=AF_CAN']);
});

describe('the trial of a program', () => {
  const TRACEBACK = `program: Traceback (most recent call last):
program: NameError: name 'motors' is not defined
program: cleaning up
fault: python3 ./drive.py has ended (exit code 1)`;

  /** Tries a member whose health file has `lines`, which may use the counter $n. */
  function resultWith(lines: string, kind: string, wait = '60', stay = '0'): string {
    const member = `#!/bin/sh
[ "$1" != check ] || exit 0
mkdir -p "$ROOST_ROOT/run/roost" && cd "$ROOST_ROOT/run/roost"
for n in $(seq 3000); do printf '%s\\n' pid=$$ store=ok ${lines} >new; mv new health; sleep 0.1; done
`;
    const { id, folder } = makeFakeRelease(releases, { files: { 'bin/roost': member } });
    const board = newBoard();
    onTestFinished(() => board.powerCut());
    put(board, 'tools/journalctl', `#!/bin/sh\ncat <<'END'\n${TRACEBACK}\nEND\n`);
    Object.assign(board.env, {
      ROOST_STAY_S: stay,
      PATH: `${board.root}/tools:${board.environment().PATH}`,
    });
    board.must(['bootstrap']);
    board.must(['receive', id], tarOf(folder));
    const number = board.must(['deploy', id, '--etc'], listing(`body ${kind}`));
    board.slots(['try', number, '--wait', wait, '--need', 'store=ok']);
    return board.must(['result']);
  }

  test('fails with its exception if it does not answer, whatever --need says', () => {
    expect(resultWith('body=lost', 'program', '1')).toMatch(
      /^rolled-back 1 .*: NameError: name 'motors' is not defined$/,
    );
  });

  test('ends early if it keeps exiting', () => {
    // Without the losses, this member would pass.
    expect(resultWith('body=ok losses=2', 'program')).toMatch(/^rolled-back 1 /);
  });

  test('fails if it keeps reconnecting between two health checks', () => {
    expect(resultWith('body=ok losses=$n', 'own', '5', '3')).toMatch(/^rolled-back/);
  });

  test('behind a socket can be waived, for a new card', () => {
    expect(resultWith('body=lost', 'socket')).toBe('good 1');
  });
});
