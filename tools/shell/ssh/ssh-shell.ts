/**
 * A `BoardShell` over the system's ssh, so that the user's host aliases, keys, agents, jump hosts
 * and passwords all work.
 *
 * All commands share one connection (ControlMaster), so only the first one prompts and handshakes.
 * The connection ends on `close`, or a minute after this process exits.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { quoted } from '../../../firmware/index.ts';
import {
  type BoardShell,
  type CommandResult,
  errorSummary,
  type RunOptions,
} from '../board-shell.ts';
import { FlashError } from '../flash-error.ts';
import { runProgram } from '../run-program.ts';
import {
  afterGreeting,
  markedCommand,
  PLAIN_SESSION,
  skippingGreeting,
  withoutMark,
} from './greeting.ts';
import { type ChangedHostKey, changedHostKey, replaceHostKey, sshError } from './ssh-error.ts';

interface SshOptions extends PromptOptions {
  /** Overrides the ssh program, as ROOST_SSH does. */
  readonly program?: string | undefined;
  /** Asks whether a changed host key may replace the known one. By default, it may not. */
  readonly confirmHostKey?: (key: ChangedHostKey) => Promise<boolean>;
  /** Receives ssh's own output while it connects. */
  readonly onStderr: (text: string) => void;
  readonly signal?: AbortSignal | undefined;
}

/** The exit code of ssh when ssh itself fails. */
const SSH_FAILED = 255;

const SETTINGS = [
  'ConnectTimeout=15',
  'ServerAliveInterval=5',
  'ServerAliveCountMax=4',
  'ControlMaster=auto',
  'ControlPersist=60',
  // Compression shrinks a 100 MB release to a third.
  'Compression=yes',
  'LogLevel=ERROR',
  ...PLAIN_SESSION,
];

/** Connects and determines how to become root on the board. Rejects with a FlashError. */
export async function openSshShell(options: SshOptions): Promise<BoardShell> {
  const connection = new Connection(options);
  try {
    const seen = await connection.run(
      'id -u; command -v sudo >/dev/null && { sudo -n true 2>/dev/null && echo free || echo asks; } || echo none',
    );
    if (seen.code !== 0)
      throw new FlashError(
        'unreachable',
        `${options.address}: cannot run shell commands on the board: ${errorSummary(seen)}`,
      );
    connection.root = await rootAccess(seen.stdout, options, (argv, first) =>
      connection.send(argv, { first }),
    );
    return connection;
  } catch (error) {
    await connection.close();
    throw error;
  }
}

class Connection implements BoardShell {
  readonly shown: string;
  root: RootAccess | null = null;
  private readonly options: SshOptions;
  /** A private folder for the control socket, whose path must be short. */
  private readonly folder = mkdtempSync(join(tmpdir(), 'roost-ssh-'));
  private readonly settings: readonly string[];
  private isOpen = false;
  private isFirstAttempt = true;

  constructor(options: SshOptions) {
    this.options = options;
    this.shown = options.address;
    // Without a terminal, a prompt would block forever.
    const batchMode = `BatchMode=${options.isInteractive ? 'no' : 'yes'}`;
    const all = [...SETTINGS, `ControlPath=${join(this.folder, 'c')}`, batchMode];
    this.settings = all.flatMap((one) => ['-o', one]);
  }

  manualCommand(command: string): string {
    // sudo needs a terminal to ask for its password.
    const terminal = this.root?.by === 'password' ? ' -t' : '';
    // A board on which the user is root may not have sudo.
    const remote =
      this.root?.by === 'being-root'
        ? command.replace(/^sudo -u (\S+) /, 'runuser -u $1 -- ').replace(/^sudo (?!-)/, '')
        : command;
    const isPlain = remote.split(' ').every((word) => quoted(word) === word);
    return `ssh${terminal} ${quoted(this.options.address)} ${isPlain ? remote : quoted(remote)}`;
  }

  run(script: string, { args = [], asRoot, ...more }: RunOptions = {}): Promise<CommandResult> {
    const { argv, first }: SudoPrefix = asRoot ? sudoPrefix(this.root) : { argv: [], first: '' };
    return this.send([...argv, 'sh', '-c', script, 'roost', ...args], { ...more, first });
  }

