/** How the guard installs and removes the Wi-Fi service, on a board that is a folder. */

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LATEST_RELEASE } from '../../../released/releases.ts';
import { GuardBoard, makeFakeRelease } from '../../../support/guard-board.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const UNIT = 'roost-wifi.service';
const INSTALLED = { links: [`multi-user.target.wants/${UNIT}`, UNIT], isRunning: true };
const ABSENT = { links: [], isRunning: false };

function boardWithNetworkManager(): GuardBoard {
  const board = new GuardBoard(mkdtempSync(join(scratch, 'board-')));
  onTestFinished(() => board.powerCut());
  mkdirSync(join(board.root, 'usr/bin'), { recursive: true });
  writeFileSync(join(board.root, 'usr/bin/nmcli'), '', { mode: 0o755 });
  return board;
}

function serviceOf({ root }: GuardBoard): { links: string[]; isRunning: boolean } {
  const all = readdirSync(join(root, 'etc/systemd/system'), { recursive: true, encoding: 'utf8' });
  return {
    links: all.filter((path) => path.endsWith(UNIT)).sort(),
    isRunning: existsSync(join(root, `run/fake/${UNIT}.state`)),
  };
}

test('the service is installed and removed with Roost', () => {
  const board = boardWithNetworkManager();
  board.must(['bootstrap']);
  expect(serviceOf(board)).toEqual(INSTALLED);
  board.must(['remove']);
  expect(serviceOf(board)).toEqual(ABSENT);
});

test('a masked service stays masked', () => {
  const board = boardWithNetworkManager();
  const link = join(board.root, 'etc/systemd/system', UNIT);
  symlinkSync('/dev/null', link);
  board.must(['bootstrap']);
  board.must(['remove']);
  expect(readlinkSync(link)).toBe('/dev/null');
});

test.each([LATEST_RELEASE])(
  'the service outlasts a rollback to $name, and follows its guard',
  (old) => {
    const board = boardWithNetworkManager();
    execFileSync('tar', ['-x', '-C', board.root], { input: old.unpacked('board.tar.br') });
    const guard = join(board.root, 'old-guard');
    execFileSync('cp', ['-RL', join(board.root, 'opt/roost/guard'), guard]);
    expect(board.flash(makeFakeRelease(scratch))).toMatch(/^good /);
    board.must(['rollback']);
    expect(serviceOf(board)).toEqual(INSTALLED);

    board.waitForMember();
    expect(board.flash(makeFakeRelease(scratch, { guard }))).toMatch(/^good /);
    expect(serviceOf(board)).toEqual(existsSync(join(guard, UNIT)) ? INSTALLED : ABSENT);
  },
);
