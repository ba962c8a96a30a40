/**
 * An owner's folder, and boards that are folders with the real guard. The ssh client runs each command
 * locally, on the board that the user in the address names. A file `offline` makes a board unreachable.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { roost } from '../bin/run-roost.ts';
import { FAKE_SYSTEMCTL } from './guard-board.ts';
import { writeKeys } from './owner-folder.ts';
import { endUnits } from './ssh-board-units.ts';

export const BOARDS = ['r1', 'r2', 'r3', 'p1', 'p2'];

/** `systemctl` is a shell word, and `stayS` how long a member must stay healthy. */
export function boardSite(
  scratch: string,
  { systemctl = FAKE_SYSTEMCTL, stayS = 0, master = true } = {},
) {
  const site = mkdtempSync(join(scratch, 'site-'));
  const path = (...parts: string[]) => join(site, ...parts);
  const read = (name: string) => (existsSync(path(name)) ? readFileSync(path(name), 'utf8') : '');
  const program = (name: string, body: string): void =>
    writeFileSync(path('bin', name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  const switchOff = (id: string): void => {
    endUnits(path(id));
    spawnSync(FAKE_SYSTEMCTL, ['power-cut'], { env: { ...process.env, ROOST_ROOT: path(id) } });
    rmSync(path(id, 'run'), { recursive: true, force: true });
  };
  onTestFinished(() => BOARDS.forEach(switchOff));

  for (const name of ['bin', ...BOARDS.map((id) => `${id}/etc/systemd/system`)])
    mkdirSync(path(name), { recursive: true });
  program('sudo', 'shift\nexec "$@"');
  program(
    'ssh',
    `site=$(dirname "$0")/..
while [ "$1" != -- ]; do shift; done
[ $# = 3 ] || exit 0
export ROOST_ROOT=$site/\${2%@*} ROOST_SYSTEMCTL=${systemctl} ROOST_STAY_S=${stayS} SSH_CONNECTION=
export PATH="$site/bin:${join(import.meta.dirname, 'no-sync')}:$PATH"
[ ! -e "$ROOST_ROOT/offline" ] || { echo 'Connection refused' >&2; exit 255; }
exec /bin/sh -c "$3"`,
  );
  const [folder, file, client] = [path('owner'), path('owner/swarm.yaml'), path('bin/ssh')];
  writeKeys(folder, { master });
  return {
    ...{ folder, file, client, path, read, program, switchOff },
    roost: (line: string, cwd = folder) =>
      roost(line.split(' '), { cwd, env: { ROOST_SSH: client } }),
    edit: (from: string | RegExp, to: string) =>
      writeFileSync(file, readFileSync(file, 'utf8').replace(from, to)),
  };
}
