/** A board that an earlier release flashed can be updated by this version, and rolled back. */

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { LATEST_RELEASE } from '../../released/releases.ts';
import { flashFolderBoard, writeProgramSwarm } from '../../support/folder-flash.ts';
import { GuardBoard, makeFakeRelease } from '../../support/guard-board.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

describe.each([LATEST_RELEASE])('a board flashed by release $name', (release) => {
  const board = new GuardBoard(join(scratch, `${release.name}-board`));
  afterAll(() => board.powerCut());

  test('boots, accepts a release with the current guard, and rolls back', () => {
    execFileSync('tar', ['-x', '-C', board.root], { input: release.unpacked('board.tar.br') });
    const former = board.current();
    board.boot();
    expect(Object.fromEntries(board.facts())).toMatchObject({ current: '2', previous: '1' });
    const releases = join(scratch, `${release.name}-releases`);
    mkdirSync(releases);
    expect(board.flash(makeFakeRelease(releases, { version: '2.0.0' }))).toBe('good 3');
    expect(board.current()).toMatch(/^2\.0\.0-/);
    board.must(['rollback', 'a try']);
    expect(board.current()).toBe(former);
  });

  test('accepts a program, and keeps its old guard until an update is healthy', async () => {
    const old = new GuardBoard(join(scratch, `${release.name}-program`));
    onTestFinished(() => old.powerCut());
    execFileSync('tar', ['-x', '-C', old.root], { input: release.unpacked('board.tar.br') });
    const at = (path: string): string => join(old.root, 'opt/roost', path);
    const [former, formerGuard] = [old.current(), realpathSync(at('guard'))];
    old.boot();
    old.waitForMember();
    const folder = join(scratch, `${release.name}-swarm`);
    const file = writeProgramSwarm(folder, '{ program: [./drive.sh] }');
    writeFileSync(join(folder, 'drive.sh'), '#!/bin/sh\n', { mode: 0o755 });

    const bad = makeFakeRelease(folder, { version: '2.0.0', behaviour: 'exits' });
    await expect(flashFolderBoard(old, file, bad)).rejects.toMatchObject({ kind: 'rolled-back' });
    expect([old.current(), realpathSync(at('guard'))]).toEqual([former, formerGuard]);
    expect(existsSync(at('current/etc/drive.sh'))).toBe(false);
    old.waitForMember();

    const good = makeFakeRelease(folder, { version: '2.0.1' });
    const { program } = await flashFolderBoard(old, file, good);
    expect(statSync(at('current/etc/drive.sh')).mode & 0o777).toBe(0o755);
    expect(readFileSync(at('current/etc/drive.sh'), 'utf8')).toBe('#!/bin/sh\n');
    expect(old.facts().get('program')).toBe(program);

    old.must(['rollback']);
    expect(old.current()).toBe(former);
    expect(existsSync(at('current/etc/drive.sh'))).toBe(false);
  });
});
