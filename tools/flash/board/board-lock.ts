/**
 * A lock on the board that keeps two machines from flashing it at the same time.
 *
 * A process on the board holds the lock while its stdin is open, so the lock always ends with the
 * connection and is never left stale. `--all` locks every board first, so two concurrent runs
 * cannot restart different members at once.
 *
 * That process also passes the run's scripts to a root shell, which saves an SSH session and a
 * sudo for each of them.
 */

import { randomUUID } from 'node:crypto';
import { PassThrough, Readable } from 'node:stream';
import {
  type BoardShell,
  type CommandResult,
  type RunOptions,
  shellCommand,
} from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';

export interface BoardLock {
  /** The board's shell, which is faster while the lock is held. */
  readonly shell: BoardShell;
  release(): Promise<void>;
}

/** Only `cat` holds the lock, so a script that outlives the connection does not. */
const HOLD = `mkdir -p "$ROOST_ROOT/run"
{
  exec 9> "$ROOST_ROOT/run/roost-flash.lock"
  flock -n 9 || { echo "echo taken"; exit 0; }
  echo "echo held"
  exec cat
} | sh`;

/** Rejects with a FlashError if the lock is taken. */
export async function lockBoard(shell: BoardShell): Promise<BoardLock> {
  const holder = new LockHolder(shell);
  const said = await holder.greeting;
  if (said === 'held')
    return {
      shell: {
        shown: shell.shown,
        manualCommand: (command) => shell.manualCommand(command),
        run: (script, options = {}) => holder.run(script, options),
        close: () => shell.close(),
      },
      release: () => holder.end(),
    };
  void holder.end();
  throw new FlashError(
    'refused',
    said === 'taken'
      ? lockedText(shell.shown)
      : `${shell.shown}: cannot lock the board for flashing: ${said.trim()}`,
  );
}

class LockHolder {
  readonly greeting: Promise<string>;
  private readonly shell: BoardShell;
  private readonly input = new PassThrough();
  private readonly running: Promise<CommandResult>;
  /** Null between scripts. */
  private onLine: ((line: string) => void) | null;

  constructor(shell: BoardShell) {
    const { input } = this;
    const first = Promise.withResolvers<string>();
    this.shell = shell;
    this.onLine = (line) => {
      this.onLine = null;
      first.resolve(line);
    };
    this.running = shell
      .run(HOLD, { asRoot: true, input, onLine: (line) => this.onLine?.(line) })
      .finally(() => input.destroy());
    this.greeting = Promise.race([first.promise, this.running.then(({ stderr }) => stderr)]);
  }

  /** Falls back on a separate command, which also reconnects after a broken connection. */
  run(script: string, options: RunOptions): Promise<CommandResult> {
    const { args = [], input = new Uint8Array(), asRoot, isCleanup, onLine } = options;
    const isFree = this.input.writable && this.onLine === null;
    if (!isFree || !asRoot || isCleanup || input instanceof Readable)
      return this.shell.run(script, options);
    const mark = randomUUID();
    const command = shellCommand(['sh', '-c', script, 'roost', ...args]);
    const feed =
      input.length === 0
        ? '</dev/null'
        : `echo ${Buffer.from(input).toString('base64')} | base64 -d |`;
    // The braces keep the shell from running a request that arrived only in part.
    this.input.write(
      `{ said=$(${feed} ${command} 2>&1 >&3 3>&-); code=$?
       echo "${mark} $code $([ -z "$said" ] || printf "%s\\n" "$said" | base64 -w 0)"; } 3>&1\n`,
    );
    return this.resultAt(mark, onLine);
  }

  async end(): Promise<void> {
    this.input.end();
    await this.running.catch(() => {});
  }

  /** The script's stdout ends at `mark`, which is followed by its exit code and stderr. */
  private resultAt(mark: string, onLine: RunOptions['onLine']): Promise<CommandResult> {
    const { promise, resolve } = Promise.withResolvers<CommandResult>();
    let stdout = '';
    this.onLine = (line) => {
      const [text = '', end] = line.split(`${mark} `);
      stdout += end === undefined ? `${text}\n` : text;
      if (end === undefined || text !== '') onLine?.(text);
      if (end === undefined) return;
      const [code, stderr = ''] = end.split(' ');
      this.onLine = null;
      resolve({
        code: Number(code),
        stdout,
        stderr: Buffer.from(stderr, 'base64').toString(),
        isCut: false,
      });
    };
    const cut = this.running.then(({ stderr }) => ({ code: null, stdout, stderr, isCut: true }));
    return Promise.race([promise, cut]);
  }
}

export function lockedText(board: string): string {
  return `${board}: this board is already being flashed; try again when it has finished`;
}
