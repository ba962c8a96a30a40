// What stands in the way of flashing over ssh; who may do it; and the same on the machine itself.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { openSshShell } from '../../../tools/flash/ssh/ssh-shell.ts';
import { roost } from '../../bin/run-roost.ts';
import {
  board,
  closeBoard,
  current,
  eachItsBoard,
  flash,
  health,
  openBoard,
  orchard,
  release,
  stable,
} from './ssh-orchard.ts';
import { finalError } from './stable-text.ts';

describe('what stands in the way is told, and the board is as it was:', () => {
  // One board for all: that it stays as it was is what they are about.
  beforeAll(async () => {
    await openBoard();
    release('one');
    release('two', { version: '0.2.0' });
    const before = await flash('r1', '--image', 'one');
    expect(before.code, before.stderr).toBe(0);
  });
  afterAll(closeBoard);
  afterEach(() => board.asItWas());
  const cases: [what: string, code: number, prepare: () => string[] | Promise<string[]>][] = [
    [
      'a package for another kind of machine',
      3,
      () => {
        release('other', { arch: process.arch === 'arm64' ? 'amd64' : 'arm64' });
        return ['r1', '--image', 'other'];
      },
    ],
    [
      'a 32-bit system',
      3,
      () => {
        board.program('dpkg', 'echo armhf');
        return ['r1', '--image', 'two'];
      },
    ],
    [
      'a full disk',
      3,
      () => {
        board.program(
          'df',
          'echo "Filesystem 1024-blocks Used Available Capacity Mounted on"; echo "x 9 9 1000 9 /"',
        );
        return ['r1', '--image', 'two'];
      },
    ],
    [
      'a disk that gets full in the middle',
      3,
      () => {
        const full = join(board.root, '../full');
        board.program(
          'tar',
          `touch ${full}; head -c 1000 > /dev/null; echo "tar: No space left on device" >&2; exit 2`,
        );
        board.program(
          'df',
          `[ ! -e ${full} ] || { echo "Filesystem 1024-blocks Used Available Capacity Mounted on"; echo "x 9 9 100 9 /"; exit; }\nexec /bin/df "$@"`,
        );
        return ['r1', '--image', 'two'];
      },
    ],
    [
      'a sudo that asks, without a terminal',
      3,
      () => {
        board.program('id', 'echo 1000');
        board.program('sudo', 'echo "sudo: a password is required" >&2; exit 1');
        return ['r1', '--image', 'one'];
      },
    ],
    [
      'another host key',
      4,
      async () => {
        await board.changeHostKey();
        return ['r1', '--image', 'one'];
      },
    ],
    [
      'an unknown host key',
      4,
      () => {
        board.forget();
        return ['r1', '--image', 'one'];
      },
    ],
    [
      'nobody there',
      4,
      async () => {
        await board.stop();
        return ['r1', '--image', 'one'];
      },
    ],
    ['an address that is an option', 3, () => ['r1', '--ssh', `-oProxyCommand=touch ${orchard}/x`]],
    [
      'a package that was tampered with',
      3,
      () => {
        cpSync(join(orchard, 'one'), join(orchard, 'tampered'), { recursive: true });
        writeFileSync(join(orchard, 'tampered/lib/big.bin'), 'something else');
        return ['r1', '--image', 'tampered'];
      },
    ],
    ['nobody of that name', 3, () => ['r9', '--image', 'one']],
    ['no package', 3, () => ['r1', '--image', 'none.deb']],
    ['the board of another', 3, () => ['r2', '--image', 'one']],
    [
      'a clock that is wrong',
      3,
      () => {
        board.program(
          'date',
          '[ "$1" != +%s ] || { echo $(($(/bin/date +%s) - 7200)); exit; }\nexec /bin/date "$@"',
        );
        return ['r1', '--image', 'one'];
      },
    ],
    [
      'a release that refuses the configuration',
      3,
      () => {
        release('strict', {
          files: { 'lib/check': 'echo "swarm.yaml:7:3: no such thing" >&2; exit 3' },
        });
        return ['r1', '--image', 'strict'];
      },
    ],
  ];
  test.each(cases)('%s', async (_what, code, prepare) => {
    const was = current();
    const outcome = await flash(...(await prepare()));
    expect(outcome.code, outcome.stderr).toBe(code);
    expect(stable(finalError(outcome.stderr)).replace(/@\d{10}/, '@<now>')).toMatchSnapshot();
    expect(current()).toBe(was);
    expect(health()).toContain('radio=joined');
  });
});

describe('the machine itself', () => {
  eachItsBoard();
  const here = (...argv: string[]) => {
    const env = {
      ROOST_ROOT: board.root,
      ROOST_SYSTEMCTL: join(board.root, '../bin/systemctl'),
      ROOST_STAY_S: '1',
    };
    return roost(['flash', 'r1', '--here', ...argv], { cwd: orchard, env });
  };

  // Without root there is no such way, and the guard of a folder is none.
  test('is flashed in the same way, and taken back', async () => {
    const first = release('one');
    release('two', { version: '0.2.0' });
    for (const name of ['one', 'two']) {
      const done = await here('--image', name, '--json');
      expect(done.code, done.stderr).toBe(0);
      expect(JSON.parse(done.stdout)).toMatchObject({ verdict: 'good', board: 'this machine' });
    }
    const back = await here('--rollback', '--json');
    expect(JSON.parse(back.stdout)).toMatchObject({ verdict: 'rolled-back', release: first });
    const status = await here('--status', '--json');
    expect(JSON.parse(status.stdout)).toMatchObject({ current: { release: first } });
  });
});

describe('a user who is not root', () => {
  eachItsBoard();
  const become = (sudo: string) => {
    board.program('id', 'echo 1000');
    board.program('sudo', `printf "%s\\n" "$*" >> ${join(board.root, '../sudo')}\n${sudo}`);
  };
  const asked = () => readFileSync(join(board.root, '../sudo'), 'utf8');

  test('needs a sudo that asks nothing', async () => {
    become('shift; exec "$@"');
    release('one');
    const done = await flash('r1', '--image', 'one');
    expect(done.code, done.stderr).toBe(0);
    expect(asked()).toMatch(/^-n true\n-n sh -c/);
  });

  test('types the password here, and it stands on no command line', async () => {
    become(
      '[ "$1" != -n ] || exit 1\nIFS= read -r word\n[ "$word" = "open sesame" ] || { echo "Sorry, try again." >&2; exit 1; }\nshift 4; exec "$@"',
    );
    const options = {
      address: board.address,
      program: board.client,
      isInteractive: true,
      onStderr: () => {},
    };
    const shell = await openSshShell({ ...options, askSecret: async () => 'open sesame' });
    onTestFinished(() => shell.close());
    const ran = await shell.run('cat; echo "$1"', {
      args: ["it's $HOME"],
      asRoot: true,
      input: Buffer.from('the input\n'),
    });
    expect(ran).toMatchObject({ code: 0, stdout: "the input\nit's $HOME\n" });
    expect(board.commands().join('\n')).not.toContain('sesame');
    const refused = openSshShell({ ...options, askSecret: async () => 'shut' });
    expect(await refused.catch(({ message }) => stable(message))).toMatchInlineSnapshot(
      `"<user>@127.0.0.1: incorrect sudo password; log in as a user with root access, or add "USER ALL=(ALL) NOPASSWD: ALL" to a file in /etc/sudoers.d on the board"`,
    );
  });
});
