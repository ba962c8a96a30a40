// What the board's login shell prints is no part of a command's output.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { lockBoard } from '../../../tools/flash/board/board-lock.ts';
import { openSshShell } from '../../../tools/shell/ssh/ssh-shell.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

/** Like OpenSSH with `RemoteCommand` and `RequestTTY force` in its configuration. */
async function shellWith(greeting: string) {
  const program = join(folder, 'ssh');
  const script = `#!/bin/sh
case "$*" in *RemoteCommand=none*RequestTTY=no*) ;; *) exit 255 ;; esac
case "$*" in *"-O exit"*) exit ;; esac
for last; do :; done
${greeting}
PATH='${folder}':$PATH ROOST_ROOT='${folder}' exec sh -c "$last"\n`;
  writeFileSync(program, script, { mode: 0o755 });
  writeFileSync(join(folder, 'id'), '#!/bin/sh\necho 0\n', { mode: 0o755 });
  const shell = await openSshShell({
    ...{ address: 'pi@r1', program, isInteractive: false },
    ...{ askSecret: async () => '', onStderr() {} },
  });
  onTestFinished(() => shell.close());
  return shell;
}

test.each([':', 'echo "ROS_DOMAIN_ID: 30"', 'printf welcome', 'echo taken; echo low disk >&2'])(
  'commands and the lock work after the greeting %s',
  async (greeting) => {
    const shell = await shellWith(greeting);
    const lines: string[] = [];
    const input = Buffer.from('in\n');
    const ran = await shell.run('cat; echo err >&2; exit 3', {
      input,
      onLine: (line) => lines.push(line),
    });
    expect({ ...ran, lines }).toEqual({
      code: 3,
      stdout: 'in\n',
      stderr: 'err\n',
      isCut: false,
      lines: ['in'],
    });
    const lock = await lockBoard(shell);
    expect((await lock.shell.run('echo yes', { asRoot: true })).stdout).toBe('yes\n');
    await lock.release();
  },
);

test('a shell that runs no command is quoted', async () => {
  await expect(shellWith('echo This account is not available; exit 1')).rejects.toThrow(
    'not available',
  );
});
