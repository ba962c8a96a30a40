/**
 * A board for tests that is this machine: the real sshd on a port of its own, with keys of its own, and a folder in place of
 * the board's root (ROOST_ROOT, for the guard).
 *
 * Commands that come in run with a PATH that begins with `bin` of the board: a test puts programs there that a
 * board would have otherwise (`sudo`, `id`, `uname`), and reads in `commands` what was run.
 */

import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { roost } from '../bin/run-roost.ts';
import { freePort } from './free-port.ts';
import { BOARD_SYSTEMCTL, endUnits } from './ssh-board-units.ts';
import { until } from './until.ts';

export interface SshBoard {
  /** For --ssh. */
  readonly address: string;
  /** In place of `/` for the guard there. */
  readonly root: string;
  /** For ROOST_SSH: an ssh that knows this board. */
  readonly client: string;
  /** Puts a program there. */
  program(name: string, body: string): void;
  /** Takes away what was put there but systemctl, runs, and is known. */
  asItWas(): Promise<void>;
  /** The command lines that came in so far. */
  commands(): string[];
  /** Gives the board another host key, as a card that was written anew has. */
  changeHostKey(): Promise<void>;
  /** Forgets the host key. */
  forget(): void;
  /** Breaks all connections. */
  cut(): void;
  stop(): Promise<void>;
  start(): Promise<void>;
  /** Also ends its units. */
  dispose(): Promise<void>;
}

/** The power does not fail here. */
const NO_SYNC = join(import.meta.dirname, 'no-sync');
const SSHD = '/usr/sbin/sshd';

