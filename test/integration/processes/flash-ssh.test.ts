// A board is flashed over ssh, gets well or goes back; and connections break in the middle.

import { execFileSync, spawn } from 'node:child_process';
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { lockedText } from '../../../tools/flash/board/board-lock.ts';
import { withBoardState } from '../../../tools/flash/board/flash-board.ts';
import { cutNotice, rollbackText } from '../../../tools/flash/board/trial.ts';
import { FlashError } from '../../../tools/shell/flash-error.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { until } from '../../support/until.ts';
import {
  board,
  current,
  eachItsBoard,
  flash,
  orchard,
  release,
  snapshot,
  TIMEOUT_MS,
} from './ssh-orchard.ts';
import { finalError, messagePattern } from './stable-text.ts';

/** The reason that the guard gives depends on the moment at which it looks. */
const rolledBack = (release: string, before: string | null) =>
  messagePattern((reason) => rollbackText(release, before, 0, reason));

/** What an error during the copy to a bare board ends with. */
const stillBare = () =>
  withBoardState(new FlashError('unreachable', ''), board.address, null).message;

describe('a board', () => {
  eachItsBoard();
  test('is installed, updated with only the changed files, and rolled back automatically and manually', async () => {
    const [first, second] = [release('one'), release('two', { version: '1.2.0' })];
    const bare = snapshot();
    const dry = await flash('r1', '--image', 'one', '--dry-run');
    expect(dry).toMatchObject({ code: 0, stdout: '', stderr: expect.stringContaining(first) });
    expect(snapshot()).toBe(bare);

    const done = await flash('r1', '--image', 'one', '--json');
    expect(done.code, done.stderr).toBe(0);
    expect(JSON.parse(done.stdout)).toMatchObject({
      schemaVersion: 1,
      id: 'r1',
      verdict: 'good',
      release: first,
      deployment: 1,
      before: null,
      health: { radio: 'joined', store: 'ok', body: 'ok', id: 'r1' },
    });
    const key = join(board.root, 'opt/roost/current/etc/swarm.key');
    expect(statSync(key).mode & 0o777).toBe(0o600);
    expect(readFileSync(key, 'utf8')).toContain('member=r1');
    expect(board.commands().join('\n')).not.toContain('roost-key-1');

    // No connection to this board is left open; other tests have boards too.
    const running = execFileSync('ps', ['-eo', 'args'], { encoding: 'utf8' });
    expect(running).not.toContain(join(board.root, '../keys/client'));

    const again = await flash('r1', '--image', 'one', '--json');
    expect(JSON.parse(again.stdout)).toMatchObject({ verdict: 'unchanged', filesSent: 0 });

    const update = await flash('r1', '--image', 'two', '--json');
    expect(update.code, update.stderr).toBe(0);
    // The list and the manifest: the rest is there, and linked.
    expect(JSON.parse(update.stdout)).toMatchObject({
      release: second,
      before: first,
      filesSent: 2,
    });

    const third = release('bad', { version: '1.3.0', behaviour: 'echo "no such pin" >&2; exit 7' });
    const bad = await flash('r1', '--image', 'bad');
    expect(bad.code).toBe(5);
    expect(finalError(bad.stderr)).toContain('exit code 7');
    expect(finalError(bad.stderr)).toMatch(rolledBack(third, second));
    await until(
      'the old one runs again',
      () => existsSync(join(board.root, 'run/roost/health')),
      TIMEOUT_MS,
    );

    const back = await flash('r1', '--rollback');
    expect(back.code, back.stderr).toBe(0);
    expect(current()).toContain('1.1.0');
    const status = await flash('r1', '--status', '--json');
    expect(JSON.parse(status.stdout)).toMatchObject({
      current: { release: first, deployment: 1 },
      previous: { release: second, deployment: 2 },
      lastTrial: { end: 'rolled-back' },
      health: { radio: 'joined', store: 'ok', body: 'ok' },
    });
    expect((await flash('r1', '--status')).stdout).toMatch(new RegExp(`${first}.*${second}`, 's'));
  });

  test('accepts another wire version with a warning, and without reaching a peer', async () => {
    release('one');
    expect((await flash('r1', '--image', 'one')).code).toBe(0);
    release('next', { version: '1.2.0', wire: 2, behaviour: 'radio=up' });
    const { code, stdout, stderr } = await flash('r1', '--image', 'next', '--json');
    expect(code, stderr).toBe(0);
    expect(stderr).toMatch(/1\.2\.0 .*\b2\b.*\b1\b/);
    expect(JSON.parse(stdout)).toMatchObject({ isOtherWire: true, health: { radio: 'up' } });
  });

  test('runs nothing if its first release fails the health check', async () => {
    const deaf = release('deaf', { behaviour: 'radio=down' });
    const { code, stderr } = await flash('r1', '--image', 'deaf', '--wait', '2s');
    expect(code).toBe(5);
    expect(finalError(stderr)).toMatch(rolledBack(deaf, null));
    expect(existsSync(join(board.root, 'opt/roost/current'))).toBe(false);
  });

  test('keeps its monitor until --no-monitor', async () => {
    release('one');
    await flash('r1', '--image', 'one', '--monitor');
    const env = () => readFileSync(join(board.root, 'opt/roost/current/etc/member.env'), 'utf8');
    expect(env()).toContain('ROOST_MONITOR=yes');
    const same = await flash('r1', '--image', 'one', '--json');
    expect(JSON.parse(same.stdout)).toMatchObject({ verdict: 'unchanged' });
    const off = await flash('r1', '--image', 'one', '--no-monitor');
    expect(off.code, off.stderr).toBe(0);
    expect(env()).toContain('ROOST_MONITOR=no');
  });
});

