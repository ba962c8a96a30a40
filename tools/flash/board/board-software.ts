/** Checks the versions of the software that Roost needs on a board. */

import type { BoardShell } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';

/** Node.js needs this glibc, and the hub's password hashes need this Mosquitto. */
const OLDEST = { glibc: [2, 28], Python: [3, 8], Mosquitto: [2, 0] } as const;
const NEWER_SYSTEM = 'install Raspberry Pi OS or Debian 12, Ubuntu 22.04, or a later version';

const VERSIONS = `getconf GNU_LIBC_VERSION
/sbin/ldconfig -p | grep -qF libatomic.so.1 || echo no-libatomic
[ "$1" = python3 ] || exit 0
if command -v python3 >/dev/null; then python3 -V; else echo no-python; fi`;

interface SoftwareCheck {
  readonly id: string;
  /** The command line of the member's program. */
  readonly command: readonly string[];
  /** Otherwise, the board's health check decides. */
  readonly mayRefuse: boolean;
}

/** Resolves to the warnings. Rejects with a FlashError. */
export async function checkSoftware(
  shell: BoardShell,
  { id, command, mayRefuse }: SoftwareCheck,
): Promise<string[]> {
  const { stdout } = await shell.run(VERSIONS, { args: [command[0] ?? ''], asRoot: true });
  const glibc = outdated('glibc', /^glibc (\S+)/m.exec(stdout)?.[1]);
  const python = outdated('Python', /^Python (\S+)/m.exec(stdout)?.[1]);
  const problems: string[] = [];
  if (glibc) problems.push(`Roost ${glibc}; ${NEWER_SYSTEM}`);
  if (stdout.includes('no-libatomic'))
    problems.push(
      `Roost requires libatomic; install it: ${shell.manualCommand('sudo apt-get install -y libatomic1')}`,
    );
  if (stdout.includes('no-python'))
    problems.push(
      `the program of ${id} requires python3; install it: ${shell.manualCommand('sudo apt-get install -y python3')}`,
    );
  if (mayRefuse && problems.length > 0)
    throw new FlashError('refused', `${shell.shown}: ${problems[0]}`);
  // A program that does not use the module may work regardless.
  if (python) problems.push(`the module roost_robot ${python}; ${NEWER_SYSTEM}`);
  return problems.map((problem) => `${shell.shown}: ${problem}`);
}

/** Throws a FlashError if the version is known and too old. */
export function checkMosquitto({ shown }: BoardShell, version: string | undefined): void {
  const problem = outdated('Mosquitto', version);
  if (problem === null) return;
  throw new FlashError(
    'refused',
    `${shown}: the hub ${problem}; install a newer mosquitto package, choose another hub, or ${NEWER_SYSTEM}. No board was changed`,
  );
}

function outdated(name: keyof typeof OLDEST, version = ''): string | null {
  const found = /(\d+)\.(\d+)/.exec(version);
  const [major, minor] = OLDEST[name];
  if (found === null || (Number(found[1]) - major || Number(found[2]) - minor) >= 0) return null;
  return `requires ${name} ${major}.${minor} or later, but this system has ${found[0]}`;
}
