// What stands in the way of flashing over ssh; who may do it; and the same on the machine itself.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { openSshShell } from '../../../tools/shell/ssh/ssh-shell.ts';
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
} from './ssh-orchard.ts';
import { finalError } from './stable-text.ts';

describe('flashing fails and leaves the board unchanged with', () => {
  // One board for all: that it stays as it was is what they are about.
  beforeAll(async () => {
    await openBoard();
    release('one');
    release('two', { version: '1.2.0' });
    const before = await flash('r1', '--image', 'one');
    expect(before.code, before.stderr).toBe(0);
  });
  afterAll(closeBoard);
  afterEach(() => board.asItWas());
  const cases: [
    what: string,
    code: number,
    data: RegExp,
    prepare: () => string[] | Promise<string[]>,
  ][] = [
    [
      'a disk that fills up during the copy',
      3,
      /tar: .*apt-get clean.*1\.1\.0-/,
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
      'a sudo that needs a password, without a terminal',
      3,
      /NOPASSWD/,
      () => {
        board.program('id', 'echo 1000');
        board.program('sudo', 'echo "sudo: a password is required" >&2; exit 1');
        return ['r1', '--image', 'one'];
      },
    ],
    [
      'another host key',
      4,
      /ssh-keygen -R/,
      async () => {
        await board.changeHostKey();
        return ['r1', '--image', 'one'];
      },
    ],
    [
      'an unknown host key',
      4,
      /^(?!.*verification).* ssh \S+@127\.0\.0\.1$/m,
      () => {
        board.forget();
        return ['r1', '--image', 'one'];
      },
    ],
    [
      'a stopped SSH server',
      4,
      /systemctl enable --now ssh/,
      async () => {
        await board.stop();
        return ['r1', '--image', 'one'];
      },
    ],
    [
      'an address that is an option',
      3,
      /-oProxyCommand.*user@host:port/,
      () => ['r1', '--ssh', `-oProxyCommand=touch ${orchard}/x`],
    ],
    ['an unknown member', 3, /r9.*r1/, () => ['r9', '--image', 'one']],
    ['a missing package', 3, /none\.deb/, () => ['r1', '--image', 'none.deb']],
    [
      'a release that refuses the configuration',
      3,
      /swarm\.yaml:7:3: no such thing.*1\.1\.0-/,
      () => {
        release('strict', {
          files: { 'lib/check': 'echo "swarm.yaml:7:3: no such thing" >&2; exit 3' },
        });
        return ['r1', '--image', 'strict'];
      },
    ],
  ];
  test.each(cases)('%s', async (_what, code, data, prepare) => {
    const was = current();
    const outcome = await flash(...(await prepare()));
    expect(outcome.code, outcome.stderr).toBe(code);
    expect(finalError(outcome.stderr)).toMatch(data);
    expect(current()).toBe(was);
    expect(health()).toContain('radio=joined');
  });
});

describe('--here', () => {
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
  test('flashes and rolls back this machine', async () => {
    const first = release('one');
    release('two', { version: '1.2.0' });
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

  test('can flash with a sudo that needs no password', async () => {
    become('shift; exec "$@"');
    release('one');
    const done = await flash('r1', '--image', 'one');
    expect(done.code, done.stderr).toBe(0);
    expect(asked()).toMatch(/^-n true\n-n sh -c/);
  });

  test('enters the sudo password locally, and it appears on no command line', async () => {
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
    await expect(refused).rejects.toMatchObject({
      kind: 'refused',
      message: expect.stringContaining('NOPASSWD'),
    });
  });
});

test('a board whose clock is behind is flashed, with a warning if it cannot be set', async () => {
  await openBoard();
  onTestFinished(closeBoard);
  release('one');
  board.program('date', 'echo 86400');
  const planned = await flash('r1', '--image', 'one', '--dry-run');
  expect(planned).toMatchObject({ code: 0, stderr: expect.not.stringContaining('clock') });
  const done = await flash('r1', '--image', 'one');
  expect(done).toMatchObject({ code: 0, stderr: expect.stringContaining('could not be set') });
});