describe('a connection', () => {
  eachItsBoard();
  /** A tar on the board that stops in the middle of what it is given, once a megabyte has come, until the returned file is removed. */
  const stopsShort = (): string => {
    const half = join(board.root, '../half');
    onTestFinished(() => rmSync(half, { force: true }));
    board.program(
      'tar',
      `case "$*" in *.incoming*) ;; *) exec /bin/tar "$@" ;; esac\nhead -c 1000000 | /bin/tar "$@" 2>/dev/null\ntouch ${half}\nwhile [ -e ${half} ]; do sleep 0.1; done`,
    );
    return half;
  };
  /** A release whose member stays unready, and so keeps its trial going, until the returned function is called. */
  const slow = (): (() => void) => {
    const gate = join(board.root, '../gate');
    release('slow', { behaviour: `until [ -e ${gate} ]; do sleep 0.1; done` });
    return () => writeFileSync(gate, '');
  };
  const big = () =>
    release('big', {
      files: {
        'lib/bundle.bin': Buffer.alloc(3_000_000, 1),
        'lib/a.bin': Buffer.alloc(700_000, 2),
      },
    });

  test('that breaks during the copy leaves the board unchanged, and the next run resumes', async () => {
    big();
    const half = stopsShort();
    const broken = flash('r1', '--image', 'big');
    await until('half of it is there', () => existsSync(half), TIMEOUT_MS);
    board.cut();
    const outcome = await broken;
    expect(outcome.code).toBe(4);
    expect(finalError(outcome.stderr)).toContain(stillBare());
    expect(existsSync(join(board.root, 'opt/roost/current'))).toBe(false);
    rmSync(half);
    board.program('tar', 'exec /bin/tar "$@"');
    const next = await flash('r1', '--image', 'big', '--json');
    expect(next.code, next.stderr).toBe(0);
    // What had come whole is not sent again.
    expect(JSON.parse(next.stdout).bytesSent).toBeLessThan(3_600_000);
  });

  test('that breaks during the trial does not change its result', async () => {
    const getWell = slow();
    const running = flash('r1', '--image', 'slow', '--json');
    const trial = join(board.root, 'opt/roost/trial');
    await until('the trial is on', () => existsSync(trial), TIMEOUT_MS);
    board.cut();
    getWell();
    const outcome = await running;
    expect(outcome.code, outcome.stderr).toBe(0);
    expect(outcome.stderr).toContain(cutNotice(board.address));
    expect(JSON.parse(outcome.stdout)).toMatchObject({ verdict: 'good', deployment: 1 });
  });

  test.each(['the copy', 'the trial'])(
    'that Ctrl-C ends during %s reports the state of the board',
    async (when) => {
      const isCopy = when === 'the copy';
      big();
      const getWell = slow();
      const half = isCopy ? stopsShort() : join(board.root, 'opt/roost/trial');
      const child = spawn(
        ROOST,
        ['flash', 'r1', '--ssh', board.address, '--image', isCopy ? 'big' : 'slow'],
        {
          cwd: orchard,
          env: { ...process.env, ROOST_SSH: board.client },
          stdio: ['ignore', 'ignore', 'pipe'],
        },
      );
      onTestFinished(() => void child.kill('SIGKILL'));
      let stderr = '';
      child.stderr.setEncoding('utf8').on('data', (chunk) => {
        stderr += chunk;
      });
      const ended = new Promise((resolve) =>
        child.once('close', (_code, signal) => resolve(signal)),
      );
      await until('it is in the middle', () => existsSync(half), TIMEOUT_MS);
      child.kill('SIGINT');
      expect(await ended, stderr).toBe('SIGINT');
      expect(finalError(stderr)).toContain(isCopy ? stillBare() : 'flash r1 --status');
      getWell();
      if (isCopy) expect(existsSync(join(board.root, 'opt/roost/current'))).toBe(false);
      else await until('the board has decided', () => !existsSync(half), TIMEOUT_MS);
    },
  );

  test('is refused while another one is flashing the board', async () => {
    big();
    const half = stopsShort();
    const first = flash('r1', '--image', 'big');
    await until('the first is in the middle', () => existsSync(half), TIMEOUT_MS);
    const second = await flash('r1', '--image', 'big');
    expect(second).toMatchObject({ code: 3 });
    expect(finalError(second.stderr)).toContain(lockedText(board.address));
    board.cut();
    await first;
  });
});