  async send(
    argv: readonly string[],
    more: Pick<RunOptions, 'input' | 'onLine' | 'isCleanup'> & { readonly first?: string } = {},
  ): Promise<CommandResult> {
    const { address, onStderr } = this.options;
    const signal = more.isCleanup ? undefined : this.options.signal;
    if (signal?.aborted) throw new FlashError('interrupted', `${address}: interrupted`);
    const { isOpen: wasOpen, isFirstAttempt } = this;
    this.isFirstAttempt = false;
    const ran = await this.ssh([...this.settings, '--', address, markedCommand(argv)], {
      ...more,
      onLine: more.onLine && skippingGreeting(more.onLine),
      env: { ...process.env, LC_ALL: 'C' },
      signal,
      // Show stderr to the user only while connecting. Later it belongs to the command.
      ...(wasOpen ? {} : { onStderr: (text) => onStderr(withoutMark(text)) }),
    });
    const end = { ...ran, stdout: afterGreeting(ran.stdout), stderr: afterGreeting(ran.stderr) };
    if (end.code !== SSH_FAILED) {
      this.isOpen = true;
      return { ...end, isCut: end.code === null };
    }
    // A new card cannot explain a key that changes in the middle of a command.
    if (isFirstAttempt && (await this.offerNewHostKey(end.stderr))) return this.send(argv, more);
    if (!wasOpen) throw sshError(address, end.stderr);
    this.isOpen = false;
    return { ...end, isCut: true };
  }

  async close(): Promise<void> {
    if (this.isOpen)
      await this.ssh([...this.settings, '-O', 'exit', '--', this.shown]).catch(() => {});
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Returns whether the key was replaced. */
  private async offerNewHostKey(stderr: string): Promise<boolean> {
    const { address, confirmHostKey, signal } = this.options;
    const key = changedHostKey(stderr);
    if (key === null || !(await confirmHostKey?.(key))) return false;
    await replaceHostKey(key, async (setting) => {
      const args = ['-o', setting, ...this.settings, '--', address, 'true'];
      return (await this.ssh(args, { signal })).stderr;
    });
    return true;
  }

  private async ssh(args: readonly string[], more: Parameters<typeof runProgram>[1] = {}) {
    const program = this.options.program ?? (process.env.ROOST_SSH || 'ssh');
    const end = await runProgram([program, ...args], more);
    if (more.signal?.aborted) throw new FlashError('interrupted', `${this.shown}: interrupted`);
    return end;
  }
}

type RootAccess =
  | { readonly by: 'being-root' }
  | { readonly by: 'sudo' }
  /** The password goes through stdin, never on a command line. */
  | { readonly by: 'password'; readonly password: string };

export interface SudoPrefix {
  readonly argv: readonly string[];
  readonly first: string;
}

interface PromptOptions {
  /** A result of `boardAddress`. */
  readonly address: string;
  /** Whether a user can answer prompts from ssh and sudo. */
  readonly isInteractive: boolean;
  /** Prompts for input without echoing it. */
  readonly askSecret: (question: string) => Promise<string>;
  /** The passwords that other boards have accepted. They are tried first, and a new one is added. */
  readonly sudoPasswords?: string[];
}

/** By default, pam_faillock locks an account after the third wrong password. */
const MAX_GUESSES = 2;

/**
 * The prefixes for a command and for its stdin. `-k` makes sudo ignore cached credentials: a
 * password that sudo did not read would become the command's input.
 */
export function sudoPrefix(access: RootAccess | null): SudoPrefix {
  switch (access?.by) {
    case 'being-root':
      return { argv: [], first: '' };
    case 'password':
      return { argv: ['sudo', '-k', '-S', '-p', ''], first: `${access.password}\n` };
    default:
      return { argv: ['sudo', '-n'], first: '' };
  }
}

/**
 * Determines how the login user becomes root on a board: already root, passwordless sudo, or sudo
 * with a password. `seen` is the probe's output: the uid and the sudo mode. Rejects with a
 * FlashError if the user cannot become root.
 */
export async function rootAccess(
  seen: string,
  { address, isInteractive, askSecret, sudoPasswords = [] }: PromptOptions,
  send: (argv: readonly string[], first: string) => Promise<CommandResult>,
): Promise<RootAccess> {
  const [user, sudo] = seen.trim().split('\n');
  if (user === '0') return { by: 'being-root' };
  if (sudo === 'free') return { by: 'sudo' };
  const hint =
    'log in as a user with root access, or add "USER ALL=(ALL) NOPASSWD: ALL" to a file in /etc/sudoers.d on the board';
  const refusal = (what: string): FlashError =>
    new FlashError('refused', `${address}: ${what}; ${hint}`);
  if (sudo !== 'asks') throw refusal('this user is not root, and sudo is not installed');
  if (!isInteractive)
    throw refusal(
      'this user cannot run sudo without a password, and there is no terminal to prompt for one',
    );
  const attempt = (password: string): Promise<CommandResult> => {
    const { argv, first } = sudoPrefix({ by: 'password', password });
    return send([...argv, 'true'], first);
  };
  for (const password of sudoPasswords.slice(-MAX_GUESSES))
    if ((await attempt(password)).code === 0) return { by: 'password', password };
  const password = await askSecret(`sudo password for ${address}: `);
  const tried = await attempt(password);
  if (tried.code === 0) {
    sudoPasswords.push(password);
    return { by: 'password', password };
  }
  const may = /not in the sudoers|not allowed|may not run sudo/.test(tried.stderr);
  throw refusal(may ? 'this user is not allowed to use sudo' : 'incorrect sudo password');
}
