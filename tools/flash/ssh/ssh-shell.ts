/**
 * A board over the system's ssh, so that names, keys, agents, jump hosts and passwords work as the user has set them up.
 *
 * One connection carries all commands (ControlMaster): it is opened by the first of them, asks what there is to ask,
 * and the rest goes without a hand-shake. It ends with `close`, or a minute after this process is gone.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type BoardShell,
  complaintOf,
  type Ran,
  type RunOptions,
  shellWords,
} from '../board-shell.ts';
import { FlashError } from '../flash-error.ts';
import { runProgram } from '../run-program.ts';
import { type RootAccess, rootAccess, sudoWords } from './sudo.ts';
import { sshTrouble } from './trouble.ts';

export interface SshOptions {
  /** Of boardAddress. */
  readonly address: string;
  /** Another ssh; also from ROOST_SSH. */
  readonly program?: string | undefined;
  /** Somebody is there to answer questions of ssh and sudo. */
  readonly isInteractive: boolean;
  /** Asks for a word that is not shown. */
  readonly askSecret: (question: string) => Promise<string>;
  /** What ssh itself says while it connects. */
  readonly onStderr: (text: string) => void;
  readonly signal?: AbortSignal | undefined;
}

/** Of ssh, when it is ssh itself that failed. */
const SSH_FAILED = 255;

const SETTINGS = [
  'ConnectTimeout=15',
  'ServerAliveInterval=5',
  'ServerAliveCountMax=4',
  'ControlMaster=auto',
  'ControlPersist=60',
  // A release has 100 MB and is a third of that on the air.
  'Compression=yes',
  'LogLevel=ERROR',
];

/** Connects, and finds out how to become root there. Rejects with a FlashError. */
export async function openSshShell(options: SshOptions): Promise<BoardShell> {
  const connection = new Connection(options);
  try {
    const seen = await connection.run(
      'id -u; command -v sudo >/dev/null && { sudo -n true 2>/dev/null && echo free || echo asks; } || echo none',
    );
    if (seen.code !== 0)
      throw new FlashError(
        'unreachable',
        `${options.address}: there is no shell that runs commands: ${complaintOf(seen)}`,
      );
    const root = await rootAccess(seen.stdout, options, (words, first) =>
      connection.send(words, { first }),
    );
    connection.root = root;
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
  /** In a folder of its own: its name must be short, and nobody else may get at it. */
  private readonly folder = mkdtempSync(join(tmpdir(), 'roost-ssh-'));
  private isOpen = false;

  constructor(options: SshOptions) {
    this.options = options;
    this.shown = options.address;
  }

  byHand(command: string): string {
    return `ssh ${this.options.address} ${command}`;
  }

  async run(
    script: string,
    { args = [], asRoot = false, input, onLine, isLast = false }: RunOptions = {},
  ): Promise<Ran> {
    const { words, first } = asRoot ? sudoWords(this.root) : { words: [], first: '' };
    return this.send([...words, 'sh', '-c', script, 'roost', ...args], {
      first,
      isLast,
      ...(input ? { input } : {}),
      ...(onLine ? { onLine } : {}),
    });
  }

  async send(
    words: readonly string[],
    more: Pick<RunOptions, 'input' | 'onLine' | 'isLast'> & { readonly first?: string } = {},
  ): Promise<Ran> {
    const { address, onStderr } = this.options;
    const signal = more.isLast ? undefined : this.options.signal;
    if (signal?.aborted) throw new FlashError('interrupted', `${address}: broken off`);
    const wasOpen = this.isOpen;
    const command = shellWords(words);
    const end = await runProgram([this.program(), ...this.settings(), '--', address, command], {
      ...more,
      env: { ...process.env, LC_ALL: 'C' },
      signal,
      // What ssh says while it connects is for the user; later it is for us.
      ...(wasOpen ? {} : { onStderr }),
    });
    if (signal?.aborted) throw new FlashError('interrupted', `${address}: broken off`);
    if (end.code !== SSH_FAILED) {
      this.isOpen = true;
      return { ...end, isCut: end.code === null };
    }
    if (!wasOpen) throw sshTrouble(address, end.stderr);
    this.isOpen = false;
    return { ...end, isCut: true };
  }

  async close(): Promise<void> {
    const { address } = this.options;
    if (this.isOpen)
      await runProgram([this.program(), ...this.settings(), '-O', 'exit', '--', address], {}).catch(
        () => {},
      );
    rmSync(this.folder, { recursive: true, force: true });
  }

  private program(): string {
    return this.options.program ?? (process.env.ROOST_SSH || 'ssh');
  }

  private settings(): string[] {
    const { isInteractive } = this.options;
    // Without a terminal a question would wait for ever.
    const all = [
      ...SETTINGS,
      `ControlPath=${join(this.folder, 'c')}`,
      `BatchMode=${isInteractive ? 'no' : 'yes'}`,
    ];
    return all.flatMap((one) => ['-o', one]);
  }
}