/** `folder`: one of its own. Stop it at the end. */
export async function startSshBoard(folder: string): Promise<SshBoard> {
  const [root, bin, keys] = ['root', 'bin', 'keys'].map((name) => join(folder, name)) as [
    string,
    string,
    string,
  ];
  for (const one of [root, bin, keys]) mkdirSync(one, { recursive: true });
  chmodSync(keys, 0o700);
  const at = (name: string) => join(keys, name);
  const port = await freePort();
  const user = userInfo().username;
  const makeKey = (name: string) => {
    rmSync(at(name), { force: true });
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', name, '-f', at(name)]);
  };
  makeKey('host');
  makeKey('client');
  const log = join(folder, 'commands');
  const known = at('known_hosts');
  const learn = () => {
    const [kind, key] = readFileSync(at('host.pub'), 'utf8').split(' ');
    writeFileSync(known, `[127.0.0.1]:${port} ${kind} ${key}\n`);
  };
  learn();
  writeFileSync(
    at('run'),
    `#!/bin/sh\nprintf '%s\\n' "$SSH_ORIGINAL_COMMAND" >> '${log}'\nPATH='${bin}':'${NO_SYNC}':$PATH ROOST_ROOT='${root}' ROOST_SYSTEMCTL='${bin}/systemctl' ROOST_STAY_S=1\n` +
      'export PATH ROOST_ROOT ROOST_SYSTEMCTL ROOST_STAY_S\nexec sh -c "$SSH_ORIGINAL_COMMAND"\n',
    { mode: 0o755 },
  );
  writeFileSync(
    at('sshd_config'),
    [
      `Port ${port}`,
      'ListenAddress 127.0.0.1',
      `HostKey ${at('host')}`,
      `AuthorizedKeysFile ${at('client.pub')}`,
      `PidFile ${at('pid')}`,
      `ForceCommand ${at('run')}`,
      // Else each login runs the start-up files of whoever runs the tests, which may take a second.
      `SetEnv HOME="${folder}"`,
      'StrictModes no',
      'UsePAM no',
      'PermitRootLogin yes',
      'PasswordAuthentication no',
      'KbdInteractiveAuthentication no',
      '',
    ].join('\n'),
  );
  const client = at('ssh');
  writeFileSync(
    client,
    `#!/bin/sh\nexec ssh -F none -p ${port} -i '${at('client')}' -o IdentitiesOnly=yes -o IdentityAgent=none ` +
      `-o UserKnownHostsFile='${known}' -o GlobalKnownHostsFile=/dev/null -o StrictHostKeyChecking=yes "$@"\n`,
    { mode: 0o755 },
  );

  let sshd: ChildProcess | null = null;
  const start = async (): Promise<void> => {
    // As root it separates itself from its rights, in a folder that the package's unit makes.
    if (process.getuid?.() === 0) mkdirSync('/run/sshd', { recursive: true });
    // The kernel kills sshd if the test process dies first.
    const command = ['--pdeathsig', 'KILL', SSHD, '-D', '-e', '-f', at('sshd_config')];
    const child = spawn('setpriv', command, {
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    sshd = child;
    let said = '';
    child.stderr.on('data', (chunk) => {
      said += chunk;
    });
    child.once('error', ({ message }) => {
      said += `${message}; run scripts/provision`;
    });
    await until(
      'sshd listens',
      () => {
        if (child.exitCode !== null) throw new Error(`sshd ended: ${said}`);
        return said.includes('Server listening');
      },
      20_000,
    );
  };
  const stop = async (): Promise<void> => {
    // Commands that still run for a connection would outlive sshd.
    for (const pid of childrenOf(sshd?.pid)) kill(pid);
    const child = sshd;
    sshd = null;
    if (child === null || child.exitCode !== null) return;
    const gone = new Promise((resolve) => child.once('exit', resolve));
    child.kill('SIGKILL');
    await gone;
  };
  /** Its children have the connections; what was run for them hears of it as on a board. */
  const cut = (): void => {
    for (const pid of childrenOf(sshd?.pid)) if (nameOf(pid)?.startsWith('sshd')) kill(pid);
  };
  const put = (name: string, body: string): void =>
    writeFileSync(join(bin, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  // For those who run the tests without being root: the guard of a folder needs no rights.
  const trust = (): void => put('sudo', 'shift\nexec "$@"');
  trust();
  put('systemctl', BOARD_SYSTEMCTL);
  mkdirSync(join(root, 'etc/systemd'), { recursive: true });
  await start();
  return {
    address: `${user}@127.0.0.1`,
    root,
    client,
    program: put,
    async asItWas() {
      for (const name of readdirSync(bin)) if (name !== 'systemctl') rmSync(join(bin, name));
      trust();
      if (sshd === null) await start();
      learn();
    },
    commands: () => (existsSync(log) ? readFileSync(log, 'utf8').trimEnd().split('\n') : []),
    async changeHostKey() {
      await stop();
      makeKey('host');
      await start();
    },
    forget: () => rmSync(known, { force: true }),
    cut,
    stop,
    start,
    dispose: () => stop().then(() => endUnits(root)),
  };
}

/** A board for each member, below `folder`. `flash` runs the command there, and reaches them all. */
export async function startSshBoards(folder: string, ids: readonly string[]) {
  const boards = new Map<string, SshBoard>();
  for (const id of ids) boards.set(id, await startSshBoard(join(folder, id)));
  const cases = [...boards].map(
    ([id, { client }]) => `*@${id}.board*) exec ${client} -o HostName=127.0.0.1 "$@" ;;\n`,
  );
  const env = { ROOST_SSH: join(folder, 'ssh') };
  writeFileSync(env.ROOST_SSH, `#!/bin/sh\ncase "$*" in\n${cases.join('')}esac\n`, { mode: 0o755 });
  const way = ['--ssh', `${userInfo().username}@%id.board`];
  return {
    get: (id: string) => boards.get(id)!,
    read: (id: string, path: string) =>
      readFileSync(join(boards.get(id)!.root, 'opt/roost', path), 'utf8'),
    flash: (...argv: string[]) => roost(['flash', ...way, ...argv], { cwd: folder, env }),
    dispose: () => Promise.all([...boards.values()].map((board) => board.dispose())),
  };
}

/** A release's program that runs `command` as the member after the lines `first`, with a trace in `folder`. */
export function tracedMember(command: string, folder: string, first = ''): string {
  return `#!/bin/sh
case $1 in robot | pad) ;; *) exit 0 ;; esac
${first}
export ROOST_STATE="$ROOST_ROOT/var/lib/roost" ROOST_HEALTH="$ROOST_ROOT/run/roost/health"
mkdir -p "$ROOST_ROOT/run/roost"
exec ${command} "$@" --trace "${folder}/$2.ndjson"
`;
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process has exited since it was listed.
  }
}

function childrenOf(pid: number | undefined): number[] {
  if (pid === undefined) return [];
  try {
    const text = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();
    const own = text === '' ? [] : text.split(' ').map(Number);
    return own.flatMap((child) => [child, ...childrenOf(child)]);
  } catch {
    return [];
  }
}

function nameOf(pid: number): string | null {
  try {
    return readFileSync(`/proc/${pid}/comm`, 'utf8').trim();
  } catch {
    return null;
  }
}
